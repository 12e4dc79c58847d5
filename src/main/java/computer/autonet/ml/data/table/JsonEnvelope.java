package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognizes a file that is one JSON object around its rows, such as <code>{"count": 2, "data": [{...}, {...}]}</code>. */
final class JsonEnvelope {
    private JsonEnvelope() {}

    /** The key of the rows; empty if the file's own objects are the rows. The envelope's other fields are named in a note. */
    static Optional<String> rowsKey(DataFile file, TableText text, JsonParser json, Set<String> expected)
            throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            return Optional.empty();
        }
        List<String> lists = new ArrayList<>();
        List<String> others = new ArrayList<>();
        long keyChars = 0;
        while (json.nextValue() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            String key = Cells.columnKey(name);
            keyChars += name.length() + 1;
            if (keyChars > DataLimits.MAX_ROW_CHARS
                    || expected.contains(key) && json.currentToken().isScalarValue()
                    || expected.stream().anyMatch(column -> column.startsWith(key + "."))) {
                return Optional.empty();
            }
            (skipValue(text, json) ? lists : others).add(name);
        }
        if (json.nextToken() != null) {
            return Optional.empty();
        }
        if (lists.size() == 1) {
            if (!others.isEmpty()) {
                file.note(file.name() + ": the rows are read from " + Cells.quote(lists.get(0)) + "; fields left out: "
                        + Cells.list(others));
            }
            return Optional.of(lists.get(0));
        }
        if (others.containsAll(List.of("columns", "data"))
                || !expected.isEmpty()
                        && others.stream().map(Cells::columnKey).toList().containsAll(expected)) {
            throw DataException.malformed(
                    file.name() + " holds a whole table in one JSON object",
                    "write one object per row (in pandas: orient='records')");
        }
        return Optional.empty();
    }

    /** Skips the current value, and tells whether it was a list that starts with an object. */
    private static boolean skipValue(TableText text, JsonParser json) throws IOException {
        if (json.currentToken().isScalarValue()) {
            return false;
        }
        boolean list = json.currentToken() == JsonToken.START_ARRAY;
        JsonToken first = json.nextValue();
        for (JsonToken token = first; !token.isStructEnd(); token = json.nextValue()) {
            text.startRow(json.currentTokenLocation().getLineNr());
            json.skipChildren();
        }
        return list && first == JsonToken.START_OBJECT;
    }
}
