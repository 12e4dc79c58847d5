package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.MatrixView;

/** The softmax of a range of an array, in place. */
public final class RowSoftmax {
    private RowSoftmax() {}

    /** The softmax of {@code scale × logits}. */
    public static float[] of(float[] logits, float scale) {
        float[] probabilities = logits.clone();
        CpuFeatures.kernels().softmax(MatrixView.row(probabilities, 0, logits.length), false, scale);
        return probabilities;
    }

    /** Turns shifted logits into probabilities, and returns the sum of their exponentials. */
    public static float normalize(Kernels kernels, float[] values, int from, int to) {
        kernels.exp(values, from, to);
        float sum = Reductions.sum(values, from, to);
        kernels.shiftAndScale(values, from, to, 0, 1 / sum);
        return sum;
    }
}
