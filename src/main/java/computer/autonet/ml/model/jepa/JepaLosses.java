package computer.autonet.ml.model.jepa;

import java.util.Arrays;

/** The loss that JEPA trains on, and the loss by which its updates are judged. */
final class JepaLosses {
    /** Replaces a loss that is larger or not a number. */
    static final double MAX_LOSS = 64;

    private static final double TEMPERATURE = 0.2;

    /** Added to each variance, so that vanishing differences between images count as none. */
    private static final double VARIANCE_FLOOR = 1e-4;

    private JepaLosses() {}

    static double capped(double loss) {
        return loss < MAX_LOSS ? loss : MAX_LOSS;
    }

    /** The mean smooth L1 loss of these errors. */
    static double prediction(float[] errors) {
        double sum = 0;
        for (float error : errors) {
            float size = Math.abs(error);
            float quadratic = Math.min(size, 1);
            sum += quadratic * (size - quadratic / 2);
        }
        return sum / errors.length;
    }

    /** The gradient of {@code share} times {@link #prediction}. */
    static float[] predictionGradient(float[] errors, float share) {
        float scale = share / errors.length;
        float[] gradient = new float[errors.length];
        for (int i = 0; i < gradient.length; i++) {
            gradient[i] = scale * Math.max(-1f, Math.min(1f, errors[i]));
        }
        return gradient;
    }

    /**
     * For each of several images with the same mask, the cross entropy of picking its targets among those of all, by their similarity
     * to its predictions (JEPA-04). A constant encoder has a perfect prediction loss, but can only guess here.
     */
    static double[] matching(float[] predictions, float[] targets, int images) {
        double[][] queries = directions(predictions, images);
        double[][] keys = directions(targets, images);
        double[] losses = new double[images];
        for (int i = 0; i < images; i++) {
            double own = dot(queries[i], keys[i]);
            double sum = 0;
            for (double[] key : keys) {
                sum += StrictMath.exp((dot(queries[i], key) - own) / TEMPERATURE);
            }
            losses[i] = capped(StrictMath.log(sum));
        }
        return losses;
    }

    /** Each image's difference from the mean of all, scaled to about unit length. */
    private static double[][] directions(float[] values, int images) {
        int size = values.length / images;
        double[][] rows = new double[images][size];
        for (int j = 0; j < size; j++) {
            double sum = 0;
            for (int i = 0; i < images; i++) {
                sum += values[i * size + j];
            }
            for (int i = 0; i < images; i++) {
                rows[i][j] = values[i * size + j] - sum / images;
            }
        }
        for (double[] row : rows) {
            double length = Math.sqrt(dot(row, row) + size * VARIANCE_FLOOR);
            Arrays.setAll(row, j -> row[j] / length);
        }
        return rows;
    }

    private static double dot(double[] a, double[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += a[i] * b[i];
        }
        return sum;
    }
}
