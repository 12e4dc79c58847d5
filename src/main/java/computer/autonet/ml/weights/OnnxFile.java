package computer.autonet.ml.weights;

import com.google.protobuf.ByteString;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Reads an untrusted ONNX model, and writes it again with other weights (ONNX-01). Field numbers are those of onnx.proto. */
public final class OnnxFile {
    public static final int MAX_BYTES = 1 << 30;
    private static final int MAX_NODES = 20_000;
    private static final int MAX_INITIALIZERS = 8_192;
    private static final int MIN_OPSET = 11;
    private static final int MAX_OPSET = 23;

    /** An input of the graph; a dynamic dimension is 0. */
    public record GraphInput(String name, OnnxTensor.ElementType type, int[] shape) {}

    private final byte[] content;
    private final ProtoFields model;
    private final ProtoFields graph;
    private final int opset;
    private final String output;
    private final List<GraphInput> inputs = new ArrayList<>();
    private final List<OnnxNode> nodes = new ArrayList<>();
    private final Map<String, OnnxTensor> initializers = new LinkedHashMap<>();
    private final Map<String, ProtoFields> definitions = new HashMap<>();

    /** Parses a model that uses only the given operators; throws RECIPE_INVALID otherwise. */
    public static OnnxFile read(byte[] content, Set<String> operators) {
        Optional<FileFormat> format = FileFormat.of(content);
        if (format.equals(Optional.of(FileFormat.ZIP)) || (content.length > 0 && content[0] == (byte) 0x80)) {
            throw invalid(
                    "is a zip archive or a pickle, as torch.save and TorchScript write; those are code and are never run",
                    "export the model with torch.onnx.export");
        }
        if (format.isPresent()) {
            throw invalid("is " + format.get().description(), "give the .onnx file itself");
        }
        try {
            return new OnnxFile(content, operators);
        } catch (IOException e) {
            throw damaged("is damaged or not in the ONNX format");
        }
    }

    private OnnxFile(byte[] content, Set<String> operators) throws IOException {
        this.content = content;
        this.model = new ProtoFields(content);
        this.graph = model.message(7);
        List<ProtoFields> encodedNodes = graph.messages(1);
        if (encodedNodes.isEmpty()) {
            throw new IOException("no graph");
        }
        requireAtMost(encodedNodes.size(), MAX_NODES, "nodes");
        for (ProtoFields node : encodedNodes) {
            if (!node.isTruncated() && !operators.contains(OnnxNode.operator(node))) {
                throw invalid(
                        "uses the unsupported operator " + Safetensors.quote(OnnxNode.operator(node)) + " in node "
                                + Safetensors.quote(node.text(3)),
                        "replace that layer; docs/models/onnx.md lists the supported operators");
            }
        }
        for (ProtoFields tensor : graph.messages(5)) {
            define(tensor.text(8), OnnxTensor.read(tensor), tensor);
        }
        if (model.isTruncated()) {
            throw damaged("is truncated");
        }
        this.opset = readOpset(model);
        for (ProtoFields node : encodedNodes) {
            addNode(node);
        }
        requireAtMost(initializers.values().stream().mapToLong(OnnxTensor::size).sum(), OnnxTensor.MAX_SIZE, "weights");
        for (ProtoFields input : graph.messages(11)) {
            if (!initializers.containsKey(input.text(1))) {
                inputs.add(readInput(input));
            }
        }
        if (inputs.isEmpty() || !graph.has(12)) {
            throw damaged("has no input or no output");
        }
        this.output = graph.messages(12).get(0).text(1);
    }

    /** PyTorch stores equal parameters once, and restores the other names with Identity nodes. They must train separately. */
    private void addNode(ProtoFields encoded) throws IOException {
        OnnxNode node = OnnxNode.read(encoded);
        OnnxTensor original = node.operator().equals("Identity")
                        && node.inputs().size() == 1
                        && node.outputs().size() == 1
                ? initializers.get(node.inputs().get(0))
                : null;
        if (original != null && original.type() == OnnxTensor.ElementType.FLOAT) {
            define(node.outputs().get(0), original, encoded);
        } else {
            nodes.add(node);
        }
    }

