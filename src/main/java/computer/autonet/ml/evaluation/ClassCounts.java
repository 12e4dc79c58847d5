package computer.autonet.ml.evaluation;

import java.util.List;
import java.util.Optional;

/** The examples of one class or tag, and its predictions. Counts are of rows; shares take any weights into account. */
public final class ClassCounts {
    private final int label;
    private final SampleMean found = new SampleMean();
    private long predicted;
    private long correct;
    private double predictedWeight;

    ClassCounts(int label) {
        this.label = label;
    }

    void add(boolean isActual, boolean isPredicted, RowWeight weight) {
        if (isActual) {
            found.add(isPredicted ? 1 : 0, weight);
        }
        if (isPredicted) {
            predicted++;
            predictedWeight += weight.value();
            correct += isActual ? 1 : 0;
        }
    }

    public int label() {
        return label;
    }

    public long examples() {
        return found.moments().count();
    }

    public long predicted() {
        return predicted;
    }

    public long correct() {
        return correct;
    }

    /** The total weight of its examples. */
    public double weight() {
        return found.moments().weight();
    }

    double effectiveCount() {
        return found.effectiveCount();
    }

    /** Defined only for a class with examples. */
    public ConfidenceInterval recall() {
        return found.asProportion();
    }

    /** Empty if the class is never predicted. */
    public Optional<Double> precision() {
        return predicted == 0 ? Optional.empty() : Optional.of(found.sum() / predictedWeight);
    }

    /** The F1 score of these classes taken together; 1 if none occurs or is predicted. */
    static double f1(List<ClassCounts> classes) {
        double total = classes.stream()
                .mapToDouble(each -> each.weight() + each.predictedWeight)
                .sum();
        return total == 0
                ? 1
                : 2 * classes.stream().mapToDouble(each -> each.found.sum()).sum() / total;
    }
}
