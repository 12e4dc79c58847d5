package computer.autonet.ml.weights;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One operator of an ONNX graph.
 *
 * @param operator prefixed with its domain, unless that is the default one
 * @param inputs an empty name is an omitted optional input
 * @param numbers the numeric attributes: scalars, lists and tensors
 * @param texts all other attributes; those that are not strings are empty
 */
public record OnnxNode(
        String name,
        String operator,
        List<String> inputs,
        List<String> outputs,
        Map<String, OnnxTensor> numbers,
        Map<String, String> texts) {
    private static final int FLOAT = 1;
    private static final int INT = 2;
    private static final int TENSOR = 4;
    private static final int FLOATS = 6;
    private static final int INTS = 7;

    static OnnxNode read(ProtoFields node) throws IOException {
        Map<String, OnnxTensor> numbers = new TreeMap<>();
        Map<String, String> texts = new TreeMap<>();
        for (ProtoFields attribute : node.messages(5)) {
            String name = attribute.text(1);
            switch ((int) attribute.integer(20)) {
                case FLOAT ->
                    numbers.put(
                            name,
                            floats(name, attribute.has(2) ? attribute.payload(2) : ByteBuffer.allocate(Float.BYTES)));
                case FLOATS ->
                    numbers.put(
                            name,
                            floats(
                                    name,
                                    attribute.payload(7),
                                    attribute.payload(7).limit() / Float.BYTES));
                case INT -> numbers.put(name, OnnxTensor.ofIntegers(name, new int[0], attribute.integer(3)));
                case INTS -> {
                    long[] values = attribute.integers(8);
                    numbers.put(name, OnnxTensor.ofIntegers(name, new int[] {values.length}, values));
                }
                case TENSOR -> numbers.put(name, OnnxTensor.read(attribute.message(5)));
                default -> texts.put(name, attribute.text(4));
            }
        }
        return new OnnxNode(node.text(3), operator(node), node.texts(1), node.texts(2), numbers, texts);
    }

    static String operator(ProtoFields node) throws IOException {
        return (OnnxFile.isDefaultDomain(node.text(7)) ? "" : node.text(7) + ".") + node.text(4);
    }

    private static OnnxTensor floats(String name, ByteBuffer data, int... shape) {
        return new OnnxTensor(name, OnnxTensor.ElementType.FLOAT, shape, data).validated();
    }

    @Override
    public String toString() {
        return operator + " node " + Safetensors.quote(name.isEmpty() ? String.join(",", outputs) : name);
    }
}
