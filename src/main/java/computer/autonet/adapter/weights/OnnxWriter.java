package computer.autonet.adapter.weights;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes an ONNX model that is a chain of operators from {@code input} to {@code output}, both with a free batch
 * dimension. Field numbers are those of <a href="https://github.com/onnx/onnx/blob/main/onnx/onnx.proto">onnx.proto</a>.
 */
public final class OnnxWriter {
    private static final int IR_VERSION = 7;
    private static final int OPSET = 13;
    private static final int ELEMENT_FLOAT = 1;
    private static final int ATTRIBUTE_INT = 2;
    private static final int ATTRIBUTE_INTS = 7;

    private final Proto graph = new Proto().text(2, "model");
    private final List<Proto> nodes = new ArrayList<>();

    /** Starts a graph whose input has this shape per example. */
    public OnnxWriter(int... inputShape) {
        graph.message(11, valueInfo("input", inputShape));
    }

    /** Appends an operator whose inputs are the previous result and {@code weights}. */
    public OnnxWriter node(String operator, NamedTensor... weights) {
        Proto node = new Proto().text(1, previousResult()).text(4, operator);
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
        nodes.add(new Proto()
                .text(1, "input")
                .text(1, weight.name())
                .text(1, previousResult())
                .text(4, "Gemm"));
        return attribute("transB", 1);
    }

    /** Gives the last operator an integer attribute. */
    public OnnxWriter attribute(String name, int value) {
        last().message(5, new Proto().text(1, name).numbers(3, value).numbers(20, ATTRIBUTE_INT));
        return this;
    }

    /** Gives the last operator an attribute that is a list of integers. */
    public OnnxWriter listAttribute(String name, int... values) {
        last().message(5, new Proto().text(1, name).numbers(8, values).numbers(20, ATTRIBUTE_INTS));
        return this;
    }

    /** Ends the graph with an output of this shape per example, and returns the file. */
    public byte[] finish(int... outputShape) {
        last().text(2, "output");
        nodes.forEach(node -> graph.message(1, node));
        graph.message(12, valueInfo("output", outputShape));
        Proto opset = new Proto().text(1, "").numbers(2, OPSET);
        Proto model = new Proto()
                .numbers(1, IR_VERSION)
                .text(2, "autonet")
                .message(7, graph)
                .message(8, opset);
        return model.fields.build().toByteArray();
    }

    private String previousResult() {
        if (nodes.isEmpty()) {
            return "input";
        }
        String name = "value_" + nodes.size();
        last().text(2, name);
        return name;
    }

    private Proto last() {
        return nodes.get(nodes.size() - 1);
    }

    private static Proto initializer(NamedTensor tensor) {
        return new Proto()
                .numbers(1, tensor.shape())
                .numbers(2, ELEMENT_FLOAT)
                .text(8, tensor.name())
                .bytes(9, ByteString.copyFrom(tensor.littleEndianBytes()));
    }

    private static Proto valueInfo(String name, int[] dimensions) {
        Proto shape = new Proto().message(1, new Proto().text(2, "batch"));
        for (int dimension : dimensions) {
            shape.message(1, new Proto().numbers(1, dimension));
        }
        Proto tensorType = new Proto().numbers(1, ELEMENT_FLOAT).message(2, shape);
        return new Proto().text(1, name).message(2, new Proto().message(1, tensorType));
    }

    /** A protobuf message, built by field number. */
    private static final class Proto {
        private final UnknownFieldSet.Builder fields = UnknownFieldSet.newBuilder();

        Proto numbers(int field, int... values) {
            for (int value : values) {
                fields.mergeField(field, Field.newBuilder().addVarint(value).build());
            }
            return this;
        }

        Proto bytes(int field, ByteString value) {
            fields.mergeField(
                    field, Field.newBuilder().addLengthDelimited(value).build());
            return this;
        }

        Proto text(int field, String value) {
            return bytes(field, ByteString.copyFromUtf8(value));
        }

        Proto message(int field, Proto value) {
            return bytes(field, value.fields.build().toByteString());
        }
    }
}
