package computer.autonet.ml.data.table;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.port.file.FileFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads rows of numbers by position: a JSON array of arrays, or a table whose header is optional. An unnamed index column and
 * a column called {@code label} are left out. Numbered columns such as {@code pixel7} are read in the order of their numbers.
 */
public final class NumberRows {
    private static final String REMEDY = "give one row of numbers per input, as CSV or as a JSON array of arrays";

    private static final Pattern NUMBERED = Pattern.compile("(\\D*+)(\\d{1,6})");

    private final String name;
    private final ToDoubleFunction<String> interpreter;
    private final Consumer<float[]> sink;
    private List<String> header = List.of();
    private List<Integer> numbered = List.of();
    private final NoteTally skipped = new NoteTally();
    private long headerLine;
    private boolean started;

    private NumberRows(String name, ToDoubleFunction<String> interpreter, Consumer<float[]> sink) {
        this.interpreter = interpreter;
        this.name = name;
        this.sink = sink;
    }

    /** @param interpreter gives a cell's number, or NaN */
    public static void read(DataFile file, ToDoubleFunction<String> interpreter, Consumer<float[]> sink) {
        String name = file.name();
        var rows = new NumberRows(name, interpreter, sink);
        try {
            rows.readAnyFormat(file);
            rows.skipped.forEach(note -> file.note(name + ": " + note));
        } catch (JsonProcessingException e) {
            throw JsonTable.syntaxError(name, e, REMEDY);
        } catch (IOException e) {
            throw DataException.unreadable(name, e);
        }
    }

    private void readAnyFormat(DataFile file) throws IOException {
        Predicate<TableRow> everyRow = row -> {
            accept(row);
            return true;
        };
        String sample = file.isText() ? TableFile.sample(file) : "";
        if (file.is(FileFormat.ZIP)) {
            SheetSample.choose(file, Set.of()).readAll(file, everyRow);
        } else if (file.isFolder() || file.is(FileFormat.PARQUET) || TableFile.hasJsonObjects(sample)) {
            TableFile table = TableFile.open(file, List.of());
            useHeader(table.columns());
            table.forEach(this::emit);
            table.skipped().forEach(rows -> file.note(name + ": " + rows.describe()));
        } else if (sample.stripLeading().startsWith("[")) {
            try (TableText text = TableText.open(file)) {
                readArrays(text);
            }
        } else {
            CsvDialect.detect(sample, Set.of()).read(file, everyRow);
        }
    }

    private void accept(TableRow row) {
        if (row.usedWidth() == 0) {
            skipped.add("empty rows are left out", "line " + row.line());
        } else if (!started && isHeader(row)) {
            if (headerLine > 0) {
                skipped.add("rows above the header are left out", "line " + headerLine);
            }
            headerLine = row.line();
            useHeader(row.cells());
        } else {
            started = true;
            emit(row);
        }
    }

    /** Names or a title, or the column numbers 0, 1, 2, ... that pandas writes by default. */
    private boolean isHeader(TableRow row) {
        List<String> cells = row.cells().stream()
                .filter(cell -> !cell.isEmpty() && !isLabel(cell))
                .toList();
        return cells.stream().allMatch(cell -> Float.isNaN(number(cell)) && !Cells.isMissing(cell))
                || (cells.size() > 2
                        && IntStream.range(0, cells.size())
                                .allMatch(i -> cells.get(i).equals("" + i)));
    }

    private static boolean isLabel(String column) {
        return column.equalsIgnoreCase("label");
    }

    private float number(String cell) {
        return (float) interpreter.applyAsDouble(cell);
    }

    private void useHeader(List<String> names) {
        header = names;
        Map<String, SortedMap<Integer, Integer>> byPrefix = new HashMap<>();
        for (int i = 0; i < names.size(); i++) {
            Matcher column = NUMBERED.matcher(names.get(i));
            if (column.matches()) {
                byPrefix.computeIfAbsent(column.group(1), prefix -> new TreeMap<>())
                        .put((int) number(column.group(2)), i);
            }
        }
        numbered = byPrefix.values().stream()
                .filter(columns -> columns.size() * 2 > names.size())
                .flatMap(columns -> columns.values().stream())
                .toList();
    }

    private List<Integer> valueColumns(TableRow row) {
        if (!numbered.isEmpty() && row.cells().size() >= header.size() && row.usedWidth() <= header.size()) {
            return numbered;
        }
        return IntStream.range(0, row.usedWidth())
                .filter(i -> i >= header.size()
                        || !(isLabel(header.get(i)) || (i == 0 && header.get(0).isEmpty())))
                .boxed()
                .toList();
    }

    private void emit(TableRow row) {
        List<Integer> columns = valueColumns(row);
        float[] values = new float[columns.size()];
        int count = 0;
        for (int i : columns) {
            values[count] = number(row.cell(i));
            if (Float.isNaN(values[count++])) {
                throw DataException.malformed(
                        "line " + row.line() + ", column " + (i + 1) + " of " + name + ": " + Cells.quote(row.cell(i))
                                + " is not a number",
                        REMEDY);
            }
        }
        sink.accept(values);
    }

    private void readArrays(TableText text) throws IOException {
        try (JsonParser json = new JsonFactory().createParser(text)) {
            json.nextToken();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                require(json, json.currentToken() == JsonToken.START_ARRAY, "an array of numbers belongs");
                long line = json.currentTokenLocation().getLineNr();
                text.startRow(line);
                List<String> cells = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    require(json, json.currentToken().isNumeric(), "a number belongs");
                    cells.add(json.getText());
                }
                emit(new TableRow(line, cells));
            }
            require(json, json.nextToken() == null, "the input has ended");
        }
    }

    private void require(JsonParser json, boolean holds, String expected) throws IOException {
        if (!holds) {
            var at = json.currentTokenLocation();
            throw DataException.malformed(
                    "line " + at.getLineNr() + " has " + Cells.quote(json.getText()) + " where " + expected + " ("
                            + name + ", column " + at.getColumnNr() + ")",
                    REMEDY);
        }
    }
}
