package computer.autonet.ml.model.onnx;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.FeatureCache;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.GraphReport;
import computer.autonet.port.training.ModelManifest;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The family {@code onnx}: a user's own graph. The frozen blobs are the parts of the file, with the initial weights (ONNX-04). */
public final class OnnxFamily extends CpuFamily {
    public static final String NAME = "onnx";
    private static final String TRAINABLE = "trainable";
    private static final String PADDING_ID = "padding_id";
    private static final int PART_BYTES = Float.BYTES * FrozenWeights.VALUES_PER_BLOB;

    /** Up to this size, the trainable part is taken to be a head or a small model, which need a high learning rate. */
    private static final int SMALL_MODEL = 200_000;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.target() instanceof ExampleSchema.Classes || schema.target() instanceof ExampleSchema.Regression;
    }

    @Override
    public Design design(Request request) {
        Path file = request.pretrained()
                .orElseThrow(() -> OnnxFile.invalid("is not named", "give its file, as in --model net.onnx"));
        return design(request, UserGraph.read(file, List.of()));
    }

    /** The model for a graph, which must fit the request's examples. */
    public Design design(Request request, UserGraph graph) {
        if (request.sample().schema().hasTags()) {
            throw OnnxFile.invalid("cannot learn tags", "use --model auto, trees, mlp or a text encoder");
        }
        requireSupported(request.sample().schema());
        Map<String, byte[]> parts = new TreeMap<>();
        graph.file()
                .split(PART_BYTES)
                .forEach(part -> parts.put(String.format(Locale.ROOT, "graph-%03d.part", parts.size() + 1), part));
        Map<String, Object> settings = new TreeMap<>();
        settings.put(TRAINABLE, TrainableTensors.encode(graph.file(), graph.trainable()));
        if (graph.paddingId() > 0) {
            settings.put(PADDING_ID, graph.paddingId());
        }
        return assemble(request, settings, 0, parts);
    }

    /** A model of exactly these examples, without preprocessing. */
    public Design design(EncodedExamples examples, byte[] graph, String... patterns) {
        return design(RandomExamples.request(examples, 0), UserGraph.of(graph, List.of(patterns)));
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return manifest.parameterCount() <= SMALL_MODEL
                ? schedule(6, 3 * exampleCount / solvers, GraphReport.DEFAULT_BATCH, 50, 2_000, 3_000)
                : schedule(4, exampleCount / solvers, GraphReport.DEFAULT_BATCH, 12, 500, 200);
    }

    /** A lower bound. The manifest does not say how large the features are, but only features that are small for their cost are cached. */
    @Override
    public OptionalLong cacheCapacity(ModelManifest manifest) {
        long values = manifest.costPerExample() / CompiledGraph.MIN_COST_PER_FEATURE;
        return OptionalLong.of(FeatureCache.capacity((int) Math.min(values, Integer.MAX_VALUE)));
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        List<byte[]> parts = frozen.takeBlobs();
        long size = parts.stream().mapToLong(part -> part.length).sum();
        UserGraph.requireRoom(size);
        ByteBuffer content = ByteBuffer.allocate((int) size);
        parts.forEach(content::put);
        OnnxFile file = OnnxFile.read(content.array(), OnnxOperators.names());
        int paddingId = settings.has(PADDING_ID) ? settings.integer(PADDING_ID, 1, ExampleSchema.MAX_VOCABULARY) : 0;
        return new OnnxNetwork(
                new UserGraph(file, TrainableTensors.decode(file, settings.text(TRAINABLE)), paddingId), schema);
    }

    @Override
    protected KnownAnswer knownAnswer() {
        EncodedExamples examples = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Pixels(3, 9, 9), new ExampleSchema.Classes(3)), 2, 1);
        return new KnownAnswer(
                design(examples, SampleGraphs.allKernels(9, 3)),
                examples,
                "61ccb15c5d0068d424ee45caa66afd2245eefb34c6307112ac9e0b02c7603a60");
    }
}
