package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A table of JSON objects, one per line or in one array. An absent key is a missing value. Nested values become columns
 * such as {@code address.city} and {@code scores.0}.
 */
final class JsonTable extends TableFile {
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();
    private static final String REMEDY = "write one JSON object per line";
    private static final int MAX_KEY_CHARS = 1_000;

    private final List<String> columns = new ArrayList<>();
    private final Map<String, Integer> indexByKey = new HashMap<>();

    /** Reads the whole file, because any row can add a column. */
    JsonTable(DataFile file) {
        super(file);
        forEach(row -> {});
    }

    @Override
    public List<String> columns() {
        return Collections.unmodifiableList(columns);
    }

    @Override
    Map<String, Integer> indexByKey() {
        return indexByKey;
    }

    @Override
    public String format() {
        return "JSON Lines";
    }

    @Override
    void read(Consumer<TableRow> rows) throws IOException {
        try (TableText text = TableText.open(file);
                JsonParser json = JSON.createParser(text)) {
            JsonToken token = json.nextToken();
            if (token == JsonToken.START_ARRAY) {
                token = json.nextToken();
            }
            for (; token != null; token = json.nextToken()) {
                long line = json.currentTokenLocation().getLineNr();
                text.startRow(line);
                if (token == JsonToken.START_OBJECT) {
                    var cells = new RowBuilder();
                    flatten(json, "", cells);
                    rows.accept(cells.build(line, columns.size()));
                } else if (token != JsonToken.END_ARRAY) {
                    throw invalid(json, Cells.quote(json.getText()) + " does not start an object");
                }
            }
        } catch (JsonProcessingException e) {
            throw syntaxError(name(), e, REMEDY);
        }
    }

    static DataException syntaxError(String name, JsonProcessingException error, String remedy) {
        var at = error.getLocation();
        String place = at == null ? "" : ", line " + at.getLineNr() + ", column " + at.getColumnNr();
        String cause =
                error.getOriginalMessage().replaceFirst("(?s)(: enable `| \\(start marker| \\(for | \\(not rec).*", "");
        return DataException.malformed(name + place + ": invalid JSON: " + cause, remedy);
    }

    private void flatten(JsonParser json, String path, RowBuilder cells) throws IOException {
        if (path.length() > MAX_KEY_CHARS) {
            throw DataLimits.exceeded("a key in " + name(), MAX_KEY_CHARS, "characters", "shorten it");
        }
        if (json.currentToken().isStructStart()) {
            for (int index = 0; !json.nextValue().isStructEnd(); index++) {
                String key = json.currentName() == null ? Integer.toString(index) : json.currentName();
                flatten(json, path.isEmpty() ? key : path + "." + key, cells);
            }
            return;
        }
        int column = column(path);
        if (cells.has(column)) {
            throw invalid(json, "the key " + Cells.quote(path) + " occurs twice");
        }
        CellType type = switch (json.currentToken()) {
            case VALUE_NULL -> CellType.NULL;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> CellType.NUMBER;
            case VALUE_TRUE, VALUE_FALSE -> CellType.BOOLEAN;
            default -> CellType.STRING;
        };
        cells.set(column, type, json.getText());
    }

    private int column(String name) {
        return indexByKey.computeIfAbsent(Cells.columnKey(name), key -> {
            checkWidth(name(), columns.size() + 1);
            columns.add(Cells.clean(name));
            return columns.size() - 1;
        });
    }

    private DataException invalid(JsonParser json, String problem) {
        var at = json.currentTokenLocation();
        return DataException.malformed(
                name() + ", line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + problem, REMEDY);
    }
}
