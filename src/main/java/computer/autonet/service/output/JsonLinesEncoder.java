package computer.autonet.service.output;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes one JSON object for each row. It has either the answer's keys or {@code error}, and the kept cells under {@code kept}. */
record JsonLinesEncoder(OutputStream out, ResultSchema schema) implements RowEncoder {
    /** The JDK's own digits differ between its versions. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .build();

    static byte[] bytes(JsonNode value) throws IOException {
        return JSON.writeValueAsBytes(value);
    }

    static void writeLine(OutputStream out, JsonNode value) throws IOException {
        out.write(bytes(value));
        out.write('\n');
    }

    @Override
    public void add(ResultRow row) throws IOException {
        List<@Nullable Object> cells = schema.cells(row);
        ObjectNode line = JSON.createObjectNode();
        for (int i = 0; i < schema.firstAnswer() + row.answer().size(); i++) {
            ResultColumn column = schema.columns().get(i);
            line.set(column.name(), column.toJson(cells.get(i)));
        }
        if (row.failed()) {
            line.put("error", row.error());
        }
        if (!row.warning().isEmpty()) {
            line.put(ResultSchema.WARNING, row.warning());
        }
        writeLine(out, row.kept().isEmpty() ? line : line.putPOJO("kept", row.kept()));
    }
}
