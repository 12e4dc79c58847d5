package computer.autonet.support;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Lays out cells in aligned columns. */
public final class TextTable {
    private TextTable() {}

    /** One indented line for each row. All rows have the same number of cells. */
    public static List<String> lines(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        rows.forEach(row ->
                Arrays.setAll(widths, c -> Math.max(widths[c], row.get(c).length())));
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(c -> "  " + row.get(c)
                                + " ".repeat(widths[c] - row.get(c).length()))
                        .collect(Collectors.joining())
                        .stripTrailing())
                .toList();
    }
}
