package computer.autonet.protocol.learning;

import java.util.Locale;

/** The aggregation rules that a project's terms can name (LEARN-08). */
public enum Aggregation {
    FEDAVG(1),
    MEDIAN(3),
    TRIMMED_MEAN(3),
    MULTI_KRUM(5),
    /** For boosted trees, and for no other model (LEARN-12). */
    APPEND(1);

    private final int minSolvers;

    Aggregation(int minSolvers) {
        this.minSolvers = minSolvers;
    }

    /** With fewer updates the rule cannot discard an outlier. */
    public int minSolvers() {
        return minSolvers;
    }

    public boolean appendsTrees() {
        return this == APPEND;
    }

    /** Whether the rule compares updates, and so needs all of them in memory at once. */
    public boolean comparesUpdates() {
        return minSolvers > 1;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param weight millionths of its step that the aggregate keeps (LEARN-07) */
    public AggregationRule rule(long weight) {
        return switch (this) {
            case FEDAVG -> FedAvg.of(weight);
            case MEDIAN -> new CoordinateMedian(weight);
            case TRIMMED_MEAN -> new TrimmedMean(weight);
            case MULTI_KRUM -> new MultiKrum(weight);
            case APPEND -> new AppendTrees();
        };
    }
}
