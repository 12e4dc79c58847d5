package computer.autonet.ml.data.table;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A way to separate cells. When two fit a file equally well, the earlier one is chosen. */
enum CsvDialect {
    TAB('\t', "tab-separated"),
    /** Many TSV files treat a quote as an ordinary character. */
    UNQUOTED_TAB('\t', "tab-separated"),
    SEMICOLON(';', "semicolon-separated"),
    PIPE('|', "pipe-separated"),
    COMMA(',', "comma-separated"),
    /** As {@code numpy.savetxt} writes numbers. */
    SPACE('\0', "space-separated"),
    SINGLE_COLUMN('\0', "one column");

    static final int SAMPLE_ROWS = 200;
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final char delimiter;
    private final String description;

    CsvDialect(char delimiter, String description) {
        this.delimiter = delimiter;
        this.description = description;
    }

    char delimiter() {
        return delimiter;
    }

    String description() {
        return description;
    }

    /** The dialect that finds the most expected column names, and then gives the most rows the same width. */
    static CsvDialect detect(String text, Set<String> expected) {
        CsvDialect best = SINGLE_COLUMN;
        long bestScore = 0;
        for (CsvDialect dialect : values()) {
            long score = dialect.score(dialect.sample(text), expected);
            if (score > bestScore && (dialect != UNQUOTED_TAB || TAB.isMisquoted(text))) {
                best = dialect;
                bestScore = score;
            }
        }
        return best;
    }

    /** The sample of a large file may end inside a quoted cell, which is no error. */
    private boolean isMisquoted(String text) {
        boolean truncated = text.length() == DataLimits.MAX_ROW_CHARS;
        return !readSample(text, new ArrayList<>()) && !(truncated && readSample(text + '"', new ArrayList<>()));
    }

    private long score(List<TableRow> rows, Set<String> expected) {
        if (this == SPACE && rows.stream().filter(CsvDialect::isNumeric).count() * 2 < rows.size()) {
            return 0;
        }
        long names = rows.stream()
                .filter(row -> this == SINGLE_COLUMN || row.cells().size() > 1)
                .mapToLong(row -> matches(row, expected))
                .max()
                .orElse(0);
        int width = commonWidth(rows);
        long regular = rows.stream()
                .filter(row -> width > 1 && row.cells().size() == width)
                .count();
        return names * (SAMPLE_ROWS + 1) + regular;
    }

    private static boolean isNumeric(TableRow row) {
        return row.cells().stream().filter(DecimalMark.POINT::accepts).count() * 2
                > row.cells().size();
    }

    /** How many of the expected column keys a row contains. */
    static long matches(TableRow row, Set<String> expected) {
        return row.cells().stream()
                .map(Cells::columnKey)
                .filter(expected::contains)
                .distinct()
                .count();
    }

    /** The most frequent number of cells; the larger one in a tie. */
    static int commonWidth(List<TableRow> rows) {
        Map<Integer, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row.cells().size(), 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<Integer, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    /** The first rows that are not empty, up to the first quoting error. */
    List<TableRow> sample(String text) {
        List<TableRow> rows = new ArrayList<>();
        readSample(text, rows);
        return rows;
    }

    private boolean readSample(String text, List<TableRow> rows) {
        try {
            RowPrefetch.Source source = rows(new StringReader(text), "", false, line -> {});
            for (Optional<TableRow> row = source.next(); row.isPresent(); row = source.next()) {
                if (row.get().usedWidth() > 0 && rows.add(row.get()) && rows.size() == SAMPLE_ROWS) {
                    break;
                }
            }
            return true;
        } catch (DataException | IOException misquoted) {
            return false;
        }
    }

    /** Passes each row to {@code more}, until it returns false. Blank lines at the end are rows only in a single column. */
    void read(DataFile file, Predicate<TableRow> more) throws IOException {
        boolean verbatim = file.options().verbatim() && this != SPACE;
        try (TableText text =
                TableText.open(file, verbatim ? TableText.Kept.MARKS_AND_LINE_ENDS : TableText.Kept.NOTHING)) {
            RowPrefetch.forEach(
                    rows(text, file.name(), verbatim, text::startRow),
                    this == SINGLE_COLUMN ? more : withoutTrailingBlanks(more),
                    text::showProgress);
        }
    }

    private static Predicate<TableRow> withoutTrailingBlanks(Predicate<TableRow> more) {
        var blank = new AtomicLong();
        return row -> {
            if (row.cells().size() <= 1 && row.usedWidth() == 0) {
                blank.incrementAndGet();
                return true;
            }
            while (blank.get() > 0) {
                if (!more.test(new TableRow(row.line() - blank.getAndDecrement(), List.of()))) {
                    return false;
                }
            }
            return more.test(row);
        };
    }

    private static CsvCells atSpaces(String line) {
        var cells = new CsvCells(1);
        for (String cell : SPACES.split(line, -1)) {
            cells.addText(cell);
        }
        return cells;
    }

    private RowPrefetch.Source rows(Reader text, String name, boolean verbatim, LongConsumer rowStarts) {
        var lexer = new CsvLexer(text, delimiter, this != UNQUOTED_TAB, verbatim);
        return () -> {
            long line = lexer.line();
            rowStarts.accept(line);
            try {
                return lexer.next()
                        .map(cells -> TableRow.cleaned(
                                line, this == SPACE && !cells.isEmpty() ? atSpaces(cells.get(0)) : cells));
            } catch (CsvLexer.MisquotedException e) {
                throw DataException.malformed(
                        name + ", line " + line + ": a quoted cell is not closed, or text follows its closing quote",
                        "put the whole cell in quotes and double each quote inside it");
            }
        };
    }
}
