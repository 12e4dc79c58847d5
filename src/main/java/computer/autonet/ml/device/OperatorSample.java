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

    private static final float[] EDGE_VALUES = {
        0f,
        -0f,
        Float.MIN_VALUE,
        -Float.MIN_NORMAL,
        Float.MAX_VALUE,
        Float.POSITIVE_INFINITY,
        Float.NEGATIVE_INFINITY,
        Float.NaN,
        1,
        -50,
        2
    };

    /** Just over a tile. */
    private static final int MAX_HEAD_SIZE = 35;

    /** The kinds of operands. Most faults of a device show only outside the ordinary ones. */
    enum Values {
        ORDINARY,
        /** Large enough to saturate exponentials. */
        PEAKED,
        /** Their products are subnormal. */
        UNDERFLOWING,
        SUBNORMAL,
        /** Their products are zeros of both signs. */
        ZEROS,
        /** Some rows have an infinity, a NaN or another extreme. */
        EDGES
    }

    /** The size of a product with at least two rows. Other operators derive theirs from it. */
    record Size(int rows, int outputs, int inputs) {}

    private final Ops<T> ops;
    private final DecoderOps<T> decoder;
    private final Size size;
    private final Values kind;
    private final SplittableRandom random;
    private final List<T> parameters = new ArrayList<>();

    private OperatorSample(Ops<T> ops, Size size, Values kind) {
        this.ops = ops;
        this.decoder = ops.decoder();
        this.size = size;
        this.kind = kind;
        this.random = new SplittableRandom(size.rows());
    }

    /** The operator's values, and then the gradient of each operand. */
    static <T> List<float[]> results(Ops<T> ops, String operator, Size size, Values kind) {
        var sample = new OperatorSample<>(ops, size, kind);
        List<float[]> results = new ArrayList<>();
        List<T> variants = sample.variants(operator);
        variants.forEach(y -> results.add(ops.values(y).clone()));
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
                        decoder.project(x, frozen(OperatorSample::toBf16), null),
                        decoder.project(x, frozen(OperatorSample::toF16), null),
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
                List.of(decoder.tokenLosses(operand(), frozen(OperatorSample::toBf16), indices(rows, 0, outputs)));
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
        T parameter = ops.parameter(matrix(rows, columns));
        parameters.add(parameter);
        return parameter;
    }

    private FloatMatrix ordinaryRow() {
        return FloatMatrix.uniform(1, size.inputs(), 1, random);
    }

    private FrozenMatrix frozen(UnaryOperator<Float> rounding) {
        return new FrozenMatrix(size.outputs(), size.inputs(), (row, target, offset) -> {
            float[] values = matrix(1, size.inputs()).values();
            for (int i = 0; i < values.length; i++) {
                target[offset + i] = rounding.apply(values[i]);
            }
        });
    }

    private static float toBf16(float value) {
        return Float.intBitsToFloat(Float.floatToIntBits(value) & 0xFFFF0000);
    }

    /** Any value becomes one that F16 holds, of a magnitude from subnormal to 1. */
    private static float toF16(float value) {
        int bits = Float.floatToIntBits(value);
        int exponent = Math.max(0, ((bits >>> 11) & 31) - 18);
        return Math.scalb((float) (bits % 2_048), exponent - 24);
    }

    private FloatMatrix matrix(int rows, int columns) {
        FloatMatrix matrix = FloatMatrix.uniform(rows, columns, 1, random);
        float[] x = matrix.values();
        for (int i = 0; i < x.length; i++) {
            x[i] = switch (kind) {
                case ORDINARY -> x[i];
                case PEAKED -> x[i] * 70;
                case UNDERFLOWING -> x[i] * 0x1p-66f;
                case SUBNORMAL -> random.nextInt(8) == 0 ? x[i] : x[i] * 0x1p-128f;
                case ZEROS -> x[i] * (random.nextBoolean() ? 0 : 0x1p-100f);
                case EDGES -> random.nextInt(2 * columns) == 0 ? EDGE_VALUES[random.nextInt(EDGE_VALUES.length)] : x[i];
            };
        }
        return matrix;
    }
}
