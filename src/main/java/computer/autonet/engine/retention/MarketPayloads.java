package computer.autonet.engine.retention;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The markets' input and answer blobs, in the order in which they expire (MARKET-23), and those that may go earlier (RETAIN-14). */
record MarketPayloads(NetworkClient client, IndexStore rows, BlobReferences references, RetentionTimes times) {
    /** DUE/MARKET/SLOT, with REQUEST/BLOB/TIME. */
    private static final String PAYLOAD = "payload/";

    /** MARKET/REQUEST/SLOT, with the key and the value of the payload's row. */
    private static final String OF_REQUEST = "payload-of/";

    /** MARKET/REQUEST, once its buyer has stored the answer, or it has ended without one. */
    private static final String UNNEEDED = "unneeded/";

    record Request(ProcessId market, long number) {
        String position() {
            return market + "/" + RetentionTimes.sortable(number);
        }
    }

    /** A blob that the entry at {@code slot} named. */
    record Named(long dueMillis, ProcessId market, long slot, long request, BlobId blob, long namedMillis) {
        /** Each entry has its own hold, so naming a blob in a second request cannot end the hold of the first. */
        ProcessId holder() {
            return ProcessId.created(market.kind(), market, slot, 0);
        }

        String position() {
            return RetentionTimes.sortable(dueMillis) + "/" + market + "/" + slot;
        }

        private String requestKey() {
            return OF_REQUEST + new Request(market, request).position() + "/" + slot;
        }
    }

    /** Returns whether the entry names a payload. */
    boolean index(ProcessId market, Draft entry) {
        for (Event event : entry.events()) {
            if (event instanceof MarketEvent.Declined || event instanceof MarketEvent.Missed) {
                markUnneeded(new Request(market, LoggedRequest.endedBy(event)), () -> true);
            }
        }
        if (!(entry.input() instanceof Input.Signed signed)) {
            return false;
        }
        if (signed.command() instanceof MarketCommand.Acknowledge stored) {
            for (long number : stored.requests()) {
                markUnneeded(new Request(market, number), () -> isAskedBy(market, number, signed.sender()));
            }
        }
        if (signed.command() instanceof MarketCommand.Ask ask && ask.inputBlob().isPresent()) {
            hold(market, entry, entry.slot(), ask.inputBlob().get(), signed.sender());
            return true;
        }
        if (signed.command() instanceof MarketCommand.Answer answer
                && answer.outputBlob().isPresent()) {
            hold(market, entry, answer.request(), answer.outputBlob().get(), signed.sender());
            return true;
        }
        return false;
    }

    private void hold(ProcessId market, Draft entry, long request, BlobId blob, Identity signer) {
        long millis = entry.timestampMillis();
        // A payload from before this node kept records has none, and so stays (RETAIN-04).
        long promised = times.promisedAt(millis).orElse(times.payloadMillis());
        var payload = new Named(millis + promised, market, entry.slot(), request, blob, millis);
        references.hold(payload.holder(), blob);
        references.contributed(payload.holder(), blob, signer);
        String value = request + "/" + blob + "/" + millis;
        rows.put(PAYLOAD + payload.position(), value);
        rows.put(payload.requestKey(), payload.position() + "/" + value);
    }

    private void markUnneeded(Request request, BooleanSupplier entitled) {
        if (!of(request).isEmpty() && entitled.getAsBoolean()) {
            rows.put(UNNEEDED + request.position(), "");
        }
    }

    /** The rules cannot tell, because a resumed job acknowledges requests that have left the market's state. */
    private boolean isAskedBy(ProcessId market, long request, Identity signer) {
        return new MarketClient(client, market)
                .entry(request)
                .filter(asked -> asked.input() instanceof Input.Signed ask
                        && ask.sender().equals(signer))
                .isPresent();
    }

    /** The next requests after a position whose payloads only a challenge can still need. */
    List<Request> unneeded(String after, int limit) {
        return rows.scan(UNNEEDED, after, limit).keySet().stream()
                .map(key -> key.split("/", -1))
                .map(fields -> new Request(ProcessId.parse(fields[0]), Long.parseLong(fields[1])))
                .toList();
    }

    /** The request's input and answer, unless they are released or in the log. */
    List<Named> of(Request request) {
        return rows.scan(OF_REQUEST + request.position() + "/", "", 2).values().stream()
                .map(MarketPayloads::parse)
                .toList();
    }

    void finish(Request request) {
        rows.remove(UNNEEDED + request.position());
    }

    /** The next payloads after a position whose promised retention time has passed. */
    List<Named> due(String after, long nowMillis, int limit) {
        return rows.scan(PAYLOAD, after, limit).entrySet().stream()
                .map(row -> parse(row.getKey() + "/" + row.getValue()))
                .filter(payload -> payload.dueMillis() <= nowMillis)
                .toList();
    }

    void remove(Named payload) {
        rows.remove(payload.requestKey());
        rows.remove(PAYLOAD + payload.position());
    }

    private static Named parse(String row) {
        String[] fields = row.split("/", -1);
        return new Named(
                Long.parseLong(fields[0]),
                ProcessId.parse(fields[1]),
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                BlobId.ofHex(fields[4]),
                Long.parseLong(fields[5]));
    }
}
