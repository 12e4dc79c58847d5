package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainableModel;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A classifier's confusion matrix and the metrics of its probabilities. Every example counts once, whatever its class weight. */
public final class ClassificationMetrics extends HeldOutMetrics {
    /** The epsilon of a float, to which scikit-learn also raises smaller probabilities. */
    private static final double MIN_PROBABILITY = 0x1p-23;

    /** Per class. The AUC is exact up to this size, and beyond it has a standard error of about 0.001 at most. */
    private static final int MAX_RANKED = 250_000;

    /** How many examples a class has, how many were predicted to be of it, and how many are both. */
    public record ClassCounts(int label, long examples, long predicted, long correct) {
        /** Defined only for a class with examples. */
        public ConfidenceInterval recall() {
            return ConfidenceInterval.ofProportion(correct, examples);
        }

        /** Empty if the class is never predicted. */
        public Optional<Double> precision() {
            return predicted == 0 ? Optional.empty() : Optional.of((double) correct / predicted);
        }
    }

    /** An entry of the confusion matrix. */
    public record Confusion(int actual, int predicted, long count) {}

    private final int classCount;
    private final long[] actualCounts;
    private final long[] predictedCounts;

    /** Sparse, by position in the matrix, because a manifest may declare 65,536 classes. */
    private final SortedMap<Long, Long> matrix = new TreeMap<>();

    private final RunningMoments losses = new RunningMoments();

    /** For two classes: the probabilities of class 1, by true class. */
    private final List<ReservoirSample<Float>> ranked =
            List.of(new ReservoirSample<>(MAX_RANKED), new ReservoirSample<>(MAX_RANKED));

    private final ReservoirSample<PredictedValue> sample = new ReservoirSample<>(CalibrationBin.MAX_SAMPLE);

    ClassificationMetrics(int classCount) {
        this.classCount = classCount;
        this.actualCounts = new long[classCount];
        this.predictedCounts = new long[classCount];
    }

    @Override
    void add(EncodedExamples examples, int index, float[] probabilities) {
        int actual = examples.label(index);
        int predicted = TrainableModel.mostProbable(probabilities);
        actualCounts[actual]++;
        predictedCounts[predicted]++;
        matrix.merge((long) actual * classCount + predicted, 1L, Long::sum);
        losses.add(-Math.log(Math.max(MIN_PROBABILITY, probabilities[actual])));
        int calibrated = isBinary() ? 1 : predicted;
        sample.add(new PredictedValue(probabilities[calibrated], actual == calibrated ? 1 : 0));
        if (isBinary()) {
            ranked.get(actual).add(probabilities[1]);
        }
    }

    public boolean isBinary() {
        return classCount == 2;
    }

    @Override
    public long count() {
        return losses.count();
    }

    /** The number of examples of one class that were predicted to be of another, or the same. */
    public long confusion(int actual, int predicted) {
        return matrix.getOrDefault((long) actual * classCount + predicted, 0L);
    }

    /** The entries that are not zero, largest first. */
    public List<Confusion> confusions() {
        return matrix.entrySet().stream()
                .map(entry -> new Confusion(
                        (int) (entry.getKey() / classCount), (int) (entry.getKey() % classCount), entry.getValue()))
                .sorted(Comparator.comparingLong(Confusion::count).reversed())
                .toList();
    }

    /** All classes, in the order of the model's outputs. */
    public List<ClassCounts> classes() {
        return IntStream.range(0, classCount)
                .mapToObj(label ->
                        new ClassCounts(label, actualCounts[label], predictedCounts[label], confusion(label, label)))
                .toList();
    }

    /** The classes that have examples, lowest recall first. */
    public List<ClassCounts> presentClasses() {
        return classes().stream()
                .filter(each -> each.examples() > 0)
                .sorted(Comparator.comparingDouble(each -> each.recall().value()))
                .toList();
    }

    /** The class with the most examples; the first in a tie. */
    public ClassCounts majority() {
        return Collections.max(classes(), Comparator.comparingLong(ClassCounts::examples));
    }

    @Override
    public ConfidenceInterval score() {
        return ConfidenceInterval.ofProportion(
                classes().stream().mapToLong(ClassCounts::correct).sum(), count());
    }

    @Override
    public double baseline() {
        return (double) majority().examples() / count();
    }

    /** The mean recall of the classes that have examples. */
    public ConfidenceInterval balancedAccuracy() {
        return ConfidenceInterval.ofMean(
                presentClasses().stream().map(ClassCounts::recall).toList());
    }

    public double baselineBalancedAccuracy() {
        return 1.0 / presentClasses().size();
    }

    /** The mean cross entropy, in nats. */
    public double logLoss() {
        return losses.mean();
    }

    /** The log loss of always predicting the classes' frequencies. */
    public double baselineLogLoss() {
        return presentClasses().stream()
                        .mapToDouble(each -> each.examples() * Math.log((double) count() / each.examples()))
                        .sum()
                / count();
    }

    /** The mean F1 score of the classes that occur or are predicted. */
    public double macroF1() {
        return classes().stream()
                .filter(each -> each.examples() + each.predicted() > 0)
                .mapToDouble(each -> 2.0 * each.correct() / (each.examples() + each.predicted()))
                .average()
                .orElseThrow();
    }

    /** The area under the ROC curve, in which ties count half. Empty unless there are two classes, both with examples. */
    public Optional<Double> auc() {
        double[] negatives = sortedProbabilities(0);
        double[] positives = sortedProbabilities(1);
        if (negatives.length == 0 || positives.length == 0) {
            return Optional.empty();
        }
        double wins = 0;
        int below = 0;
        int notAbove = 0;
        for (double positive : positives) {
            while (below < negatives.length && negatives[below] < positive) {
                below++;
            }
            while (notAbove < negatives.length && negatives[notAbove] <= positive) {
                notAbove++;
            }
            wins += (below + notAbove) / 2.0;
        }
        return Optional.of(wins / negatives.length / positives.length);
    }

    /** Whether the AUC is above chance, by a Mann-Whitney test at the level of the confidence intervals. */
    public boolean ranksAboveChance() {
        double variance = (count() + 1.0) / 12 / actualCounts[0] / actualCounts[1];
        return auc().filter(area -> area > 0.5 + ConfidenceInterval.Z * Math.sqrt(variance))
                .isPresent();
    }

    private double[] sortedProbabilities(int label) {
        return ranked.get(label).items().stream()
                .mapToDouble(Float::doubleValue)
                .sorted()
                .toArray();
    }

    /** For two classes, of the rarer one's probability; otherwise of the predicted class's. */
    @Override
    public List<CalibrationBin> calibration() {
        boolean mirrored = isBinary() && majority().label() == 1;
        return CalibrationBin.of(
                sample.items().stream()
                        .map(each -> mirrored ? new PredictedValue(1 - each.predicted(), 1 - each.actual()) : each)
                        .toList(),
                bin -> ConfidenceInterval.ofProportion(Math.round(bin.mean() * bin.count()), bin.count()));
    }
}
