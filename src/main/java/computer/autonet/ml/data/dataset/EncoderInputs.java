package computer.autonet.ml.data.dataset;

import computer.autonet.base.Passage;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.ml.data.table.TextLines;
import computer.autonet.port.training.ModelFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the texts for a pretrained encoder: a column of a table, two columns for pairs, or the lines of a {@code .txt} file. */
public final class EncoderInputs {
    private static final Pattern PLAIN_TEXT = Pattern.compile("(?is).*\\.txt(\\.(gz|bz2|xz|zst))?");
    private static final String QUERY = "query";

    /** Whether a model reads pairs of texts if the user names no column for the first. */
    public enum Pairs {
        NEVER,

        /** A classifier, which may have been trained on single texts or on pairs. */
        IF_NAMED,

        /** A model with one score, which is usually a reranker. It needs the column {@code query}. */
        USUALLY
    }

    /** One input, as the file spells it. A missing cell is an empty text. */
    public record Row(
            long line, Optional<String> query, String text, Map<String, String> kept, Optional<Passage> passage) {
        Row(long line, Optional<String> query, String text, Map<String, String> kept) {
            this(line, query, text, kept, Optional.empty());
        }
    }

    /** Collects rows until their number or their length makes tokenizing on several threads worthwhile. */
    static final class Batcher {
        private static final int ROWS = 256;
        private static final int CHARS = 1 << 20;

        private final Consumer<List<Row>> batches;
        private final List<Row> pending = new ArrayList<>();
        private long chars;

        Batcher(Consumer<List<Row>> batches) {
            this.batches = batches;
        }

        void add(Row row) {
            pending.add(row);
            chars += row.text.length()
                    + row.query.map(String::length).orElse(0)
                    + row.kept.values().stream().mapToLong(String::length).sum();
            if (pending.size() == ROWS || chars >= CHARS) {
                flush();
            }
        }

        void flush() {
            List<Row> batch = List.copyOf(pending);
            pending.clear();
            chars = 0;
            batches.accept(batch);
        }
    }

    private EncoderInputs() {}

    /**
     * Passes on the rows in batches. Unless the input names a column, it takes "text", then "document" or "passage" for a pair, and then
     * the only one.
     */
    public static void read(
            DataFile file,
            ModelFiles.InputFile input,
            Pairs pairs,
            Optional<String> queryName,
            Consumer<List<Row>> batches) {
        var rows = new Batcher(batches);
        read(file, input, pairs, queryName, rows);
        rows.flush();
    }

    private static void read(
            DataFile file, ModelFiles.InputFile input, Pairs pairs, Optional<String> queryName, Batcher rows) {
        if (input.text().isEmpty()
                && input.keep().isEmpty()
                && queryName.isEmpty()
                && PLAIN_TEXT.matcher(file.name()).matches()) {
            file.note("each line of " + file.name() + " is one input; if it is a table, name a column with --text");
            refuseSingleTexts(file, pairs);
            TextLines.forEach(
                    file, rows::flush, (line, number) -> rows.add(new Row(number, Optional.empty(), line, Map.of())));
            return;
        }
        TableFile table = TableFile.open(file, List.of(input.text().orElse("text")));
        Optional<Integer> query = queryName
                .map(table::require)
                .or(() -> table.find(QUERY)
                        .filter(column ->
                                pairs == Pairs.USUALLY && table.columns().size() > 1)
                        .filter(column -> !input.text().flatMap(table::find).equals(Optional.of(column))));
        int text = input.text().map(table::require).orElseGet(() -> textColumn(file, table, query));
        if (query.isEmpty()) {
            refuseSingleTexts(file, pairs);
        }
        if (query.isEmpty()
                && pairs == Pairs.IF_NAMED
                && table.find(QUERY).filter(column -> column != text).isPresent()) {
            file.warn("the column 'query' is not read; if the model classifies pairs of texts, add --query query");
        }
        KeptColumns kept = KeptColumns.find(table, input.keep());
        BadRows.report(file.notes(), rows::flush, kept::cells);
        table.forEach(
                "reading",
                row -> rows.add(
                        new Row(row.line(), query.map(column -> cell(row, column)), cell(row, text), kept.cells(row))));
        table.skipped().forEach(skipped -> file.note(table.name() + ": " + skipped.describe()));
    }

    private static void refuseSingleTexts(DataFile file, Pairs pairs) {
        if (pairs == Pairs.USUALLY) {
            throw new DataException(
                    DataException.Reason.COLUMN_UNKNOWN,
                    file.name() + " has no column 'query', which a reranker needs",
                    "name the queries with --query, or add --no-query if the model scores single texts");
        }
    }

    private static int textColumn(DataFile file, TableFile table, Optional<Integer> query) {
        int column = (query.isPresent() ? Stream.of("text", "document", "passage") : Stream.of("text"))
                .flatMap(name -> table.find(name).stream())
                .filter(found -> !query.equals(Optional.of(found)))
                .findFirst()
                .or(() -> Optional.of(0)
                        .filter(only -> query.isEmpty() && table.columns().size() == 1))
                .orElseThrow(() -> new DataException(
                        DataException.Reason.COLUMN_UNKNOWN,
                        table.name() + " has no column 'text'",
                        "name one of " + Cells.list(table.columns()) + " with --text"));
        if (!table.find("text").equals(Optional.of(column))) {
            file.note("reading the column " + Cells.quote(table.columns().get(column)));
        }
        return column;
    }

    private static String cell(TableRow row, int column) {
        return row.type(column) == CellType.NULL ? "" : row.originals().get(column);
    }
}
