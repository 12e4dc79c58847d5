package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Function;

/** An untrained encoder of the default size with another initialization: a stronger baseline than the one that training starts from. */
public final class RandomEncoder implements Function<EncodedExamples, float[][]> {
    private static final PreNormTransformer BLOCKS = new PreNormTransformer(2, 64, 4);
    private static final int PATCH_SIDE = 2;

    private final PatchGrid grid;
    private final FloatMatrix positions;
    private final Function<String, FloatMatrix> matrices;

    /** Weights have variance {@code gain / fan-in}, and random position embeddings have variance 1. */
    public RandomEncoder(ExampleSchema.Pixels image, double gain, boolean randomPositions, long seed) {
        grid = new PatchGrid(image, PATCH_SIDE);
        positions = randomPositions
                ? FloatMatrix.uniform(grid.count(), BLOCKS.width(), Math.sqrt(3), new SplittableRandom(~seed))
                : grid.positions(BLOCKS.width());
        var layout = new ParameterLayout();
        layout.addLayer("patches", gain, BLOCKS.width(), grid.valuesPerPatch());
        BLOCKS.declare(layout, "", gain);
        float[] parameters = layout.initial(seed);
        matrices = layout.bind(slot -> slot.read(parameters));
    }

    @Override
    public float[][] apply(EncodedExamples images) {
        Backend backend = Backend.cpu(1);
        float[][] embeddings = new float[images.count()][];
        Arrays.setAll(embeddings, i -> backend.run(ops -> embed(ops, grid.cut(images, new int[] {i}))));
        return embeddings;
    }

    private <T> float[] embed(Ops<T> ops, FloatMatrix patches) {
        Function<String, T> weights = matrices.andThen(ops::constant);
        int[] lengths = {grid.count()};
        T tokens = ops.add(
                NeuralNetwork.linear(ops, weights, "patches", ops.constant(patches)), ops.constant(positions), 1);
        return ops.values(ops.meanPool(BLOCKS.apply(ops, weights, "", tokens, lengths), lengths));
    }
}
