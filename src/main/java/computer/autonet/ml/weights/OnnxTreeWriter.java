package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a sum of decision trees as a {@code TreeEnsembleRegressor} of {@code ai.onnx.ml}, between the {@code input} and {@code output}
 * of {@link OnnxWriter}. An input of 0 counts as missing. The nodes of a tree are numbered as they are added, from the root 0.
 */
public final class OnnxTreeWriter {
    private static final String DOMAIN = "ai.onnx.ml";
    private static final int DOMAIN_VERSION = 1;

    /** An attribute's type code, and the field that holds its values. */
    private enum ListType {
        FLOATS(6, 7),
        INTS(7, 8),
        STRINGS(8, 9);

        final int code;
        final int field;

        ListType(int code, int field) {
            this.code = code;
            this.field = field;
        }
    }

    private final List<ListAttribute> attributes = new ArrayList<>();
    private final ListAttribute treeIds = list("nodes_treeids", ListType.INTS);
    private final ListAttribute nodeIds = list("nodes_nodeids", ListType.INTS);
    private final ListAttribute modes = list("nodes_modes", ListType.STRINGS);
    private final ListAttribute features = list("nodes_featureids", ListType.INTS);
    private final ListAttribute thresholds = list("nodes_values", ListType.FLOATS);
    private final ListAttribute missingSides = list("nodes_missing_value_tracks_true", ListType.INTS);
    private final ListAttribute leftIds = list("nodes_truenodeids", ListType.INTS);
    private final ListAttribute rightIds = list("nodes_falsenodeids", ListType.INTS);
    private final ListAttribute leafTreeIds = list("target_treeids", ListType.INTS);
    private final ListAttribute leafIds = list("target_nodeids", ListType.INTS);
    private final ListAttribute leafOutputs = list("target_ids", ListType.INTS);
    private final ListAttribute leafValues = list("target_weights", ListType.FLOATS);
    private int tree;
    private int node;

    /** Adds a node that sends values up to {@code threshold} to the node {@code left}. */
    public void split(int feature, float threshold, boolean missingLeft, int left, int right) {
        add("BRANCH_LEQ", feature, threshold, missingLeft, left, right);
    }

    /** Adds a node that contributes {@code value} to one output. */
    public void leaf(int output, float value) {
        leafTreeIds.add(tree);
        leafIds.add(node);
        leafOutputs.add(output);
        leafValues.add(value);
        add("LEAF", 0, 0, false, 0, 0);
    }

    private void add(String mode, int feature, float threshold, boolean missingLeft, int left, int right) {
        treeIds.add(tree);
        nodeIds.add(node++);
        modes.add(mode);
        features.add(feature);
        thresholds.add(threshold);
        missingSides.add(missingLeft ? 1 : 0);
        leftIds.add(left);
        rightIds.add(right);
    }

    public void endTree() {
        tree++;
        node = 0;
    }

    /** Returns the file. An output without trees is 0. */
    public byte[] finish(int inputs, int outputs) {
        if (tree == 0) {
            // The operator needs at least one tree.
            leaf(0, 0);
        }
        ProtoBuilder ensemble = operator("TreeEnsembleRegressor", "output", "features")
                .text(7, DOMAIN)
                .message(5, OnnxWriter.integer("n_targets", outputs));
        attributes.forEach(attribute -> ensemble.bytes(5, attribute.build()));
        ProtoBuilder graph = new ProtoBuilder()
                .message(1, operator("Equal", "missing", "input", "zero"))
                .message(1, operator("Where", "features", "missing", "nan", "input"))
                .message(1, ensemble)
                .text(2, "model")
                .message(5, constant("zero", 0))
                .message(5, constant("nan", Float.NaN))
                .message(11, OnnxWriter.valueInfo("input", new int[] {inputs}))
                .message(12, OnnxWriter.valueInfo("output", new int[] {outputs}));
        return OnnxWriter.model(
                graph, OnnxWriter.OPSET, new ProtoBuilder().text(1, DOMAIN).numbers(2, DOMAIN_VERSION));
    }

    private static ProtoBuilder operator(String type, String output, String... inputs) {
        ProtoBuilder operator = new ProtoBuilder().text(2, output).text(4, type);
        Stream.of(inputs).forEach(input -> operator.text(1, input));
        return operator;
    }

    private static ProtoBuilder constant(String name, float value) {
        return OnnxWriter.initializer(new NamedTensor(name, new int[] {1}, new float[] {value}));
    }

    private ListAttribute list(String name, ListType type) {
        var attribute = new ListAttribute(name, type);
        attributes.add(attribute);
        return attribute;
    }

    /** An attribute that is encoded as it grows, because a model can have millions of nodes. Numbers are packed. */
    private static final class ListAttribute {
        private final String name;
        private final ListType type;
        private final ByteString.Output bytes = ByteString.newOutput();
        private final CodedOutputStream encoder = CodedOutputStream.newInstance(bytes);

        ListAttribute(String name, ListType type) {
            this.name = name;
            this.type = type;
        }

        void add(Object value) {
            try {
                switch (type) {
                    case FLOATS -> encoder.writeFloatNoTag((Float) value);
                    case INTS -> encoder.writeInt32NoTag((Integer) value);
                    case STRINGS -> encoder.writeString(type.field, (String) value);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        ByteString build() {
            try {
                encoder.flush();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            ProtoBuilder header = new ProtoBuilder().text(1, name).numbers(20, type.code);
            return type == ListType.STRINGS
                    ? header.build().concat(bytes.toByteString())
                    : header.bytes(type.field, bytes.toByteString()).build();
        }
    }
}
