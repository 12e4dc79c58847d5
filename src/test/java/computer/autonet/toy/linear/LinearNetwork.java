package computer.autonet.toy.linear;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One linear layer on a table's one-hot encoded rows. */
final class LinearNetwork implements NeuralNetwork {
    private static final String LAYER = "linear";
    private static final int MICRO_BATCH = 128;

    private final ExampleSchema.Features features;
    private final int inputs;
    private final ParameterLayout layout = new ParameterLayout();

    LinearNetwork(ExampleSchema.Features features, int outputs) {
        this.features = features;
        this.inputs = features.categories().stream().reduce(features.numeric(), Integer::sum);
        layout.addLayer(LAYER, 0, outputs, inputs);
    }

    @Override
    public ParameterLayout layout() {
        return layout;
    }

    @Override
    public long costPerExample() {
        return layout.size();
    }

    @Override
    public List<int[]> microBatches(EncodedExamples examples, int[] indices) {
        return NeuralNetwork.split(indices, index -> 1, MICRO_BATCH);
    }

    @Override
    public <T> T forward(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        T rows = ops.constant(TableInputs.oneHot(features, inputs, examples, indices));
        return NeuralNetwork.linear(ops, parameters, LAYER, rows);
    }

    @Override
    public Optional<byte[]> toOnnx(Function<String, NamedTensor> parameters) {
        return Optional.empty();
    }
}
