package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.tensor.UnaryFunction;
import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.ml.weights.OnnxTensor;
import computer.autonet.ml.weights.OnnxTensor.ElementType;
import computer.autonet.port.training.TrainingException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a graph, and checks each shape and cost before anything is allocated (ONNX-02). */
final class StepBuilder {
    private static final int MAX_STEPS = 200_000;
    private static final long MAX_COST = 1L << 38;

    /** Bounds the work and memory of computing shapes, the only part of a graph that runs during compilation. */
    private static final long MAX_SHAPE_COST = 1 << 22;

    /** Operations that visiting one step counts as. */
    private static final int STEP_OVERHEAD = 8;

    /** The most by which packing for multiplication pads a side of a matrix. */
    private static final int PANEL_PADDING = 192;

    private String location = "its input";
    private int stepCount;
    private long totalCost;
    private long shapeCost;
    private long packedValues;

    /** Names the part of the graph that errors refer to from now on. */
    void enter(String part) {
        location = part;
    }

    void require(boolean condition, String problem, Object... details) {
        if (!condition) {
            throw refusal(problem
                    + (details.length == 0
                            ? ""
                            : Stream.of(details)
                                    .map(detail ->
                                            detail instanceof int[] list ? Arrays.toString(list) : detail.toString())
                                    .collect(Collectors.joining(" and ", ": ", ""))));
        }
    }

    TrainingException refusal(String problem) {
        return OnnxFile.invalid(
                "cannot run " + location + ": " + problem,
                "check that layer and the size of the input, and export the model again");
    }

    StridedView checked(int... shape) {
        return StridedView.of(
                OnnxTensor.checkedShape(Arrays.stream(shape).asLongStream().toArray(), location));
    }

    /** A computed length, which must be a valid one. */
    int length(long value) {
        return OnnxTensor.checkedShape(new long[] {value}, location)[0];
    }

    GraphValue input(int[] shape) {
        return add(shape, 0, true, false, List.of(), null);
    }

    GraphValue parameter(int[] shape) {
        return add(shape, 0, false, true, List.of(), null);
    }

    /** A constant whose elements are computed from their row-major index, when they are first needed. */
    GraphValue constant(int[] shape, IntToDoubleFunction element) {
        int size = checked(shape).size();
        return emit(shape, 1, List.of(), (ops, in, calls) -> {
            FloatMatrix matrix = FloatMatrix.zeros(1, size);
            for (int i = 0; i < size; i++) {
                matrix.values()[i] = (float) element.applyAsDouble(i);
            }
            return ops.constant(matrix);
        });
    }

    GraphValue constant(OnnxTensor tensor) {
        return constant(tensor.shape(), tensor::get).as(tensor.type());
    }

    GraphValue scalar(double value) {
        return constant(new int[0], i -> value);
    }

    /** A step that reads its operands in row-major order. An empty result is never computed. */
    GraphValue emit(int[] shape, long costPerValue, List<GraphValue> operands, GraphStep.Operation operation) {
        require(
                checked(shape).size() == 0 || operands.stream().allMatch(operand -> operand.size() > 0),
                "an operand is empty");
        List<GraphStep> steps =
                operands.stream().map(operand -> dense(operand).step()).toList();
        return add(
                        shape,
                        costPerValue,
                        steps.stream().anyMatch(step -> step.batched),
                        steps.stream().anyMatch(step -> step.trained),
                        steps,
                        operation)
                .as(operands.isEmpty() ? ElementType.FLOAT : operands.get(0).type());
    }

    private GraphValue add(
            int[] shape,
            long costPerValue,
            boolean batched,
            boolean trained,
            List<GraphStep> operands,
            GraphStep.@Nullable Operation operation) {
        StridedView view = checked(shape);
        long cost = costPerValue * view.size();
        totalCost += cost;
        OnnxFile.requireAtMost(totalCost, MAX_COST, "multiply-adds per example up to " + location);
        OnnxFile.requireAtMost(++stepCount, MAX_STEPS, "operations");
        return new GraphValue(
                new GraphStep(stepCount, view.size(), cost, batched, trained, operands, operation),
                view,
                ElementType.FLOAT);
    }

    /** The same tensor as a whole row-major array. */
    GraphValue dense(GraphValue x) {
        return x.view().isWhole(x.step().size) ? x : copy(x, x.step().batched);
    }

    private GraphValue copy(GraphValue x, boolean batched) {
        int stride = x.step().batched ? x.step().size : 0;
        return add(
                        x.shape(),
                        1,
                        batched,
                        x.step().trained,
                        List.of(x.step()),
                        (ops, in, calls) ->
                                ops.arrays().copy(in.get(0), x.view().repeat(calls, stride)))
                .as(x.type());
    }

    /** If any operand is batched, repeats the others for each call. */
    List<GraphValue> aligned(List<GraphValue> operands) {
        boolean batched = operands.stream().anyMatch(x -> x.step().batched);
        return operands.stream()
                .map(x -> batched && !x.step().batched ? copy(x, true) : x)
                .toList();
    }

    /** Requires one value for all calls. */
    GraphValue shared(GraphValue weight) {
        require(!weight.step().batched, "its weights depend on the input");
        return weight;
    }

