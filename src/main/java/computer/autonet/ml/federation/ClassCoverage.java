package computer.autonet.ml.federation;

import computer.autonet.ml.data.dataset.ParsedColumn;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds out by one sum, without a budget, whether members lack classes that others have (FEDL-04). A member that trains without a class
 * unlearns it, and averaging does not repair that.
 */
final class ClassCoverage {
    /** The share of all rows that may be at members without some class. */
    private static final double MAX_UNCOVERED = 0.1;
    /** No way of training learns a class with fewer rows. */
    private static final int MIN_CLASS_ROWS = 5;

    /** A member matters if it has this share of an average member's rows. */
    private static final double MIN_SIZE = 0.5;

    private ClassCoverage() {}

    static StudyPreview.Sum preview(StudyPolicy policy) {
        return new StudyPreview.Sum(
                "classes",
                "the rows of each class, and "
                        + (policy.hidesMemberSizes()
                                ? "how many of the larger members lack it"
                                : "the rows of the members that lack it, which can be one member's row count"));
    }

    static boolean isUneven(
            BudgetedSums sums, StudyPolicy policy, ParsedColumn labels, int classes, int[] rows, double jointRows)
            throws InterruptedException {
        int vote = rows.length >= MIN_SIZE * jointRows / sums.members() ? 1 : 0;
        var release = new PrivacyBudget.Release(PrivacyBudget.Stage.MOMENTS, 1, Double.POSITIVE_INFINITY);
        double[] total = sums.sum(release, "classes", 2 * classes, () -> {
            long[] own = new long[2 * classes];
            for (int row : rows) {
                own[(int) labels.value(row, ParsedColumn.CellKind.NUMBER)] += FixedPoint.ONE;
            }
            for (int label = 0; label < classes; label++) {
                own[classes + label] =
                        own[label] == 0 ? FixedPoint.of(policy.hidesMemberSizes() ? vote : rows.length) : 0;
            }
            return own;
        });
        double all = Arrays.stream(total, 0, classes).reduce(0, Double::sum);
        double tolerated = policy.hidesMemberSizes() ? 0 : MAX_UNCOVERED * all;
        return IntStream.range(0, classes)
                .anyMatch(label -> total[label] >= MIN_CLASS_ROWS && total[classes + label] > tolerated);
    }
}
