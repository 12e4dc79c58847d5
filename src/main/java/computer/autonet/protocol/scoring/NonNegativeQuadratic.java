package computer.autonet.protocol.scoring;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Minimizes {@code x'Ax / 2 - b'x} over {@code x >= 0} for a positive definite A, by the active-set method of Lawson and Hanson
 * (Solving Least Squares Problems, 1974). Unlike coordinate descent, it does not favour the first of two similar variables.
 */
final class NonNegativeQuadratic {
    /** Exact arithmetic would end sooner. Rounding could make a variable enter and leave for ever. */
    private static final int ENTRIES_PER_VARIABLE = 3;

    private NonNegativeQuadratic() {}

    static double[] minimize(double[][] a, double[] b) {
        double[] x = new double[b.length];
        for (int entry = 0; entry < ENTRIES_PER_VARIABLE * b.length; entry++) {
            int entering = steepest(a, b, x);
            if (entering < 0) {
                break;
            }
            int[] free = IntStream.range(0, b.length)
                    .filter(i -> i == entering || x[i] > 0)
                    .toArray();
            while (!moveTowards(x, solve(a, b, free), free)) {
                free = Arrays.stream(free).filter(i -> x[i] > 0).toArray();
            }
        }
        return x;
    }

    /** The variable at zero that promises the largest decrease, or -1. */
    private static int steepest(double[][] a, double[] b, double[] x) {
        int best = -1;
        double largest = 0;
        for (int i = 0; i < b.length; i++) {
            double descent = (b[i] - dot(a[i], x)) / Math.sqrt(a[i][i]);
            if (x[i] == 0 && descent > largest) {
                largest = descent;
                best = i;
            }
        }
        return best;
    }

    /** Moves {@code x} until a variable reaches zero, and returns whether it reached the target instead. */
    private static boolean moveTowards(double[] x, double[] target, int[] free) {
        double share = 1;
        int blocking = -1;
        for (int i : free) {
            if (target[i] < 0 && x[i] / (x[i] - target[i]) < share) {
                share = x[i] / (x[i] - target[i]);
                blocking = i;
            }
        }
        for (int i : free) {
            x[i] = i == blocking ? 0 : Math.max(0, x[i] + share * (target[i] - x[i]));
        }
        return blocking < 0;
    }

    /** Solves {@code Ax = b} for the free variables by Gaussian elimination. The others are zero. */
    static double[] solve(double[][] a, double[] b, int[] free) {
        double[][] rows = Arrays.stream(a).map(double[]::clone).toArray(double[][]::new);
        double[] right = b.clone();
        for (int step = 0; step < free.length; step++) {
            int pivot = free[step];
            for (int below = step + 1; below < free.length; below++) {
                int row = free[below];
                double factor = rows[row][pivot] / rows[pivot][pivot];
                for (int column : free) {
                    rows[row][column] -= factor * rows[pivot][column];
                }
                right[row] -= factor * right[pivot];
            }
        }
        double[] x = new double[b.length];
        for (int step = free.length - 1; step >= 0; step--) {
            int i = free[step];
            x[i] = (right[i] - dot(rows[i], x)) / rows[i][i];
        }
        return x;
    }

    static double dot(double[] left, double[] right) {
        double sum = 0;
        for (int i = 0; i < left.length; i++) {
            sum += left[i] * right[i];
        }
        return sum;
    }
}
