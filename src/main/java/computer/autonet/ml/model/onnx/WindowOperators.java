package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.SlidingWindow.Axis;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Translates a convolution or pooling node with one or two spatial axes. */
final class WindowOperators {
    /** Bounds kernels, strides, dilations and pads, so that coordinates cannot overflow. */
    private static final int MAX_EXTENT = 1 << 14;

    private static final int MAX_FILTER_SIZE = 1 << 20;

    private final StepBuilder graph;
    private final NodeArguments node;

    /** The input, channels-last. */
    private final GraphValue images;

    private final List<Axis> axes = new ArrayList<>();
    private final int[] pads;

    static void register(Map<String, OnnxOperators.Lowering> table) {
        table.put("Conv", (graph, node) -> {
            GraphValue weight = node.ignoring("kernel_shape").input(1, 3, 4);
            return new WindowOperators(graph, node, Arrays.copyOfRange(weight.shape(), 2, weight.rank()))
                    .convolution(graph.shared(weight));
        });
        table.put(
                "MaxPool",
                (graph, node) -> pooling(graph, node.ignoring("storage_order")).maxPool());
        table.put("AveragePool", (graph, node) -> pooling(graph, node).averagePool());
    }

    private WindowOperators(StepBuilder graph, NodeArguments node, int[] kernel) {
        this.graph = graph;
        this.node = node;
        this.images = node.input(0, 3, 4).moveAxis(1, -1);
        int rank = images.rank() - 2;
        requireExtents("kernel_shape", kernel, rank, 1);
        int[] strides = extents("strides", rank, 1);
        int[] dilations = extents("dilations", rank, 1);
        this.pads = extents("pads", 2 * rank, 0);
        String automatic = node.choice("auto_pad", "NOTSET", "VALID", "SAME_UPPER", "SAME_LOWER");
        boolean roundUp = node.flag("ceil_mode");
        for (int i = 0; i < rank; i++) {
            int input = images.length(1 + i);
            int span = (kernel[i] - 1) * dilations[i] + 1;
            if (automatic.startsWith("SAME")) {
                int total = Math.max(0, (input - 1) / strides[i] * strides[i] + span - input);
                pads[i] = (automatic.equals("SAME_UPPER") ? total : total + 1) / 2;
                pads[rank + i] = total - pads[i];
            }
            int slack = input + pads[i] + pads[rank + i] - span;
            int output = Math.floorDiv(slack, strides[i]) + 1;
            if (roundUp && slack % strides[i] != 0 && output * strides[i] < input + pads[i]) {
                output++;
            }
            graph.require(output > 0, "the kernel is larger than the input", kernel, node.input(0));
            axes.add(new Axis(input, kernel[i], strides[i], dilations[i], pads[i], output));
        }
    }

    private static WindowOperators pooling(StepBuilder graph, NodeArguments node) {
        var pooling = new WindowOperators(graph, node, node.list("kernel_shape").orElse(new int[0]));
        graph.require(
                pooling.axes.stream()
                        .allMatch(axis -> axis.dilation() == 1
                                && axis.padding() < axis.kernel()
                                && axis.source(axis.output() - 1, 0) < axis.input()),
                "a window is dilated or lies wholly in the padding");
        return pooling;
    }

    /** A list attribute whose default is its minimum. */
    private int[] extents(String name, int count, int min) {
        int[] values = node.list(name)
                .orElseGet(() -> IntStream.range(0, count).map(i -> min).toArray());
        requireExtents(name, values, count, min);
        return values;
    }

    private void requireExtents(String name, int[] values, int count, int min) {
        graph.require(
                values.length == count && Arrays.stream(values).allMatch(value -> value >= min && value <= MAX_EXTENT),
                name + " must be " + count + " numbers from " + min + " to " + MAX_EXTENT);
    }

    private SlidingWindow window(int channels) {
        return new SlidingWindow(axes.size() == 1 ? Axis.SINGLE : axes.get(0), axes.get(axes.size() - 1), channels);
    }

    private int[] outputShape(int channels) {
        return ShapeOperators.join(
                new int[] {images.length(0)},
                axes.stream().mapToInt(Axis::output).toArray(),
                new int[] {channels});
    }

    private GraphValue convolution(GraphValue weight) {
        int groups = node.integer("group", 1);
        graph.require(
                (long) groups * weight.length(1) == images.length(-1) && weight.length(0) % groups == 0,
                "the input does not fit the filters",
                node.input(0),
                weight);
        boolean isDepthwise = weight.length(1) == 1 && weight.length(0) == groups;
        GraphValue y = (isDepthwise ? depthwise(weight.moveAxis(0, -1)) : grouped(weight, groups)).moveAxis(-1, 1);
        return node.optional(2)
                .map(bias -> LayerOperators.scaleChannels(graph, y, graph.scalar(1), bias))
                .orElse(y);
    }

    private GraphValue grouped(GraphValue weight, int groups) {
        int inputs = weight.length(1);
        int outputs = weight.length(0) / groups;
        int filterSize = weight.size(1, weight.rank());
        graph.require(filterSize <= MAX_FILTER_SIZE, "the filters are too large", weight);
        SlidingWindow window = window(inputs);
        int last = images.rank() - 1;
        List<GraphValue> parts = new ArrayList<>();
        for (int group = 0; group < groups; group++) {
            GraphValue filters = graph.weightMatrix(
                    weight.slice(0, group * outputs, outputs, 1).moveAxis(1, -1));
            parts.add(graph.emit(
                    outputShape(outputs),
                    filterSize,
                    List.of(images.slice(last, group * inputs, inputs, 1), filters),
                    (ops, in, calls) -> ops.arrays().convolution(in.get(0), in.get(1), window)));
        }
        return graph.concat(parts, last);
    }

    private GraphValue depthwise(GraphValue weight) {
        SlidingWindow window = window(images.length(-1));
        return graph.emit(
                outputShape(window.channels()),
                window.taps(),
                List.of(images, weight),
                (ops, in, calls) -> ops.arrays().depthwiseConvolution(in.get(0), in.get(1), window));
    }

    private GraphValue maxPool() {
        SlidingWindow window = window(images.length(-1));
        return graph.emit(
                        outputShape(window.channels()),
                        window.taps(),
                        List.of(images),
                        (ops, in, calls) -> ops.arrays().maxPool(in.get(0), window))
                .moveAxis(-1, 1);
    }

    private GraphValue averagePool() {
        boolean withPadding = node.flag("count_include_pad");
        GraphValue counts = graph.scalar(1);
        for (int i = 0; i < axes.size(); i++) {
            Axis axis = axes.get(i);
            int first = withPadding ? -axis.padding() : 0;
            int end = axis.input() + (withPadding ? pads[axes.size() + i] : 0);
            int[] shape = IntStream.rangeClosed(i, axes.size()).map(later -> 1).toArray();
            shape[0] = axis.output();
            counts = graph.product(
                    counts,
                    graph.constant(
                            shape,
                            position -> Math.min(end, axis.source(position, axis.kernel()))
                                    - Math.max(first, axis.source(position, 0))));
        }
        GraphValue sums = depthwise(graph.broadcast(graph.scalar(1), window(1).taps(), images.length(-1)));
        return graph.apply(BinaryFunction.DIVIDE, sums, counts).moveAxis(-1, 1);
    }
}
