package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the results of two back ends. */
public final class FloatAssertions {
    private FloatAssertions() {}

    /** Asserts equality up to rounding, relative to the largest expected value. */
    public static void assertClose(String what, float[] actual, float[] expected) {
        float largest = 0;
        for (float value : expected) {
            largest = Math.max(largest, Math.abs(value));
        }
        assertThat(largest).as("largest of %s", what).isPositive().isFinite();
        assertThat(actual).as(what).hasSameSizeAs(expected);
        float error = 0;
        for (int i = 0; i < expected.length; i++) {
            error = Math.max(error, Math.abs(actual[i] - expected[i]));
        }
        assertThat(error / largest).as("relative error of %s", what).isLessThan(2e-5f);
    }
}
