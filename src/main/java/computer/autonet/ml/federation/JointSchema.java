package computer.autonet.ml.federation;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.port.federation.StudySettings;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Decides from two sums how the members' tables become a model's inputs (FEDL-02, FEDL-03). */
final class JointSchema {
    static final int MAX_CATEGORIES = 255;
    /** With more categories than this that cover less than half of the rows, they are collisions among identifiers. */
    private static final int FEW_CATEGORIES = 20;

    private final List<NumericColumn> numeric = new ArrayList<>();
    private final List<CategoricalColumn> categorical = new ArrayList<>();
    private final SortedMap<String, ColumnFormat> formats = new TreeMap<>();
    private final SortedMap<String, String> uses = new TreeMap<>();
    private final List<String> dropped = new ArrayList<>();
    private final JointHistograms histograms;
    private final MemberTable table;
    private final ColumnWarnings warnings;
    private final StudyPolicy policy;
    private final double countError;
    private final double rows;
    private final Optional<BoundedColumn> label;
    private final Preprocessing preprocessing;

    /** The columns of the first sum. */
    static List<ParsedColumn> counted(PublicSchema declared, MemberTable table, TargetEncoding target) {
        return declared.withLabel(
                table.inputs().stream()
                        .filter(column -> !declared.declares(column.key()))
                        .toList(),
                table.label(),
                target);
    }

    /** Takes a regression's target with any mean and scale. */
    JointSchema(
            BudgetedSums sums,
            StudySettings study,
            MemberTable table,
            TargetEncoding target,
            int[] own,
            Consumer<String> lines)
            throws InterruptedException {
        this.table = table;
        policy = StudyPolicy.of(study);
        warnings = new ColumnWarnings(sums, own, lines);
        PublicSchema declared = PublicSchema.of(study);
        histograms = JointHistograms.sum(sums, counted(declared, table, target), own);
        countError = sums.isPrivate() ? histograms.threshold() / 2 : 0;
        List<BoundedColumn> bounded = new ArrayList<>();
        Iterator<ColumnHistogram> counts = histograms.columns().iterator();
        for (ParsedColumn column : table.inputs()) {
            Optional<BoundedColumn> numbers =
                    declared.declares(column.key()) ? adopt(column, declared) : classify(column, counts.next());
            numbers.ifPresent(bounded::add);
        }
        int inputs = bounded.size();
        if (target instanceof NumberTarget) {
            bounded.add(declared.label(table.label(), histograms));
        }
        var moments = JointMoments.sum(sums, bounded, JointMoments.Vectors.NONE, own);
        for (int i = 0; i < inputs; i++) {
            useNumbers(bounded.get(i), moments.columns().get(i));
        }
        for (int i = 0; i < bounded.size(); i++) {
            if (!moments.columns().get(i).constant()) {
                warnings.checkUnit(bounded.get(i), moments.columns().get(i), moments.rows());
            }
        }
        if (numeric.isEmpty() && categorical.isEmpty()) {
            throw histograms.tooFewRows("no column is left to learn from");
        }
        rows = moments.rows();
        label = bounded.stream().skip(inputs).findFirst();
        if (target instanceof NumberTarget && table.revision().has(ReaderFeature.CLOCK_FORMATS)) {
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
        warnings.checkKind(column, kind);
        if (kind == CellKind.WORD) {
            useWords(column, histogram);
            return Optional.empty();
        }
        Optional<BoundedColumn> bounded = kind == CellKind.MISSING ? Optional.empty() : histogram.bounded(column, kind);
        if (bounded.isEmpty()) {
            drop(column.key(), kind == CellKind.MISSING ? "no value is frequent enough" : "only 0 is frequent enough");
        }
        return bounded;
    }

    /** Like {@link #classify}, for a declared column. */
    private Optional<BoundedColumn> adopt(ParsedColumn column, PublicSchema declared) {
        List<Integer> buckets = declared.buckets(column.key());
        if (buckets.isEmpty()) {
            warnings.checkKind(column, CellKind.NUMBER);
        } else {
            useBuckets(column, buckets, true);
            uses.put(column.key(), "categorical, " + buckets.size() + " declared values");
        }
        return declared.bounded(column);
    }

    private void useWords(ParsedColumn column, ColumnHistogram histogram) {
        String key = column.key();
        List<Integer> buckets = histogram.buckets(MAX_CATEGORIES);
        double present = histograms.rows() - histogram.frequentRows(CellKind.MISSING);
        if (buckets.size() > FEW_CATEGORIES && histogram.rowsIn(buckets) < present / 2) {
            drop(key, "too many distinct values, such as identifiers or free text");
            return;
        }
        useBuckets(column, buckets, histogram.frequentRows(CellKind.MISSING) > 0);
        warnings.checkShared(column, histogram, buckets, countError);
        uses.put(
                key,
                "categorical, " + buckets.size() + (buckets.size() == 1 ? " frequent value" : " frequent values")
                        + (histogram.frequentRows(CellKind.NUMBER) > 0
                                ? "; its numbers count as missing, unless the study names it under categorical"
                                : ""));
    }

    private void useBuckets(ParsedColumn column, List<Integer> buckets, boolean optional) {
        categorical.add(new CategoricalColumn(
                column.key(), buckets.stream().map(String::valueOf).toList(), true));
        formats.put(column.key(), MemberTable.format(CellKind.WORD, optional));
        warnings.checkKnown(column, buckets);
    }

    private void useNumbers(BoundedColumn column, JointMoments.Spread spread) {
        String key = column.cells().key();
        warnings.checkRange(column);
        if (spread.constant()) {
            drop(key, "the same value in every row");
            return;
        }
        boolean optional = spread.absent() >= histograms.threshold();
        var range = new ValueAdjustment(List.of(), null, column.low(), column.high());
        numeric.add(new NumericColumn(key, spread.mean(), spread.scale(), optional, range, null));
        formats.put(key, table.jointFormat(column.kind(), optional));
        uses.put(
                key,
                column.kind() == CellKind.NUMBER
                        ? String.format(
                                Locale.ROOT, "numeric, mean %.4g, deviation %.4g", spread.mean(), spread.scale())
                        : column.kind().name().toLowerCase(Locale.ROOT));
        if (policy.reportsDetails() && column.kind() != CellKind.TIME) {
            uses.merge(
                    key, ", clamped to " + column.range() + (column.declared() ? " as declared" : ""), String::concat);
        }
    }

    private void drop(String key, String reason) {
        dropped.add(key);
        uses.put(key, "dropped: " + reason);
    }

    Preprocessing preprocessing() {
        return preprocessing;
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
