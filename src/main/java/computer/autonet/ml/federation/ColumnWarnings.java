package computer.autonet.ml.federation;

import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.table.Cells;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Tells a member where its cells do not fit the joint schema. The warnings stay local and change no sum.
 *
 * @param rows the member's training rows
 */
record ColumnWarnings(BudgetedSums sums, int[] rows, Consumer<String> lines) {
    /** Fewer rows differ by chance. */
    private static final int MIN_ROWS = 20;

    private static final int FAR_DEVIATIONS = 3;
    /** Skewed values in another unit are few deviations apart. */
    private static final int FAR_FACTOR = 5;
    /** A smaller share of clamped cells gets only a note. */
    private static final double MANY_CLAMPED = 0.01;
    /** A word is the member's own if the others add less than this share to its count. */
    private static final double FEW_OTHERS = 0.02;

    private int[] rowsOf(ParsedColumn column, CellKind kind) {
        return Arrays.stream(rows).filter(row -> column.kind(row) == kind).toArray();
    }

    void checkKind(ParsedColumn column, CellKind kind) {
        int present = rows.length - rowsOf(column, CellKind.MISSING).length;
        int others = present - rowsOf(column, kind).length;
        if (kind != CellKind.MISSING && 2 * others > present) {
            report("warning: most rows of the study have a " + kind.name().toLowerCase(Locale.ROOT) + " in the column "
                    + Cells.quote(column.key()) + ", but " + others
                    + " of yours do not, and count as missing; write it as the other members do");
        }
    }

    void checkKnown(ParsedColumn column, List<Integer> buckets) {
        Set<Integer> known = Set.copyOf(buckets);
        int[] words = rowsOf(column, CellKind.WORD);
        long unknown = Arrays.stream(words)
                .filter(row -> !known.contains((int) column.value(row, CellKind.WORD)))
                .count();
        if (2 * unknown > words.length) {
            report("warning: " + unknown + " of your cells in the column " + Cells.quote(column.key())
                    + " are no category of the study, and count as missing; use the same codes as the other members");
        }
    }

    /** Finds codes that are frequent only because this member has them. {@code noise} is the possible error of a count. */
    void checkShared(ParsedColumn column, ColumnHistogram joint, List<Integer> buckets, double noise) {
        double[] own = new double[CategoryHash.BUCKETS];
        for (int row : rowsOf(column, CellKind.WORD)) {
            own[(int) column.value(row, CellKind.WORD)] += sums.weight(row);
        }
        double all = Arrays.stream(own).sum();
        double others = joint.rowsIn(buckets) - all;
        double unshared = buckets.stream()
                .filter(bucket -> joint.rowsIn(List.of(bucket)) - own[bucket]
                        <= noise + FEW_OTHERS * Math.min(others, own[bucket]))
                .mapToDouble(bucket -> own[bucket])
                .sum();
        if (2 * unshared > all && others > MIN_ROWS + noise * buckets.size()) {
            report("warning: the other members hardly use your values of the column " + Cells.quote(column.key())
                    + "; check that all use the same codes");
        }
    }

    void checkRange(BoundedColumn column) {
        long clamped = IntStream.range(0, column.cells().size())
                .mapToDouble(row -> column.cells().value(row, column.kind()))
                .filter(value -> value < column.low() || value > column.high())
                .count();
        if (clamped > 0) {
            report((clamped < MANY_CLAMPED * column.cells().size() ? "note: " : "warning: ") + "the column "
                    + Cells.quote(column.cells().key()) + " is clamped to " + column.range() + ", which changes "
                    + clamped + " of your cells"
                    + (column.kind() == CellKind.NUMBER ? "; a study can declare wider bounds under ranges" : ""));
        }
    }

    /** Compares the member's mean with that of the others, which is the joint one without its own part. */
    void checkUnit(BoundedColumn column, JointMoments.Spread joint, double jointRows) {
        double count = 0;
        double unclamped = 0;
        double sum = 0;
        double squares = 0;
        for (int row : rowsOf(column.cells(), CellKind.NUMBER)) {
            double value = column.cells().value(row, CellKind.NUMBER);
            double offset = Math.max(column.low(), Math.min(column.high(), value)) - joint.mean();
            double weight = sums.weight(row);
            count += weight;
            unclamped += weight * value;
            sum += weight * offset;
            squares += weight * offset * offset;
        }
        double others = jointRows - joint.absent() - count;
        if (column.kind() != CellKind.NUMBER || Math.min(count, others) < MIN_ROWS) {
            return;
        }
        double own = unclamped / count;
        double theirs = joint.mean() - sum / others;
        double ownVariance = squares / count - Math.pow(sum / count, 2);
        double theirVariance =
                ((count + others) * joint.scale() * joint.scale() - squares) / others - Math.pow(sum / others, 2);
        double deviation = Math.sqrt((Math.max(0, ownVariance) + Math.max(0, theirVariance)) / 2);
        boolean multiple = column.low() > 0 && Math.max(own / theirs, theirs / own) > FAR_FACTOR;
        if (multiple || Math.abs(own - theirs) > FAR_DEVIATIONS * deviation) {
            report(String.format(
                    Locale.ROOT,
                    "warning: the column %s has the mean %.4g here, and about %.4g at the other members; check that all use the same unit",
                    Cells.quote(column.cells().key()),
                    own,
                    theirs));
        }
    }

    /** The model that a member trains alone, for comparison, gets no warnings. */
    private void report(String line) {
        if (sums.members() > 1) {
            lines.accept(line);
        }
    }
}
