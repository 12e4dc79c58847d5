package computer.autonet.ml.model.trees;

import java.util.List;
import java.util.stream.IntStream;

/** A point of a Gauss-Legendre rule on [0, 1]. A rule of n points integrates every polynomial of degree below 2n exactly. */
record GaussLegendre(double position, double weight) {
    private static final int NEWTON_STEPS = 8;

    static List<GaussLegendre> rule(int points) {
        return IntStream.range(0, points).mapToObj(index -> root(index, points)).toList();
    }

    private static GaussLegendre root(int index, int degree) {
        double x = StrictMath.cos(Math.PI * (index + 0.75) / (degree + 0.5));
        double slope = 1;
        for (int step = 0; step < NEWTON_STEPS; step++) {
            double lower = 1;
            double value = x;
            for (int n = 2; n <= degree; n++) {
                double next = ((2 * n - 1) * x * value - (n - 1) * lower) / n;
                lower = value;
                value = next;
            }
            slope = degree * (x * value - lower) / (x * x - 1);
            x -= value / slope;
        }
        return new GaussLegendre((1 + x) / 2, 1 / ((1 - x * x) * slope * slope));
    }
}
