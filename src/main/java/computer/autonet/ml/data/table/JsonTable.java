package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    /** JSON has no durations, so <code>{"$seconds": 90}</code> stands for one. */
    private static final String SECONDS = "$seconds";

    private final FieldColumns columns;
    private final Optional<String> rowsKey;

    /** Reads the whole file, because any row can add a column. */
    JsonTable(DataFile file, Set<String> expected) throws IOException {
        super(file);
        columns = new FieldColumns(file.name());
        try (TableText text = TableText.open(file);
                JsonParser json = JSON.createParser(text)) {
            rowsKey = JsonEnvelope.rowsKey(file, text, json, expected);
        } catch (JsonProcessingException e) {
            throw syntaxError(name(), e, REMEDY);
        }
        forEach(row -> {});
        columns.reportUnread(file::note);
    }

    @Override
    public List<String> columns() {
        return columns.names();
    }

    @Override
    Map<String, Integer> indexByKey() {
        return columns.indexByKey();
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
            if (rowsKey.isPresent()) {
                for (token = json.nextValue();
                        token != JsonToken.START_ARRAY || !rowsKey.get().equals(json.currentName());
                        token = json.nextValue()) {
                    json.skipChildren();
                }
            }
            if (token == JsonToken.START_ARRAY) {
                token = json.nextToken();
            }
            for (; token != null && !(rowsKey.isPresent() && token == JsonToken.END_ARRAY); token = json.nextToken()) {
                long line = json.currentTokenLocation().getLineNr();
                text.startRow(line);
                if (token == JsonToken.START_OBJECT) {
                    var cells = new RowBuilder();
                    flatten(json, "", cells);
                    rows.accept(cells.build(line, columns.names().size()));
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
        if (json.currentToken().isStructStart()) {
            int index = 0;
            for (; !json.nextValue().isStructEnd(); index++) {
                String key = json.currentName() == null ? Integer.toString(index) : json.currentName();
                flatten(json, isDuration(json) ? path : columns.path(path, key), cells);
            }
            if (index == 0) {
                columns.addEmpty(path);
            }
            return;
        }
        int column = columns.index(path);
        if (cells.has(column)) {
            throw invalid(json, "the key " + Cells.quote(path) + " occurs twice");
        }
        CellType type = switch (json.currentToken()) {
            case VALUE_NULL -> CellType.NULL;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> isDuration(json) ? CellType.SECONDS : CellType.NUMBER;
            case VALUE_TRUE, VALUE_FALSE -> CellType.BOOLEAN;
            default -> CellType.STRING;
        };
        cells.set(column, type, json.getText());
    }

    private static boolean isDuration(JsonParser json) throws IOException {
        return json.currentToken().isNumeric() && SECONDS.equals(json.currentName());
    }

    private DataException invalid(JsonParser json, String problem) {
        var at = json.currentTokenLocation();
        return DataException.malformed(
                name() + ", line " + at.getLineNr() + ", column " + at.getColumnNr() + ": " + problem, REMEDY);
    }
}
