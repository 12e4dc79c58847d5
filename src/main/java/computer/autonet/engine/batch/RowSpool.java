package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.file.SpillFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A job's rows. Unless they are few, they are in private temporary files, because they may exceed the heap. Thread-safe. */
public final class RowSpool implements RowSizes, Iterable<BatchRow>, AutoCloseable {
    /** Allows for the separator or the length that a format adds to a row. */
    private static final int FRAME_BYTES = 8;

    private static final int TOTALS_BYTES = 4 * Long.BYTES;
    private static final int READ_ROWS = 256;
    private static final int READ_BYTES = 1 << 20;

    /** Sums over all earlier rows. */
    private record Totals(long stored, long units, long inputBytes, long answerBytes) {
        static final Totals ZERO = new Totals(0, 0, 0, 0);
    }

    private final SpillFile data = new SpillFile();
    private final SpillFile index = new SpillFile();
    private final MessageDigest inputs = Hash.sha256();
    private Totals totals = Totals.ZERO;
    private long count;
    private @Nullable Hash digest;

    public synchronized void add(BatchRow row) {
        int inputBytes = Integer.BYTES + row.input().size();
        ByteBuffer fields = ByteBuffer.allocate(
                inputBytes + 3 * Integer.BYTES + row.context().size());
        row.input().writeTo(fields.putInt(row.input().size()));
        fields.putInt(row.maxUnits())
                .putInt(row.answerBytes())
                .putInt(row.context().size());
        byte[] stored = row.context().writeTo(fields).array();
        inputs.update(stored, 0, inputBytes);
        totals = new Totals(
                totals.stored + stored.length,
                totals.units + row.maxUnits(),
                totals.inputBytes + row.input().size() + FRAME_BYTES,
                totals.answerBytes + row.answerBytes() + FRAME_BYTES);
        try {
            data.append(stored);
            index.append(ByteBuffer.allocate(TOTALS_BYTES)
                    .putLong(totals.stored)
                    .putLong(totals.units)
                    .putLong(totals.inputBytes)
                    .putLong(totals.answerBytes)
                    .array());
        } catch (IOException e) {
            throw RecordBytes.failure(data.path(), e);
        }
        count++;
    }

    /** Identifies the inputs. Call it after the last {@link #add}. */
    public synchronized Hash digest() {
        if (digest == null) {
            digest = Hash.of(inputs.digest());
        }
        return digest;
    }

    @Override
    public synchronized long count() {
        return count;
    }

    public synchronized long inputBytes() {
        return totals.inputBytes;
    }

    @Override
    public long units(RowRange range) {
        return before(range.to()).units - before(range.from()).units;
    }

    @Override
    public long bytes(RowRange range) {
        Totals start = before(range.from());
        Totals end = before(range.to());
        return Math.max(end.inputBytes - start.inputBytes, end.answerBytes - start.answerBytes);
    }

    private List<BatchRow> read(RowRange range) {
        long start = before(range.from()).stored;
        ByteBuffer stored = load(data, start, before(range.to()).stored - start);
        List<BatchRow> rows = new ArrayList<>();
        while (stored.hasRemaining()) {
            rows.add(new BatchRow(
                    Bytes.read(stored, stored.getInt()),
                    stored.getInt(),
                    stored.getInt(),
                    Bytes.read(stored, stored.getInt())));
        }
        return rows;
    }

    /** The request for some rows. */
    public Bytes request(RowRange range, PieceFormat format) {
        List<Bytes> found = new ArrayList<>();
        iterator(range).forEachRemaining(row -> found.add(row.input()));
        return format.request(found);
    }

    @Override
    public Iterator<BatchRow> iterator() {
        return iterator(all());
    }

    BatchRow get(long row) {
        return read(new RowRange(row, row + 1)).get(0);
    }

    Iterator<BatchRow> iterator(RowRange range) {
        return new ChunkIterator<>(range, rest -> {
            RowRange chunk = rest.first(READ_ROWS);
            while (chunk.size() > 1 && storedBytes(chunk) > READ_BYTES) {
                chunk = chunk.first(chunk.size() / 2);
            }
            return read(chunk);
        });
    }

    private long storedBytes(RowRange range) {
        return before(range.to()).stored - before(range.from()).stored;
    }

    private Totals before(long row) {
        if (row == 0) {
            return Totals.ZERO;
        }
        ByteBuffer entry = load(index, (row - 1) * TOTALS_BYTES, TOTALS_BYTES);
        return new Totals(entry.getLong(), entry.getLong(), entry.getLong(), entry.getLong());
    }

    private synchronized ByteBuffer load(SpillFile file, long position, long size) {
        try {
            return file.read(position, Math.toIntExact(size));
        } catch (IOException e) {
            throw RecordBytes.failure(file.path(), e);
        }
    }

    @Override
    public synchronized void close() {
        try (data) {
            index.close();
        } catch (IOException e) {
            throw RecordBytes.failure(data.path(), e);
        }
    }
}
