package computer.autonet.cli.train;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.EmbeddingStatistics;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Judges an encoder by the test accuracy of a ridge classifier on its standardized embeddings. */
record LinearProbe(EncodedExamples training, EncodedExamples test) {
    /** These bound the cost, which is paid in every round. */
    private static final int MAX_TRAINING = 5_000;

    private static final int MAX_TEST = 2_000;

    /** A larger penalty hurts an untrained encoder more than a trained one, and so overstates the gain. */
    private static final double PENALTY = 1e-5;

    /** Keeps the equations solvable when a feature is constant. */
    private static final double MIN_PENALTY = 1e-12;

    /** Tests on the data's test part, or else on its validation split. */
    static LinearProbe of(ImportedData data) {
        return new LinearProbe(
                sample(data.shards(), data.trainingCount(), MAX_TRAINING),
                data.test().isEmpty() ? data.validation() : sample(data.test(), data.testCount(), MAX_TEST));
    }

    /** Evenly spaced examples, because test data may be sorted by class. */
    private static EncodedExamples sample(List<EncodedExamples> parts, long count, int limit) {
        var chosen = EncodedExamples.builder(parts.get(0).schema());
        long seen = 0;
        for (EncodedExamples part : parts) {
            for (int i = 0; i < part.count(); i++, seen++) {
                if (seen * limit >= chosen.count() * count) {
                    chosen.add(part, i);
                }
            }
        }
        return chosen.build();
    }

    double accuracy(Function<EncodedExamples, float[][]> encoder) {
        float[][] features = encoder.apply(training);
        double[] mean = EmbeddingStatistics.mean(features);
        double[] prior = new double[((ExampleSchema.Classes) training.schema().target()).count()];
        double[][] weights = new double[mean.length][prior.length];
        for (int i = 0; i < features.length; i++) {
            prior[training.label(i)] += 1.0 / features.length;
            for (int j = 0; j < mean.length; j++) {
                weights[j][training.label(i)] += (features[i][j] - mean[j]) / features.length;
            }
        }
        double[][] covariance = EmbeddingStatistics.covariance(features, mean);
        for (int j = 0; j < mean.length; j++) {
            covariance[j][j] += PENALTY * covariance[j][j] + MIN_PENALTY;
        }
        solve(covariance, weights);
        float[][] tested = encoder.apply(test);
        int correct = 0;
        for (int i = 0; i < tested.length; i++) {
            double[] scores = prior.clone();
            for (int j = 0; j < mean.length; j++) {
                addScaled(scores, weights[j], tested[i][j] - mean[j]);
            }
            int best = IntStream.range(1, scores.length).reduce(0, (a, b) -> scores[b] > scores[a] ? b : a);
            correct += best == test.label(i) ? 1 : 0;
        }
        return (double) correct / tested.length;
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
        Arrays.setAll(sum, j -> sum[j] + factor * addend[j]);
    }
}
