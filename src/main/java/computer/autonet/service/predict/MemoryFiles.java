package computer.autonet.service.predict;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import computer.autonet.ml.data.Cancellation;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Files in the heap, for data that the readers need as a path and that must not reach the disk. They are garbage collected. */
public final class MemoryFiles {
    /** A column that no model reads. Without it, the readers would skip a row of missing values. */
    private static final String ROW_COLUMN = "autonet_row";

    /** The working directory is unique, because the privacy ledger takes equal real paths for the same data. */
    private final FileSystem files = Jimfs.newFileSystem(Configuration.unix().toBuilder()
            .setWorkingDirectory("/memory-" + UUID.randomUUID())
            .setMaxCacheSize(0)
            .setMaxSize(Runtime.getRuntime().maxMemory())
            .build());

    /** A relative path, which messages show as {@code name}. */
    public Path path(String name) {
        return files.getPath(name);
    }

    /** A JSON Lines file with one line for each row. */
    public static Path table(List<? extends Map<String, ?>> rows) throws IOException {
        Path file = new MemoryFiles().path("rows");
        try (JsonGenerator out = JSON.createGenerator(Files.newBufferedWriter(file))) {
            SerializerProvider serializers = JSON.getSerializerProviderInstance();
            out.setRootValueSeparator(null);
            for (Map<String, ?> row : rows) {
                Cancellation.check();
                out.writeStartObject();
                for (Map.Entry<?, ?> field : row.entrySet()) {
                    if (!ROW_COLUMN.equals(field.getKey())) {
                        out.writeFieldName(String.valueOf(field.getKey()));
                        write(field.getValue(), out, serializers);
                    }
                }
                out.writeNumberField(ROW_COLUMN, 1);
                out.writeEndObject();
                out.writeRaw('\n');
            }
        }
        return file;
    }

    /** JDK 17 spells a double several times as slowly. */
    private static void write(@Nullable Object value, JsonGenerator out, SerializerProvider serializers)
            throws IOException {
        if (value instanceof Double number && Double.isFinite(number)) {
            out.writeNumber(NumberOutput.toString(number.doubleValue(), true));
        } else {
            cell(value).serialize(out, serializers);
        }
    }

    private static ObjectNode object(Map<?, ?> cells) {
        ObjectNode object = JSON.createObjectNode();
        cells.forEach((name, value) -> object.set(String.valueOf(name), cell(value)));
        return object;
    }

    private static JsonNode cell(@Nullable Object value) {
        if (value == null || (value instanceof Number number && Double.isNaN(number.doubleValue()))) {
            return JSON.nullNode();
        }
        // valueToTree takes many times as long for the usual cells.
        if (value instanceof Double number) {
            return DoubleNode.valueOf(number);
        }
        if (value instanceof Integer || value instanceof Long) {
            return LongNode.valueOf(((Number) value).longValue());
        }
        if (value instanceof Map<?, ?> nested) {
            return object(nested);
        }
        if (value instanceof List<?> list) {
            return JSON.createArrayNode()
                    .addAll(list.stream().map(MemoryFiles::cell).toList());
        }
        return value instanceof Number || value instanceof Boolean
                ? JSON.valueToTree(value)
                : TextNode.valueOf(value.toString());
    }
}
