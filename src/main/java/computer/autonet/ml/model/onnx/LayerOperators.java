package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.UnaryFunction;
import computer.autonet.ml.weights.OnnxTensor;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Translates the ONNX operators that combine values along axes: matrix products, normalizations and reductions. */
final class LayerOperators {
    private static final int ANY_RANK = OnnxTensor.MAX_RANK;

    /** Before this opset, Softmax ran over all axes from the given one on. */
    private static final int SINGLE_AXIS_SOFTMAX = 13;

    private enum Reduction {
        SUM,
        MEAN,
        MAX,
        L2
    }

    private LayerOperators() {}

    static void register(Map<String, OnnxOperators.Lowering> table) {
        table.put("MatMul", (graph, node) -> matmul(graph, node.input(0, 1, ANY_RANK), node.input(1, 1, ANY_RANK)));
        table.put("Gemm", LayerOperators::gemm);
        table.put("Softmax", (graph, node) -> softmax(graph, node, false));
        table.put("LogSoftmax", (graph, node) -> softmax(graph, node, true));
        table.put("BatchNormalization", LayerOperators::batchNorm);
        table.put("LayerNormalization", LayerOperators::layerNorm);
        table.put("InstanceNormalization", LayerOperators::instanceNorm);
        Map.of(
                        "ReduceSum",
                        Reduction.SUM,
                        "ReduceMean",
                        Reduction.MEAN,
                        "ReduceMax",
                        Reduction.MAX,
                        "ReduceL2",
                        Reduction.L2)
                .forEach((name, kind) -> table.put(name, (graph, node) -> reduce(graph, node, kind)));
        Map.of("GlobalAveragePool", Reduction.MEAN, "GlobalMaxPool", Reduction.MAX)
                .forEach((name, kind) -> table.put(
                        name,
                        (graph, node) -> reduce(graph, node.input(0, 3, ANY_RANK), kind, axis -> axis >= 2, true)));
    }

    private static int[] withoutLast(GraphValue x, int axes) {
        return Arrays.copyOf(x.shape(), x.rank() - axes);
    }

    private static GraphValue matmul(StepBuilder graph, GraphValue a, GraphValue b) {
        if (b.rank() == 1) {
            return graph.reshape(matmul(graph, a, graph.reshape(b, b.size(), 1)), withoutLast(a, 1));
        }
        int depth = a.length(-1);
        int columns = b.length(-1);
        graph.require(depth == b.length(-2), "the shapes cannot be multiplied", a, b);
        if (a.rank() == 1) {
            return graph.reshape(matmul(graph, graph.reshape(a, 1, depth), b), append(withoutLast(b, 2), columns));
        }
        if (b.rank() == 2 && !b.step().batched) {
            return graph.emit(
                    append(withoutLast(a, 1), columns),
                    depth,
                    List.of(a, graph.weightMatrix(b.permute(1, 0))),
                    (ops, in, calls) -> ops.linear(ops.reshape(in.get(0), depth), in.get(1), null));
        }
        int rows = a.length(-2);
        int[] stack = graph.commonShape(withoutLast(a, 2), withoutLast(b, 2));
        List<GraphValue> operands = List.of(
                graph.broadcast(a, append(stack, rows, depth)), graph.broadcast(b, append(stack, depth, columns)));
        return graph.emit(
                append(stack, rows, columns),
                depth,
                graph.aligned(operands),
                (ops, in, calls) -> ops.arrays().matmul(in.get(0), in.get(1), rows, depth, columns));
    }

    private static int[] append(int[] shape, int... lengths) {
        return ShapeOperators.join(shape, lengths);
    }

    private static GraphValue gemm(StepBuilder graph, NodeArguments node) {
        GraphValue a = node.input(0, 2, 2);
        GraphValue b = node.input(1, 2, 2);
        GraphValue product =
                matmul(graph, node.flag("transA") ? a.permute(1, 0) : a, node.flag("transB") ? b.permute(1, 0) : b);
        float alpha = node.number("alpha", 1);
        float beta = node.number("beta", 1);
        GraphValue scaled = alpha == 1 ? product : graph.product(product, graph.scalar(alpha));
        return node.optional(2)
                .map(c -> graph.sum(scaled, graph.broadcast(c, scaled.shape()), beta))
                .orElse(scaled);
    }

    private static GraphValue softmax(StepBuilder graph, NodeArguments node, boolean logarithm) {
        GraphValue x = node.input(0, 1, ANY_RANK);
        boolean singleAxis = node.opset() >= SINGLE_AXIS_SOFTMAX;
        int axis = singleAxis ? node.axis(-1) : -1;
        int columns = singleAxis ? x.length(axis) : x.size(node.axis(1), x.rank());
        GraphValue rows = x.moveAxis(axis, -1);
        return graph.emit(
                        rows.shape(),
                        1,
                        List.of(rows),
                        (ops, in, calls) -> ops.arrays().softmax(in.get(0), columns, logarithm))
                .moveAxis(-1, axis);
    }

