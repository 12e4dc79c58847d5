package computer.autonet.ml.data.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recovers the rows between two stray quotes. Their values, unlike the lines of a real cell, resemble the other columns. */
final class SwallowedRows {
    private static final Pattern NUMBER = Pattern.compile("-?\\d[\\d.,]*+");
    private static final int MIN_MATCHES = 2;

    /** A column's value, with 0 for each number in it. */
    private record Shape(int column, String text) {
        static Shape of(int column, String cell) {
            return new Shape(column, NUMBER.matcher(cell).replaceAll("0"));
        }
    }

    private final String delimiter;
    private final Set<Shape> usual = new HashSet<>();
    private final boolean lineBreaksAreUsual;

    /** Learns the columns' values from the first data rows. */
    SwallowedRows(List<TableRow> sample, char delimiter) {
        this.delimiter = String.valueOf(delimiter);
        sample.forEach(row -> IntStream.range(0, row.cells().size()).forEach(i -> usual.add(Shape.of(i, row.cell(i)))));
        lineBreaksAreUsual =
                sample.stream().filter(row -> multiLineCells(row).length > 0).count() > Math.max(2, sample.size() / 4);
    }

    boolean lineBreaksAreUsual() {
        return lineBreaksAreUsual;
    }

    private static int[] multiLineCells(TableRow row) {
        return IntStream.range(0, row.cells().size())
                .filter(i -> row.cell(i).contains("\n"))
                .toArray();
    }

    /** The row's lines as rows, with the quotes as text; empty if the quotes may enclose a real cell. */
    List<TableRow> recover(TableRow row) {
        int[] multiLine = multiLineCells(row);
        if (lineBreaksAreUsual || multiLine.length != 1) {
            return List.of();
        }
        int column = multiLine[0];
        String cell = row.cell(column);
        if (StrayQuotes.isDeliberate(cell, delimiter)) {
            return List.of();
        }
        int width = row.cells().size();
        List<String> lines = ('"' + cell + '"').lines().toList();
        List<TableRow> rows = new ArrayList<>();
        List<Shape> hidden = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            List<String> cells = new ArrayList<>(row.cells().subList(0, i == 0 ? column : 0));
            for (String part : lines.get(i).split(Pattern.quote(delimiter), -1)) {
                String value = Cells.clean(part);
                if (cells.size() != column && !value.isEmpty()) {
                    hidden.add(Shape.of(cells.size(), value));
                }
                cells.add(value);
            }
            cells.addAll(row.cells().subList(i == lines.size() - 1 ? column + 1 : width, width));
            if (cells.size() != width && !lines.get(i).isEmpty()) {
                return List.of();
            }
            rows.add(new TableRow(row.line() + i, cells));
        }
        long matches = hidden.stream()
                .filter(shape -> usual.contains(shape) || shape.equals(Shape.of(shape.column, row.cell(shape.column))))
                .count();
        return matches >= MIN_MATCHES && matches * 2 >= hidden.size() ? rows : List.of();
    }
}
