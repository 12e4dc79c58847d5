package computer.autonet.service.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes the {@link ResultColumn#array} columns as one array in NumPy's format 1.0, with NaN for missing cells. A single number for
 * each row gives one dimension. The type is float32 unless a column needs float64.
 */
final class NpyEncoder implements RowEncoder {
    /** A multiple of 64, with room for any shape, so that the header can be replaced once the rows are counted. */
    private static final int HEADER_BYTES = 128;

    private static final byte[] MAGIC = {(byte) 0x93, 'N', 'U', 'M', 'P', 'Y', 1, 0};

    private final OutputStream out;
    private final Path file;
    private final List<ResultColumn> answer;
    private final boolean doubles;
    private final boolean scalar;
    private final int width;
    private final ByteBuffer buffer;
    private long rows;

    /** {@code out} writes to {@code file}. */
    NpyEncoder(OutputStream out, Path file, ResultSchema schema) throws IOException {
        this.out = out;
        this.file = file;
        answer = schema.answer();
        List<ResultColumn> held = answer.stream().filter(ResultColumn::array).toList();
        doubles = held.stream()
                .anyMatch(column ->
                        column.type() == ResultColumn.Type.FLOAT64 || column.type() == ResultColumn.Type.INTEGER);
        scalar = held.size() == 1 && held.get(0).type() != ResultColumn.Type.VECTOR;
        width = held.stream().mapToInt(NpyEncoder::numbers).sum();
        buffer = ByteBuffer.allocate(width * (doubles ? Double.BYTES : Float.BYTES))
                .order(ByteOrder.LITTLE_ENDIAN);
        out.write(header());
    }

    private static int numbers(ResultColumn column) {
        return column.type() == ResultColumn.Type.VECTOR ? column.width() : 1;
    }

    @Override
    public void add(ResultRow row) throws IOException {
        buffer.clear();
        for (int i = 0; i < answer.size(); i++) {
            Object cell = row.failed() ? null : row.answer().get(i);
            int count = answer.get(i).array() ? numbers(answer.get(i)) : 0;
            if (!doubles && cell instanceof float[] vector) {
                buffer.asFloatBuffer().put(vector, 0, count);
                buffer.position(buffer.position() + count * Float.BYTES);
                continue;
            }
            for (int at = 0; at < count; at++) {
                double value = cell == null
                        ? Double.NaN
                        : cell instanceof float[] vector ? vector[at] : ((Number) cell).doubleValue();
                if (doubles) {
                    buffer.putDouble(value);
                } else {
                    buffer.putFloat((float) value);
                }
            }
        }
        out.write(buffer.array());
        rows++;
    }

    @Override
    public void finish() throws IOException {
        out.flush();
        try (OutputStream start = Files.newOutputStream(file, StandardOpenOption.WRITE)) {
            start.write(header());
        }
    }

    private byte[] header() {
        String fields = "{'descr': '<f" + (doubles ? 8 : 4) + "', 'fortran_order': False, 'shape': (" + rows + ","
                + (scalar ? "" : " " + width) + "), }";
        int length = HEADER_BYTES - MAGIC.length - Short.BYTES;
        return ByteBuffer.allocate(HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(MAGIC)
                .putShort((short) length)
                .put((fields + " ".repeat(length - fields.length() - 1) + "\n").getBytes(ISO_8859_1))
                .array();
    }
}
