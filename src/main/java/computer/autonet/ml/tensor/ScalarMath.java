package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.ScalarKernels;

/** Functions of single numbers with the same bits everywhere (KERNEL-02). Using them does not load the Vector API. */
public final class ScalarMath {
    private ScalarMath() {}

    /** The exponential of a value of at most 88. A value below -50 counts as -50. */
    public static float exp(float value) {
        return ScalarKernels.exp(value);
    }
}
