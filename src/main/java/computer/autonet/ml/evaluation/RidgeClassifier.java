package computer.autonet.ml.evaluation;

import computer.autonet.protocol.learning.EmbeddingStatistics;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Ridge regression from standardized features to one-hot labels. It keeps the normal equations, so that several penalties can be tried. */
final class RidgeClassifier {
    /** Keeps the equations solvable when a feature is constant. */
    private static final double MIN_PENALTY = 1e-12;

    private final double[] mean;
    private final double[] prior;
    private final double[][] covariance;
    private final double[][] labelCovariance;

    RidgeClassifier(float[][] features, IntUnaryOperator labels, int classes) {
        mean = EmbeddingStatistics.mean(features);
        covariance = EmbeddingStatistics.covariance(features, mean);
        prior = new double[classes];
        labelCovariance = new double[mean.length][classes];
        for (int i = 0; i < features.length; i++) {
            int label = labels.applyAsInt(i);
            prior[label] += 1.0 / features.length;
            for (int j = 0; j < mean.length; j++) {
                labelCovariance[j][label] += (features[i][j] - mean[j]) / features.length;
            }
        }
    }

    int countCorrect(double penalty, float[][] features, IntUnaryOperator labels) {
        double[][] weights = weights(penalty);
        int correct = 0;
        for (int i = 0; i < features.length; i++) {
            double[] scores = prior.clone();
            for (int j = 0; j < mean.length; j++) {
                addScaled(scores, weights[j], features[i][j] - mean[j]);
            }
            int best = IntStream.range(1, scores.length).reduce(0, (a, b) -> scores[b] > scores[a] ? b : a);
            correct += best == labels.applyAsInt(i) ? 1 : 0;
        }
        return correct;
    }

    private double[][] weights(double penalty) {
        double[][] matrix = copy(covariance);
        for (int j = 0; j < matrix.length; j++) {
            matrix[j][j] += penalty * matrix[j][j] + MIN_PENALTY;
        }
        double[][] weights = copy(labelCovariance);
        solve(matrix, weights);
        return weights;
    }

    private static double[][] copy(double[][] matrix) {
        return Arrays.stream(matrix).map(double[]::clone).toArray(double[][]::new);
    }

    /** Replaces {@code right} by {@code matrix⁻¹ right}. Gaussian elimination of a positive definite matrix needs only its upper triangle, and no pivoting. */
    private static void solve(double[][] matrix, double[][] right) {
        for (int pivot = 0; pivot < matrix.length; pivot++) {
            double[] source = matrix[pivot];
            for (int row = pivot + 1; row < matrix.length; row++) {
                double factor = -source[row] / source[pivot];
                double[] target = matrix[row];
                for (int j = row; j < target.length; j++) {
                    target[j] += factor * source[j];
                }
                addScaled(right[row], right[pivot], factor);
            }
        }
        for (int row = matrix.length - 1; row >= 0; row--) {
            for (int later = row + 1; later < matrix.length; later++) {
                addScaled(right[row], right[later], -matrix[row][later]);
            }
            for (int j = 0; j < right[row].length; j++) {
                right[row][j] /= matrix[row][row];
            }
        }
    }

    private static void addScaled(double[] sum, double[] addend, double factor) {
        for (int j = 0; j < sum.length; j++) {
            sum[j] += factor * addend[j];
        }
    }
}
