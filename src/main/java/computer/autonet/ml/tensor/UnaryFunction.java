package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.ScalarKernels;

/** Elementwise functions of one operand, and their derivatives (KERNEL-02). */
public enum UnaryFunction {
    ABS,
    SQRT,
    EXP,
    LOG,
    SIN,
    COS,
    TANH,
    SIGMOID,
    ERF,
    FLOOR,
    TRUNCATE;

    public float value(float x) {
        return switch (this) {
            case ABS -> Math.abs(x);
            case SQRT -> (float) Math.sqrt(x);
            case EXP -> (float) StrictMath.exp(x);
            case LOG -> (float) StrictMath.log(x);
            case SIN -> (float) StrictMath.sin(x);
            case COS -> (float) StrictMath.cos(x);
            case TANH -> (float) StrictMath.tanh(x);
            case SIGMOID -> 1 / (1 + ScalarKernels.exp(Math.min(-x, -ScalarKernels.EXP_MIN)));
            case ERF -> erf(x);
            case FLOOR -> (float) Math.floor(x);
            case TRUNCATE -> (float) (x < 0 ? Math.ceil(x) : Math.floor(x));
        };
    }

    /** The derivative at {@code x}, where the value is {@code y}. */
    public float slope(float x, float y) {
        return switch (this) {
            case ABS -> Math.signum(x);
            case SQRT -> 0.5f / y;
            case EXP -> y;
            case LOG -> 1 / x;
            case SIN -> COS.value(x);
            case COS -> -SIN.value(x);
            case TANH -> 1 - y * y;
            case SIGMOID -> y * (1 - y);
            case ERF -> (float) (2 / Math.sqrt(Math.PI)) * ScalarKernels.exp(-x * x);
            case FLOOR, TRUNCATE -> 0;
        };
    }

    private static float erf(float x) {
        float density = ScalarKernels.exp(-x * x) * ScalarKernels.DENSITY;
        float magnitude = 1 - 2 * ScalarKernels.normalTail(x * (float) Math.sqrt(2), density);
        return x < 0 ? -magnitude : magnitude;
    }
}
