package computer.autonet.engine.sync;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.port.journal.SnapshotStore;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The place of one state, or of the manifest, in a snapshot store. Its content is split into rows, so that a chunk is small
 * however large a state is. Each row starts with a byte that says whether more follow.
 *
 * @param number of the checkpoint at which it was saved
 * @param process empty for the manifest, which is the last record
 */
public record SnapshotRecord(long number, Optional<ProcessId> process) {
    private static final int PIECE_BYTES = 64 << 10;
    private static final Bytes MANIFEST = Bytes.ofHex("ff".repeat(SnapshotKeys.PROCESS_BYTES));

    public static SnapshotRecord manifest(long number) {
        return new SnapshotRecord(number, Optional.empty());
    }

    /** The record that a row belongs to. */
    public static SnapshotRecord of(Bytes key) {
        if (key.size() != manifest(0).key(0).size() || key.at(0) != SnapshotKeys.RECORDS.at(0)) {
            throw new CodecException("a row has a malformed key");
        }
        ByteBuffer in = ByteBuffer.wrap(key.toArray()).position(1);
        long number = in.getLong();
        return SnapshotKeys.take(in.duplicate(), MANIFEST.size()).equals(MANIFEST)
                ? manifest(number)
                : new SnapshotRecord(number, Optional.of(SnapshotKeys.process(in)));
    }

    private Bytes prefix() {
        return Bytes.join(
                SnapshotKeys.recordsAfter(number - 1),
                process.map(SnapshotKeys::name).orElse(MANIFEST));
    }

    private Bytes key(int piece) {
        return Bytes.join(
                prefix(),
                Bytes.of(ByteBuffer.allocate(Integer.BYTES).putInt(piece).array()));
    }

    /** Adds its rows to a write. */
    public void put(byte[] content, Map<Bytes, Bytes> write) {
        for (int from = 0; from < content.length; from += PIECE_BYTES) {
            int size = Math.min(PIECE_BYTES, content.length - from);
            byte more = (byte) (from + size < content.length ? 1 : 0);
            write.put(
                    key(from / PIECE_BYTES),
                    Bytes.of(ByteBuffer.allocate(1 + size)
                            .put(more)
                            .put(content, from, size)
                            .array()));
        }
    }

    /** Adds the deletion of its rows to a write. */
    public void delete(SnapshotStore store, Map<Bytes, Bytes> write) {
        rows(store).keySet().forEach(key -> write.put(key, Bytes.EMPTY));
    }

    public byte[] read(SnapshotStore store) {
        var content = new ByteArrayOutputStream();
        rows(store).values().forEach(row -> append(row, content));
        return content.toByteArray();
    }

    private SortedMap<Bytes, Bytes> rows(SnapshotStore store) {
        return store.scan(prefix(), key(Integer.MAX_VALUE), Integer.MAX_VALUE);
    }

    /** Appends the content of a row, and returns whether it was the record's last. */
    public static boolean append(Bytes row, ByteArrayOutputStream content) {
        if (row.size() < 2) {
            throw new CodecException("a row is empty");
        }
        content.write(row.toArray(), 1, row.size() - 1);
        return row.at(0) == 0;
    }
}
