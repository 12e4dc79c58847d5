package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.OnnxFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A graph with known shapes, cost and memory, which runs on any back end (ONNX-03). It has three stages: constants,
 * computed once; features, which depend on the input but on no trainable tensor; and the trained rest.
 */
public final class CompiledGraph {
    private static final long MAX_ACTIVATIONS = 1 << 30;
    private static final long MICRO_BATCH_VALUES = 1 << 25;
    private static final int MAX_MICRO_BATCH = 128;

    /** Features are worth caching if each value took this many operations. */
    static final int MIN_COST_PER_FEATURE = 100;

    private final int examplesPerCall;
    private final List<GraphStep> inputs;
    private final Map<GraphStep, String> parameters;
    private final long packedValues;
    private final GraphStage trained;
    private final GraphStage features;
    private final GraphStage constants;
    private final long activations;
    private final Map<GraphStep, FloatMatrix> constantValues = new HashMap<>();

    CompiledGraph(
            int examplesPerCall,
            List<GraphStep> inputs,
            Map<GraphStep, String> parameters,
            GraphStep output,
            long packedValues) {
        this.examplesPerCall = examplesPerCall;
        this.inputs = inputs;
        this.parameters = parameters;
        this.packedValues = packedValues;
        this.trained = GraphStage.of(List.of(output), step -> step.trained);
        this.features = GraphStage.of(
                trained.sources().stream().filter(step -> step.batched).toList(), step -> step.batched);
        this.constants = GraphStage.of(
                Stream.concat(trained.sources().stream(), features.sources().stream())
                        .filter(GraphStep::isConstant)
                        .distinct()
                        .toList(),
                step -> true);
        this.activations = size(Stream.of(inputs, features.steps(), trained.steps())
                .flatMap(List::stream)
                .filter(step -> step.batched));
        OnnxFile.requireAtMost(activations, MAX_ACTIVATIONS, "activations per example");
    }

    private static long size(Stream<GraphStep> steps) {
        return steps.mapToLong(step -> step.size).sum();
    }

    /** 1, unless the graph works only with the batch size that it was exported with. */
    public int examplesPerCall() {
        return examplesPerCall;
    }

    /** Output values per example. */
    public int outputs() {
        return trained.results().get(0).size / examplesPerCall;
    }

    /** Multiply-adds of a forward pass; any other operation counts once per element. */
    public long costPerExample() {
        return Math.max(1, (features.cost() + trained.cost()) / examplesPerCall);
    }

    /** Multiply-adds of a training step whose features are not cached. The backward pass counts as two forward ones. */
    public long costPerStep(int batch) {
        return (features.cost() + 3 * trained.cost()) * ((batch + examplesPerCall - 1) / examplesPerCall);
    }

    /** Examples per pass. */
    public int microBatch() {
        return examplesPerCall
                * (int) Math.max(1, Math.min(MAX_MICRO_BATCH / examplesPerCall, MICRO_BATCH_VALUES / activations));
    }

    /** An upper estimate in bytes of the constants, the packed weights, and one pass with its gradients. */
    public long memory() {
        long shared = size(constants.steps().stream().filter(step -> step.cost > 0))
                + 2 * size(trained.steps().stream().filter(step -> !step.batched && step.cost > 0));
        return Float.BYTES * (shared + 2 * packedValues + 3 * activations * (microBatch() / examplesPerCall));
    }

    /** Whether an example's features depend on it alone, and cost much more to compute than to keep. */
    public boolean hasCacheableFeatures() {
        return examplesPerCall == 1 && features.cost() >= MIN_COST_PER_FEATURE * size(features.results().stream());
    }

    /** The features of each call, from one matrix per graph input with one row per call. */
    public <T> List<float[]> features(Ops<T> ops, List<FloatMatrix> values) {
        int calls = values.get(0).rows();
        Map<GraphStep, T> given = bindConstants(ops, features);
        for (int i = 0; i < inputs.size(); i++) {
            given.put(inputs.get(i), ops.constant(values.get(i)));
        }
        var rows = new float[calls][(int) size(features.results().stream())];
        int offset = 0;
        for (T result : features.run(ops, given, calls)) {
            float[] array = ops.values(result);
            int width = array.length / calls;
            for (int call = 0; call < calls; call++) {
                System.arraycopy(array, call * width, rows[call], offset, width);
            }
            offset += width;
        }
        return List.of(rows);
    }

    /** The outputs for the {@link #features} of some calls. */
    public <T> T forward(Ops<T> ops, Function<String, T> weights, List<float[]> rows) {
        Map<GraphStep, T> given = bindConstants(ops, trained);
        parameters.forEach((step, name) -> given.put(step, weights.apply(name)));
        int offset = 0;
        for (GraphStep step : features.results()) {
            FloatMatrix matrix = FloatMatrix.zeros(rows.size(), step.size);
            for (int call = 0; call < rows.size(); call++) {
                System.arraycopy(rows.get(call), offset, matrix.values(), call * step.size, step.size);
            }
            given.put(step, ops.constant(matrix));
            offset += step.size;
        }
        return trained.run(ops, given, rows.size()).get(0);
    }

    private <T> Map<GraphStep, T> bindConstants(Ops<T> ops, GraphStage stage) {
        if (constantValues.isEmpty()) {
            List<FloatMatrix> values = constants.evaluate();
            for (int i = 0; i < values.size(); i++) {
                constantValues.put(constants.results().get(i), values.get(i));
            }
        }
        Map<GraphStep, T> given = new HashMap<>();
        stage.sources().stream()
                .filter(GraphStep::isConstant)
                .forEach(step -> given.put(step, ops.constant(Objects.requireNonNull(constantValues.get(step)))));
        return given;
    }
}
