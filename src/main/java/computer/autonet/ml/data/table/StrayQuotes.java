package computer.autonet.ml.data.table;

import java.util.List;
import java.util.stream.Collectors;

/** Recognizes quotes in delimited text that were not meant to enclose a cell. */
final class StrayQuotes {
    private StrayQuotes() {}

    /** Whether raw text between two separators starts with a quote, but is not one quoted cell. */
    static boolean opensWithoutClosing(String cell) {
        if (!cell.startsWith("\"")) {
            return false;
        }
        String rest = cell.substring(1).replace("\"\"", "");
        return rest.isEmpty() || rest.indexOf('"') != rest.length() - 1;
    }

    /** Whether a row with {@link #swallowedLines} deserves a note. A cell without a separator cannot hold the parts of two rows. */
    static boolean isSuspect(TableRow row, char delimiter) {
        return row.cells().stream()
                .anyMatch(cell -> cell.contains("\n")
                        && (row.cells().size() == 1 || cell.indexOf(delimiter) >= 0)
                        && !isDeliberate(cell, String.valueOf(delimiter)));
    }

    /** An escaped quote shows a writer that quotes properly, and a space after the separator shows prose. */
    static boolean isDeliberate(String cell, String delimiter) {
        return cell.contains("\"") || cell.contains(delimiter + " ");
    }

    /** The number of line breaks in a row's cells if most of the lines after them have a row's width; otherwise 0. */
    static int swallowedLines(TableRow row, char delimiter) {
        for (int i = 0, width = row.cells().size(); i < width; i++) {
            if (!row.isDecimal(i) && row.cell(i).indexOf('\n') >= 0) {
                List<String> lines = row.cells().stream()
                        .map(each -> each.contains("\n") ? each : each.replace(delimiter, ' '))
                        .collect(Collectors.joining(String.valueOf(delimiter)))
                        .lines()
                        .skip(1)
                        .toList();
                long whole = lines.stream()
                        .filter(line -> !line.isEmpty()
                                && line.chars().filter(c -> c == delimiter).count()
                                        == row.cells().size() - 1)
                        .count();
                long blank = lines.stream().filter(String::isEmpty).count();
                return whole * 2 > lines.size() - blank ? lines.size() : 0;
            }
        }
        return 0;
    }
}
