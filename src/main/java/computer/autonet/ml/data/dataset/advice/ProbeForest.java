package computer.autonet.ml.data.dataset.advice;

import computer.autonet.port.training.TrainableModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A few extremely randomized trees (Geurts, Ernst and Wehenkel, 2006) that predict rows of a small sample from its other rows. No tree
 * is kept: the rows to predict descend while it grows. A category is replaced by its mean label, and each tree gives every class a
 * random number.
 */
final class ProbeForest {
    /** Rows times trees for each fold. A small sample gets more trees, which make up for some of its noise. */
    private static final int EFFORT = 9_000;

    private static final int MAX_TREES = 16;
    private static final int FOLDS = 4;
    private static final int MIN_SPLIT_ROWS = 4;
    private static final int MAX_DEPTH = 24;
    private static final int MIN_TRIES = 4;
    private static final int MAX_TRIES = 12;

    private final List<ProbeRow> rows;
    private final int classes;
    private final int trees;
    private final SplittableRandom random = new SplittableRandom(1);

    /** By input, then by row. */
    private final List<float[]> columns = new ArrayList<>();

    /** Beside each column, its categories numbered from 0; empty for numbers. */
    private final List<int[]> categories = new ArrayList<>();

    private final double[] targets;
    private final float[][] predictions;
    private final int[] training;
    private final int[] held;

    /** @param unused the keys of columns that are not learned from */
    ProbeForest(RecordLayout layout, List<ProbeRow> rows, Set<String> unused) {
        this.rows = rows;
        this.classes = layout.classes();
        this.trees = Math.min(MAX_TREES, EFFORT / rows.size());
        this.targets = new double[rows.size()];
        this.predictions = new float[rows.size()][Math.max(1, classes)];
        this.training = new int[rows.size()];
        this.held = new int[rows.size()];
        for (int index = 0; index < layout.inputs().size(); index++) {
            RecordInput input = layout.inputs().get(index);
            if (!unused.contains(input.column())) {
                addColumn(index, input.isOrdered());
            }
        }
    }

    private void addColumn(int input, boolean ordered) {
        float[] values = new float[rows.size()];
        int[] codes = new int[ordered ? 0 : values.length];
        Map<Float, Integer> known = new HashMap<>();
        for (int row = 0; row < values.length; row++) {
            values[row] = rows.get(row).inputs[input];
            if (!ordered) {
                Integer code = known.putIfAbsent(values[row], known.size());
                codes[row] = code == null ? known.size() - 1 : code;
            }
        }
        columns.add(values);
        categories.add(codes);
    }

    /** Predicts the rows from {@code first} on by cross-validation. Rows with the same key share a fold. */
    ProbeForest crossValidate(long[] keys, int first) {
        long[] folds = keys.clone();
        for (int tree = 0; tree < trees; tree++) {
            for (int row = 0; row < folds.length; row++) {
                folds[row] = ProbeRow.mix(folds[row]);
            }
            for (int fold = 0; fold < FOLDS; fold++) {
                int trained = 0;
                int predicted = 0;
                for (int row = 0; row < folds.length; row++) {
                    if (folds[row] % FOLDS != fold) {
                        training[trained++] = row;
                    } else if (row >= first) {
                        held[predicted++] = row;
                    }
                }
                grow(trained, predicted);
            }
        }
        return this;
    }

    /** Predicts the rows from {@code first} up to {@code end} from those before them. */
    ProbeForest forecast(int first, int end) {
        for (int row = 0; row < training.length; row++) {
            training[row] = row;
            held[row] = first + row;
        }
        for (int tree = 0; tree < trees; tree++) {
            grow(first, end - first);
        }
        return this;
    }

    /** A predicted row's squared error, or half its Brier score. A constant prediction gets half the labels' spread on average. */
    double loss(int row) {
        float label = rows.get(row).label;
        double sum = 0;
        for (int output = 0; output < predictions[row].length; output++) {
            double error = predictions[row][output] - (classes == 0 ? label : output == (int) label ? 1.0 : 0.0);
            sum += error * error;
        }
        return classes == 0 ? sum : sum / 2;
    }

    boolean isRight(int row) {
        return TrainableModel.mostProbable(predictions[row]) == (int) rows.get(row).label;
    }

