package computer.autonet.ml.tensor;

/** Elementwise functions of two operands, and their partial derivatives. A comparison gives 0 or 1. */
public enum BinaryFunction {
    MULTIPLY,
    DIVIDE,
    POWER,
    EQUAL,
    LESS;

    public float value(float a, float b) {
        return switch (this) {
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case POWER -> b == 2 ? a * a : (float) StrictMath.pow(a, b);
            case EQUAL -> a == b ? 1 : 0;
            case LESS -> a < b ? 1 : 0;
        };
    }

    public boolean isComparison() {
        return this == EQUAL || this == LESS;
    }

    /** The derivative by {@code a} if {@code left}, otherwise by {@code b}. */
    public float slope(boolean left, float a, float b) {
        return switch (this) {
            case MULTIPLY -> left ? b : a;
            case DIVIDE -> left ? 1 / b : -a / b / b;
            case POWER -> {
                if (left) {
                    yield b == 0 ? 0 : b * value(a, b - 1);
                }
                yield a == 0 ? 0 : value(a, b) * (float) StrictMath.log(a);
            }
            case EQUAL, LESS -> 0;
        };
    }
}
