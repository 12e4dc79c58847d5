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

    /** The number of line breaks in a row's cells if most of the lines after them have a row's width; otherwise 0. */
    static int swallowedLines(TableRow row, char delimiter) {
        for (String cell : row.cells()) {
            if (cell.indexOf('\n') >= 0) {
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
