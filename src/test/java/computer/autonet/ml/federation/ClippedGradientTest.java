package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.DenseNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClippedGradientTest {
    private static final ExampleSchema.Features FEATURES = new ExampleSchema.Features(5, List.of(3, 4));

    private final ExampleSchema schema = new ExampleSchema(FEATURES, new ExampleSchema.Classes(3));
    private final EncodedExamples examples = RandomExamples.of(schema, 300, 1);
    private final CpuModel model = (CpuModel) new MlpFamily()
            .open(new MlpFamily().design(RandomExamples.request(examples, 0)).manifest(), Map.of(), 1);
    private final float[] parameters = FloatMatrix.uniform(
                    1, model.network().layout().size(), 0.3, new SplittableRandom(2))
            .values();

    private long[] sum(double norm, int[] rows, int poisoned) {
        Function<int[], FloatMatrix> inputs = batch -> {
            int[] chosen = Arrays.stream(batch).map(i -> rows[i]).toArray();
            FloatMatrix matrix = TableInputs.oneHot(FEATURES, TableInputs.width(FEATURES), examples, chosen);
            IntStream.range(0, chosen.length)
                    .filter(i -> chosen[i] == poisoned)
                    .forEach(i -> matrix.values()[i * matrix.columns()] = Float.POSITIVE_INFINITY);
            return matrix;
        };
        return new ClippedGradient((DenseNetwork) model.network(), schema.target(), norm)
                .sum(
                        parameters,
                        new ClippedGradient.Examples(rows.length, inputs, i -> examples.label(rows[i]), row -> 1));
    }

    /** One row's gradient, by ordinary backpropagation. */
    private float[] gradient(int row) {
        var ops = new CpuOps(1);
        ParameterLayout layout = model.network().layout();
        Function<String, CpuTensor> weights = layout.bind(slot -> ops.parameter(slot.read(parameters)));
        CpuTensor logits = model.network().forward(ops, weights, examples, new int[] {row});
        ops.backward(ops.crossEntropy(logits, new int[] {examples.label(row)}), new float[] {1});
        float[] flat = new float[layout.size()];
        layout.slots()
                .forEach(slot -> System.arraycopy(
                        ops.gradient(weights.apply(slot.name())), 0, flat, slot.offset(), slot.size()));
        return flat;
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 3, 32})
    void fedl05TheSumEqualsThatOfGradientsClippedOneByOne(double norm) {
        double[] expected = new double[parameters.length];
        for (int row = 0; row < examples.count(); row++) {
            float[] own = gradient(row);
            double scale = Math.min(1, norm / Math.sqrt(ClippedGradient.squares(own, 0, own.length)));
            Arrays.setAll(expected, i -> expected[i] + scale * own[i]);
        }
        double[] actual = Arrays.stream(
                        sum(norm, IntStream.range(0, examples.count()).toArray(), -1))
                .mapToDouble(FixedPoint::toReal)
                .toArray();
        double largest = Arrays.stream(expected).map(Math::abs).max().orElseThrow();
        assertThat(actual).containsExactly(expected, within(0.002 * largest));
    }

    @Test
    void fedl05RemovingARowRemovesExactlyItsOwnClippedGradient() {
        long[] all = sum(1, IntStream.range(0, examples.count()).toArray(), -1);
        long[] rest = sum(1, IntStream.range(1, examples.count()).toArray(), -1);
        long[] first = sum(1, new int[] {0}, -1);
        assertThat(IntStream.range(0, all.length)
                        .mapToLong(i -> all[i] - rest[i])
                        .toArray())
                .isEqualTo(first);
        assertThat(Arrays.stream(first)
                        .mapToDouble(FixedPoint::toReal)
                        .map(x -> x * x)
                        .sum())
                .isBetween(0.99, 1.0);
    }

    @Test
    void fedl05ARowWithoutAFiniteGradientAddsNothing() {
        assertThat(sum(1, new int[] {0, 1, 2}, 1)).isEqualTo(sum(1, new int[] {0, 2}, -1));
    }
}