    private void define(String name, OnnxTensor tensor, ProtoFields definition) {
        if (initializers.put(name, tensor) != null) {
            throw damaged("defines " + Safetensors.quote(name) + " twice");
        }
        definitions.put(name, definition);
        requireAtMost(initializers.size(), MAX_INITIALIZERS, "initializers");
    }

    private static int readOpset(ProtoFields model) throws IOException {
        long version = 0;
        for (ProtoFields entry : model.messages(8)) {
            version = isDefaultDomain(entry.text(1)) ? entry.integer(2) : version;
        }
        if (version < MIN_OPSET || version > MAX_OPSET) {
            throw invalid(
                    "has opset " + version, "export with an opset_version from " + MIN_OPSET + " to " + MAX_OPSET);
        }
        return (int) version;
    }

    private static GraphInput readInput(ProtoFields input) throws IOException {
        String label = "input " + Safetensors.quote(input.text(1));
        ProtoFields type = input.message(2).message(1);
        LongStream.Builder shape = LongStream.builder();
        for (ProtoFields dimension : type.message(2).messages(1)) {
            shape.add(Math.max(0, dimension.integer(1)));
        }
        return new GraphInput(
                input.text(1),
                OnnxTensor.ElementType.of(type.integer(1), label),
                OnnxTensor.checkedShape(shape.build().toArray(), label));
    }

    static boolean isDefaultDomain(String domain) {
        return domain.isEmpty() || domain.equals("ai.onnx");
    }

    public int opset() {
        return opset;
    }

    public int byteCount() {
        return content.length;
    }

    public List<GraphInput> inputs() {
        return Collections.unmodifiableList(inputs);
    }

    /** The name of the first output. */
    public String output() {
        return output;
    }

    public List<OnnxNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** In the order of the file. Several names may share one tensor. */
    public Map<String, OnnxTensor> initializers() {
        return Collections.unmodifiableMap(initializers);
    }

    /** The file in parts of at most {@code limit} bytes, cut between tensors wherever one ends within the limit. */
    public List<byte[]> split(int limit) {
        var borders = new TreeSet<>(List.of(0, content.length));
        definitions.values().forEach(definition -> borders.add(definition.end()));
        List<byte[]> parts = new ArrayList<>();
        int start = 0;
        while (start < content.length) {
            int border = Objects.requireNonNull(borders.floor(start + limit));
            int end = border > start ? border : start + limit;
            parts.add(Arrays.copyOfRange(content, start, end));
            start = end;
        }
        return parts;
    }

    /** The same file with new values for some initializers. Names that shared a changed tensor each get their own. */
    public byte[] withWeights(Map<String, float[]> weights) {
        Set<String> changed = weights.keySet().stream()
                .map(name -> Objects.requireNonNull(initializers.get(name)).name())
                .collect(Collectors.toSet());
        Map<ProtoFields, ByteString> replacements = new HashMap<>();
        initializers.forEach((name, tensor) -> {
            if (changed.contains(tensor.name())) {
                var updated = new NamedTensor(
                        name, tensor.shape(), Objects.requireNonNullElseGet(weights.get(name), tensor::values));
                replacements.put(
                        definitions.get(name),
                        new ProtoBuilder()
                                .message(5, OnnxWriter.initializer(updated))
                                .build());
            }
        });
        return model.replacing(Map.of(
                        graph,
                        new ProtoBuilder()
                                .bytes(7, graph.replacing(replacements))
                                .build()))
                .toByteArray();
    }

    /** Refuses a model with more than {@code limit} of {@code what}. */
    public static void requireAtMost(long count, long limit, String what) {
        if (count > limit) {
            throw invalid(
                    String.format(Locale.ROOT, "has %,d %s, and the limit is %,d", count, what, limit),
                    "use a smaller model or input");
        }
    }

    /** The refusal of a model; {@code problem} continues the words "the ONNX model". */
    public static TrainingException invalid(String problem, String remedy) {
        return new TrainingException(TrainingException.Reason.RECIPE_INVALID, "the ONNX model " + problem, remedy);
    }

    public static TrainingException damaged(String problem) {
        return invalid(problem, "export or download it again");
    }
}
