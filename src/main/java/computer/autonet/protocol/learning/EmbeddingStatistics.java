package computer.autonet.protocol.learning;

import java.util.Arrays;

/**
 * How well an encoder tells some inputs apart (JEPA-05). The same on every machine.
 *
 * @param spread the root mean square of the features' standard deviations across the inputs
 * @param effectiveRank the exponential of the entropy of the centred embeddings' singular values (Roy and Vetterli, 2007)
 */
public record EmbeddingStatistics(double spread, double effectiveRank) {
    /** The share of an untrained encoder's spread or rank below which an encoder has collapsed. */
    private static final double COLLAPSED_SHARE = 0.25;

    private static final int JACOBI_SWEEPS = 10;

    /** The largest matrix that is diagonalized, which takes cubic time. */
    private static final int MAX_ORDER = 256;

    /** Measures one embedding per row. Both figures are 0 if the rows are equal or not finite. */
    public static EmbeddingStatistics of(float[][] embeddings) {
        int width = embeddings[0].length;
        double[][] covariance = width <= MAX_ORDER ? covariance(embeddings, mean(embeddings)) : gram(embeddings);
        diagonalize(covariance);
        double variance = 0;
        double sum = 0;
        double weightedLogs = 0;
        for (int i = 0; i < covariance.length; i++) {
            variance += covariance[i][i];
            if (covariance[i][i] > 0) {
                double singular = StrictMath.sqrt(covariance[i][i]);
                sum += singular;
                weightedLogs += singular * StrictMath.log(singular);
            }
        }
        return variance > 0
                ? new EmbeddingStatistics(StrictMath.sqrt(variance / width), sum * StrictMath.exp(-weightedLogs / sum))
                : new EmbeddingStatistics(0, 0);
    }

    /** Compares with an untrained encoder on the same inputs, so that uniform data does not count as a collapse. */
    public boolean isCollapsed(EmbeddingStatistics untrained) {
        // Ranks count from 1, that of a line. If the data itself is nearly a line, the rank says nothing.
        return spread < COLLAPSED_SHARE * untrained.spread
                || (untrained.effectiveRank >= 2
                        && effectiveRank - 1 < COLLAPSED_SHARE * (untrained.effectiveRank - 1));
    }

    public static double[] mean(float[][] rows) {
        double[] mean = new double[rows[0].length];
        for (float[] row : rows) {
            Arrays.setAll(mean, j -> mean[j] + row[j]);
        }
        Arrays.setAll(mean, j -> mean[j] / rows.length);
        return mean;
    }

    /** The population covariance of the columns. */
    public static double[][] covariance(float[][] rows, double[] mean) {
        double[][] covariance = new double[mean.length][mean.length];
        double[] centred = new double[mean.length];
        for (float[] row : rows) {
            Arrays.setAll(centred, j -> row[j] - mean[j]);
            for (int i = 0; i < mean.length; i++) {
                double weight = centred[i] / rows.length;
                double[] sums = covariance[i];
                for (int j = 0; j < sums.length; j++) {
                    sums[j] += weight * centred[j];
                }
            }
        }
        return covariance;
    }

    /** The Gram matrix of evenly spaced rows, centred and scaled to have the nonzero eigenvalues of their covariance. */
    private static double[][] gram(float[][] embeddings) {
        float[][] rows = new float[Math.min(MAX_ORDER, embeddings.length)][];
        Arrays.setAll(rows, i -> embeddings[(int) ((long) i * embeddings.length / rows.length)]);
        double[] mean = mean(rows);
        double[][] gram = new double[rows.length][rows.length];
        for (int i = 0; i < rows.length; i++) {
            for (int j = 0; j <= i; j++) {
                double sum = 0;
                for (int k = 0; k < mean.length; k++) {
                    sum += (rows[i][k] - mean[k]) * (rows[j][k] - mean[k]);
                }
                gram[i][j] = sum / rows.length;
                gram[j][i] = gram[i][j];
            }
        }
        return gram;
    }

    /** The cyclic Jacobi method, which leaves the eigenvalues of a symmetric matrix on its diagonal. */
    private static void diagonalize(double[][] matrix) {
        for (int sweep = 0; sweep < JACOBI_SWEEPS; sweep++) {
            for (int p = 0; p < matrix.length; p++) {
                for (int q = p + 1; q < matrix.length; q++) {
                    if (matrix[p][q] != 0) {
                        rotate(matrix, p, q);
                    }
                }
            }
        }
    }

    private static void rotate(double[][] matrix, int p, int q) {
        double angle = StrictMath.atan(2 * matrix[p][q] / (matrix[q][q] - matrix[p][p])) / 2;
        double cos = StrictMath.cos(angle);
        double sin = StrictMath.sin(angle);
        for (double[] row : matrix) {
            double left = row[p];
            row[p] = cos * left - sin * row[q];
            row[q] = sin * left + cos * row[q];
        }
        for (int j = 0; j < matrix.length; j++) {
            double upper = matrix[p][j];
            matrix[p][j] = cos * upper - sin * matrix[q][j];
            matrix[q][j] = sin * upper + cos * matrix[q][j];
        }
    }
}
