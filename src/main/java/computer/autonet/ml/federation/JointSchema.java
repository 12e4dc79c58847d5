package computer.autonet.ml.federation;

import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.Preprocessing;
import computer.autonet.ml.data.dataset.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides from two sums how the members' tables become a model's inputs (FEDL-02, FEDL-03). */
final class JointSchema {
    private static final int MAX_CATEGORIES = 255;
    /** With more categories than this that cover less than half of the rows, they are collisions among identifiers. */
    private static final int FEW_CATEGORIES = 20;

    private final List<NumericColumn> numeric = new ArrayList<>();
    private final List<CategoricalColumn> categorical = new ArrayList<>();
    private final SortedMap<String, ColumnFormat> formats = new TreeMap<>();
    private final SortedMap<String, String> uses = new TreeMap<>();
    private final List<String> dropped = new ArrayList<>();
    private final JointHistograms histograms;
    private final MemberTable table;
    private final List<String> warnings = new ArrayList<>();
    private final double rows;
    private final Optional<BoundedColumn> label;
    private final Preprocessing preprocessing;

    /** The columns of the first sum. */
    static List<ParsedColumn> counted(MemberTable table, TargetEncoding target) {
        return Stream.concat(
                        table.inputs().stream(),
                        Stream.of(table.label()).filter(label -> target instanceof NumberTarget))
                .toList();
    }

    /** Takes a regression's target with any mean and scale. */
    JointSchema(BudgetedSums sums, MemberTable table, TargetEncoding target, int[] own) throws InterruptedException {
        this.table = table;
        histograms = JointHistograms.sum(sums, counted(table, target), own);
        List<BoundedColumn> bounded = new ArrayList<>();
        for (int i = 0; i < table.inputs().size(); i++) {
            classify(table.inputs().get(i), histograms.columns().get(i)).ifPresent(bounded::add);
        }
        int inputs = bounded.size();
        if (target instanceof NumberTarget) {
            bounded.add(histograms.require(table.inputs().size(), table.label(), "the label"));
        }
        var moments = JointMoments.sum(sums, bounded, JointMoments.Vectors.NONE, own);
        for (int i = 0; i < inputs; i++) {
            useNumbers(bounded.get(i), moments.columns().get(i));
        }
        if (numeric.isEmpty() && categorical.isEmpty()) {
            throw histograms.tooFewRows("no column is left to learn from");
        }
        rows = moments.rows();
        label = bounded.stream().skip(inputs).findFirst();
        if (target instanceof NumberTarget && table.revision().isCurrent()) {
            formats.put(target.column(), table.jointFormat(CellKind.NUMBER, false));
        }
        preprocessing = new Preprocessing(
                        new TableInput(numeric, categorical),
                        target instanceof NumberTarget
                                ? moments.columns().get(inputs).asTarget(target.column())
                                : target,
                        formats,
                        null)
                .readBy(table.revision());
    }

    /** Returns a numeric column, and settles any other. */
    private Optional<BoundedColumn> classify(ParsedColumn column, ColumnHistogram histogram) {
        CellKind kind = histogram.kind();
        long others = IntStream.range(0, column.size())
                .mapToObj(column::kind)
                .filter(own -> own != kind && own != CellKind.MISSING)
                .count();
        if (kind != CellKind.MISSING && others * 2 > column.size()) {
            warnings.add("warning: most rows of the study have a " + kind.name().toLowerCase(Locale.ROOT)
                    + " in the column " + Cells.quote(column.key()) + ", but " + others
                    + " of yours do not, and count as missing; write it as the other members do");
        }
        if (kind == CellKind.WORD) {
            useWords(column.key(), histogram);
            return Optional.empty();
        }
        Optional<BoundedColumn> bounded = kind == CellKind.MISSING ? Optional.empty() : histogram.bounded(column, kind);
        if (bounded.isEmpty()) {
            drop(column.key(), kind == CellKind.MISSING ? "no value is frequent enough" : "only 0 is frequent enough");
        }
        return bounded;
    }

    private void useWords(String key, ColumnHistogram histogram) {
        List<Integer> buckets = histogram.buckets(MAX_CATEGORIES);
        double present = histograms.rows() - histogram.frequentRows(CellKind.MISSING);
        if (buckets.size() > FEW_CATEGORIES && histogram.rowsIn(buckets) < present / 2) {
            drop(key, "too many distinct values, such as identifiers or free text");
            return;
        }
        categorical.add(
                new CategoricalColumn(key, buckets.stream().map(String::valueOf).toList(), true));
        formats.put(key, MemberTable.format(CellKind.WORD, histogram.frequentRows(CellKind.MISSING) > 0));
        uses.put(
                key,
                "categorical, " + buckets.size() + (buckets.size() == 1 ? " frequent value" : " frequent values")
                        + (histogram.frequentRows(CellKind.NUMBER) > 0
                                ? "; its numbers count as missing, unless the study names it under categorical"
                                : ""));
    }

    private void useNumbers(BoundedColumn column, JointMoments.Spread spread) {
        String key = column.cells().key();
        if (spread.constant()) {
            drop(key, "the same value in every row");
            return;
        }
        boolean optional = column.absent() >= histograms.threshold();
        var range = new ValueAdjustment(List.of(), null, column.low(), column.high());
        numeric.add(new NumericColumn(key, spread.mean(), spread.scale(), optional, range, null));
        formats.put(key, table.jointFormat(column.kind(), optional));
        uses.put(
                key,
                column.kind() == CellKind.NUMBER
                        ? String.format(
                                Locale.ROOT, "numeric, mean %.4g, deviation %.4g", spread.mean(), spread.scale())
                        : column.kind().name().toLowerCase(Locale.ROOT));
    }

    private void drop(String key, String reason) {
        dropped.add(key);
        uses.put(key, "dropped: " + reason);
    }

    Preprocessing preprocessing() {
        return preprocessing;
    }

    /** About this member's own rows, so they are not for the shared report. */
    List<String> warnings() {
        return warnings;
    }

    /** A regression's label, with its range. */
    Optional<BoundedColumn> label() {
        return label;
    }

    double rows() {
        return rows;
    }

    List<String> dropped() {
        return dropped.stream().sorted().toList();
    }

    /** A line for each column. */
    List<String> describe() {
        return uses.entrySet().stream()
                .map(use -> use.getKey() + ": " + use.getValue())
                .toList();
    }
}
