package computer.autonet.engine.retention;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.List;
import java.util.Optional;

/** The markets' input and answer blobs, in the order in which they expire (MARKET-23). */
record MarketPayloads(IndexStore rows, BlobReferences references, RetentionTimes times) {
    /** DUE/MARKET/SLOT, with REQUEST/BLOB/TIME. */
    private static final String PAYLOAD = "payload/";

    /** A blob that the entry at {@code slot} named. */
    record Named(long dueMillis, ProcessId market, long slot, long request, BlobId blob, long namedMillis) {
        /** Each entry has its own hold, so naming a blob in a second request cannot end the hold of the first. */
        ProcessId holder() {
            return ProcessId.created(market.kind(), market, slot, 0);
        }

        String position() {
            return RetentionTimes.sortable(dueMillis) + "/" + market + "/" + slot;
        }
    }

    /** Returns whether the entry names a payload. */
    boolean index(ProcessId market, Draft entry) {
        if (!(entry.input() instanceof Input.Signed signed)) {
            return false;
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
        Optional<Long> promised = times.promisedAt(millis);
        if (promised.isEmpty()) {
            references.keep(blob);
            return;
        }
        var payload = new Named(millis + promised.get(), market, entry.slot(), request, blob, millis);
        references.hold(payload.holder(), blob);
        references.contributed(payload.holder(), blob, signer);
        rows.put(PAYLOAD + payload.position(), request + "/" + blob + "/" + millis);
    }

    /** The next payloads after a position whose promised retention time has passed. */
    List<Named> due(String after, long nowMillis, int limit) {
        return rows.scan(PAYLOAD, after, limit).entrySet().stream()
                .map(row -> parse(row.getKey() + "/" + row.getValue()))
                .filter(payload -> payload.dueMillis() <= nowMillis)
                .toList();
    }

    void remove(Named payload) {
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
