package computer.autonet.ml.federation;

import computer.autonet.ml.evaluation.CalibrationBin;
import computer.autonet.ml.report.StudyPage;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * A classifier's diagnostics. The vector has the log loss, each class's wrong and right rows, and histograms of an event by the log-odds
 * predicted for it. The first event is the second of two classes, or else a right prediction. Any others are the classes.
 */
record ClassDiagnostics(List<String> labels, boolean noisy) implements Diagnostics {
    private static final int MAX_RANKED_CLASSES = 100;
    private static final int CALIBRATION_POINTS = 10;

    private int bins() {
        return noisy ? 16 : 64;
    }

    private double maxLogOdds() {
        return noisy ? 6 : 8;
    }

    private double maxLoss() {
        return noisy ? 8 : 32;
    }

    /** The classes with a histogram of their own. With a budget, these would multiply the noise. */
    private int ranked() {
        return noisy || labels.size() == 2 || labels.size() > MAX_RANKED_CLASSES ? 0 : labels.size();
    }

    private int cell(int histogram, int bin, boolean happened) {
        return 1 + 2 * (labels.size() + histogram * bins() + bin) + (happened ? 1 : 0);
    }

    @Override
    public int length() {
        return cell(1 + ranked(), 0, false);
    }

    @Override
    public double sensitivity() {
        return Math.sqrt(3 + ranked());
    }

    @Override
    public void add(RowScore row, Tally tally) {
        int label = (int) row.truth();
        tally.add(0, Diagnostics.clamp(row.loss() / maxLoss(), 0, 1));
        tally.add(1 + 2 * label + (int) row.score(), 1);
        int event = labels.size() == 2 ? 1 : TrainableModel.mostProbable(row.outputs());
        tally.add(cell(0, bin(row.outputs()[event]), label == event), 1);
        for (int each = 0; each < ranked(); each++) {
            tally.add(cell(1 + each, bin(row.outputs()[each]), label == each), 1);
        }
    }

    private int bin(double probability) {
        return Diagnostics.bin(StrictMath.log(probability / (1 - probability)), maxLogOdds(), bins());
    }

    @Override
    public Optional<JointFindings> read(double[] total, double noise) {
        int classes = labels.size();
        double[] counts = IntStream.range(0, classes)
                .mapToDouble(i -> total[1 + 2 * i] + total[2 + 2 * i])
                .toArray();
        double rows = Diagnostics.total(classes, i -> counts[i]);
        if (rows <= MIN_DEVIATIONS * noise * Math.sqrt(2.0 * classes)) {
            return Optional.empty();
        }
        double[] shares = Arrays.stream(counts)
                .map(count -> Diagnostics.clamp(count / rows, 0, 1))
                .toArray();
        List<StudyPage.Recall> recalls = IntStream.range(0, classes)
                .filter(i -> counts[i] > MIN_DEVIATIONS * noise * Math.sqrt(2))
                .mapToObj(i -> new StudyPage.Recall(
                        labels.get(i), Diagnostics.clamp(total[2 + 2 * i] / counts[i], 0, 1), Math.round(counts[i])))
                .toList();
        IntStream histograms = classes == 2 ? IntStream.of(0) : IntStream.rangeClosed(1, ranked());
        return Optional.of(new JointFindings(
                Metric.ACCURACY,
                Arrays.stream(shares).max().orElseThrow(),
                Math.max(0, maxLoss() * total[0] / rows),
                Diagnostics.total(classes, i -> shares[i] > 0 ? -shares[i] * StrictMath.log(shares[i]) : 0),
                histograms
                        .mapToDouble(histogram -> auc(total, histogram, noise))
                        .filter(Double::isFinite)
                        .average(),
                recalls,
                calibration(total, rows, noise)));
    }

    /** Rows in one bin count as ties. NaN if either side has too few rows. */
    private double auc(double[] total, int histogram, double noise) {
        double negatives = 0;
        double positives = 0;
        double ordered = 0;
        for (int bin = 0; bin < bins(); bin++) {
            double negative = total[cell(histogram, bin, false)];
            double positive = total[cell(histogram, bin, true)];
            ordered += positive * (negatives + negative / 2);
            negatives += negative;
            positives += positive;
        }
        return Math.min(negatives, positives) > MIN_DEVIATIONS * noise * Math.sqrt(bins())
                ? Diagnostics.clamp(ordered / (negatives * positives), 0, 1)
                : Double.NaN;
    }

    /** Merges neighbouring bins into points of similar size, without the bins that may be noise alone. */
    private List<CalibrationBin> calibration(double[] total, double rows, double noise) {
        IntToDoubleFunction size = bin -> total[cell(0, bin, false)] + total[cell(0, bin, true)];
        int[] filled = IntStream.range(0, bins())
                .filter(bin -> size.applyAsDouble(bin) > MIN_DEVIATIONS * noise * Math.sqrt(2))
                .toArray();
        List<CalibrationBin> points = new ArrayList<>();
        int from = 0;
        double count = 0;
        for (int to = 1; to <= filled.length; to++) {
            count += size.applyAsDouble(filled[to - 1]);
            if (count >= Math.max(MIN_BIN_ROWS, rows / CALIBRATION_POINTS) || to == filled.length) {
                int[] merged = Arrays.copyOfRange(filled, from, to);
                double predicted =
                        Diagnostics.total(merged.length, i -> size.applyAsDouble(merged[i]) * centre(merged[i]));
                double happened = Diagnostics.total(merged.length, i -> total[cell(0, merged[i], true)]);
                points.add(new CalibrationBin(
                        Math.round(count),
                        predicted / count,
                        JointScore.share(happened, count, noise * Math.sqrt(merged.length))));
                from = to;
                count = 0;
            }
        }
        return points;
    }

    private double centre(int bin) {
        return 1 / (1 + StrictMath.exp(maxLogOdds() * (1 - (2.0 * bin + 1) / bins())));
    }
}
