package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** Rebuilds nested records from the repetition and definition levels of their columns. */
final class RecordAssembler {
    /** What a list or an object counts towards the size of a row, which bounds the heap that a row takes. */
    private static final int CONTAINER_CHARS = 8;

    private final List<SpooledColumn> columns;
    private final SizeBudget rowChars;

    RecordAssembler(String file, List<SpooledColumn> columns) {
        this.columns = columns;
        rowChars = SizeBudget.of("a row of " + file, DataLimits.MAX_ROW_CHARS, "characters", "shorten it");
    }

    ObjectNode next(ParquetField root, boolean last) throws IOException {
        rowChars.reset();
        ObjectNode record = struct(root);
        for (SpooledColumn column : columns) {
            if (column.repetition() != 0 || column.hasNext() == last) {
                throw new IOException("the columns disagree about the rows");
            }
        }
        return record;
    }

    private JsonNode read(ParquetField field) {
        if (field.isRepeated()) {
            return list(field, () -> value(field));
        }
        return skipIfAbsent(field) ? JsonNodeFactory.instance.nullNode() : value(field);
    }

    private JsonNode value(ParquetField field) {
        if (field.children().isEmpty()) {
            JsonNode value = columns.get(field.firstLeaf()).next();
            rowChars.spend(value.asText().length() + 1L);
            return field.isJson() && value.isTextual() ? TypedText.ofJson(value.asText()) : value;
        }
        ParquetField child = field.children().get(0);
        if (field.isList()) {
            return child.wrapsElement()
                    ? list(child, () -> read(child.children().get(0)))
                    : read(child);
        }
        if (field.isMap()) {
            ObjectNode map = JsonNodeFactory.instance.objectNode();
            repeat(
                    child,
                    () -> map.set(
                            read(child.children().get(0)).asText(),
                            read(child.children().get(1))));
            return map;
        }
        return struct(field);
    }

    private ObjectNode struct(ParquetField field) {
        rowChars.spend(CONTAINER_CHARS);
        ObjectNode struct = JsonNodeFactory.instance.objectNode();
        for (ParquetField child : field.children()) {
            JsonNode value = read(child);
            struct.set(child.name(), value.isNull() ? UnsetField.INSTANCE : value);
        }
        return struct;
    }

    private ArrayNode list(ParquetField repeated, Supplier<JsonNode> element) {
        ArrayNode list = JsonNodeFactory.instance.arrayNode();
        repeat(repeated, () -> list.add(element.get()));
        return list;
    }

    private void repeat(ParquetField repeated, Runnable readOne) {
        rowChars.spend(CONTAINER_CHARS);
        if (!skipIfAbsent(repeated)) {
            do {
                readOne.run();
            } while (columns.get(repeated.firstLeaf()).repetition() == repeated.repetition());
        }
    }

    /** An absent field has one entry in each of its columns. */
    private boolean skipIfAbsent(ParquetField field) {
        boolean absent = columns.get(field.firstLeaf()).definition() < field.definition();
        if (absent) {
            rowChars.spend(1);
            columns.subList(field.firstLeaf(), field.endLeaf()).forEach(SpooledColumn::next);
        }
        return absent;
    }
}
