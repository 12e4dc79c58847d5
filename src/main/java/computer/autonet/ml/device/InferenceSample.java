package computer.autonet.ml.device;

import computer.autonet.ml.device.OperatorSample.Size;
import computer.autonet.ml.tensor.Activation;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.NextToken;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.TableLookup;
import computer.autonet.ml.tensor.TransformerOps;
import computer.autonet.ml.tensor.quantized.WeightFormat;
import computer.autonet.port.training.DeviceFootprint;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** Runs one of the steps that only inference has on seeded operands, which are the same on every back end. */
final class InferenceSample {
    static final List<String> PRODUCTS = List.of("floatProduct", "int8Product", "int4Product", "encoderProduct");
    static final String CACHED_ATTENTION = "cachedAttention";
    static final String NEXT_TOKENS = "nextTokens";

    private final Size size;
    private final SampleValues kind;
    private final SplittableRandom random;
    private final List<float[]> results = new ArrayList<>();

    private InferenceSample(Size size, SampleValues kind) {
        this.size = size;
        this.kind = kind;
        this.random = new SplittableRandom(size.rows());
    }

    static List<float[]> results(Backend backend, String step, Size size, SampleValues kind) {
        var sample = new InferenceSample(size, kind);
        switch (step) {
            case CACHED_ATTENTION -> sample.cachedAttention(backend);
            case NEXT_TOKENS -> sample.results.addAll(backend.infer(sample::nextTokens));
            default -> {
                List<FrozenMatrix> weights = sample.weights(step);
                sample.results.addAll(backend.infer(ops -> sample.products(ops, weights)));
            }
        }
        return sample.results;
    }

    private List<FrozenMatrix> weights(String product) {
        int rows = size.outputs();
        int columns = size.inputs();
        return switch (product) {
            case "floatProduct" ->
                List.of(
                        kind.frozen(rows, columns, UnaryOperator.identity(), random),
                        kind.frozen(rows, columns, SampleValues::toBf16, random),
                        kind.frozen(rows, columns, SampleValues::toF16, random));
            case "int8Product" -> quantized(WeightFormat.INT8);
            case "int4Product" -> quantized(WeightFormat.INT4);
            case "encoderProduct" -> {
                SampleValues finite = kind == SampleValues.EDGES ? SampleValues.ORDINARY : kind;
                yield List.of(FrozenMatrix.rounded(finite.matrix(rows, columns, random)));
            }
            default -> throw new IllegalArgumentException(product);
        };
    }

    /** With ordinary operands, also bytes that no quantizer writes. */
    private List<FrozenMatrix> quantized(WeightFormat format) {
        int rows = size.outputs();
        int columns = size.inputs();
        float[] values = kind.matrix(rows, columns, random).values();
        ByteBuffer packed = ByteBuffer.allocateDirect((int) format.byteSize(rows, columns));
        format.quantize(
                rows,
                columns,
                (row, target, offset) -> System.arraycopy(values, row * columns, target, offset, columns),
                packed);
        FrozenMatrix matrix = format.view(rows, columns, packed.flip());
        if (kind != SampleValues.ORDINARY) {
            return List.of(matrix);
        }
        byte[] noise = new byte[packed.limit()];
        random.nextBytes(noise);
        return List.of(
                matrix,
                format.view(
                        rows,
                        columns,
                        ByteBuffer.allocateDirect(noise.length).put(noise).flip()));
    }

    private <T> List<float[]> products(Ops<T> ops, List<FrozenMatrix> weights) {
        TransformerOps<T> steps = ops.transformer();
        T x = ops.constant(matrix(size.rows(), size.inputs()));
        List<T> y = new ArrayList<>();
        weights.forEach(weight -> y.add(ops.decoder().project(x, weight, null)));
        if (kind == SampleValues.ORDINARY || kind == SampleValues.EDGES) {
            var biased = new Linear(weights.get(0), matrix(1, size.outputs()).values());
            var other = new Linear(weights.get(0), matrix(1, size.outputs()).values());
            float[] gain = FloatMatrix.uniform(1, size.inputs(), 1, random).values();
            var norm = new Norm(gain, gain, 1e-6f);
            Activation activation = size.rows() % 2 == 0 ? Activation.GELU : Activation.TANH_GELU;
            y.add(steps.projectActivated(x, null, biased, activation));
            y.add(steps.projectGated(x, norm, other, biased, Activation.SILU));
            y.add(steps.projectAdded(x, biased, ops.constant(matrix(size.rows(), size.outputs()))));
        }
        for (FrozenMatrix table : weights) {
            if (table.format() != FrozenMatrix.Format.ENCODER_INT8) {
                y.add(steps.embed(List.of(lookup(table), lookup(table)), 1.7f));
            }
        }
        return y.stream().map(ops::values).toList();
    }

    private TableLookup lookup(FrozenMatrix table) {
        return new TableLookup(table, random.ints(3, 0, table.rows()).toArray());
    }

    /**
     * A prompt of {@code rows} tokens, a fork within a page, and further steps. {@code outputs} query heads of {@code inputs} columns
     * share each head of keys, and the second layer has a window.
     */
    private void cachedAttention(Backend backend) {
        var shape = new PageStore.Shape(2, 2, size.inputs());
        try (PageStore store = backend.openPages(shape, new DeviceFootprint(0, 0, 0));
                var first = new KeyValueCache(store);
                var second = new KeyValueCache(store)) {
            attend(backend, CacheStep.extend(List.of(first, second), size.rows(), 2));
            try (KeyValueCache fork = first.prefix(size.rows() - 1)) {
                attend(backend, CacheStep.extend(List.of(fork, second, first), 34, 1, 1));
            }
        }
    }

    private void attend(Backend backend, CacheStep step) {
        results.addAll(backend.infer(ops ->
                List.of(attend(ops, step, 0, DecoderOps.NO_WINDOW), attend(ops, step, 1, size.rows() / 2 + 1))));
    }

    private <T> float[] attend(Ops<T> ops, CacheStep step, int layer, int window) {
        int width = 2 * size.inputs();
        T queries = ops.constant(matrix(step.rows(), size.outputs() * width));
        T keys = ops.constant(matrix(step.rows(), width));
        T values = ops.constant(matrix(step.rows(), width));
        return ops.values(ops.transformer().cachedAttention(step, layer, window, queries, keys, values));
    }

    private <T> List<float[]> nextTokens(Ops<T> ops) {
        boolean[] greedy = new boolean[size.rows()];
        for (int i = 0; i < greedy.length; i++) {
            greedy[i] = i != 1;
        }
        FloatMatrix logits = matrix(size.rows(), size.inputs());
        // The first row has ties, which for small operands are between zeros of both signs.
        for (int j = 0; j < size.inputs(); j++) {
            logits.values()[j] = (float) Math.rint(4 * logits.values()[j]);
        }
        return ops.transformer().nextTokens(ops.constant(logits), greedy).stream()
                .map(next -> next instanceof NextToken.Best best
                        ? new float[] {best.id(), best.probability()}
                        : ((NextToken.Logits) next).values())
                .toList();
    }

    private FloatMatrix matrix(int rows, int columns) {
        return kind.matrix(rows, columns, random);
    }
}
