package computer.autonet.service.migrate;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.v1.ExportManifest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the hash chain of each log, and matches every received message with the entry that sent it (MIGRATE-02). */
final class LegacyChains {
    private record Head(long entries, Hash hash) {}

    private record Delivery(
            ProcessId source, long slot, long index, Hash entry, ProcessId receiver, long sequence, Hash payload) {}

    private final SortedMap<ProcessId, Head> heads = new TreeMap<>();
    private final Map<Delivery, LegacyMessage> sentOnly = new HashMap<>();
    private final Set<Delivery> receivedOnly = new HashSet<>();

    void add(LegacyEntry entry) {
        ProcessId process = entry.process();
        Head head = heads.getOrDefault(process, new Head(0, process.hash()));
        if (entry.slot() != head.entries() || !entry.stored().hash("previous").equals(head.hash())) {
            throw new IllegalArgumentException("the hash chain of " + process + " breaks at entry " + head.entries());
        }
        heads.put(process, new Head(head.entries() + 1, entry.hash()));
        if (entry.input().variant().equals("from_process")) {
            LegacyMessage message = entry.input().get("from_process");
            var delivery = new Delivery(
                    message.process("source"),
                    message.number("slot"),
                    message.number("index"),
                    message.hash("entry_hash"),
                    process,
                    message.number("sequence"),
                    payloadHash(message));
            if (sentOnly.remove(delivery) == null && !receivedOnly.add(delivery)) {
                throw new IllegalArgumentException(process + " received a message twice");
            }
        }
        int index = 0;
        for (LegacyMessage parcel : entry.outbox().list("parcels")) {
            var delivery = new Delivery(
                    process,
                    entry.slot(),
                    index++,
                    entry.hash(),
                    parcel.process("receiver"),
                    parcel.number("sequence"),
                    payloadHash(parcel));
            if (!receivedOnly.remove(delivery)) {
                sentOnly.put(delivery, parcel);
            }
        }
    }

    private static Hash payloadHash(LegacyMessage carrier) {
        return Hash.digest(carrier.get("payload").message().toByteArray());
    }

    /**
     * The parcels that were still in flight, once all entries have been added.
     *
     * @throws IllegalArgumentException if a message was received that no entry sent
     */
    List<LegacyMessage> undelivered() {
        if (!receivedOnly.isEmpty()) {
            Delivery orphan = receivedOnly.iterator().next();
            throw new IllegalArgumentException(orphan.receiver() + " received a message that entry " + orphan.slot()
                    + " of " + orphan.source() + " did not send");
        }
        return List.copyOf(sentOnly.values());
    }

    /** The length and last hash of each log. */
    List<ExportManifest.ExportedProcess> heads() {
        return heads.entrySet().stream()
                .map(log -> ExportManifest.ExportedProcess.newBuilder()
                        .setProcess(log.getKey().toString())
                        .setEntries(log.getValue().entries())
                        .setHead(log.getValue().hash().toHex())
                        .build())
                .toList();
    }
}
