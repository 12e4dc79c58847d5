package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The networks of I-JEPA (Assran et al., 2023): a context encoder, a predictor and a target encoder (JEPA-01). */
final class JepaNetwork {
    static final String CONTEXT = "context.";
    static final String TARGET = "target.";

    private static final String PREDICTOR = "predictor.";

    /** That of PyTorch's linear layers. */
    private static final double LINEAR_GAIN = 1.0 / 3;

    /** A vision transformer's usual standard deviation of 0.02, at width 64. Larger weights train to worse embeddings. */
    private static final double ENCODER_BLOCK_GAIN = 0.026;

    private final PatchGrid grid;
    private final PreNormTransformer encoder;
    private final PreNormTransformer predictor;
    private final FloatMatrix positions;
    private final ParameterLayout layout = new ParameterLayout();
    private final int encoderSize;

    JepaNetwork(PatchGrid grid, PreNormTransformer encoder) {
        this.grid = grid;
        this.encoder = encoder;
        this.predictor = new PreNormTransformer(1, encoder.width(), encoder.heads());
        this.positions = grid.positions(encoder.width());
        declareEncoder(CONTEXT);
        this.encoderSize = layout.size();
        declareEncoder(TARGET);
        layout.addLayer(PREDICTOR + "input", LINEAR_GAIN, predictor.width(), encoder.width());
        predictor.declare(layout, PREDICTOR, LINEAR_GAIN);
        layout.addLayer(PREDICTOR + "output", LINEAR_GAIN, encoder.width(), predictor.width());
    }

    private void declareEncoder(String prefix) {
        layout.addLayer(prefix + "patches", LINEAR_GAIN, encoder.width(), grid.valuesPerPatch());
        encoder.declare(layout, prefix, ENCODER_BLOCK_GAIN);
    }

    ParameterLayout layout() {
        return layout;
    }

    PatchGrid grid() {
        return grid;
    }

    /** The parameter vector starts with this many values of the context encoder, then as many of the target encoder. */
    int encoderSize() {
        return encoderSize;
    }

    /** The context is about two thirds of the patches. */
    long costPerExample() {
        long projections = (long) grid.count() * encoder.width() * (2 * grid.valuesPerPatch() + predictor.width());
        return projections
                + encoder.cost(grid.count())
                + encoder.cost(2 * grid.count() / 3)
                + predictor.cost(grid.count());
    }

    /** One embedding per image: the mean over the target encoder's patches. */
    <T> T embed(Ops<T> ops, Function<String, T> weights, FloatMatrix patches) {
        List<int[]> all = allPatches(patches);
        return ops.meanPool(encode(ops, weights, TARGET, patches, all), lengths(all));
    }

    /** The embeddings of the target patches, by the encoder with that prefix, which sees the whole images. */
    <T> T targets(Ops<T> ops, Function<String, T> weights, String prefix, FloatMatrix patches, List<PatchMask> masks) {
        return ops.selectRows(
                encode(ops, weights, prefix, patches, allPatches(patches)),
                rows(masks.stream().map(PatchMask::targets).toList()));
    }

    /** Predicts {@link #targets} from the context alone. A target enters the predictor as nothing but its position. */
    <T> T predict(Ops<T> ops, Function<String, T> weights, FloatMatrix patches, List<PatchMask> masks) {
        T context = encode(
                ops,
                weights,
                CONTEXT,
                patches,
                masks.stream().map(PatchMask::context).toList());
        List<int[]> sequences = new ArrayList<>();
        IntStream.Builder contextRows = IntStream.builder();
        int next = 0;
        for (PatchMask mask : masks) {
            int[] sequence = concat(List.of(mask.context(), mask.targets()));
            sequences.add(sequence);
            for (int i = 0; i < sequence.length; i++) {
                contextRows.add(i < mask.context().length ? next++ : -1);
            }
        }
        int[] sources = contextRows.build().toArray();
        T tokens = ops.add(
                ops.selectRows(NeuralNetwork.linear(ops, weights, PREDICTOR + "input", context), sources),
                ops.selectRows(ops.constant(positions), concat(sequences)),
                1);
        T outputs = predictor.apply(ops, weights, PREDICTOR, tokens, lengths(sequences));
        int[] targetRows = IntStream.range(0, sources.length)
                .filter(row -> sources[row] < 0)
                .toArray();
        return NeuralNetwork.linear(ops, weights, PREDICTOR + "output", ops.selectRows(outputs, targetRows));
    }

    private <T> T encode(
            Ops<T> ops, Function<String, T> weights, String prefix, FloatMatrix patches, List<int[]> visible) {
        T tokens = ops.add(
                NeuralNetwork.linear(
                        ops, weights, prefix + "patches", ops.selectRows(ops.constant(patches), rows(visible))),
                ops.selectRows(ops.constant(positions), concat(visible)),
                1);
        return encoder.apply(ops, weights, prefix, tokens, lengths(visible));
    }

    private List<int[]> allPatches(FloatMatrix patches) {
        return Collections.nCopies(
                patches.rows() / grid.count(), IntStream.range(0, grid.count()).toArray());
    }

    /** Where these patches of each image are in a matrix of all patches. */
    private int[] rows(List<int[]> chosen) {
        return IntStream.range(0, chosen.size())
                .flatMap(image -> Arrays.stream(chosen.get(image)).map(patch -> image * grid.count() + patch))
                .toArray();
    }

    private static int[] concat(List<int[]> sequences) {
        return sequences.stream().flatMapToInt(Arrays::stream).toArray();
    }

    private static int[] lengths(List<int[]> sequences) {
        return sequences.stream().mapToInt(sequence -> sequence.length).toArray();
    }
}
