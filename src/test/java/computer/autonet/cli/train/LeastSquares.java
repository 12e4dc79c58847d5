package computer.autonet.cli.train;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Ordinary least squares on numeric and one-hot features, as a baseline. */
final class LeastSquares {
    /** One-hot columns are collinear with the intercept. */
    private static final double RIDGE = 1e-6;

    private LeastSquares() {}

    static double rmse(EncodedExamples train, EncodedExamples test) {
        double[] weights = fit(train);
        double squares = 0;
        for (int example = 0; example < test.count(); example++) {
            double[] row = row(test, example);
            squares += Math.pow(
                    IntStream.range(0, weights.length)
                                    .mapToDouble(i -> weights[i] * row[i])
                                    .sum()
                            - test.target(example),
                    2);
        }
        return Math.sqrt(squares / test.count())
                * ((ExampleSchema.Regression) test.schema().target()).scale();
    }

    /** Solves the normal equations by Gauss-Jordan elimination. */
    private static double[] fit(EncodedExamples train) {
        int size = row(train, 0).length - 1;
        double[][] system = new double[size][size + 1];
        for (int example = 0; example < train.count(); example++) {
            double[] row = row(train, example);
            for (int i = 0; i < size; i++) {
                addScaled(system[i], row[i], row);
            }
        }
        for (int pivot = 0; pivot < size; pivot++) {
            system[pivot][pivot] += RIDGE;
            for (int i = 0; i < size; i++) {
                addScaled(system[i], i == pivot ? 0 : -system[i][pivot] / system[pivot][pivot], system[pivot]);
            }
        }
        return IntStream.range(0, size)
                .mapToDouble(i -> system[i][size] / system[i][i])
                .toArray();
    }

    private static void addScaled(double[] sum, double factor, double[] row) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += factor * row[i];
        }
    }

    /** The intercept, the features and the target. */
    private static double[] row(EncodedExamples set, int example) {
        var features = (ExampleSchema.Features) set.schema().input();
        var row = DoubleStream.builder().add(1);
        IntStream.range(0, features.numeric()).forEach(i -> row.add(set.numeric(example, i)));
        for (int column = 0; column < features.categories().size(); column++) {
            int code = set.category(example, column);
            IntStream.range(0, features.categories().get(column)).forEach(each -> row.add(each == code ? 1 : 0));
        }
        return row.add(set.target(example)).build().toArray();
    }
}
