package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.StridedView;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A dense InfoNCE loss: each cell of a view must pick its own image among the other views' cells at the same position (JEPA-10).
 *
 * @param cells of one view
 * @param width the features of one cell
 */
record ContrastiveHead(int cells, int width) {
    private static final String HIDDEN = "head.hidden.weight";
    private static final String OUTPUT = "head.output.weight";
    private static final double LINEAR_GAIN = 1.0 / 3;
    private static final double TEMPERATURE = 0.1;
    private static final float VARIANCE_FLOOR = 1e-4f;

    private int outputs() {
        return width / 2;
    }

    /** The layers have no biases, because both results are centred. */
    void declare(ParameterLayout layout) {
        layout.addUnpenalized(HIDDEN, LINEAR_GAIN, width, width);
        layout.addUnpenalized(OUTPUT, LINEAR_GAIN, outputs(), width);
    }

    /** Multiply-adds for one view. */
    long cost() {
        return (long) cells * width * (width + outputs());
    }

    /** Turns features [2, images, cells, width] into correlations over the temperature, [2, cells, images, other images]. */
    <T> T logits(Ops<T> ops, Function<String, T> weights, T features, int images) {
        T hidden = batchNorm(ops, ops.linear(features, weights.apply(HIDDEN), null), 2 * images);
        T projected = ops.linear(ops.relu(hidden), weights.apply(OUTPUT), null);
        T centred = ops.arrays().matmul(ops.constant(centring(images)), projected, images, images, cells * outputs());
        T directions = standardizeRows(ops, centred, outputs(), (float) Math.sqrt(1 / (TEMPERATURE * outputs())));
        StridedView all = StridedView.of(2, images, cells, outputs());
        T queries = ops.arrays().copy(directions, all.permute(0, 2, 1, 3));
        T keys = ops.arrays().copy(directions, all.slice(0, 1, 2, -1).permute(0, 2, 3, 1));
        return ops.reshape(ops.arrays().matmul(queries, keys, images, outputs(), images), images);
    }

    /** The loss of each row of {@link #logits}. Row {@code r} belongs to image {@code r % images}. */
    <T> T losses(Ops<T> ops, T logits, int images) {
        return ops.crossEntropy(
                logits,
                IntStream.range(0, 2 * cells * images).map(row -> row % images).toArray());
    }

    /** One minus the mean correlation between the two views of a cell. */
    static double predictionError(float[] logits, int images) {
        int rows = logits.length / images;
        double sum = 0;
        for (int row = 0; row < rows; row++) {
            sum += logits[row * images + row % images];
        }
        return Math.max(0, 1 - TEMPERATURE * sum / rows);
    }

    /** Standardizes each feature of each cell across the views, so a position alone predicts nothing. */
    private <T> T batchNorm(Ops<T> ops, T x, int views) {
        T byFeature = ops.arrays().copy(x, StridedView.of(views, cells * width).permute(1, 0));
        T standardized = standardizeRows(ops, byFeature, views, 1);
        return ops.reshape(
                ops.arrays()
                        .copy(standardized, StridedView.of(cells * width, views).permute(1, 0)),
                width);
    }

    private static <T> T standardizeRows(Ops<T> ops, T x, int columns, float gain) {
        return ops.layerNorm(
                ops.reshape(x, columns),
                ops.constant(FloatMatrix.filled(1, columns, gain)),
                ops.constant(FloatMatrix.zeros(1, columns)),
                VARIANCE_FLOOR);
    }

    /** For each of the two views, the matrix that subtracts the mean over the images. */
    private static FloatMatrix centring(int images) {
        FloatMatrix matrices = FloatMatrix.filled(2 * images, images, -1f / images);
        for (int row = 0; row < 2 * images; row++) {
            matrices.values()[row * images + row % images] += 1;
        }
        return matrices;
    }
}
