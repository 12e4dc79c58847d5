package computer.autonet.ml.data.dataset.encode;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.prediction.ColumnStatistics;
import computer.autonet.port.training.ColumnRange;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TrainingColumns;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ColumnCheckTest {
    private static final Preprocessing.TableInput TABLE = new Preprocessing.TableInput(
            List.of(new Preprocessing.NumericColumn("x", 0, 1, false, null, null)), List.of());
    private static final Preprocessing MODEL =
            new Preprocessing(TABLE, new Preprocessing.ClassTarget("y", List.of("a", "b")));

    private final Random random = new Random(1);

    private static Optional<String> warning(double[] training, double... values) {
        var check = new ColumnCheck(
                new ColumnCheck.Learned("x", true, false),
                new TrainingColumns(
                        ColumnStatistics.ranges(TABLE, List.of(standardized(training, training))), Map.of()));
        EncodedExamples rows = standardized(training, values);
        for (int row = 0; row < rows.count(); row++) {
            check.set(FeatureEncoder.Reading.READ, rows.numeric(row, 0));
            check.count(row + 1);
        }
        return check.distantRows();
    }

    private static EncodedExamples standardized(double[] training, double[] values) {
        double mean = Arrays.stream(training).sum() / training.length;
        double deviation = Math.sqrt(
                Arrays.stream(training).map(x -> (x - mean) * (x - mean)).sum() / training.length);
        var rows = EncodedExamples.builder(MODEL.schema());
        Arrays.stream(values)
                .forEach(x -> rows.addFeatures(new float[] {(float) ((x - mean) / deviation)}, new int[0], 0));
        return rows.build();
    }

    private static double[] draw(DoubleSupplier source, int count) {
        return DoubleStream.generate(source).limit(count).toArray();
    }

    @Test
    void atMostOneInAHundredOrdinaryInputsGetsAWarningEvenWithLongTails() {
        List<DoubleSupplier> sources = List.of(
                random::nextDouble,
                random::nextGaussian,
                () -> -Math.log(random.nextDouble()),
                () -> Math.exp(random.nextGaussian()),
                () -> Math.exp(2 * random.nextGaussian()));
        assertThat(IntStream.range(0, 600)
                        .filter(trial -> warning(
                                        draw(sources.get(trial % 5), trial % 2 == 0 ? 100 : 1_000),
                                        draw(
                                                sources.get(trial % 5),
                                                List.of(1, 30, 1_000).get(trial % 3)))
                                .isPresent())
                        .count())
                .isLessThanOrEqualTo(6);
    }

    @Test
    void oneDistantValueOrManyBeyondTheRangeGetAWarning() {
        double[] days = IntStream.range(0, 365).asDoubleStream().toArray();
        assertThat(warning(days, 5, 1_000, 370).orElseThrow()).contains("'x' (1 of 3 rows, first at line 2)");
        assertThat(warning(days, -500)).isPresent();
        assertThat(warning(days, IntStream.range(400, 430).asDoubleStream().toArray()))
                .isPresent();
        assertThat(warning(days, IntStream.range(365, 372).asDoubleStream().toArray()))
                .isEmpty();
    }

    @Test
    void oneValueInTheWrongUnitGetsAWarningInALongInput() {
        double[] values = draw(random::nextDouble, 1_000);
        values[6] = 100;
        assertThat(warning(draw(random::nextDouble, 100), values).orElseThrow())
                .contains("1 of 1000 rows, first at line 7");
    }

    @Test
    void aRangeDoesNotGiveTheExtremeValue() {
        double[] values = draw(random::nextDouble, 30);
        values[0] = 4.321;
        assertThat(ColumnStatistics.ranges(TABLE, List.of(standardized(new double[] {-1, 1}, values))))
                .containsEntry("x", new ColumnRange(2, 6, 30));
    }
}
