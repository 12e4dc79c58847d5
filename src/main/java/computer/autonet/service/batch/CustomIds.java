package computer.autonet.service.batch;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.support.UserError;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/** Refuses a batch line whose {@code custom_id} repeats. It is a hash table whose chains are on disk, so its memory is fixed. */
final class CustomIds implements Closeable {
    /** They take 8 MiB. After ten million lines, an id costs five reads. */
    static final int BUCKETS = 1 << 21;

    /** The id's hash, its line, and the number of the bucket's previous record. */
    private static final int RECORD_BYTES = Hash.SIZE + Long.BYTES + Integer.BYTES;

    /** The number of each bucket's last record, counted from 1. */
    private final int[] heads;

    private final PrivateFolder folder;
    private final RandomAccessFile file;
    private int count;

    CustomIds(int buckets) throws IOException {
        heads = new int[buckets];
        folder = PrivateFolder.temporary();
        file = new RandomAccessFile(folder.path().resolve("ids").toFile(), "rw");
    }

    void add(String id, long line) {
        var hash = ByteBuffer.wrap(Hash.digest(id).toArray());
        int bucket = Math.floorMod(hash.getInt(0), heads.length);
        byte[] bytes = new byte[RECORD_BYTES];
        var record = ByteBuffer.wrap(bytes);
        try {
            for (int next = heads[bucket]; next > 0; next = record.getInt(Hash.SIZE + Long.BYTES)) {
                file.seek((next - 1L) * RECORD_BYTES);
                file.readFully(bytes);
                if (record.slice(0, Hash.SIZE).equals(hash)) {
                    throw new UserError(
                            "INPUT_INVALID",
                            "the custom_id " + Cells.quote(id) + " is also in line " + record.getLong(Hash.SIZE),
                            "give each request its own");
                }
            }
            record.put(hash).putLong(line).putInt(heads[bucket]);
            file.seek((long) count * RECORD_BYTES);
            file.write(bytes);
            heads[bucket] = ++count;
        } catch (IOException e) {
            // A coded error would count as a bad row.
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            file.close();
        }
    }
}
