package computer.autonet.ml.federation;

import computer.autonet.ml.model.DenseNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.ExampleSchema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The sum of the rows' gradients, each clipped to a norm (FEDL-05).
 *
 * <p>A dense layer's gradient for one row is the outer product of its input and its output's gradient, so its norm is the product of
 * theirs (Goodfellow, "Efficient Per-Example Gradient Computations", 2015). Both factors are truncated to integers, whose products are
 * added exactly. One row therefore changes the sum by at most the norm, whatever the other rows are.
 *
 * @param target says which loss applies
 * @param norm at most {@link #MAX_NORM}
 */
record ClippedGradient(DenseNetwork network, ExampleSchema.Target target, double norm) {
    /** Sums of 2^20 rows stay below 2^53, where doubles hold integers exactly. */
    static final double MAX_NORM = 32;

    private static final int INPUT_BITS = 11;
    private static final double INPUT_ONE = 1 << INPUT_BITS;
    private static final double ERROR_ONE = 1 << (FixedPoint.FRACTION_BITS - INPUT_BITS);
    private static final int BATCH = 128;

    /** Gives the inputs of the rows with some indices, and the class or standardized value of a row, and its weight after clipping. */
    record Examples(
            int count, Function<int[], FloatMatrix> inputs, IntToDoubleFunction targets, IntToDoubleFunction weights) {}

    /** One layer's input, and the gradient of the losses by its output. */
    private record Factors(String layer, boolean biased, float[] inputs, float[] errors) {}

    /** In {@link FixedPoint} and in the order of the parameters. A row whose gradient is not finite adds nothing. */
    long[] sum(float[] parameters, Examples examples) {
        Function<String, FloatMatrix> weights = network.layout().bind(slot -> slot.read(parameters));
        Map<String, double[][]> sums = new HashMap<>();
        for (int from = 0; from < examples.count(); from += BATCH) {
            int[] rows = IntStream.range(from, Math.min(examples.count(), from + BATCH))
                    .toArray();
            List<Factors> layers = backward(new CpuOps(1), weights, examples, rows);
            double[] scales = scales(layers, rows.length);
            Arrays.setAll(scales, i -> scales[i] * examples.weights().applyAsDouble(rows[i]));
            layers.forEach(layer -> add(layer, scales, sums));
        }
        return flatten(sums);
    }

    /** The weights are constants. A zero that is added to each layer's output collects the gradient. */
    private <T> List<Factors> backward(
            Ops<T> ops, Function<String, FloatMatrix> weights, Examples examples, int[] rows) {
        List<Supplier<Factors>> layers = new ArrayList<>();
        DenseNetwork.Layers<T> plain = DenseNetwork.Layers.of(ops, weights.andThen(ops::constant));
        DenseNetwork.Layers<T> probed = (name, biased, x) -> {
            T probe = ops.parameter(FloatMatrix.zeros(
                    rows.length, weights.apply(name + ".weight").rows()));
            layers.add(() -> new Factors(name, biased, ops.values(x), ops.gradient(probe)));
            return ops.add(plain.linear(name, biased, x), probe, 1);
        };
        T outputs = network.apply(ops, probed, ops.constant(examples.inputs().apply(rows)));
        float[] targets = new float[rows.length];
        int[] classes = new int[rows.length];
        for (int i = 0; i < rows.length; i++) {
            targets[i] = (float) examples.targets().applyAsDouble(rows[i]);
            classes[i] = (int) targets[i];
        }
        float[] ones = new float[rows.length];
        Arrays.fill(ones, 1);
        ops.backward(
                target instanceof ExampleSchema.Classes
                        ? ops.crossEntropy(outputs, classes)
                        : ops.squaredError(outputs, targets),
                ones);
        return layers.stream().map(Supplier::get).toList();
    }

    /** The factor that clips each row's gradient. */
    private double[] scales(List<Factors> layers, int rows) {
        double[] scales = new double[rows];
        for (int row = 0; row < rows; row++) {
            double total = 0;
            for (Factors layer : layers) {
                int width = layer.inputs().length / rows;
                int outputs = layer.errors().length / rows;
                total += squares(layer.errors(), row * outputs, outputs)
                        * (squares(layer.inputs(), row * width, width) + (layer.biased() ? 1 : 0));
            }
            scales[row] = Double.isFinite(total) ? Math.min(1, norm / Math.sqrt(total)) : 0;
        }
        return scales;
    }

    static double squares(float[] values, int from, int count) {
        double sum = 0;
        for (int i = from; i < from + count; i++) {
            sum += (double) values[i] * values[i];
        }
        return sum;
    }

    /** A layer's sum has a row per output: the weights, and then the bias. */
    private static void add(Factors layer, double[] scales, Map<String, double[][]> sums) {
        int width = layer.inputs().length / scales.length;
        int outputs = layer.errors().length / scales.length;
        double[][] sum = sums.computeIfAbsent(layer.layer(), name -> new double[outputs][width + 1]);
        double[] input = new double[width + 1];
        input[width] = layer.biased() ? INPUT_ONE : 0;
        for (int row = 0; row < scales.length; row++) {
            for (int i = 0; i < width; i++) {
                input[i] = (double) (long) (layer.inputs()[row * width + i] * INPUT_ONE);
            }
            for (int output = 0; output < outputs && scales[row] > 0; output++) {
                long error = (long) (layer.errors()[row * outputs + output] * scales[row] * ERROR_ONE);
                if (error != 0) {
                    addMultiple((double) error, input, sum[output]);
                }
            }
        }
    }

    private static void addMultiple(double factor, double[] values, double[] sum) {
        for (int i = 0; i < values.length; i++) {
            sum[i] += factor * values[i];
        }
    }

    private long[] flatten(Map<String, double[][]> sums) {
        long[] vector = new long[network.layout().size()];
        for (ParameterLayout.Slot slot : network.layout().slots()) {
            boolean bias = slot.name().endsWith(".bias");
            int next = slot.offset();
            String layer = slot.name().substring(0, slot.name().lastIndexOf('.'));
            for (double[] row : sums.getOrDefault(layer, new double[0][])) {
                int width = row.length - 1;
                for (int i = bias ? width : 0; i < (bias ? row.length : width); i++) {
                    vector[next++] = (long) row[i];
                }
            }
        }
        return vector;
    }
}
