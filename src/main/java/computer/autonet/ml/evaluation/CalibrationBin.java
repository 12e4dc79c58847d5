package computer.autonet.ml.evaluation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Examples with similar predictions: their number, their mean prediction and their mean outcome. */
public record CalibrationBin(long count, double predicted, ConfidenceInterval observed) {
    /** The most examples that a calibration curve is drawn from. */
    static final int MAX_SAMPLE = 20_000;

    private static final int MAX_BINS = 10;
    private static final int MIN_BIN_SIZE = 15;

    static List<CalibrationBin> ofProbabilities(List<PredictedValue> sample) {
        return of(sample, bin -> {
            double hits = bin.mean() * bin.effectiveCount();
            boolean equalWeights = bin.effectiveCount() == bin.count();
            return ConfidenceInterval.ofProportion(equalWeights ? Math.rint(hits) : hits, bin.effectiveCount());
        });
    }

    /** Bins of about equal size, so that the small probabilities of a rare class are resolved. Equal predictions share a bin. */
    static List<CalibrationBin> of(List<PredictedValue> sample, Function<RunningMoments, ConfidenceInterval> interval) {
        List<PredictedValue> sorted = sample.stream()
                .sorted(Comparator.comparingDouble(PredictedValue::predicted))
                .toList();
        int size = Math.max(MIN_BIN_SIZE, sorted.size() / MAX_BINS);
        List<CalibrationBin> bins = new ArrayList<>();
        var predicted = new RunningMoments();
        var actual = new RunningMoments();
        for (int i = 0; i < sorted.size(); i++) {
            predicted.add(sorted.get(i).predicted(), sorted.get(i).weight());
            actual.add(sorted.get(i).actual(), sorted.get(i).weight());
            int left = sorted.size() - 1 - i;
            boolean full = actual.count() >= size && left >= MIN_BIN_SIZE;
            if (left == 0
                    || (full && sorted.get(i + 1).predicted() > sorted.get(i).predicted())) {
                bins.add(new CalibrationBin(actual.count(), predicted.mean(), interval.apply(actual)));
                predicted = new RunningMoments();
                actual = new RunningMoments();
            }
        }
        return bins;
    }
}
