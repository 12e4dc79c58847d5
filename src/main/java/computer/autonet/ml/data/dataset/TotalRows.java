package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.CellTally;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds subtotals and totals: rows with a word such as {@code Total}, whose numbers summarize the rows above them (DATA-08). */
public final class TotalRows {
    private static final int MAX_CHARS = 80;
    private static final String TOTALS =
            "(?:grand |sub[- ]?|sous[- ])?tota(?:ls?|le|al|ux)|(?:zwischen|gesamt)?summe|(?:ins)?gesamt|(?:teil|gesamt)?ergebnis|итого|всего|[小合总總総集][计計]|汇总";
    private static final String MEANS = "average|mean|mittelwert|moyenne|promedio|all";
    private static final String WORDS = TOTALS + "|" + MEANS + "|sum|result";
    private static final Pattern ANY = Pattern.compile(WORDS);
    private static final Pattern MEAN = Pattern.compile(MEANS);

    /** Says so clearly enough for a warning, even if the numbers do not add up. */
    private static final Pattern CLEAR = Pattern.compile("(?:.* (?=\\p{Lu}))?(?iu:" + TOTALS + "):?");

    private static final int MAX_WORD_CHARS = 14;
    private static final int MAX_ORDINARY = 10_000;

    /** The number of columns with such words that are checked, from the left. */
    private static final int MAX_COLUMNS = 8;

    /** The rows that have one word in one column. They are totals if most add up, so that a category called Total is not. */
    private static final class Candidates {
        final BitSet matching = new BitSet();
        final CellTally clear = new CellTally();
        final CellTally unmatched = new CellTally();
        long count;
        long matched;
        long proven;

        void add(int position, long line, String cell, RunningSums.Match match) {
            count++;
            proven += match == RunningSums.Match.PROVEN ? 1 : 0;
            if (match != RunningSums.Match.NONE) {
                matched++;
                matching.set(position);
            }
            if (CLEAR.matcher(cell).matches() || (match != RunningSums.Match.NONE && areTotals())) {
                clear.add(line, cell);
                if (match == RunningSums.Match.NONE) {
                    unmatched.add(line, cell);
                }
            }
        }

        boolean mostMatch() {
            return matched * 2 > count;
        }

        boolean areTotals() {
            return mostMatch() && proven * 4 >= count;
        }
    }

    private record Marker(int column, String word) {}

    private final TableFile table;
    private final List<String> kept;
    private final BitSet columns = new BitSet();

    /** Cells without such a word. Most repeat, and a lookup is cheaper than the pattern. */
    private final Set<String> ordinary = new HashSet<>();

    /** @param kept columns whose words the user declared to be categories */
    TotalRows(TableFile table, List<String> kept) {
        this.table = table;
        this.kept = kept;
    }

    /** Takes each row of a first pass, so that a table without such words needs no second. */
    void notice(TableRow row) {
        int width =
                table.revision().has(ReaderFeature.TOTAL_ROWS) ? table.columns().size() : 0;
        for (int i = 0; i < width; i++) {
            String cell = row.isDecimal(i) ? "" : row.cell(i);
            if (mayHaveWord(cell) && !columns.get(i) && !ordinary.contains(cell)) {
                if (word(cell).isPresent()) {
                    columns.set(i);
                } else if (ordinary.size() < MAX_ORDINARY) {
                    ordinary.add(cell);
                }
            }
        }
    }

    /** The cell's last or first word, if it announces a total. */
    private static Optional<String> word(String cell) {
        if (!mayHaveWord(cell)) {
            return Optional.empty();
        }
        int space = cell.indexOf(' ');
        Optional<String> last = known(cell.substring(cell.lastIndexOf(' ') + 1));
        return last.isPresent() || space < 0 ? last : known(cell.substring(0, space));
    }

    private static boolean mayHaveWord(String cell) {
        return cell.length() >= 2
                && cell.length() <= MAX_CHARS
                && (Character.isLetter(cell.charAt(0)) || cell.indexOf(' ') >= 0);
    }

    private static Optional<String> known(String word) {
        return Optional.of(word.replace(":", ""))
                .filter(each -> each.length() <= MAX_WORD_CHARS)
                .map(each -> each.toLowerCase(Locale.ROOT))
                .filter(each -> ANY.matcher(each).matches());
    }

    /** Makes later passes over the table skip its totals, and returns whether it has any. */
    public boolean leaveOut(Consumer<String> progress) {
        if (table.isRowByRow()) {
            return leaveOutByWord(progress);
        }
        var totals = new BitSet();
        find().forEach((marker, rows) -> {
            boolean declared = kept.stream().anyMatch(name -> table.find(name).equals(Optional.of(marker.column)));
            boolean dropped = rows.areTotals() && !declared;
            if (dropped) {
                totals.or(rows.matching);
            }
            if (rows.areTotals() || !declared) {
                report(
                        marker,
                        dropped ? rows.unmatched : rows.clear,
                        "used as examples; remove them if they are",
                        progress);
            }
        });
        table.skipTotals(totals);
        return !totals.isEmpty();
    }

    /** Whether a row adds up depends on the others, so only its first cell decides. */
    private boolean leaveOutByWord(Consumer<String> progress) {
        var totals = new BitSet();
        if (table.hasHeader()
                && kept.stream().noneMatch(name -> table.find(name).equals(Optional.of(0)))) {
            var position = new AtomicInteger();
            table.forEach(row -> totals.set(
                    position.getAndIncrement(),
                    row.cell(0).length() <= MAX_CHARS
                            && CLEAR.matcher(row.cell(0)).matches()));
        }
        table.skipTotals(totals);
        find().forEach((marker, rows) ->
                report(marker, rows.clear, "used as examples; remove them if they are", progress));
        return !totals.isEmpty();
    }

    /** For new data, in which every row gets a prediction. */
    public void pointOut(Consumer<String> progress) {
        find().forEach((marker, rows) -> {
            if (rows.areTotals()) {
                report(marker, rows.clear, "predicted and scored like the others", progress);
            }
        });
    }

    private void report(Marker marker, CellTally rows, String outcome, Consumer<String> progress) {
        if (rows.count() > 0) {
            progress.accept("warning: " + table.locate(rows.firstLine(), marker.column) + ": " + rows.describe()
                    + " may be totals, but are " + outcome);
        }
    }

    private Map<Marker, Candidates> find() {
        Map<Marker, Candidates> found = new LinkedHashMap<>();
        if (columns.isEmpty()) {
            return found;
        }
        Map<Integer, RunningSums> sums = new TreeMap<>();
        columns.stream()
                .limit(MAX_COLUMNS)
                .forEach(column ->
                        sums.put(column, new RunningSums(table.columns().size())));
        var position = new AtomicInteger();
        Consumer<TableRow> compare = row -> {
            double[] values = RunningSums.values(row, table.columns().size());
            boolean total = false;
            for (var column : sums.entrySet()) {
                String cell = row.cell(column.getKey());
                Optional<String> word = word(cell);
                if (word.isEmpty()) {
                    continue;
                }
                RunningSums.Match match =
                        column.getValue().close(values, MEAN.matcher(word.get()).matches());
                Candidates rows =
                        found.computeIfAbsent(new Marker(column.getKey(), word.get()), key -> new Candidates());
                rows.add(position.get(), row.line(), cell, match);
                total |= match != RunningSums.Match.NONE && rows.mostMatch();
            }
            for (RunningSums each : sums.values()) {
                each.add(values, total);
            }
            position.incrementAndGet();
        };
        table.forEach(compare, compare);
        return found;
    }
}
