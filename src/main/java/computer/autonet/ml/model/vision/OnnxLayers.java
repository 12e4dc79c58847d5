package computer.autonet.ml.model.vision;

import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.ml.weights.StoredTensor;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Adds a backbone's nodes to a graph that already has its tensors. Feature maps are [batch, channels, height, width]. */
record OnnxLayers(OnnxGraphBuilder graph) implements Layers<String> {
    private static Map<String, int[]> attributes(Window window) {
        int pad = window.padding();
        return Map.of(
                "kernel_shape", new int[] {window.kernel(), window.kernel()},
                "strides", new int[] {window.stride(), window.stride()},
                "pads", new int[] {pad, pad, pad, pad});
    }

    private String reshape(String x, int... shape) {
        return graph.node("Reshape", x, graph.integers(shape));
    }

    private String transpose(String x, int... axes) {
        return graph.node("Transpose", Map.of("perm", axes), x);
    }

    @Override
    public String normalizePixels(String name, String images) {
        return add(graph.node("Mul", images, reshape(name + WEIGHT, -1, 1, 1)), reshape(name + BIAS, -1, 1, 1));
    }

    @Override
    public String convolution(String name, String x, Window window, int outputs) {
        return graph.node("Conv", attributes(window), x, name + WEIGHT, name + BIAS);
    }

    @Override
    public String maxPool(String x, Window window) {
        return graph.node("MaxPool", attributes(window), x);
    }

    @Override
    public String averagePool(String x, int side) {
        return graph.node("Flatten", graph.node("GlobalAveragePool", x));
    }

    @Override
    public String tokens(String positions, String x, int tokens, int width) {
        String patches = transpose(reshape(x, -1, width, tokens - 1), 0, 2, 1);
        return add(graph.node("Pad", patches, graph.integers(0, 1, 0, 0, 0, 0)), positions);
    }

    @Override
    public String firstToken(String x, int tokens) {
        return graph.node("Flatten", graph.node("Gather", Map.of("axis", 1), x, graph.integers(0)));
    }

    @Override
    public String linear(String name, String x, int inputs, int outputs) {
        return add(graph.node("MatMul", x, transpose(name + WEIGHT, 1, 0)), name + BIAS);
    }

    @Override
    public String layerNorm(String name, String x, int width, float epsilon) {
        return graph.node("LayerNormalization", Map.of("epsilon", epsilon), x, name + WEIGHT, name + BIAS);
    }

    @Override
    public String attention(String queries, String keys, String values, int tokens, int width, int heads) {
        int headSize = width / heads;
        UnaryOperator<String> split = x -> reshape(x, -1, tokens, heads, headSize);
        String scores = graph.node(
                "MatMul", transpose(split.apply(queries), 0, 2, 1, 3), transpose(split.apply(keys), 0, 2, 3, 1));
        String scale =
                graph.stored(scores + ".scale", StoredTensor.of(new float[] {(float) (1 / Math.sqrt(headSize))}));
        String mixed = graph.node(
                "MatMul",
                graph.node("Softmax", graph.node("Mul", scores, scale)),
                transpose(split.apply(values), 0, 2, 1, 3));
        return reshape(transpose(mixed, 0, 2, 1, 3), -1, tokens, width);
    }

    @Override
    public String add(String a, String b) {
        return graph.node("Add", a, b);
    }

    @Override
    public String relu(String x) {
        return graph.node("Relu", x);
    }

    @Override
    public String gelu(String x) {
        return graph.node("Gelu", x);
    }
}
