package computer.autonet.service.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.List;
import org.apache.parquet.format.DataPageHeader;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;
import org.apache.parquet.format.PageType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;

/** Collects one leaf column of a Parquet row group, and writes it as one uncompressed page of plain values. */
final class ParquetColumn {
    /** Repetition or definition levels, as runs of the RLE encoding. A level takes one byte. */
    private static final class Levels {
        private final ByteArrayOutputStream runs = new ByteArrayOutputStream();
        private int level;
        private long length;

        void add(int next, int count) {
            if (next != level) {
                endRun();
            }
            level = next;
            length += count;
        }

        private void endRun() {
            if (length == 0) {
                return;
            }
            long header = length << 1;
            for (; header >= 0x80; header >>>= 7) {
                runs.write((int) (header & 0x7f) | 0x80);
            }
            runs.write((int) header);
            runs.write(level);
            length = 0;
        }

        void drainTo(ByteArrayOutputStream page) {
            endRun();
            page.writeBytes(littleEndian(Integer.BYTES).putInt(runs.size()).array());
            page.writeBytes(runs.toByteArray());
            runs.reset();
        }
    }

    final List<String> path;
    final Type type;
    private final boolean repeated;
    private final Levels repetitions = new Levels();
    private final Levels definitions = new Levels();
    private final BitSet bits = new BitSet();
    private ByteArrayOutputStream values = new ByteArrayOutputStream();
    private int bitCount;
    private int count;

    /** {@code repeated} if the leaf is inside a list. */
    ParquetColumn(List<String> path, Type type, boolean repeated) {
        this.path = path;
        this.type = type;
        this.repeated = repeated;
    }

    static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Adds an entry without a value: a null or an empty list, of this leaf or of an ancestor. */
    void addMissing(int repetition, int definition) {
        addLevels(repetition, definition, 1);
    }

    void add(Object value, int repetition, int definition) {
        addLevels(repetition, definition, 1);
        switch (type) {
            case BOOLEAN -> bits.set(bitCount++, (Boolean) value);
            case INT64 -> put(littleEndian(Long.BYTES).putLong(((Number) value).longValue()));
            case FLOAT -> put(littleEndian(Float.BYTES).putFloat(((Number) value).floatValue()));
            case DOUBLE -> put(littleEndian(Double.BYTES).putDouble(((Number) value).doubleValue()));
            default -> {
                byte[] text = ((String) value).getBytes(UTF_8);
                put(littleEndian(Integer.BYTES + text.length)
                        .putInt(text.length)
                        .put(text));
            }
        }
    }

    /** Adds a list that is not empty. All but its first number have the repetition level {@code depth}. */
    void addFloats(float[] vector, int repetition, int depth, int definition) {
        addLevels(repetition, definition, 1);
        addLevels(depth, definition, vector.length - 1);
        ByteBuffer bytes = littleEndian(Float.BYTES * vector.length);
        bytes.asFloatBuffer().put(vector);
        put(bytes);
    }

    private void put(ByteBuffer bytes) {
        values.write(bytes.array(), bytes.arrayOffset(), bytes.capacity());
    }

    private void addLevels(int repetition, int definition, int entries) {
        if (repeated) {
            repetitions.add(repetition, entries);
        }
        definitions.add(definition, entries);
        count += entries;
    }

    /** The entries since the last page. */
    int count() {
        return count;
    }

    /** About the memory that they take. */
    long bytes() {
        return (long) values.size() + repetitions.runs.size() + definitions.runs.size() + bitCount / Byte.SIZE;
    }

    /** Writes the entries, forgets them, and returns the number of bytes written. */
    long writePage(OutputStream out) throws IOException {
        var levels = new ByteArrayOutputStream();
        if (repeated) {
            repetitions.drainTo(levels);
        }
        definitions.drainTo(levels);
        put(littleEndian((bitCount + Byte.SIZE - 1) / Byte.SIZE).put(bits.toByteArray()));
        int size = levels.size() + values.size();
        var header = new ByteArrayOutputStream();
        Util.writePageHeader(
                new PageHeader(PageType.DATA_PAGE, size, size)
                        .setData_page_header(new DataPageHeader(count, Encoding.PLAIN, Encoding.RLE, Encoding.RLE)),
                header);
        header.writeTo(out);
        levels.writeTo(out);
        values.writeTo(out);
        values = new ByteArrayOutputStream();
        bits.clear();
        bitCount = 0;
        count = 0;
        return (long) header.size() + size;
    }
}
