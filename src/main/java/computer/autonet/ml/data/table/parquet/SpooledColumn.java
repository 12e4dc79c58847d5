package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.SpoolFile;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.io.api.PrimitiveConverter;

/** A cursor over a decoded column chunk in a temporary file. Each entry has two levels, a length and a value in UTF-8. */
final class SpooledColumn {
    static final int HEADER_BYTES = 6;
    private static final int BUFFER = 1 << 13;
    private static final int NULL = -1;

    private final SpoolFile spool;
    private final CellType type;
    private final long end;
    private long position;
    private ByteBuffer buffer = ByteBuffer.allocate(0);

    private SpooledColumn(SpoolFile spool, CellType type, long start) {
        this.spool = spool;
        this.type = type;
        position = start;
        end = spool.size();
    }

    static SpooledColumn decode(
            DataFile file, ParquetField leaf, ArrowType arrow, PageReader pages, SpoolFile spool, SizeBudget budget) {
        ParquetValues values =
                ParquetValues.of(leaf.element(), arrow, file.options().revision());
        ColumnReader reader = new ColumnReaderImpl(leaf.descriptor(), pages, new PrimitiveConverter() {}, null);
        long start = spool.size();
        long rowChars = 0;
        boolean binary = false;
        for (long i = 0; i < pages.getTotalValueCount(); i++, reader.consume()) {
            boolean present = reader.getCurrentDefinitionLevel() == leaf.definition();
            String text = present ? values.text().apply(reader) : null;
            binary |= present && text == null;
            rowChars =
                    (reader.getCurrentRepetitionLevel() == 0 ? 0 : rowChars + 1) + (text == null ? 0 : text.length());
            if (rowChars > DataLimits.MAX_ROW_CHARS) {
                throw DataLimits.exceeded(
                        file.name() + ": a row of " + Cells.quote(leaf.name()),
                        DataLimits.MAX_ROW_CHARS,
                        "characters",
                        "shorten it");
            }
            byte[] bytes = text == null ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
            budget.spend((long) HEADER_BYTES
                    + (present && text == null ? reader.getBinary().length() : bytes.length));
            spool.append(ByteBuffer.allocate(HEADER_BYTES + bytes.length)
                    .put((byte) reader.getCurrentRepetitionLevel())
                    .put((byte) reader.getCurrentDefinitionLevel())
                    .putInt(text == null ? NULL : bytes.length)
                    .put(bytes)
                    .array());
        }
        if (binary) {
            file.note(file.name() + ": " + Cells.quote(leaf.name()) + " has binary values, which are read as missing");
        }
        return new SpooledColumn(spool, values.type(), start);
    }

    boolean hasNext() {
        return position < end;
    }

    /** Of the next entry; 0 at the end. */
    int repetition() {
        return hasNext() ? header().get(buffer.position()) : 0;
    }

    /** Of the next entry. */
    int definition() {
        return header().get(buffer.position() + 1);
    }

    JsonNode next() {
        int length = header().getInt(buffer.position() + 2);
        int size = HEADER_BYTES + Math.max(0, length);
        byte[] bytes = new byte[size];
        (size <= buffer.remaining() ? buffer : readPastBuffer(size)).get(bytes);
        position += size;
        return length == NULL
                ? JsonNodeFactory.instance.nullNode()
                : new TypedText(type, new String(bytes, HEADER_BYTES, length, StandardCharsets.UTF_8));
    }

    private ByteBuffer readPastBuffer(int size) {
        buffer.limit(0);
        return spool.read(position, size);
    }

    private ByteBuffer header() {
        if (buffer.remaining() < HEADER_BYTES) {
            buffer = spool.read(position, (int) Math.min(BUFFER, end - position));
        }
        return buffer;
    }
}
