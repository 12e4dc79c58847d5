package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes an ONNX graph around a model of {@link OnnxWriter} or {@link OnnxTreeWriter}. Its own values' names start with a capital. */
public final class OnnxPipelineWriter {
    private static final String ML_DOMAIN = "ai.onnx.ml";
    private static final String INNER = "Model/";
    private static final int ATTRIBUTE_STRINGS = 8;

    /** The element types of tensors. */
    public enum Element {
        FLOAT(1),
        INT64(7),
        STRING(8),
        DOUBLE(11);

        private final int code;

        Element(int code) {
            this.code = code;
        }
    }

    private final ProtoBuilder graph = new ProtoBuilder().text(2, "model");
    private final Map<ByteString, String> constants = new HashMap<>();
    private int values;

    /** Adds an input with one value per row. */
    public String input(String name, Element type, String description) {
        graph.message(11, info(name, type, 1).text(3, description));
        return name;
    }

    public void output(String name, String value, Element type, int width) {
        copy(value, name);
        graph.message(12, info(name, type, width));
    }

    private static ProtoBuilder info(String name, Element type, int width) {
        return OnnxWriter.valueInfo(name, type.code, new ProtoBuilder().text(2, "batch"), new int[] {width});
    }

    private void copy(String from, String to) {
        graph.message(1, operator("Identity", from).text(2, to));
    }

    /** A constant vector. */
    public String doubles(double... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(Double.BYTES * numbers.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asDoubleBuffer().put(numbers);
        return constant(new ProtoBuilder().bytes(9, ByteString.copyFrom(bytes)), Element.DOUBLE, numbers.length);
    }

    public String integers(int... numbers) {
        return constant(new ProtoBuilder().numbers(7, numbers), Element.INT64, numbers.length);
    }

    public String strings(List<String> texts) {
        var tensor = new ProtoBuilder();
        texts.forEach(text -> tensor.text(6, text));
        return constant(tensor, Element.STRING, texts.size());
    }

    private String constant(ProtoBuilder tensor, Element type, int length) {
        return constants.computeIfAbsent(
                tensor.numbers(1, length).numbers(2, type.code).build(), content -> {
                    String name = "C" + values++;
                    graph.message(5, tensor.text(8, name));
                    return name;
                });
    }

    /** Adds an operator, and returns its output. */
    public String node(String type, String... inputs) {
        return add(operator(type, inputs));
    }

    /** Adds an operator that works along each row. */
    public String alongRows(String type, String... inputs) {
        return add(operator(type, inputs).message(5, OnnxWriter.integer("axis", 1)));
    }

    public String cast(String value, Element type) {
        return add(operator("Cast", value).message(5, OnnxWriter.integer("to", type.code)));
    }

    /** Maps strings to their codes, of which there must be at least one. */
    public String lookUp(String value, Map<String, Integer> codes, int otherwise) {
        ProtoBuilder keys = new ProtoBuilder().text(1, "cats_strings").numbers(20, ATTRIBUTE_STRINGS);
        codes.keySet().forEach(key -> keys.text(9, key));
        return add(operator("CategoryMapper", value)
                .text(7, ML_DOMAIN)
                .message(5, keys)
                .message(
                        5,
                        OnnxWriter.integerList(
                                "cats_int64s",
                                codes.values().stream().mapToInt(code -> code).toArray()))
                .message(5, OnnxWriter.integer("default_int64", otherwise)));
    }

    private static ProtoBuilder operator(String type, String... inputs) {
        ProtoBuilder node = new ProtoBuilder().text(4, type);
        Stream.of(inputs).forEach(input -> node.text(1, input));
        return node;
    }

    private String add(ProtoBuilder node) {
        String name = "V" + values++;
        graph.message(1, node.text(2, name));
        return name;
    }

    /** Applies the model to {@code input}, and returns its output. Its weights and trees are not decoded. */
    public String embed(byte[] model, String input) {
        copy(input, INNER + "input");
        try {
            ProtoFields inner = new ProtoFields(model).message(7);
            for (ProtoFields node : inner.messages(1)) {
                graph.bytes(1, renamed(node, List.of(1, 2)));
            }
            for (ProtoFields initializer : inner.messages(5)) {
                graph.bytes(5, renamed(initializer, List.of(8)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return INNER + "output";
    }

    private static ByteString renamed(ProtoFields message, List<Integer> nameFields) {
        var names = new ProtoBuilder();
        nameFields.forEach(field -> message.texts(field).forEach(name -> names.text(field, INNER + name)));
        return names.build().concat(message.without(nameFields));
    }

    /** The file, with these metadata properties. */
    public byte[] finish(Map<String, String> metadata) {
        ProtoBuilder model = OnnxWriter.modelMessage(
                graph, OnnxWriter.OPSET, new ProtoBuilder().text(1, ML_DOMAIN).numbers(2, 1));
        new TreeMap<>(metadata)
                .forEach((key, value) ->
                        model.message(14, new ProtoBuilder().text(1, key).text(2, value)));
        return model.build().toByteArray();
    }
}