    private void grow(int trained, int predicted) {
        if (trained == 0) {
            return;
        }
        long salt = random.nextLong();
        double mean = 0;
        for (int i = 0; i < trained; i++) {
            float label = rows.get(training[i]).label;
            targets[training[i]] = classes <= 2 ? label : (double) ProbeRow.mix(salt + (int) label) / Long.MAX_VALUE;
            mean += targets[training[i]] / trained;
        }
        for (int column = 0; column < columns.size(); column++) {
            if (categories.get(column).length > 0) {
                encode(categories.get(column), trained, mean, columns.get(column));
            }
        }
        split(0, trained, 0, predicted, 0);
    }

    private void encode(int[] codes, int trained, double mean, float[] values) {
        double[] sums = new double[codes.length];
        int[] counts = new int[codes.length];
        for (int i = 0; i < trained; i++) {
            sums[codes[training[i]]] += targets[training[i]] - mean;
            counts[codes[training[i]]]++;
        }
        for (int row = 0; row < codes.length; row++) {
            values[row] = counts[codes[row]] < 2 ? 0 : (float) (sums[codes[row]] / (counts[codes[row]] + 1));
        }
    }

    /** Grows the node that has these ranges of {@link #training} and {@link #held}. */
    private void split(int start, int end, int heldStart, int heldEnd, int depth) {
        if (heldStart == heldEnd) {
            return;
        }
        boolean leaf = end - start < MIN_SPLIT_ROWS || depth == MAX_DEPTH || columns.isEmpty();
        float[] best = {};
        double bestThreshold = 0;
        double bestGain = 0;
        int offset = leaf ? 0 : random.nextInt(columns.size());
        for (int i = leaf ? 0 : Math.max(MIN_TRIES, Math.min(MAX_TRIES, columns.size())); i > 0; i--) {
            float[] values = columns.get((offset + i) % columns.size());
            double threshold = threshold(values, start, end);
            double gain = Double.isNaN(threshold) ? 0 : gain(values, threshold, start, end);
            if (gain > bestGain) {
                best = values;
                bestThreshold = threshold;
                bestGain = gain;
            }
        }
        if (best.length == 0) {
            predict(start, end, heldStart, heldEnd);
            return;
        }
        int middle = partition(training, start, end, best, bestThreshold);
        int heldMiddle = partition(held, heldStart, heldEnd, best, bestThreshold);
        split(start, middle, heldStart, heldMiddle, depth + 1);
        split(middle, end, heldMiddle, heldEnd, depth + 1);
    }

    /** Halfway between two random, different values, so that outliers do not attract it; NaN if all are equal. */
    private double threshold(float[] values, int start, int end) {
        float one = values[training[random.nextInt(start, end)]];
        int next = random.nextInt(start, end);
        for (int i = start; i < end; i++) {
            if (values[training[next]] != one) {
                return ((double) one + values[training[next]]) / 2;
            }
            next = next + 1 == end ? start : next + 1;
        }
        return Double.NaN;
    }

    private double gain(float[] values, double threshold, int start, int end) {
        double origin = targets[training[start]];
        double total = 0;
        double left = 0;
        int count = 0;
        for (int i = start; i < end; i++) {
            int row = training[i];
            int isLeft = values[row] <= threshold ? 1 : 0;
            double target = targets[row] - origin;
            total += target;
            left += isLeft * target;
            count += isLeft;
        }
        int others = end - start - count;
        double difference = left / count - (total - left) / others;
        return difference * difference * count * others;
    }

    private static int partition(int[] order, int start, int end, float[] values, double threshold) {
        int middle = start;
        for (int i = start; i < end; i++) {
            int row = order[i];
            if (values[row] <= threshold) {
                order[i] = order[middle];
                order[middle++] = row;
            }
        }
        return middle;
    }

    private void predict(int start, int end, int heldStart, int heldEnd) {
        float[] leaf = new float[Math.max(1, classes)];
        for (int i = start; i < end; i++) {
            float label = rows.get(training[i]).label;
            leaf[classes == 0 ? 0 : (int) label] += (classes == 0 ? label : 1) / (trees * (end - start));
        }
        for (int i = heldStart; i < heldEnd; i++) {
            for (int output = 0; output < leaf.length; output++) {
                predictions[held[i]][output] += leaf[output];
            }
        }
    }
}
