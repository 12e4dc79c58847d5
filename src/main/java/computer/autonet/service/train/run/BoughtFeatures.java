package computer.autonet.service.train.run;

import java.util.Locale;

/** The number of distinct rows whose features a training bought, and how many of them the owner recomputed (FUNC-06). */
public record BoughtFeatures(long rows, long checked) {
    /** For the terminal and the model card. */
    public String line() {
        return String.format(
                Locale.ROOT,
                "features   bought for %,d distinct rows, of which the owner recomputed %,d (%d%%); verify --data recomputes all",
                rows,
                checked,
                100 * checked / Math.max(1, rows));
    }
}
