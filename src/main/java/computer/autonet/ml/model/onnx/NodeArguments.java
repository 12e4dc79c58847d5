package computer.autonet.ml.model.onnx;

import computer.autonet.ml.weights.OnnxNode;
import computer.autonet.ml.weights.OnnxTensor;
import computer.autonet.ml.weights.Safetensors;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The inputs and attributes of the node being compiled. An attribute that its operator does not read is refused. */
final class NodeArguments {
    private static final int MAX_LIST_LENGTH = 1_024;

    private final StepBuilder graph;
    private final OnnxNode node;
    private final int opset;
    private final Function<String, GraphValue> values;
    private final Set<String> unread = new TreeSet<>();

    NodeArguments(StepBuilder graph, OnnxNode node, int opset, Function<String, GraphValue> values) {
        this.graph = graph;
        this.node = node;
        this.opset = opset;
        this.values = values;
        unread.addAll(node.numbers().keySet());
        unread.addAll(node.texts().keySet());
    }

    int opset() {
        return opset;
    }

    int outputCount() {
        return node.outputs().size();
    }

    Optional<GraphValue> optional(int index) {
        return index < node.inputs().size()
                ? Optional.of(node.inputs().get(index))
                        .filter(name -> !name.isEmpty())
                        .map(values)
                : Optional.empty();
    }

    GraphValue input(int index) {
        return optional(index).orElseThrow(() -> graph.refusal("input " + index + " is missing"));
    }

    /** An input that is not empty and has a rank within the range. */
    GraphValue input(int index, int minRank, int maxRank) {
        GraphValue x = input(index);
        graph.require(
                x.rank() >= minRank && x.rank() <= maxRank && x.size() > 0,
                "input " + index + " has an unsupported shape",
                x);
        return x;
    }

    /** All inputs; at least one. */
    List<GraphValue> inputs() {
        return IntStream.range(0, Math.max(1, node.inputs().size()))
                .mapToObj(this::input)
                .toList();
    }

    Optional<OnnxTensor> tensor(String name) {
        return read(node.numbers(), name);
    }

    private <V> Optional<V> read(Map<String, V> attributes, String name) {
        if (attributes.containsKey(name)) {
            unread.remove(name);
        }
        return Optional.ofNullable(attributes.get(name));
    }

    float number(String name, float fallback) {
        Optional<OnnxTensor> value = tensor(name);
        graph.require(value.isEmpty() || value.get().size() == 1, name + " is not one number");
        return value.map(tensor -> tensor.get(0)).orElse(fallback);
    }

    int integer(String name, int fallback) {
        return (int) number(name, (float) fallback);
    }

    boolean flag(String name) {
        return integer(name, 0) != 0;
    }

    /** One of the supported values of a string attribute; the first is the default. */
    String choice(String name, String... supported) {
        String value = read(node.texts(), name).orElse(supported[0]);
        graph.require(List.of(supported).contains(value), name + " has an unsupported value", Safetensors.quote(value));
        return value;
    }

    Optional<int[]> list(String name) {
        return tensor(name).map(graph::constant).map(this::toIntegers);
    }

    /** A list that is an attribute in older opsets and a constant input in newer ones. */
    Optional<int[]> list(String name, int index) {
        return list(name).or(() -> optional(index).map(this::toIntegers));
    }

    /** A constant input. Values beyond the range of int, which stand for "to the end", saturate. */
    int[] integers(int index) {
        return toIntegers(input(index));
    }

    private int[] toIntegers(GraphValue x) {
        graph.require(x.size() <= MAX_LIST_LENGTH, "a list is too long", x);
        float[] list = graph.evaluate(x);
        return IntStream.range(0, list.length).map(i -> (int) list[i]).toArray();
    }

    /** The attribute {@code axis} of the first input. */
    int axis(int fallback) {
        return axes(input(0).rank(), integer("axis", fallback))[0];
    }

    /** Checks distinct axes, and resolves negative ones. */
    int[] axes(int rank, int... given) {
        int[] axes = Arrays.stream(given)
                .map(axis -> axis < 0 ? axis + rank : axis)
                .filter(axis -> axis >= 0 && axis < rank)
                .distinct()
                .toArray();
        graph.require(axes.length == given.length, "invalid axes for rank " + rank, (Object) given);
        return axes;
    }

    /** Accepts attributes that do not affect the result. */
    NodeArguments ignoring(String... names) {
        Stream.of(names).forEach(unread::remove);
        return this;
    }

    void requireAllRead() {
        graph.require(unread.isEmpty(), "unsupported attribute", Safetensors.quote(String.join(", ", unread)));
    }
}
