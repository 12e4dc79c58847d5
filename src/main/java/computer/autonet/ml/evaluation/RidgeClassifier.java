package computer.autonet.ml.evaluation;

import computer.autonet.protocol.learning.EmbeddingStatistics;
import java.util.Arrays;
import java.util.List;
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

    /** Replaces {@code right} by {@code matrix⁻¹ right} with Gauss-Jordan elimination. A positive definite matrix needs no pivoting. */
    private static void solve(double[][] matrix, double[][] right) {
        for (int pivot = 0; pivot < matrix.length; pivot++) {
            double diagonal = matrix[pivot][pivot];
            for (double[] row : List.of(matrix[pivot], right[pivot])) {
                Arrays.setAll(row, j -> row[j] / diagonal);
            }
            for (int row = 0; row < matrix.length; row++) {
                if (row != pivot) {
                    double factor = -matrix[row][pivot];
                    addScaled(matrix[row], matrix[pivot], factor);
                    addScaled(right[row], right[pivot], factor);
                }
            }
        }
    }

    private static void addScaled(double[] sum, double[] addend, double factor) {
        for (int j = 0; j < sum.length; j++) {
            sum[j] += factor * addend[j];
        }
    }
}
