package computer.autonet.service.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.NumberOutput;
import computer.autonet.support.CsvText;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes CSV with a header. A vector takes one column for each number, and other nested values are JSON. */
final class CsvEncoder implements RowEncoder {
    private final OutputStream out;
    private final ResultSchema schema;

    CsvEncoder(OutputStream out, ResultSchema schema) throws IOException {
        this.out = out;
        this.schema = schema;
        out.write(CsvText.line(schema.header().stream().map(CsvText::text).toList())
                .getBytes(UTF_8));
    }

    @Override
    public void add(ResultRow row) throws IOException {
        List<@Nullable Object> cells = schema.cells(row);
        var line = new StringBuilder().append(row.input());
        for (int i = 1; i < cells.size(); i++) {
            ResultColumn column = schema.columns().get(i);
            Object cell = cells.get(i);
            if (cell == null) {
                line.append(",".repeat(column.type() == ResultColumn.Type.VECTOR ? column.width() : 1));
            } else if (cell instanceof float[] vector) {
                for (float value : vector) {
                    // Unlike Float.toString, this is the same on every JDK.
                    line.append(',').append(NumberOutput.toString(value, true));
                }
            } else {
                line.append(',').append(CsvText.quoted(text(column, cell, schema.isCopied(i))));
            }
        }
        out.write(line.append('\n').toString().getBytes(UTF_8));
    }

    private static String text(ResultColumn column, Object cell, boolean kept) throws IOException {
        return switch (column.type()) {
            case TEXT -> kept ? CsvText.copied((String) cell) : CsvText.text((String) cell);
            case FLOAT32 -> NumberOutput.toString(((Number) cell).floatValue(), true);
            case FLOAT64 -> NumberOutput.toString(((Number) cell).doubleValue(), true);
            case INTEGER, BOOL -> cell.toString();
            case VECTOR, LIST, STRUCT, JSON -> new String(JsonLinesEncoder.bytes(column.toJson(cell)), UTF_8);
        };
    }
}
