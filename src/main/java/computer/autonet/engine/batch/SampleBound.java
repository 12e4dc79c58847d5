package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import java.util.BitSet;
import java.util.List;

/**
 * What the checks show about one provider's rows, if all of them agreed (BATCH-19).
 *
 * @param checked the rows that were recomputed
 * @param sampled those of them that form a uniform sample
 */
public record SampleBound(long rows, long checked, long sampled) {
    /** The probability that more rows are false than a bound says, and the checks agree nevertheless. */
    private static final double RISK = 0.05;

    /** The uniform sample ends at the lowest mark of a row that was not recomputed. */
    public static SampleBound of(BatchJournal journal, List<BatchJournal.Bought> pieces) {
        Hash secret = journal.secret().orElseGet(() -> Hash.digest(""));
        long rows = 0;
        long checked = 0;
        double end = 1;
        for (BatchJournal.Bought piece : pieces) {
            BitSet recomputed = journal.checkedRows(piece);
            double[] marks = RowSampler.marks(secret, piece.request(), piece.size());
            for (int i = recomputed.nextClearBit(0); i < marks.length; i = recomputed.nextClearBit(i + 1)) {
                end = Math.min(end, marks[i]);
            }
            rows += marks.length;
            checked += recomputed.cardinality();
        }
        long sampled = 0;
        for (BatchJournal.Bought piece : pieces) {
            if (!journal.checkedRows(piece).isEmpty()) {
                for (double mark : RowSampler.marks(secret, piece.request(), piece.size())) {
                    sampled += mark < end ? 1 : 0;
                }
            }
        }
        return new SampleBound(rows, checked, sampled);
    }

    /**
     * The most rows that may be false, with 95% confidence. A sample of k out of n rows misses f false ones with a probability of at
     * most (1 - f/n)^k, and of at most (1 - k/n)^f.
     */
    public long maxFalseRows() {
        if (sampled == 0 || checked == rows) {
            return rows - checked;
        }
        double noticed = Math.min(
                -rows * Math.expm1(Math.log(RISK) / sampled), Math.log(RISK) / Math.log1p(-(double) sampled / rows));
        return Math.min(rows - checked, (long) Math.ceil(noticed) - 1);
    }

    /** The same as a share of the rows, rounded up to a hundredth of a percent. */
    public double maxFalseShare() {
        return rows == 0 ? 0 : Math.ceil(1e4 * maxFalseRows() / rows) / 1e4;
    }
}
