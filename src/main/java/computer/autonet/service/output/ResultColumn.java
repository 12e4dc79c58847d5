package computer.autonet.service.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A typed column of a result. Any cell may be null.
 *
 * @param fields of a struct, or the one element of a list
 * @param array whether a {@code .npy} file holds it
 * @param width of a vector; 0 until the first one is known
 */
public record ResultColumn(String name, Type type, List<ResultColumn> fields, boolean array, int width) {
    public enum Type {
        TEXT,
        INTEGER,
        FLOAT32,
        FLOAT64,
        BOOL,
        VECTOR,
        LIST,
        STRUCT,
        JSON
    }

    /** A cell is a String. */
    public static ResultColumn text(String name) {
        return of(name, Type.TEXT);
    }

    /** A cell is an Integer or a Long. */
    public static ResultColumn integer(String name) {
        return of(name, Type.INTEGER);
    }

    /** A cell is a Float. */
    public static ResultColumn float32(String name) {
        return of(name, Type.FLOAT32);
    }

    /** A cell is a Double. */
    public static ResultColumn float64(String name) {
        return of(name, Type.FLOAT64);
    }

    /** A cell is a Boolean. */
    public static ResultColumn bool(String name) {
        return of(name, Type.BOOL);
    }

    /** A cell is a float[], of the same length in every row. CSV has the columns e0, e1 and so on. */
    public static ResultColumn vector(String name) {
        return of(name, Type.VECTOR).inArray();
    }

    /** A cell is a List of the element's cells. */
    public static ResultColumn list(String name, ResultColumn element) {
        return of(name, Type.LIST, element);
    }

    /** A cell is a List with one cell for each field. There must be at least one. */
    public static ResultColumn struct(String name, ResultColumn... fields) {
        return of(name, Type.STRUCT, fields);
    }

    /** A cell is a JsonNode. Parquet has its text. */
    public static ResultColumn json(String name) {
        return of(name, Type.JSON);
    }

    private static ResultColumn of(String name, Type type, ResultColumn... fields) {
        return new ResultColumn(name, type, List.of(fields), false, 0);
    }

    /** Marks a column of numbers as part of a {@code .npy} file. */
    public ResultColumn inArray() {
        return new ResultColumn(name, type, fields, true, width);
    }

    public ResultColumn withWidth(int numbers) {
        return new ResultColumn(name, type, fields, array, numbers);
    }

    ResultColumn named(String other) {
        return new ResultColumn(other, type, fields, array, width);
    }

    /** A cell of this column as JSON. */
    public JsonNode toJson(@Nullable Object cell) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (cell == null) {
            return nodes.nullNode();
        }
        return switch (type) {
            case TEXT -> nodes.textNode((String) cell);
            case INTEGER -> nodes.numberNode(((Number) cell).longValue());
            case FLOAT32 -> nodes.numberNode(((Number) cell).floatValue());
            case FLOAT64 -> nodes.numberNode(((Number) cell).doubleValue());
            case BOOL -> nodes.booleanNode((Boolean) cell);
            case VECTOR -> nodes.pojoNode(cell);
            case JSON -> (JsonNode) cell;
            case LIST -> {
                ArrayNode items = nodes.arrayNode();
                ((List<?>) cell).forEach(item -> items.add(fields.get(0).toJson(item)));
                yield items;
            }
            case STRUCT -> {
                ObjectNode object = nodes.objectNode();
                for (int i = 0; i < fields.size(); i++) {
                    object.set(fields.get(i).name, fields.get(i).toJson(((List<?>) cell).get(i)));
                }
                yield object;
            }
        };
    }
}
