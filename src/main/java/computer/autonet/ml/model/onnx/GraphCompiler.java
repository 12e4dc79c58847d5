package computer.autonet.ml.model.onnx;

import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.ml.weights.OnnxNode;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainingException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Translates the nodes of an ONNX file into steps, for one shape of the input (ONNX-02). */
public final class GraphCompiler {
    private final OnnxFile file;
    private final StepBuilder graph = new StepBuilder();
    private final Map<String, GraphValue> values = new HashMap<>();
    private final Map<String, NodeArguments> sequences = new HashMap<>();

    private GraphCompiler(OnnxFile file) {
        this.file = file;
    }

    /**
     * Compiles for one example per call, or for the declared batch size if the exporter built that into the graph.
     *
     * @param exampleShape the shape of every input, without the batch axis
     * @param output the name of the value to compute
     */
    public static CompiledGraph compile(OnnxFile file, int[] exampleShape, List<String> trainable, String output) {
        try {
            return new GraphCompiler(file).translate(1, exampleShape, trainable, output);
        } catch (TrainingException e) {
            int declared = file.inputs().get(0).shape()[0];
            if (declared <= 1) {
                throw e;
            }
            return new GraphCompiler(file).translate(declared, exampleShape, trainable, output);
        }
    }

    private CompiledGraph translate(int batch, int[] exampleShape, List<String> trainable, String output) {
        List<GraphStep> inputs = new ArrayList<>();
        for (OnnxFile.GraphInput input : file.inputs()) {
            define(
                    input.name(),
                    graph.input(ShapeOperators.join(new int[] {batch}, exampleShape))
                            .as(input.type()));
            inputs.add(value(input.name()).step());
        }
        Set<String> trained = Set.copyOf(trainable);
        file.initializers()
                .forEach((name, tensor) -> define(
                        name, trained.contains(name) ? graph.parameter(tensor.shape()) : graph.constant(tensor)));
        for (OnnxNode node : file.nodes()) {
            graph.enter(node.toString());
            List<GraphValue> results = lower(node);
            for (int i = 0; i < Math.min(results.size(), node.outputs().size()); i++) {
                define(node.outputs().get(i), results.get(i));
            }
        }
        graph.enter("its output");
        GraphValue result = graph.dense(value(output));
        boolean squeezed =
                batch == 1 && result.rank() < 2 && file.inputs().get(0).shape()[0] <= 1;
        graph.require(
                result.size() > 0 && (squeezed || (result.rank() > 0 && result.length(0) == batch)),
                "its first axis is not the batch",
                result);
        graph.require(result.step().batched, "it does not depend on the input");
        if (!result.step().trained) {
            throw OnnxFile.invalid("has no trainable tensor that affects its output", "name the weights with --train");
        }
        Map<GraphStep, String> parameters = new HashMap<>();
        trainable.forEach(name -> parameters.put(value(name).step(), name));
        return new CompiledGraph(batch, inputs, parameters, result.step(), graph.packedValues());
    }

    private List<GraphValue> lower(OnnxNode node) {
        var arguments = new NodeArguments(graph, node, file.opset(), this::value);
        List<GraphValue> results = switch (node.operator()) {
            case OnnxOperators.SPLIT_TO_SEQUENCE -> {
                node.outputs().forEach(name -> sequences.put(name, arguments.ignoring("axis", "keepdims")));
                yield List.of();
            }
            case OnnxOperators.SEQUENCE_AT ->
                List.of(ShapeOperators.partOfSplit(
                        graph,
                        node.inputs().stream()
                                .findFirst()
                                .map(sequences::get)
                                .orElseThrow(() -> graph.refusal("its input does not come from SplitToSequence")),
                        arguments.input(1)));
            default -> OnnxOperators.lower(node.operator(), graph, arguments);
        };
        arguments.requireAllRead();
        return results;
    }

    private void define(String name, GraphValue value) {
        if (values.put(name, value) != null) {
            throw OnnxFile.damaged("defines " + Safetensors.quote(name) + " twice");
        }
    }

    /** ONNX requires nodes in topological order, so a cycle shows as a value that is read too early. */
    private GraphValue value(String name) {
        GraphValue value = values.get(name);
        if (value != null) {
            return value;
        }
        int position = file.nodes().stream()
                .mapToInt(node -> node.outputs().indexOf(name))
                .max()
                .orElse(-1);
        throw graph.refusal(Safetensors.quote(name)
                + switch (position) {
                    case -1 -> " is not defined";
                    case 0 -> " is read before it is computed, so the graph has a cycle or is not sorted";
                    default -> " is an optional output, which is not supported";
                });
    }
}
