package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import java.util.Arrays;
import java.util.SortedMap;

/**
 * The mean of each parameter without its lowest and highest third (LEARN-08).
 * Yin, Chen, Ramchandran and Bartlett, "Byzantine-Robust Distributed Learning: Towards Optimal Statistical Rates", ICML 2018.
 *
 * @param weight millionths of its step that the aggregate keeps
 */
record TrimmedMean(long weight) implements AggregationRule {
    @Override
    public String name() {
        return Aggregation.TRIMMED_MEAN.label();
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
        return trimming(updates.size() / 3, base, updates);
    }

    /** Drops {@code trimmed} values at each end. The rest is summed in ascending order, so the updates' order does not matter. */
    Parameters trimming(int trimmed, Parameters base, SortedMap<Identity, Parameters> updates) {
        if (updates.isEmpty()) {
            return base;
        }
        ClippedSteps.requireSameSize(base, updates);
        Parameters[] models = updates.values().toArray(Parameters[]::new);
        float[] column = new float[models.length];
        double[] sum = new double[base.count()];
        for (int i = 0; i < sum.length; i++) {
            for (int k = 0; k < models.length; k++) {
                column[k] = models[k].at(i);
            }
            Arrays.sort(column);
            for (int k = trimmed; k < column.length - trimmed; k++) {
                sum[i] += (double) column[k] - base.at(i);
            }
            sum[i] *= (double) weight / Law.WHOLE;
        }
        return base.moved(sum, models.length - 2 * trimmed);
    }
}
