package computer.autonet.protocol.scoring;

import static computer.autonet.protocol.scoring.NonNegativeQuadratic.dot;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The loss of a base model's outputs plus a weighted sum of the updates' changes to them (FIT-03). Every sum has a fixed order. */
final class OutputBlend {
    private static final int NEWTON_STEPS = 8;
    private static final int MAX_HALVINGS = 12;

    /** Relative to the Hessian's diagonal, so a step's length does not matter. It divides a weight evenly among duplicates. */
    private static final double RIDGE = 1e-7;

    private static final double MIN_CURVATURE = 1e-100;

    private final OutputLoss loss;
    private final float[][] base;
    private final List<float[][]> updates;

    OutputBlend(OutputLoss loss, float[][] base, List<float[][]> updates) {
        this.loss = loss;
        this.base = base;
        this.updates = updates;
    }

    /** The non-negative weights with the least loss. They are finite, and never worse than zeros. */
    double[] minimize() {
        double[] weights = new double[updates.size()];
        for (int step = 0; step < NEWTON_STEPS; step++) {
            Optional<double[]> better = searchLine(weights, newtonTarget(weights));
            if (better.isEmpty()) {
                break;
            }
            weights = better.get();
        }
        return weights;
    }

    private double[] newtonTarget(double[] weights) {
        double[][] hessian = hessian(weights);
        double[] target = new double[weights.length];
        for (double[] slopes : slopes(weights)) {
            Arrays.setAll(target, i -> target[i] + slopes[i]);
        }
        Arrays.setAll(target, i -> target[i] + dot(hessian[i], weights));
        return NonNegativeQuadratic.minimize(hessian, target);
    }

    private Optional<double[]> searchLine(double[] from, double[] to) {
        double before = total(from);
        for (int halvings = 0; halvings <= MAX_HALVINGS; halvings++) {
            double share = 1.0 / (1 << halvings);
            double[] tried = new double[from.length];
            Arrays.setAll(tried, i -> from[i] + share * (to[i] - from[i]));
            double after = total(tried);
            if (after < before && after >= loss.floor() && Arrays.stream(tried).allMatch(Double::isFinite)) {
                return Optional.of(tried);
            }
        }
        return Optional.empty();
    }

    double total(double[] weights) {
        double sum = 0;
        for (int row = 0; row < base.length; row++) {
            sum += loss.of(row, outputs(row, weights));
        }
        return sum;
    }

    /** By row and update, how fast the row's loss falls as the update's weight grows. */
    double[][] slopes(double[] weights) {
        double[][] slopes = new double[base.length][weights.length];
        for (int row = 0; row < base.length; row++) {
            double[] gradient = loss.derivatives(row, outputs(row, weights)).gradient();
            for (int i = 0; i < weights.length; i++) {
                slopes[row][i] = -dot(gradient, change(i, row));
            }
        }
        return slopes;
    }

    /** How much higher the total loss would be if each row were left out of its own fit, to first order (Takeuchi's criterion). */
    double optimism(double[] weights) {
        int[] free =
                IntStream.range(0, weights.length).filter(i -> weights[i] > 0).toArray();
        double[][] hessian = hessian(weights);
        double[][] slopes = slopes(weights);
        double trace = 0;
        for (int i : free) {
            double[] products = new double[weights.length];
            for (double[] row : slopes) {
                Arrays.setAll(products, j -> products[j] + row[i] * row[j]);
            }
            trace += NonNegativeQuadratic.solve(hessian, products, free)[i];
        }
        return Math.max(0, trace);
    }

    private double[][] hessian(double[] weights) {
        double[][] hessian = new double[weights.length][weights.length];
        double[][] scaled = new double[weights.length][];
        for (int row = 0; row < base.length; row++) {
            OutputLoss.Derivatives derivatives = loss.derivatives(row, outputs(row, weights));
            for (int i = 0; i < weights.length; i++) {
                scaled[i] = scaleByCurvature(change(i, row), derivatives);
                for (int j = 0; j <= i; j++) {
                    hessian[i][j] += dot(scaled[i], scaled[j]);
                    hessian[j][i] = hessian[i][j];
                }
            }
        }
        for (int i = 0; i < weights.length; i++) {
            hessian[i][i] += RIDGE * hessian[i][i] + MIN_CURVATURE;
        }
        return hessian;
    }

    private static double[] scaleByCurvature(double[] change, OutputLoss.Derivatives derivatives) {
        double[] curvature = derivatives.curvature();
        double total = MIN_CURVATURE;
        for (double part : curvature) {
            total += part;
        }
        double centre = derivatives.softmax() ? dot(change, curvature) / total : 0;
        for (int output = 0; output < change.length; output++) {
            change[output] = (change[output] - centre) * Math.sqrt(curvature[output]);
        }
        return change;
    }

    private double[] outputs(int row, double[] weights) {
        double[] outputs = new double[base[row].length];
        for (int output = 0; output < outputs.length; output++) {
            double start = base[row][output];
            outputs[output] = start;
            for (int i = 0; i < weights.length; i++) {
                outputs[output] += weights[i] * (updates.get(i)[row][output] - start);
            }
        }
        return outputs;
    }

    private double[] change(int update, int row) {
        float[] after = updates.get(update)[row];
        double[] change = new double[after.length];
        for (int output = 0; output < change.length; output++) {
            change[output] = (double) after[output] - base[row][output];
        }
        return change;
    }
}
