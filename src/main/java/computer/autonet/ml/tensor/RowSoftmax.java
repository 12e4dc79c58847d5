package computer.autonet.ml.tensor;

/** The softmax of a range of an array, in place. */
public final class RowSoftmax {
    private RowSoftmax() {}

    /** The softmax of {@code scale × logits}. */
    public static float[] of(float[] logits, float scale) {
        float[] probabilities = logits.clone();
        shift(probabilities, 0, logits.length, scale);
        normalize(CpuFeatures.KERNELS, probabilities, 0, logits.length);
        return probabilities;
    }

    /** Subtracts the maximum, then scales. */
    static void shift(float[] values, int from, int to, float scale) {
        float max = values[from];
        for (int i = from + 1; i < to; i++) {
            if (values[i] > max) {
                max = values[i];
            }
        }
        for (int i = from; i < to; i++) {
            values[i] = (values[i] - max) * scale;
        }
    }

    /** Turns shifted logits into probabilities, and returns the sum of their exponentials. */
    static float normalize(Kernels kernels, float[] values, int from, int to) {
        kernels.exp(values, from, to);
        float sum = Reductions.sum(values, from, to);
        scale(values, from, to, 1 / sum);
        return sum;
    }

    static void scale(float[] values, int from, int to, float factor) {
        for (int i = from; i < to; i++) {
            values[i] *= factor;
        }
    }
}
