package computer.autonet.ml.weights;

import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds an ONNX model of any topology, with given or seeded weights. Values are passed by name. */
public final class OnnxGraphBuilder {
    private static final int OPSET = 20;
    private static final int ATTRIBUTE_FLOAT = 1;

    private final ProtoBuilder graph = new ProtoBuilder().text(2, "model");
    private final SplittableRandom random = new SplittableRandom(1);
    private int values;

    /** Adds a float input with a dynamic batch axis before {@code shape}. */
    public String input(String name, int... shape) {
        graph.message(11, OnnxWriter.valueInfo(name, shape));
        return name;
    }

    /** Adds an input with a fixed batch size. */
    public String fixedInput(String name, OnnxTensor.ElementType type, int batch, int... shape) {
        graph.message(11, OnnxWriter.valueInfo(name, type.code, new ProtoBuilder().numbers(1, batch), shape));
        return name;
    }

    /** Adds a float initializer. F32 values are not copied until the file is finished. */
    public String stored(String name, StoredTensor tensor, int... shape) {
        StoredTensor floats =
                tensor.encoding() == StoredTensor.Encoding.F32 ? tensor : StoredTensor.of(tensor.values());
        graph.message(
                5,
                new ProtoBuilder()
                        .numbers(1, shape)
                        .numbers(2, OnnxTensor.ElementType.FLOAT.code)
                        .text(8, name)
                        .bytes(9, UnsafeByteOperations.unsafeWrap(floats.bytes())));
        return name;
    }

    /** Adds an initializer with uniform values from {@code min} to {@code max}. */
    public String uniform(String name, double min, double max, int... shape) {
        float[] weights = new float[Arrays.stream(shape).reduce(1, Math::multiplyExact)];
        for (int i = 0; i < weights.length; i++) {
            weights[i] = (float) (min + (max - min) * random.nextDouble());
        }
        return stored(name, StoredTensor.of(weights), shape);
    }

    /** Adds an initializer with a variance of 1 / fan-in. */
    public String weight(String name, int... shape) {
        double bound = Math.sqrt(3.0 / Arrays.stream(shape).skip(1).reduce(1, Math::multiplyExact));
        return uniform(name, -bound, bound, shape);
    }

    /** Adds a constant list of integers. */
    public String integers(int... list) {
        String name = "value_" + values++;
        graph.message(
                5,
                new ProtoBuilder()
                        .numbers(1, list.length)
                        .numbers(2, OnnxTensor.ElementType.INT64.code)
                        .numbers(7, list)
                        .text(8, name));
        return name;
    }

    public String node(String operator, String... inputs) {
        return node(operator, Map.of(), inputs);
    }

    /** Adds a node whose attributes are each an {@code Integer}, a {@code Float} or an {@code int[]}, and returns its output. */
    public String node(String operator, Map<String, ?> attributes, String... inputs) {
        String name = "value_" + values++;
        ProtoBuilder node = new ProtoBuilder().text(2, name).text(3, name).text(4, operator);
        Stream.of(inputs).forEach(input -> node.text(1, input));
        new TreeMap<>(attributes).forEach((key, value) -> node.message(5, attribute(key, value)));
        graph.message(1, node);
        return name;
    }

    private static ProtoBuilder attribute(String key, Object value) {
        if (value instanceof Float number) {
            return new ProtoBuilder().text(1, key).float32(2, number).numbers(20, ATTRIBUTE_FLOAT);
        }
        return value instanceof int[] list
                ? OnnxWriter.integerList(key, list)
                : OnnxWriter.integer(key, (Integer) value);
    }

    /** Makes {@code value}, which has {@code width} numbers per example, an output with this name. */
    public void output(String name, String value, int width) {
        graph.message(1, new ProtoBuilder().text(1, value).text(2, name).text(4, "Identity"));
        graph.message(12, OnnxWriter.valueInfo(name, new int[] {width}));
    }

    /** The file, with the outputs of {@link #output}. */
    public byte[] finish() {
        return OnnxWriter.model(graph, OPSET);
    }

    /** The file, whose output has {@code width} values per example. */
    public byte[] finish(String output, int width) {
        return OnnxWriter.model(graph.message(12, OnnxWriter.valueInfo(output, new int[] {width})), OPSET);
    }
}
