package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.SplittableRandom;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A sample that favours rare classes, with weights that keep a mean over it unbiased. It may repeat rows. */
final class WeightedRows {
    final int[] rows;
    final double[] weights;

    /** Cuts the examples into {@code size} parts of equal mass, and draws one row from each. */
    WeightedRows(EncodedExamples examples, int size, SplittableRandom random) {
        rows = new int[size];
        weights = new double[size];
        IntToDoubleFunction mass = masses(examples, size);
        double total = IntStream.range(0, examples.count()).mapToDouble(mass).sum();
        int row = 0;
        double reached = mass.applyAsDouble(row);
        for (int i = 0; i < size; i++) {
            double point = (i + random.nextDouble()) * total / size;
            while (reached <= point && row + 1 < examples.count()) {
                reached += mass.applyAsDouble(++row);
            }
            rows[i] = row;
            weights[i] = total / examples.count() / mass.applyAsDouble(row);
        }
    }

    /** Raises a class to the mean size of a class, but no further than it takes to draw each of its rows once. */
    private static IntToDoubleFunction masses(EncodedExamples examples, int size) {
        if (!(examples.schema().target() instanceof ExampleSchema.Classes classes)) {
            return row -> 1;
        }
        double[] counts = new double[classes.count()];
        IntStream.range(0, examples.count()).forEach(row -> counts[examples.label(row)]++);
        return row -> Math.max(1, examples.count() / Math.max(size, counts.length * counts[examples.label(row)]));
    }
}
