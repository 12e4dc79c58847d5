package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import java.util.SortedMap;

/**
 * The median of each parameter; of an even number of updates, the mean of the middle two (LEARN-08).
 * Yin, Chen, Ramchandran and Bartlett, "Byzantine-Robust Distributed Learning: Towards Optimal Statistical Rates", ICML 2018.
 *
 * @param weight millionths of its step that the aggregate keeps
 */
record CoordinateMedian(long weight) implements AggregationRule {
    @Override
    public String name() {
        return Aggregation.MEDIAN.label();
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
        return new TrimmedMean(weight).trimming((updates.size() - 1) / 2, base, updates);
    }
}