    /** A weight with one row per output. It is a step of its own, so that a frozen one keeps its packed form. */
    GraphValue weightMatrix(GraphValue weight) {
        int columns = weight.size(1, weight.rank());
        packedValues += (long) (weight.length(0) + PANEL_PADDING) * (columns + PANEL_PADDING);
        return emit(weight.shape(), 0, List.of(shared(weight)), (ops, in, calls) -> ops.reshape(in.get(0), columns));
    }

    /** An upper bound on the size of all weight matrices, packed for one direction. */
    long packedValues() {
        return packedValues;
    }

    GraphValue reshape(GraphValue x, int... shape) {
        StridedView view = checked(shape);
        require(view.size() == x.size(), "the shapes differ in size", x, shape);
        return Arrays.equals(shape, x.shape()) ? x : new GraphValue(dense(x).step(), view, x.type());
    }

    int[] commonShape(int[] a, int[] b) {
        int[] shape = new int[Math.max(a.length, b.length)];
        for (int i = 1; i <= shape.length; i++) {
            int left = i <= a.length ? a[a.length - i] : 1;
            int right = i <= b.length ? b[b.length - i] : 1;
            require(left == right || left == 1 || right == 1, "the shapes do not broadcast", a, b);
            shape[shape.length - i] = left == 1 ? right : left;
        }
        return checked(shape).shape();
    }

    GraphValue broadcast(GraphValue x, int... shape) {
        require(Arrays.equals(commonShape(x.shape(), shape), shape), "the shapes do not broadcast", x, shape);
        return new GraphValue(x.step(), x.view().broadcast(shape), x.type());
    }

    /** Broadcasts the operands, and computes in the memory order of the first one that has the result's shape. */
    GraphValue elementwise(GraphStep.Operation operation, GraphValue... operands) {
        int[] shape = Stream.of(operands).map(GraphValue::shape).reduce(new int[0], this::commonShape);
        int[] strides = Stream.of(operands)
                .filter(x -> Arrays.equals(x.shape(), shape) && x.size() == x.step().size)
                .findFirst()
                .map(GraphValue::view)
                .orElse(StridedView.of(shape))
                .strides();
        int[] order = sortedAxes(shape.length, axis -> -strides[axis]);
        List<GraphValue> ordered =
                Stream.of(operands).map(x -> broadcast(x, shape).permute(order)).toList();
        return emit(ordered.get(0).shape(), 1, aligned(ordered), operation)
                .permute(sortedAxes(shape.length, axis -> order[axis]));
    }

    /** The axes of a rank, stably sorted by a key. */
    static int[] sortedAxes(int rank, IntUnaryOperator key) {
        return IntStream.range(0, rank)
                .boxed()
                .sorted(Comparator.comparingInt(key::applyAsInt))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    GraphValue apply(UnaryFunction function, GraphValue x) {
        return elementwise((ops, in, calls) -> ops.arrays().apply(function, in.get(0)), x);
    }

    GraphValue apply(BinaryFunction function, GraphValue a, GraphValue b) {
        return elementwise((ops, in, calls) -> ops.arrays().apply(function, in.get(0), in.get(1)), a, b)
                .as(function.isComparison() ? ElementType.BOOL : a.type());
    }

    /** {@code a + factor b}. */
    GraphValue sum(GraphValue a, GraphValue b, float factor) {
        return elementwise(
                (ops, in, calls) -> ops.add(ops.reshape(in.get(0), 1), ops.reshape(in.get(1), 1), factor), a, b);
    }

    GraphValue product(GraphValue a, GraphValue b) {
        return apply(BinaryFunction.MULTIPLY, a, b);
    }

    GraphValue select(GraphValue condition, GraphValue a, GraphValue b) {
        return elementwise((ops, in, calls) -> ops.arrays().select(in.get(2), in.get(0), in.get(1)), a, b, condition);
    }

    GraphValue concat(List<GraphValue> parts, int axis) {
        int[] shape = parts.get(0).shape();
        for (GraphValue part : parts) {
            require(
                    part.rank() == shape.length
                            && IntStream.range(0, shape.length).allMatch(i -> i == axis || part.length(i) == shape[i]),
                    "the shapes cannot be joined",
                    parts.get(0),
                    part);
        }
        shape[axis] = length(parts.stream().mapToLong(part -> part.length(axis)).sum());
        int rows = parts.get(0).size(0, axis);
        List<GraphValue> filled = parts.stream().filter(part -> part.size() > 0).toList();
        return filled.size() == 1
                ? filled.get(0)
                : emit(
                        shape,
                        1,
                        aligned(filled),
                        (ops, in, calls) -> ops.arrays().concat(in, calls * rows));
    }

    /** Computes a small constant now, because a shape depends on it. */
    float[] evaluate(GraphValue x) {
        if (x.size() == 0) {
            return new float[0];
        }
        require(x.step().isConstant(), "a shape depends on the values of the input or of a trainable tensor");
        GraphStage stage = GraphStage.of(List.of(dense(x).step()), step -> true);
        // Packing pads a thin weight matrix, which is the only step without a cost.
        shapeCost += stage.steps().stream()
                .mapToLong(step -> STEP_OVERHEAD
                        + (step.cost > 0 ? step.cost : (long) PANEL_PADDING * (step.size + PANEL_PADDING)))
                .sum();
        OnnxFile.requireAtMost(shapeCost, MAX_SHAPE_COST, "operations that compute shapes");
        return stage.evaluate().get(0).values();
    }
}
