package computer.autonet.process.access;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.process.host.JournalRecord;
import computer.autonet.protocol.process.Input;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a journal's logs fit together (JRN-29). Copies of a database's nodes that were taken at different moments can have
 * a payment's credit without its debit, or the reverse. It keeps three numbers for each pair of processes that exchange messages.
 */
public final class LogAgreement {
    private record Route(ProcessId sender, ProcessId receiver) {}

    /** The highest sequence numbers on one route. */
    private static final class Counts {
        long sent;
        long received;
        long acknowledged;
    }

    private final Map<Route, Counts> routes = new LinkedHashMap<>();
    private final Map<ProcessId, Hash> heads = new HashMap<>();
    private Optional<String> broken = Optional.empty();
    private long entries;

    /** Takes the next record of a process's log. */
    public void add(ProcessId process, JournalRecord record) {
        if (record instanceof JournalRecord.Delivered delivered) {
            delivered.marks().forEach((receiver, upTo) -> {
                Counts counts = counts(process, receiver);
                counts.acknowledged = Math.max(counts.acknowledged, upTo);
            });
            return;
        }
        SealedEntry entry = EntryCodec.read(process, ((JournalRecord.Entry) record).stored());
        Hash head = heads.put(process, entry.hash());
        if (broken.isEmpty() && (head == null ? entry.draft().slot() != 0 : !head.equals(entry.previous()))) {
            broken =
                    Optional.of("entry " + entry.draft().slot() + " of " + process + " does not follow the one before");
        }
        entries++;
        entry.draft().outbox().forEach(parcel -> counts(process, parcel.receiver()).sent = parcel.sequence());
        if (entry.draft().input() instanceof Input.FromProcess message) {
            counts(message.source(), process).received = message.sequence();
        }
    }

    private Counts counts(ProcessId sender, ProcessId receiver) {
        return routes.computeIfAbsent(new Route(sender, receiver), any -> new Counts());
    }

    public int processes() {
        return heads.size();
    }

    public long entries() {
        return entries;
    }

    /** The first contradiction, once all records are added. A message that is still on its way is none. */
    public Optional<String> contradiction() {
        return broken.or(() -> routes.entrySet().stream()
                .flatMap(route -> contradiction(route.getKey(), route.getValue()).stream())
                .findFirst());
    }

    private static Optional<String> contradiction(Route route, Counts counts) {
        if (counts.received > counts.sent) {
            return Optional.of(route.receiver() + " has received " + counts.received + " messages from "
                    + route.sender() + ", which has sent " + counts.sent);
        }
        if (counts.acknowledged > counts.received) {
            return Optional.of(route.sender() + " has delivered " + counts.acknowledged + " messages to "
                    + route.receiver() + ", which has " + counts.received);
        }
        return Optional.empty();
    }
}