    private static GraphValue batchNorm(StepBuilder graph, NodeArguments node) {
        graph.require(
                !node.ignoring("momentum").flag("training_mode") && node.outputCount() == 1,
                "it is in training mode, and needs model.eval() before the export");
        GraphValue deviation = graph.apply(
                UnaryFunction.SQRT, graph.sum(node.input(4), graph.scalar(node.number("epsilon", 1e-5f)), 1));
        GraphValue scale = graph.apply(BinaryFunction.DIVIDE, node.input(1), deviation);
        return scaleChannels(
                graph,
                node.input(0, 2, ANY_RANK),
                scale,
                graph.sum(node.input(2), graph.product(node.input(3), scale), -1));
    }

    /** Scales and shifts along axis 1. */
    static GraphValue scaleChannels(StepBuilder graph, GraphValue x, GraphValue scale, GraphValue shift) {
        GraphValue rows = x.moveAxis(1, -1);
        List<GraphValue> operands = List.of(
                rows,
                graph.broadcast(graph.shared(scale), x.length(1)),
                graph.broadcast(graph.shared(shift), x.length(1)));
        return graph.emit(
                        rows.shape(),
                        1,
                        operands,
                        (ops, in, calls) -> ops.arrays().scaleAndShift(in.get(0), in.get(1), in.get(2)))
                .moveAxis(-1, 1);
    }

    private static GraphValue layerNorm(StepBuilder graph, NodeArguments node) {
        return normalize(
                graph,
                node.ignoring("stash_type"),
                node.axis(-1),
                node.input(1),
                node.optional(2).orElseGet(() -> graph.scalar(0)));
    }

    private static GraphValue instanceNorm(StepBuilder graph, NodeArguments node) {
        return scaleChannels(
                graph, normalize(graph, node, 2, graph.scalar(1), graph.scalar(0)), node.input(1), node.input(2));
    }

    private static GraphValue normalize(
            StepBuilder graph, NodeArguments node, int axis, GraphValue gain, GraphValue bias) {
        GraphValue x = node.input(0, axis + 1, ANY_RANK);
        int[] row = Arrays.copyOfRange(x.shape(), axis, x.rank());
        int columns = x.size(axis, x.rank());
        float epsilon = node.number("epsilon", 1e-5f);
        return graph.emit(
                x.shape(),
                1,
                List.of(x, graph.broadcast(graph.shared(gain), row), graph.broadcast(graph.shared(bias), row)),
                (ops, in, calls) -> ops.layerNorm(ops.reshape(in.get(0), columns), in.get(1), in.get(2), epsilon));
    }

    private static GraphValue reduce(StepBuilder graph, NodeArguments node, Reduction kind) {
        GraphValue x = node.input(0, 0, ANY_RANK);
        int[] axes = node.axes(x.rank(), node.list("axes", 1).orElse(new int[0]));
        boolean all = !node.flag("noop_with_empty_axes") && axes.length == 0;
        return reduce(
                graph, x, kind, axis -> all || ShapeOperators.contains(axes, axis), node.integer("keepdims", 1) != 0);
    }

    private static GraphValue reduce(
            StepBuilder graph, GraphValue x, Reduction kind, IntPredicate reduced, boolean keepAxes) {
        GraphValue rows = x.permute(StepBuilder.sortedAxes(x.rank(), axis -> reduced.test(axis) ? 1 : 0));
        int[] shape = IntStream.range(0, x.rank())
                .filter(axis -> keepAxes || !reduced.test(axis))
                .map(axis -> reduced.test(axis) ? 1 : x.length(axis))
                .toArray();
        int columns = x.size() / graph.checked(shape).size();
        UnaryOperator<GraphValue> sum = terms -> graph.emit(
                shape, columns, List.of(terms), (ops, in, calls) -> ops.arrays().sumOfEachRow(in.get(0), columns));
        return switch (kind) {
            case SUM -> sum.apply(rows);
            case MEAN -> graph.apply(BinaryFunction.DIVIDE, sum.apply(rows), graph.scalar(columns));
            case L2 -> graph.apply(UnaryFunction.SQRT, sum.apply(graph.product(rows, rows)));
            case MAX -> {
                var window = new SlidingWindow(
                        SlidingWindow.Axis.SINGLE, new SlidingWindow.Axis(columns, columns, 1, 1, 0, 1), 1);
                yield graph.emit(
                        shape,
                        columns,
                        List.of(rows),
                        (ops, in, calls) -> ops.arrays().maxPool(in.get(0), window));
            }
        };
    }
}
