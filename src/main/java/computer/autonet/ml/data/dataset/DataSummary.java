package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How data is read, for people: an overview, and the use of each column.
 *
 * @param contents the overview without a table's file format and line numbers
 */
public record DataSummary(String overview, List<ColumnUse> columns, String contents) {
    public DataSummary(String overview, List<ColumnUse> columns) {
        this(overview, columns, overview);
    }

    /** A column whose {@code role} is label, numeric, categorical, date, text or ignored. */
    public record ColumnUse(String name, String role, String detail) {}

    private static final int LISTED_COLUMNS = 20;

    /** A quoted cell, and all that follows it. */
    private static final Pattern EXAMPLE = Pattern.compile("(,? such as)? '.*", Pattern.DOTALL);

    static ColumnUse classes(String name, List<String> labels) {
        return new ColumnUse(name, "label", labels.size() + " classes: " + firstFew(labels));
    }

    public static String firstFew(List<String> values) {
        return Cells.list(values.stream().limit(4).toList()) + (values.size() > 4 ? ", ..." : "");
    }

    /** Says of an ignored column that it decides the split. */
    DataSummary splitBy(String name) {
        return explaining(name, "decides the split");
    }

    /** Appends to the details of some columns, given by their keys. */
    public DataSummary withRemarks(Map<String, String> remarks) {
        return new DataSummary(
                overview,
                columns.stream()
                        .map(column -> {
                            String remark = remarks.get(Cells.columnKey(column.name()));
                            return remark == null
                                    ? column
                                    : new ColumnUse(column.name(), column.role(), column.detail() + "; " + remark);
                        })
                        .toList(),
                contents);
    }

    /** Gives the reason for an ignored column. */
    DataSummary explaining(String name, String reason) {
        return new DataSummary(
                overview,
                columns.stream()
                        .map(column -> column.role().equals("ignored")
                                        && Cells.columnKey(column.name()).equals(Cells.columnKey(name))
                                ? new ColumnUse(column.name(), column.role(), reason)
                                : column)
                        .toList(),
                contents);
    }

    /** Replaces a phrase of the overview. */
    DataSummary replacing(String phrase, String replacement) {
        return new DataSummary(overview.replace(phrase, replacement), columns, contents.replace(phrase, replacement));
    }

    /** The lines of a model card, which stay true if a table is saved in another format (PROV-04), and quote no input's cell. */
    public List<String> cardLines() {
        return new DataSummary(
                        contents,
                        columns.stream().map(DataSummary::withoutCells).toList())
                .lines().stream().map(String::stripTrailing).toList();
    }

    /** The same for a training with this reader. Before the sixth, cards had all details. */
    public List<String> cardLines(ReaderRevision revision) {
        return revision.has(ReaderFeature.WITHHELD_VALUES) ? cardLines() : lines(contents);
    }

    /** An input's categories, first and last date, or even its mean may be one person's. */
    private static ColumnUse withoutCells(ColumnUse column) {
        return switch (column.role()) {
            case "label" -> column;
            case "ignored" ->
                new ColumnUse(
                        column.name(),
                        column.role(),
                        EXAMPLE.matcher(column.detail()).replaceFirst(""));
            default -> new ColumnUse(column.name(), column.role(), "");
        };
    }

    /** Aligned lines; a wide table is abridged. */
    public List<String> lines() {
        return lines(overview);
    }

    private List<String> lines(String heading) {
        List<ColumnUse> shown = columns.stream().limit(LISTED_COLUMNS).toList();
        int width =
                shown.stream().mapToInt(column -> column.name().length()).max().orElse(0) + 1;
        List<String> lines = new ArrayList<>(List.of(heading));
        for (ColumnUse column : shown) {
            lines.add(String.format(
                    Locale.ROOT, "  %-" + width + "s %-11s  %s", column.name(), column.role(), column.detail()));
        }
        if (columns.size() > shown.size()) {
            List<String> ignored = columns.stream()
                    .skip(shown.size())
                    .filter(column -> column.role().equals("ignored"))
                    .map(ColumnUse::name)
                    .toList();
            lines.add("  and " + (columns.size() - shown.size()) + " more columns, which data inspect lists"
                    + (ignored.isEmpty() ? "" : "; " + ignored.size() + " ignored: " + firstFew(ignored)));
        }
        return lines;
    }
}
