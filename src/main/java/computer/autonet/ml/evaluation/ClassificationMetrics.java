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

/** A classifier's confusion matrix and the metrics of its probabilities. Class weights play no part. */
public final class ClassificationMetrics extends HeldOutMetrics {
    /** The epsilon of a float, to which scikit-learn also raises smaller probabilities. */
    private static final double MIN_PROBABILITY = 0x1p-23;

    /** Per class. The AUC is exact up to this size, and beyond it has a standard error of about 0.001 at most. */
    private static final int MAX_RANKED = 250_000;

    /** An entry of the confusion matrix. */
    public record Confusion(int actual, int predicted, long count) {}

    private final int classCount;
    private final List<ClassCounts> classes;
    private final SampleMean hits = new SampleMean();
    private final List<List<ThresholdCost>> thresholds = List.of(ThresholdCost.forClass(0), ThresholdCost.forClass(1));
    /** Sparse, by position in the matrix, because a manifest may declare 65,536 classes. */
    private final SortedMap<Long, Long> matrix = new TreeMap<>();

    private final RunningMoments losses = new RunningMoments();

    /** For two classes: the probabilities of class 1, by true class. */
    private final List<ReservoirSample<PredictedValue>> ranked =
            List.of(new ReservoirSample<>(MAX_RANKED), new ReservoirSample<>(MAX_RANKED));

    private final ReservoirSample<PredictedValue> sample = new ReservoirSample<>(CalibrationBin.MAX_SAMPLE);

    /** Of the first {@link #aucCount} examples. Each report asks for it, and it takes a sort. */
    private Optional<Double> auc = Optional.empty();

    private long aucCount;

    ClassificationMetrics(int classCount) {
        this.classCount = classCount;
        this.classes = IntStream.range(0, classCount).mapToObj(ClassCounts::new).toList();
    }

    @Override
    void add(EncodedExamples examples, int index, float[] probabilities, RowWeight weight) {
        int actual = examples.label(index);
        int predicted = TrainableModel.mostProbable(probabilities);
        hits.add(actual == predicted ? 1 : 0, weight);
        classes.get(actual).add(true, actual == predicted, weight);
        classes.get(predicted).add(false, actual != predicted, weight);
        matrix.merge((long) actual * classCount + predicted, 1L, Long::sum);
        losses.add(-Math.log(Math.max(MIN_PROBABILITY, probabilities[actual])), weight.value());
        int calibrated = isBinary() ? 1 : predicted;
        var outcome = new PredictedValue(probabilities[calibrated], actual == calibrated ? 1 : 0, weight.value());
        sample.add(outcome);
        if (isBinary()) {
            ranked.get(actual).add(outcome);
            thresholds.forEach(costs -> costs.forEach(cost -> cost.add(actual, probabilities, weight.value())));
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

    @Override
    public List<ClassCounts> classes() {
        return classes;
    }

    /** The class with the most weight; the first in a tie. */
    public ClassCounts majority() {
        return Collections.max(classes, Comparator.comparingDouble(ClassCounts::weight));
    }

    /** For the rarer class. Empty unless there are two classes, both with examples. */
    public List<ThresholdCost> thresholds() {
        return isBinary() && presentClasses().size() == 2
                ? thresholds.get(1 - majority().label())
                : List.of();
    }

    @Override
    public ConfidenceInterval score() {
        return hits.asProportion();
    }

    @Override
    public double baseline() {
        return majority().weight() / losses.weight();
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
                        .mapToDouble(each -> each.weight() * Math.log(losses.weight() / each.weight()))
                        .sum()
                / losses.weight();
    }

    /** The mean F1 score of the classes that occur or are predicted. */
    public double macroF1() {
        return classes().stream()
                .filter(each -> each.examples() + each.predicted() > 0)
                .mapToDouble(each -> ClassCounts.f1(List.of(each)))
                .average()
                .orElseThrow();
    }

    /** The area under the ROC curve, in which ties count half. Empty unless there are two classes, both with examples. */
    public synchronized Optional<Double> auc() {
        if (aucCount != count()) {
            auc = measureAuc();
            aucCount = count();
        }
        return auc;
    }

    private Optional<Double> measureAuc() {
        List<PredictedValue> negatives = sortedByProbability(0);
        List<PredictedValue> positives = sortedByProbability(1);
        if (negatives.isEmpty() || positives.isEmpty()) {
            return Optional.empty();
        }
        double[] weightBefore = new double[negatives.size() + 1];
        for (int i = 0; i < negatives.size(); i++) {
            weightBefore[i + 1] = weightBefore[i] + negatives.get(i).weight();
        }
        double wins = 0;
        int below = 0;
        int notAbove = 0;
        for (PredictedValue positive : positives) {
            while (below < negatives.size() && negatives.get(below).predicted() < positive.predicted()) {
                below++;
            }
            while (notAbove < negatives.size() && negatives.get(notAbove).predicted() <= positive.predicted()) {
                notAbove++;
            }
            wins += positive.weight() * (weightBefore[below] + weightBefore[notAbove]) / 2;
        }
        return Optional.of(wins
                / weightBefore[negatives.size()]
                / positives.stream().mapToDouble(PredictedValue::weight).sum());
    }

    /** Whether the AUC is above chance, by a Mann-Whitney test at the level of the confidence intervals. */
    public boolean ranksAboveChance() {
        double negatives = classes.get(0).effectiveCount();
        double positives = classes.get(1).effectiveCount();
        double variance = (negatives + positives + 1) / 12 / negatives / positives;
        return auc().filter(area -> area > 0.5 + ConfidenceInterval.Z * Math.sqrt(variance))
                .isPresent();
    }

    private List<PredictedValue> sortedByProbability(int label) {
        return ranked.get(label).items().stream()
                .sorted(Comparator.comparingDouble(PredictedValue::predicted))
                .toList();
    }

    /** For two classes, of the rarer one's probability; otherwise of the predicted class's. */
    @Override
    public List<CalibrationBin> calibration() {
        boolean mirrored = isBinary() && majority().label() == 1;
        return CalibrationBin.ofProbabilities(sample.items().stream()
                .map(each ->
                        mirrored ? new PredictedValue(1 - each.predicted(), 1 - each.actual(), each.weight()) : each)
                .toList());
    }
}
