package computer.autonet.ml.device;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.RotaryAngles;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

/** Runs one operator forwards and backwards on seeded operands, which are the same on every back end. */
final class OperatorSample<T> {
    static final List<String> OPERATORS = List.of(
            "linear",
            "project",
            "add",
            "relu",
            "gelu",
            "tanhGelu",
            "swiGlu",
            "multiply",
            "rmsNorm",
            "layerNorm",
            "rotate",
            "attention",
            "causalAttention",
            "meanPool",
            "selectRows",
            "crossEntropy",
            "squaredError",
            "tokenLosses",
            "recomputed");

    /** Those that inference uses. {@link InferenceSample} has the products with frozen weights. */
    static final List<String> FORWARD_OPERATORS = OPERATORS.stream()
            .filter(operator -> !List.of("project", "tokenLosses", "crossEntropy", "squaredError")
                    .contains(operator))
            .toList();

    /** Just over a tile. */
    private static final int MAX_HEAD_SIZE = 35;

    /** The size of a product with at least two rows. Other operators derive theirs from it. */
    record Size(int rows, int outputs, int inputs) {}

    private final Ops<T> ops;
    private final DecoderOps<T> decoder;
    private final Size size;
    private final SampleValues kind;
    private final boolean gradients;
    private final SplittableRandom random;
    private final List<T> parameters = new ArrayList<>();

    private OperatorSample(Ops<T> ops, Size size, SampleValues kind, boolean gradients) {
        this.ops = ops;
        this.decoder = ops.decoder();
        this.size = size;
        this.kind = kind;
        this.gradients = gradients;
        this.random = new SplittableRandom(size.rows());
    }

    /** The operator's values, and then the gradient of each operand if those are wanted. */
    static <T> List<float[]> results(Ops<T> ops, String operator, Size size, SampleValues kind, boolean gradients) {
        var sample = new OperatorSample<>(ops, size, kind, gradients);
        List<float[]> results = new ArrayList<>();
        List<T> variants = sample.variants(operator);
        variants.forEach(y -> results.add(ops.values(y).clone()));
        if (!gradients) {
            return results;
        }
        T sum = variants.stream().reduce((a, b) -> ops.add(a, b, 1)).orElseThrow();
        ops.backward(sum, sample.matrix(1, results.get(0).length).values());
        sample.parameters.forEach(parameter -> results.add(ops.gradient(parameter)));
        return results;
    }

    /** Results of one shape. They share operands, so that gradients are both started and continued. */
    private List<T> variants(String operator) {
        int rows = size.rows();
        int inputs = size.inputs();
        int outputs = size.outputs();
        return switch (operator) {
            case "linear" -> {
                T x = operand();
                T weight = parameter(outputs, inputs);
                yield List.of(ops.linear(x, weight, null), ops.linear(x, weight, parameter(1, outputs)));
            }
            case "project" -> {
                T x = operand();
                yield List.of(
                        decoder.project(x, frozen(SampleValues::toBf16), null),
                        decoder.project(x, frozen(SampleValues::toF16), null),
                        decoder.project(
                                x,
                                frozen(UnaryOperator.identity()),
                                matrix(1, outputs).values()));
            }
            case "add" -> List.of(ops.add(operand(), operand(), 0.3f));
            case "relu" -> List.of(ops.relu(operand()));
            case "gelu" -> List.of(ops.gelu(operand()));
            case "tanhGelu" -> List.of(decoder.tanhGelu(operand()));
            case "swiGlu" -> List.of(decoder.swiGlu(operand(), operand()));
            case "multiply" -> List.of(decoder.multiply(operand(), operand()));
            case "rmsNorm" -> List.of(decoder.rmsNorm(operand(), ordinaryRow().values(), 1e-5f));
            case "layerNorm" ->
                List.of(ops.layerNorm(operand(), ops.constant(ordinaryRow()), ops.constant(matrix(1, inputs)), 1e-12f));
            case "rotate" ->
                List.of(decoder.rotate(
                        parameter(rows, 4 * inputs),
                        RotaryAngles.of(indices(rows, 0, 8_192), ordinaryRow().values())));
            case "attention" -> attention();
            case "causalAttention" -> causalAttention();
            case "meanPool" -> List.of(ops.meanPool(operand(), lengths()));
            case "selectRows" -> {
                T x = operand();
                yield List.of(
                        ops.selectRows(x, indices(outputs, -1, rows)), ops.selectRows(x, indices(outputs, 0, rows)));
            }
            case "crossEntropy" -> List.of(ops.crossEntropy(operand(), indices(rows, 0, inputs)));
            case "squaredError" ->
                List.of(ops.squaredError(parameter(rows, 1), matrix(1, rows).values()));
            case "tokenLosses" ->
                List.of(decoder.tokenLosses(operand(), frozen(SampleValues::toBf16), indices(rows, 0, outputs)));
            case "recomputed" -> {
                T x = operand();
                yield List.of(decoder.recomputed(() -> ops.reshape(ops.add(x, ops.relu(x), 2), rows)));
            }
            default -> throw new IllegalArgumentException(operator);
        };
    }

    private List<T> attention() {
        int heads = 2;
        int width = heads * Math.min(size.outputs(), MAX_HEAD_SIZE);
        T queries = parameter(size.rows(), width);
        T keys = parameter(size.rows(), width);
        T values = parameter(size.rows(), width);
        return List.of(
                ops.attention(queries, keys, values, heads, lengths()),
                ops.attention(queries, keys, values, heads, lengths(), matrix(heads, 7)));
    }

    private List<T> causalAttention() {
        int headSize = Math.min(size.outputs(), MAX_HEAD_SIZE);
        T queries = parameter(size.rows(), 4 * headSize);
        T keys = parameter(size.rows(), 2 * headSize);
        return List.of(
                decoder.causalAttention(queries, keys, parameter(size.rows(), 2 * headSize), headSize, lengths()));
    }

    private int[] lengths() {
        int first = 1 + size.rows() / 100;
        return new int[] {first, size.rows() - first};
    }

    private int[] indices(int count, int from, int to) {
        return random.ints(count, from, to).toArray();
    }

    private T operand() {
        return parameter(size.rows(), size.inputs());
    }

    private T parameter(int rows, int columns) {
        T parameter = gradients ? ops.parameter(matrix(rows, columns)) : ops.constant(matrix(rows, columns));
        parameters.add(parameter);
        return parameter;
    }

    private FloatMatrix ordinaryRow() {
        return FloatMatrix.uniform(1, size.inputs(), 1, random);
    }

    private FrozenMatrix frozen(UnaryOperator<Float> rounding) {
        return kind.frozen(size.outputs(), size.inputs(), rounding, random);
    }

    private FloatMatrix matrix(int rows, int columns) {
        return kind.matrix(rows, columns, random);
    }
}
