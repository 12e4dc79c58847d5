package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells a delimited table from running text, so that a language model does not learn its header, separators and quotes. */
final class CorpusTables {
    private static final Pattern TABLE_NAME = Pattern.compile("(?is).*\\.[ct]sv(\\.\\w{2,4})?");
    private static final Pattern SEPARATOR = Pattern.compile("[,;|\t]");
    private static final int MAX_TITLE_LINES = 5;

    private CorpusTables() {}

    /** Empty for running text. Prose can be as regular as a table, so without a known header or name there is only a note. */
    static Optional<TableFile> open(DataFile file, String sample) {
        if (TABLE_NAME.matcher(file.name()).matches()
                || sample.lines().limit(MAX_TITLE_LINES + 1).anyMatch(line -> isHeader(line, file))) {
            return Optional.of(TableFile.open(file, CorpusRecord.headerNames(file)));
        }
        List<String> columns = regularColumns(file);
        if (columns.size() > 1) {
            file.note(file.name() + " looks like a table with the columns " + Cells.list(columns)
                    + ", but is learned as running text; to learn one column, name it with --text");
        }
        return Optional.empty();
    }

    /** Prose has a space after a comma, so a lone {@code text} counts only without one. */
    private static boolean isHeader(String line, DataFile file) {
        List<String> keys = SEPARATOR
                .splitAsStream(line.replace("\"", ""))
                .map(Cells::columnKey)
                .toList();
        return CorpusRecord.namesPair(keys)
                || (CorpusRecord.namesPreference(keys, file) && !line.contains(" "))
                || (keys.size() > 1 && keys.contains("text") && !line.contains(" "));
    }

    static List<String> regularColumns(DataFile file) {
        try {
            TableFile table =
                    TableFile.open(new DataFile(file.path(), file.name(), file.options(), note -> {}), List.of());
            if (table.columns().size() > 1) {
                table.forEach(row -> {});
            }
            return table.columns();
        } catch (DataException irregular) {
            return List.of();
        }
    }
}
