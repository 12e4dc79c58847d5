package computer.autonet.ml.model.onnx;

import computer.autonet.ml.weights.OnnxGraphBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** ONNX models with seeded weights, for the known-answer test and the benchmark. */
public final class SampleGraphs {
    private final OnnxGraphBuilder graph = new OnnxGraphBuilder();

    private SampleGraphs() {}

    /** ResNet-18 (He et al., 2016) for square colour images. */
    public static byte[] resNet18(int side, int classes) {
        var sample = new SampleGraphs();
        int channels = 64;
        String x = sample.stem(side, channels, 7);
        for (int block = 0; block < 8; block++) {
            int outputs = 64 << (block / 2);
            x = sample.residualBlock("block" + block, x, channels, outputs);
            channels = outputs;
        }
        return sample.head(x, channels, classes);
    }

    /** A tiny classifier of square colour images that uses every kernel: convolutions, attention and all functions. */
    public static byte[] allKernels(int side, int classes) {
        var sample = new SampleGraphs();
        OnnxGraphBuilder graph = sample.graph;
        int width = 10;
        String x = sample.residualBlock("block", sample.stem(side, width, 3), width, width);
        x = graph.node(
                "Conv",
                Map.of("group", width, "pads", new int[] {1, 0, 0, 1}),
                x,
                graph.weight("depthwise.weight", width, 1, 2, 2));
        String keys = graph.node("Reshape", x, graph.integers(0, width, -1));
        String queries = graph.node(
                "LayerNormalization",
                graph.node("Transpose", Map.of("perm", new int[] {0, 2, 1}), keys),
                graph.weight("norm.weight", width));
        x = graph.node("MatMul", keys, graph.node("Softmax", graph.node("MatMul", queries, keys)));
        x = graph.node("Gather", Map.of("axis", 2), x, graph.integers(0, -1, 0, 1));
        String positive = graph.node("Sigmoid", x);
        List<String> parts = new ArrayList<>(
                List.of(graph.node("Pow", positive, x), graph.node("Sqrt", positive), graph.node("Log", positive)));
        for (String function : List.of("Abs", "Exp", "Sin", "Cos", "Tanh", "Erf", "Gelu", "HardSwish", "LogSoftmax")) {
            parts.add(graph.node(function, x));
        }
        return sample.head(
                graph.node("Concat", Map.of("axis", 1), parts.toArray(String[]::new)), width * parts.size(), classes);
    }

    private static Map<String, int[]> window(int kernel, int stride) {
        int pad = kernel / 2;
        return Map.of(
                "kernel_shape", new int[] {kernel, kernel}, "strides", new int[] {stride, stride}, "pads", new int[] {
                    pad, pad, pad, pad
                });
    }

    private String stem(int side, int channels, int kernel) {
        return graph.node(
                "MaxPool",
                window(3, 2),
                graph.node("Relu", convolution("stem", graph.input("input", 3, side, side), 3, channels, kernel, 2)));
    }

    private String residualBlock(String name, String x, int before, int after) {
        int stride = after / before;
        String hidden = graph.node("Relu", convolution(name + ".first", x, before, after, 3, stride));
        return graph.node(
                "Relu",
                graph.node(
                        "Add",
                        convolution(name + ".second", hidden, after, after, 3, 1),
                        stride == 1 ? x : convolution(name + ".shortcut", x, before, after, 1, stride)));
    }

    private String convolution(String name, String x, int inputs, int outputs, int kernel, int stride) {
        return graph.node(
                "BatchNormalization",
                graph.node(
                        "Conv",
                        window(kernel, stride),
                        x,
                        graph.weight(name + ".weight", outputs, inputs, kernel, kernel)),
                graph.uniform(name + ".norm.weight", 0.5, 1, outputs),
                graph.uniform(name + ".norm.bias", -0.1, 0.1, outputs),
                graph.uniform(name + ".norm.running_mean", -0.1, 0.1, outputs),
                graph.uniform(name + ".norm.running_var", 0.5, 1.5, outputs));
    }

    private byte[] head(String x, int channels, int classes) {
        String pooled = graph.node("Flatten", graph.node("GlobalAveragePool", x));
        return graph.finish(
                graph.node(
                        "Gemm",
                        Map.of("transB", 1),
                        pooled,
                        graph.weight("fc.weight", classes, channels),
                        graph.uniform("fc.bias", 0, 0, classes)),
                classes);
    }
}
