package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes an ONNX model that is a chain of operators from {@code input} to {@code output}, both with a free batch
 * dimension. Field numbers are those of <a href="https://github.com/onnx/onnx/blob/main/onnx/onnx.proto">onnx.proto</a>.
 */
public final class OnnxWriter {
    private static final int IR_VERSION = 7;
    static final int OPSET = 13;
    private static final int ELEMENT_FLOAT = 1;
    private static final int ATTRIBUTE_INT = 2;
    private static final int ATTRIBUTE_INTS = 7;

    private final ProtoBuilder graph = new ProtoBuilder().text(2, "model");
    private final List<ProtoBuilder> nodes = new ArrayList<>();

    /** Starts a graph whose input has this shape per example. */
    public OnnxWriter(int... inputShape) {
        graph.message(11, valueInfo("input", inputShape));
    }

    /** Appends an operator whose inputs are the previous result and {@code weights}. */
    public OnnxWriter node(String operator, NamedTensor... weights) {
        ProtoBuilder node = new ProtoBuilder().text(1, previousResult()).text(4, operator);
        for (NamedTensor weight : weights) {
            node.text(1, weight.name());
            graph.message(5, initializer(weight));
        }
        nodes.add(node);
        return this;
    }

    /** Appends a fully connected layer; {@code weight} is [out, in]. */
    public OnnxWriter linear(NamedTensor weight, NamedTensor bias) {
        return node("Gemm", weight, bias).attribute("transB", 1);
    }

    /** Adds a linear function of the graph's input to the previous result. */
    public OnnxWriter skipConnection(NamedTensor weight) {
        graph.message(5, initializer(weight));
        nodes.add(new ProtoBuilder()
                .text(1, "input")
                .text(1, weight.name())
                .text(1, previousResult())
                .text(4, "Gemm"));
        return attribute("transB", 1);
    }

    /** Gives the last operator an integer attribute. */
    public OnnxWriter attribute(String name, int value) {
        last().message(5, integer(name, value));
        return this;
    }

    /** Gives the last operator an attribute that is a list of integers. */
    public OnnxWriter listAttribute(String name, int... values) {
        last().message(5, integerList(name, values));
        return this;
    }

    /** Ends the graph with an output of this shape per example, and returns the file. */
    public byte[] finish(int... outputShape) {
        last().text(2, "output");
        nodes.forEach(node -> graph.message(1, node));
        graph.message(12, valueInfo("output", outputShape));
        return model(graph, OPSET);
    }

    static byte[] model(ProtoBuilder graph, int version, ProtoBuilder... otherOpsets) {
        return modelMessage(graph, version, otherOpsets).build().toByteArray();
    }

    static ProtoBuilder modelMessage(ProtoBuilder graph, int version, ProtoBuilder... otherOpsets) {
        ProtoBuilder opset = new ProtoBuilder().text(1, "").numbers(2, version);
        ProtoBuilder model = new ProtoBuilder()
                .numbers(1, IR_VERSION)
                .text(2, "autonet")
                .message(7, graph)
                .message(8, opset);
        for (ProtoBuilder other : otherOpsets) {
            model.message(8, other);
        }
        return model;
    }

    private String previousResult() {
        if (nodes.isEmpty()) {
            return "input";
        }
        String name = "value_" + nodes.size();
        last().text(2, name);
        return name;
    }

    private ProtoBuilder last() {
        return nodes.get(nodes.size() - 1);
    }

    static ProtoBuilder initializer(NamedTensor tensor) {
        return new ProtoBuilder()
                .numbers(1, tensor.shape())
                .numbers(2, ELEMENT_FLOAT)
                .text(8, tensor.name())
                .bytes(9, ByteString.copyFrom(tensor.littleEndianBytes()));
    }

    static ProtoBuilder valueInfo(String name, int[] dimensions) {
        return valueInfo(name, ELEMENT_FLOAT, new ProtoBuilder().text(2, "batch"), dimensions);
    }

    static ProtoBuilder valueInfo(String name, int elementType, ProtoBuilder batch, int[] dimensions) {
        ProtoBuilder shape = new ProtoBuilder().message(1, batch);
        for (int dimension : dimensions) {
            shape.message(1, new ProtoBuilder().numbers(1, dimension));
        }
        ProtoBuilder tensorType = new ProtoBuilder().numbers(1, elementType).message(2, shape);
        return new ProtoBuilder().text(1, name).message(2, new ProtoBuilder().message(1, tensorType));
    }

    static ProtoBuilder integer(String name, int value) {
        return new ProtoBuilder().text(1, name).numbers(3, value).numbers(20, ATTRIBUTE_INT);
    }

    static ProtoBuilder integerList(String name, int[] values) {
        return new ProtoBuilder().text(1, name).numbers(8, values).numbers(20, ATTRIBUTE_INTS);
    }
}
