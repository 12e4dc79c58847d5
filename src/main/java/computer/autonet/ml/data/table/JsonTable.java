package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.NoteTally;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

    private static final long MAX_HELD_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    private final FieldColumns columns;
    private final Optional<String> rowsKey;

    /** Whether each line is parsed alone, so that an invalid one can be left out (FEDL-12). */
    private final boolean lineByLine;

    private boolean discovered;

    /** Null if the table is too large. */
    private @Nullable HeldRows held;

    /** Reads the whole file, because any row can add a column. */
    JsonTable(DataFile file, Set<String> expected) throws IOException {
        super(file);
        columns = new FieldColumns(file.name());
        lineByLine = isRowByRow()
                ? hasObjectPerLine(sample(file).lines())
                : file.notes() instanceof BadRows && hasObjectPerLine(TextLines.first(file, 2).stream());
        try (TableText text = TableText.open(file);
                JsonParser json = JSON.createParser(text)) {
            rowsKey = lineByLine ? Optional.empty() : JsonEnvelope.rowsKey(file, text, json, expected);
        } catch (JsonProcessingException e) {
            throw syntaxError(name(), e, REMEDY);
        }
        forEach(row -> {});
        discovered = true;
        columns.reportUnread(file::note);
        if (isRowByRow()) {
            columns.expect(expected, file::warn);
        }
    }

    /** Either of the first two lines may be the invalid one. */
    private static boolean hasObjectPerLine(Stream<String> first) {
        List<String> lines = first.map(String::strip)
                .filter(line -> !line.isEmpty())
                .limit(2)
                .toList();
        return lines.size() == 2
                && lines.get(0).startsWith("{")
                && !lines.get(0).endsWith("[")
                && lines.stream().anyMatch(line -> line.startsWith("{") && line.endsWith("}"));
    }

    @Override
    public List<String> usualColumns() {
        return columns.usual();
    }

    @Override
    public boolean hasHeader() {
        return false;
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
        if (lineByLine) {
            readLines(rows);
        } else if (isRowByRow() || keepsNesting || (discovered && held == null)) {
            readDocument(rows);
        } else if (held == null) {
            hold(rows);
        } else {
            int width = columns.names().size();
            held.forEach(row -> rows.accept(row.resized(width)));
        }
    }

    private void hold(Consumer<TableRow> rows) throws IOException {
        var all = new HeldRows(MAX_HELD_BYTES);
        readDocument(row -> {
            all.add(row);
            rows.accept(row);
        });
        held = all.isComplete() ? all : null;
    }

    private void readLines(Consumer<TableRow> rows) {
        var findings = new NoteTally();
        TextLines.forEachAllowed(file, (line, number) -> {
            Optional<TableRow> row = parseLine(line, number);
            row.ifPresent(rows);
            if (row.isEmpty() && !isRowByRow()) {
                BadRows.reject(
                        file.notes(),
                        Long.toString(number),
                        List.of(),
                        DataException.malformed(locate(number) + ": not one JSON object", REMEDY));
            } else if (row.isEmpty()) {
                skip(SkippedRows.Cause.UNUSABLE, number);
                findings.add("lines that are not one JSON object are left out", "line " + number);
            }
        });
        findings.forEach(finding -> file.warn(name() + ": " + finding));
    }

    private Optional<TableRow> parseLine(String line, long number) {
        try (JsonParser json = JSON.createParser(line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            TableRow row = row(json, number);
            return json.nextToken() == null ? Optional.of(row) : Optional.empty();
        } catch (JsonProcessingException invalid) {
            return Optional.empty();
        } catch (IOException e) {
            throw DataException.unreadable(name(), e);
        }
    }

    private TableRow row(JsonParser json, long line) throws IOException {
        RowBuilder cells = new RowBuilder(columns.names().size());
        if (keepsNesting) {
            var values = new NestedValues(json);
            flatten(values, "", cells);
            nested = values.tree();
        } else {
            flatten(json, "", cells);
        }
        if (!discovered && isRowByRow()) {
            columns.count(cells);
        }
        return cells.build(line, columns.names().size());
    }

    private void readDocument(Consumer<TableRow> rows) throws IOException {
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
                    rows.accept(row(json, line));
                } else if (token != JsonToken.END_ARRAY && isRowByRow()) {
                    skip(SkippedRows.Cause.UNUSABLE, line);
                    json.skipChildren();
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
        boolean list = json.currentToken() == JsonToken.START_ARRAY && isListColumn(path);
        if (json.currentToken().isStructStart() && !list) {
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
        if (cells.has(column) && isRowByRow()) {
            file.warn(name() + ": the key " + Cells.quote(path) + " occurs twice in a row; its first value is used");
            return;
        }
        if (cells.has(column)) {
            throw invalid(json, "the key " + Cells.quote(path) + " occurs twice");
        }
        CellType type = switch (json.currentToken()) {
            case VALUE_NULL -> CellType.NULL;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> isDuration(json) ? CellType.SECONDS : CellType.NUMBER;
            case VALUE_TRUE, VALUE_FALSE -> CellType.BOOLEAN;
            default -> CellType.STRING;
        };
        cells.set(column, type, list ? listText(json, path) : json.getText());
    }

    private String listText(JsonParser json, String path) throws IOException {
        var items = JsonNodeFactory.instance.arrayNode();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken().isStructStart()) {
                throw nestedList(path);
            }
            items.add(json.getValueAsString(""));
        }
        return items.toString();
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
