package computer.autonet.ml.evaluation;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/** The outcome of predicting a class whenever its probability is at least the threshold. */
public record ThresholdCost(double threshold, ClassCounts counts) {
    /** Empty counts for each reported threshold. */
    static List<ThresholdCost> forClass(int label) {
        return DoubleStream.of(0.01, 0.02, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99)
                .mapToObj(threshold -> new ThresholdCost(threshold, new ClassCounts(label)))
                .toList();
    }

    void add(int actual, float[] probabilities, double weight) {
        counts.add(
                actual == counts.label(),
                probabilities[counts.label()] >= (float) threshold,
                new RowWeight(weight, Optional.empty()));
    }

    public long falseAlarms() {
        return counts.predicted() - counts.correct();
    }

    public long missed() {
        return counts.examples() - counts.correct();
    }
}
