package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Where an export comes from: a node, by its public queries. Calls block until they are answered. */
public interface LogSource {
    String genesisJson();

    List<ProcessId> processes();

    /** The same in the same order, each with a number that changes when its log grows, or with 0 where that is not known. */
    default Map<ProcessId, Long> revisions() {
        Map<ProcessId, Long> unknown = new LinkedHashMap<>();
        processes().forEach(process -> unknown.put(process, 0L));
        return unknown;
    }

    default List<ProcessId> processes(Kind kind) {
        return processes().stream().filter(id -> id.kind() == kind).toList();
    }

    /** The logs that have grown since a cursor; {@link Bytes#EMPTY} lists all. */
    default Changes changes(Bytes cursor) {
        return Changes.untracked(revisions());
    }

    /** Entries of one answer: what is in memory at once of a log, however long it is. */
    int PART = 4_096;

    /** An answer ends with the entry that makes it so many bytes: single entries can have hundreds of thousands. */
    int PART_BYTES = 4 << 20;

    /** Whether there may be more behind these. */
    static boolean isFull(List<Bytes> part) {
        return part.size() == PART || part.stream().mapToLong(Bytes::size).sum() >= PART_BYTES;
    }

    /** Entries as they are stored, from a slot on: a full part, or fewer if no more stand now. */
    List<Bytes> entries(ProcessId process, long fromSlot);

    /** The same, but at most {@code most} entries. */
    default List<Bytes> entries(ProcessId process, long fromSlot, int most) {
        return entries(process, fromSlot).stream().limit(most).toList();
    }

    /** The same, but an entry may be empty if it neither proposes nor completes a checkpoint. */
    default List<Bytes> checkpointEntries(ProcessId committee, long fromSlot, int most) {
        return entries(committee, fromSlot, most);
    }

    /** A log, and the slot from which on it will be read. */
    record Place(ProcessId process, long fromSlot) {}

    /** Says what {@link #entries} will be asked for, in this order: where an answer takes long, the next ones can be fetched meanwhile. */
    default void expect(List<Place> places) {}

    /** A blob's bytes, if the network still has it. */
    Optional<byte[]> blob(BlobId id);

    /** The same, but only the supplier blocks, so a remote source can fetch several blobs at once. */
    default Supplier<Optional<byte[]>> requestBlob(BlobId id) {
        return () -> blob(id);
    }

    /** The processes of a kind whose hash starts with these lower-case hexadecimal digits. */
    default List<ProcessId> processes(Kind kind, String prefix) {
        return processes(kind).stream()
                .filter(id -> id.hash().toHex().startsWith(prefix))
                .toList();
    }
}
