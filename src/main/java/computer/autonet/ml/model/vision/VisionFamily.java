package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.FeatureCache;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/** The family {@code vision}: a frozen, pretrained ResNet or vision transformer with a trained head. */
public final class VisionFamily extends CpuFamily {
    public static final String NAME = "vision";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Pixels image
                && image.channels() == Backbone.CHANNELS
                && image.height() == image.width();
    }

    @Override
    public Design design(Request request) {
        if (request.pretrained().isEmpty() || request.loraRank() != 0) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "model vision needs a pretrained backbone, which stays frozen",
                    "name one with --model, and leave out --lora");
        }
        Path folder = request.pretrained().get();
        BackboneConfig config = BackboneConfig.read(folder);
        var checkpoint = new BackboneCheckpoint(folder, config);
        ExampleSchema schema = request.sample().schema();
        Map<String, byte[]> blobs = encode(schema, config.settings(), checkpoint::read);
        checkpoint.requireAllLayersRead();
        var frozen = new FrozenWeights(blobs);
        var uncentered = (VisionNetwork) network(schema, new ModelSettings(config.settings()), frozen);
        frozen.load();
        putCentering(blobs, uncentered.centeringBias(request.sample()));
        return assemble(request, config.settings(), penalty(request, 10, 0.1), blobs);
    }

    /** The frozen blobs, with a centring bias of zero. */
    private Map<String, byte[]> encode(
            ExampleSchema schema, Map<String, String> settings, BiFunction<String, int[], float[]> weights) {
        requireSupported(schema);
        Backbone backbone = Backbone.read(new ModelSettings(settings));
        LayerSizes sizes = VisionNetwork.requireFits(backbone, side(schema));
        Map<String, byte[]> blobs = FrozenWeights.encode(sizes.tensors(), weights);
        putCentering(blobs, new float[backbone.width()]);
        return blobs;
    }

    /** A blob of its own, so that projects with different data share the backbone's blobs. */
    private static void putCentering(Map<String, byte[]> blobs, float[] bias) {
        var tensor = new NamedTensor(VisionNetwork.CENTERING, new int[] {bias.length}, bias);
        blobs.put("centering.safetensors", Safetensors.write(List.of(tensor), Map.of()));
    }

    /** A model with seeded random frozen weights: it costs as much as a pretrained one and needs no download. */
    public Design withRandomWeights(SampleBackbone backbone, EncodedExamples sample) {
        var random = new SplittableRandom(1);
        Map<String, byte[]> blobs = encode(sample.schema(), backbone.settings(), (name, shape) -> {
            int inputs = Arrays.stream(shape).skip(1).reduce(1, Math::multiplyExact);
            double bound = name.endsWith(Layers.BIAS) ? 0.02 : Math.sqrt(3.0 / inputs);
            return FloatMatrix.uniform(shape[0], inputs, bound, random).values();
        });
        return assemble(RandomExamples.request(sample, 0), backbone.settings(), 0.001, blobs);
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(10, 3 * exampleCount / solvers, 32, 30, 500, 2_000);
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        return new VisionNetwork(
                Backbone.read(settings), side(schema), Objective.of(schema).outputs(), frozen);
    }

    private static int side(ExampleSchema schema) {
        return ((ExampleSchema.Pixels) schema.input()).width();
    }

    /** A ResNet adds only maxima and sums to the transformer's kernels. */
    @Override
    protected KnownAnswer knownAnswer() {
        EncodedExamples examples = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, 9, 9), new ExampleSchema.Classes(3)), 2, 1);
        return new KnownAnswer(
                withRandomWeights(SampleBackbone.TINY_TRANSFORMER, examples),
                examples,
                "aff65ebd08ba314eea201365f81100bf75564ef9e1b9b19de089d082875b351a");
    }

    @Override
    public boolean cachesEmbeddings(ModelManifest manifest) {
        return true;
    }

    @Override
    public OptionalLong cacheCapacity(ModelManifest manifest) {
        Backbone backbone = Backbone.read(new ModelSettings(manifest.settings()));
        return OptionalLong.of(FeatureCache.capacity(backbone.width()));
    }
}
