package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.FeatureCache;
import computer.autonet.ml.model.FeatureSource;
import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.TrainingException;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A linear head on the cached features of a frozen backbone (VISION-01, VISION-04, VISION-05). */
final class VisionNetwork implements NeuralNetwork, FrozenEncoder {
    /** The frozen bias of the features' layer normalization. */
    static final String CENTERING = "centering.bias";

    /** The mean of this many images has an error of about a sixth of the features' spread. */
    private static final int CENTERING_IMAGES = 32;

    private static final String HEAD = "head";
    private static final float EPSILON = 1e-6f;
    private static final int MICRO_BATCH = 128;

    /** Small images share a pass, so that the weights are read from memory less often. */
    private static final int PIXELS_PER_PASS = 224 * 224;

    private final Backbone backbone;
    private final int side;
    private final int outputs;
    private final int imagesPerPass;
    private final LayerSizes sizes;
    private final FrozenWeights frozen;
    private final BackboneWeights weights;
    private final FloatMatrix ones;
    private final ParameterLayout layout = new ParameterLayout();
    private volatile FeatureSource supplied = FeatureSource.NONE;
    private final FeatureCache cache = new FeatureCache();

    VisionNetwork(Backbone backbone, int side, int outputs, FrozenWeights frozen) {
        this.backbone = backbone;
        this.side = side;
        this.outputs = outputs;
        this.imagesPerPass = imagesPerPass(side);
        this.sizes = requireFits(backbone, side);
        this.frozen = frozen;
        this.weights = new BackboneWeights(frozen);
        this.ones = FloatMatrix.zeros(1, backbone.width());
        Arrays.fill(ones.values(), 1);
        frozen.declareStored(sizes.tensors());
        frozen.declareStored(Map.of(CENTERING, new int[] {backbone.width()}));
        layout.addLayer(HEAD, 0, outputs, backbone.width());
    }

    static int imagesPerPass(int side) {
        return Math.max(1, Math.min(MICRO_BATCH, PIXELS_PER_PASS / (side * side)));
    }

    /** Checks the images against the backbone, and the backbone against the heap. */
    static LayerSizes requireFits(Backbone backbone, int side) {
        if (side < backbone.patchSide()) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "images of " + side + " pixels are smaller than the model's patches",
                    "give --image-size a multiple of " + backbone.patchSide());
        }
        var sizes = new LayerSizes(backbone, side);
        MemoryAllowance.require("the image model", sizes.memory(imagesPerPass(side)));
        return sizes;
    }

    @Override
    public ParameterLayout layout() {
        return layout;
    }

    @Override
    public long costPerExample() {
        return sizes.cost() + layout.size();
    }

    @Override
    public List<int[]> microBatches(EncodedExamples examples, int[] indices) {
        return NeuralNetwork.split(indices, index -> 1, MICRO_BATCH);
    }

    @Override
    public <T> T forward(Ops<T> ops, Function<String, T> parameters, EncodedExamples examples, int[] indices) {
        return NeuralNetwork.linear(ops, parameters, HEAD, standardized(ops, examples, indices));
    }

    /**
     * The bias that centres the head's inputs, given a current bias of zero. Similar images share most of their features. Without
     * centring, each solver fits that shared part to its shard's class frequencies, and the average can predict only one class.
     */
    float[] centeringBias(EncodedExamples sample) {
        int count = Math.min(CENTERING_IMAGES, sample.count());
        int[] indices = new int[count];
        Arrays.setAll(indices, i -> (int) ((long) i * sample.count() / count));
        float[] values = Backend.cpu(1).infer(ops -> standardizedValues(ops, sample, indices));
        float[] bias = new float[backbone.width()];
        for (int i = 0; i < values.length; i++) {
            bias[i % bias.length] -= values[i] / count;
        }
        return bias;
    }

    private <T> float[] standardizedValues(Ops<T> ops, EncodedExamples examples, int[] indices) {
        return ops.values(standardized(ops, examples, indices));
    }

    /** Standardizing each image's features lets one learning rate suit all backbones. */
    private <T> T standardized(Ops<T> ops, EncodedExamples examples, int[] indices) {
        FloatMatrix features = FloatMatrix.zeros(indices.length, backbone.width());
        cache.get(
                        ops,
                        examples,
                        indices,
                        uncached -> supplied.orCompute(examples, uncached, missing -> features(ops, examples, missing)))
                .forEach(FloatBuffer.wrap(features.values())::put);
        return ops.layerNorm(ops.constant(features), ops.constant(ones), ops.constant(weights.row(CENTERING)), EPSILON);
    }

    @Override
    public void use(FeatureSource source) {
        supplied = source;
    }

    @Override
    public boolean isFrozen() {
        return true;
    }

    @Override
    public List<float[]> features(Backend backend, EncodedExamples examples) {
        return backend.infer(ops ->
                features(ops, examples, IntStream.range(0, examples.count()).toArray()));
    }

    List<float[]> features(Ops<?> ops, EncodedExamples examples, int[] indices) {
        List<float[]> rows = new ArrayList<>();
        for (int[] part : NeuralNetwork.split(indices, index -> 1, imagesPerPass)) {
            float[] values = pass(ops, examples, part);
            for (int start = 0; start < values.length; start += backbone.width()) {
                rows.add(Arrays.copyOfRange(values, start, start + backbone.width()));
            }
        }
        return rows;
    }

    private <T> float[] pass(Ops<T> ops, EncodedExamples examples, int[] indices) {
        return ops.evaluate(() -> backbone.features(
                new ComputedLayers<>(ops, weights, indices.length), ops.constant(images(examples, indices)), side));
    }

    /** One row for each of these images. */
    static FloatMatrix images(EncodedExamples examples, int[] indices) {
        FloatMatrix images =
                FloatMatrix.zeros(indices.length, examples.schema().input().maxBytes());
        for (int i = 0; i < indices.length; i++) {
            examples.copyImage(indices[i], images.values(), i * images.columns());
        }
        return images;
    }

    @Override
    public Optional<byte[]> toOnnx(Function<String, NamedTensor> parameters) {
        var graph = new OnnxGraphBuilder();
        sizes.tensors().forEach((name, shape) -> graph.stored(name, frozen.stored(name), shape));
        for (ParameterLayout.Slot slot : layout.slots()) {
            graph.stored(
                    slot.name(), StoredTensor.of(parameters.apply(slot.name()).values()), slot.shape());
        }
        var layers = new OnnxLayers(graph);
        int width = backbone.width();
        String features = backbone.features(layers, graph.input("input", Backbone.CHANNELS, side, side), side);
        String standardized = graph.node(
                "LayerNormalization",
                Map.of("epsilon", EPSILON),
                features,
                graph.stored("ones", StoredTensor.of(ones.values()), width),
                graph.stored(CENTERING, frozen.stored(CENTERING), width));
        graph.output("output", layers.linear(HEAD, standardized, width, outputs), outputs);
        graph.output("features", features, width);
        return Optional.of(graph.finish());
    }
}
