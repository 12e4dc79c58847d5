package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Transformer blocks whose layer norms come first and have no weights, followed by one more such norm (JEPA-01). */
record PreNormTransformer(int layers, int width, int heads) {
    private static final int EXPANSION = 2;
    private static final float EPSILON = 1e-6f;

    void declare(ParameterLayout layout, String prefix, double gain) {
        for (int i = 0; i < layers; i++) {
            String block = prefix + "blocks." + i + ".";
            for (String projection : List.of("query", "key", "value", "output")) {
                layout.addLayer(block + projection, gain, width, width);
            }
            layout.addLayer(block + "up", gain, EXPANSION * width, width);
            layout.addLayer(block + "down", gain, width, EXPANSION * width);
        }
    }

    /** Multiply-adds for one sequence. */
    long cost(int tokens) {
        return (long) layers * tokens * width * ((4 + 2 * EXPANSION) * width + 2 * tokens);
    }

    <T> T apply(Ops<T> ops, Function<String, T> weights, String prefix, T tokens, int[] lengths) {
        float[] ones = new float[width];
        Arrays.fill(ones, 1);
        T gain = ops.constant(new FloatMatrix(1, width, ones));
        T bias = ops.constant(FloatMatrix.zeros(1, width));
        T x = tokens;
        for (int i = 0; i < layers; i++) {
            String block = prefix + "blocks." + i + ".";
            BiFunction<String, T, T> linear = (name, input) -> NeuralNetwork.linear(ops, weights, block + name, input);
            T normal = ops.layerNorm(x, gain, bias, EPSILON);
            T attended = ops.attention(
                    linear.apply("query", normal),
                    linear.apply("key", normal),
                    linear.apply("value", normal),
                    heads,
                    lengths);
            x = ops.add(x, linear.apply("output", attended), 1);
            T hidden = ops.gelu(linear.apply("up", ops.layerNorm(x, gain, bias, EPSILON)));
            x = ops.add(x, linear.apply("down", hidden), 1);
        }
        return ops.layerNorm(x, gain, bias, EPSILON);
    }
}
