package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.ReproducibleFamily;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily.Hyperparameters;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** The family {@code llama}: a pretrained decoder-only language model, adapted by LoRA (docs/spec/language.md). */
public final class LlamaFamily extends ReproducibleFamily {
    public static final String NAME = "llama";

    /** LoRA's alpha divided by its rank. */
    public static final int LORA_SCALE = 2;

    private static final String TYPICAL_TOKENS = "typical_tokens";
    private static final int STEP_TOKENS = 128;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Tokens
                && schema.target() instanceof ExampleSchema.NextToken
                && !schema.hasPreferences();
    }

    @Override
    public Design design(Request request) {
        var checkpoint = new DecoderCheckpoint(request.pretrained()
                .orElseThrow(() -> new TrainingException(
                        TrainingException.Reason.RECIPE_INVALID,
                        "a language model needs pretrained weights",
                        "name them with --model")));
        return design(request, checkpoint.shape(), checkpoint);
    }

    /** Refuses a model that does not fit before it reads any weight. */
    Design design(Request request, DecoderShape shape, TensorSource weights) {
        LoraAdapter lora = LoraAdapter.choose(shape, request.loraRank(), request.loraTargets());
        int maxLength = maxLength(request.sample().schema(), shape);
        new DecoderMemory(shape, lora, DecoderBlobs.matrixBytes(shape, weights)).requireTraining(maxLength);
        return describe(request, shape, lora, DecoderBlobs.encode(shape, weights));
    }

    /** The same design for {@link #openForGeneration}: it needs only the memory of generation, and takes the hashes from the user's cache. */
    public Design designForGeneration(Request request, Quantization planned) {
        var checkpoint = new DecoderCheckpoint(request.pretrained().orElseThrow());
        DecoderShape shape = checkpoint.shape();
        LoraAdapter lora = LoraAdapter.choose(shape, request.loraRank(), request.loraTargets());
        new DecoderMemory(shape, lora, DecoderBlobs.matrixBytes(shape, checkpoint))
                .requireGeneration(planned, Runtime.getRuntime().maxMemory());
        return describe(
                request, shape, lora, WeightCache.ofUser(BlobOrigin.LOCAL).blobs(checkpoint));
    }

    private static Design describe(Request request, DecoderShape shape, LoraAdapter lora, DecoderBlobs blobs) {
        EncodedExamples sample = request.sample();
        int parameters = lora.layout().size();
        int typical = IntStream.range(0, sample.count())
                        .map(i -> sample.tokens(i).length)
                        .sum()
                / sample.count();
        Map<String, String> settings = new TreeMap<>(shape.toSettings());
        settings.putAll(lora.toSettings());
        settings.put(TYPICAL_TOKENS, Integer.toString(typical));
        return new Design(
                new ModelManifest(
                        NAME,
                        sample.schema(),
                        settings,
                        blobs.references(),
                        request.preprocessing(),
                        parameters,
                        cost(shape, parameters, typical)),
                blobs.contents());
    }

    /** A model with seeded random BF16 weights: it costs as much as a pretrained one and needs no download. */
    public Design withRandomWeights(DecoderShape shape, EncodedExamples sample, int loraRank) {
        return design(RandomExamples.request(sample, loraRank), shape, new RandomTensors(shape));
    }

    /** Steps are small, because averaging removes much of their noise. The run is short, so that it ends within minutes on a laptop. */
    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        int typical = new ModelSettings(manifest.settings()).integer(TYPICAL_TOKENS, 2, ExampleSchema.MAX_TOKENS);
        return new Hyperparameters(3, 24, Math.max(1, Math.min(8, STEP_TOKENS / typical)), 4_000, 1);
    }

    /** The default run is too short for outer momentum. */
    @Override
    public Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        Hyperparameters plain = defaults(manifest, exampleCount, solvers);
        return solvers == 1 ? plain : plain.withEightBitUpdates();
    }

    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    /** One solver reaches the loss of three averaged ones in two thirds of their steps. Its steps are noisier, so the rate is lower. */
    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return new Hyperparameters(
                4, 36, defaults(manifest, exampleCount, solvers).batch(), 3_000, 1);
    }

    @Override
    public Optional<DeviceFootprint> deviceFootprint(ModelManifest manifest) {
        return DecoderFootprint.of(manifest);
    }

    @Override
    public Hyperparameters forSchedule(Hyperparameters planned, int solvers) {
        return LongRunDefaults.adapt(planned, solvers);
    }

    @Override
    public IntToLongFunction costByLength(ModelManifest manifest) {
        DecoderShape shape = DecoderShape.of(manifest);
        return tokens -> cost(shape, manifest.parameterCount(), tokens);
    }

    private static long cost(DecoderShape shape, int parameters, int tokens) {
        return shape.cost(tokens) + (long) tokens * parameters;
    }

    @Override
    protected LlamaModel build(ModelManifest manifest, Map<String, byte[]> blobs, int threads) {
        LlamaModel outline = unloaded(manifest, blobs);
        DecoderShape shape = outline.shape();
        var memory = new DecoderMemory(shape, outline.lora(), BlobRef.totalSize(manifest.frozen()));
        memory.requireTraining(maxLength(manifest.schema(), shape));
        return loaded(outline, outline.frozen(), memory, threads);
    }

    /** Like {@link SavedModel#open}, with cached weights that the manifest may call quantized or packed. The result is not for training. */
    public TrainableModel openForGeneration(SavedModel model, BlobOrigin origin, int threads) {
        KnownAnswer.requireOnce(this);
        LlamaModel outline = unloaded(PackedForm.unmark(model.manifest()), model.frozen());
        outline.validate(model.parameters());
        DecoderMemory memory = requireRoom(model.manifest(), outline);
        return loaded(
                outline,
                DecoderWeights.open(key(model.manifest()), model.frozen(), WeightCache.ofUser(origin), threads),
                memory,
                threads);
    }

    /** Makes the checks of {@link #openForGeneration} that need no blob. */
    public void requireRoomForGeneration(ModelManifest manifest) {
        var unused = requireRoom(manifest, unloaded(PackedForm.unmark(manifest), Map.of()));
    }

    private static DecoderMemory requireRoom(ModelManifest manifest, LlamaModel outline) {
        Quantization quantization = Quantization.of(manifest);
        var memory = new DecoderMemory(outline.shape(), outline.lora(), BlobRef.totalSize(manifest.frozen()));
        long heap = Runtime.getRuntime().maxMemory();
        if (!PackedForm.isPacked(manifest) && !PackedBlobs.arePacked(manifest.frozen())) {
            memory.requireGeneration(quantization, heap);
        } else if (PackedForm.isPacked(manifest) && quantization != Quantization.NONE) {
            PackedBlobs.requireSizes(PackedTensor.of(outline.shape(), quantization), manifest.frozen());
            memory.requirePacked(quantization, heap);
        } else {
            throw ModelSettings.invalid("packed weights need the settings packed and quantize");
        }
        return memory;
    }

    /** Quantizes the weights of a manifest that names a quantization and is not packed yet, and returns their packed blobs. */
    public Design pack(SavedModel model, BlobOrigin origin, int threads) {
        requireRoomForGeneration(model.manifest());
        WeightCache cache = WeightCache.ofUser(origin);
        DecoderWeights.Key key = key(model.manifest());
        DecoderWeights weights = DecoderWeights.open(key, model.frozen(), cache, threads);
        DecoderBlobs blobs = cache.packedBlobs(key, weights);
        ModelManifest packed = PackedForm.mark(model.manifest())
                .withFiles(blobs.references(), model.manifest().preprocessing());
        weights.shareAs(key(packed));
        return new Design(packed, blobs.contents());
    }

    private static DecoderWeights.Key key(ModelManifest manifest) {
        return new DecoderWeights.Key(DecoderShape.of(manifest), manifest.frozen(), Quantization.of(manifest));
    }

    private static LlamaModel loaded(LlamaModel outline, DecoderWeights weights, DecoderMemory memory, int threads) {
        return new LlamaModel(
                outline.shape(),
                () -> weights,
                outline.lora(),
                outline.layout(),
                rows -> memory.recomputedLayers(rows, Runtime.getRuntime().maxMemory()),
                Backend.cpu(threads));
    }

    /** Checks the manifest, and reads no blob. */
    @Override
    public TrainableModel outline(ModelManifest manifest, Map<String, byte[]> blobs) {
        return unloaded(manifest, blobs);
    }

    private LlamaModel unloaded(ModelManifest manifest, Map<String, byte[]> blobs) {
        var settings = new ModelSettings(manifest.settings());
        DecoderShape shape = DecoderShape.read(settings);
        int maxLength = maxLength(manifest.schema(), shape);
        LoraAdapter lora = LoraAdapter.read(shape, settings);
        ParameterLayout layout = lora.layout();
        long cost = cost(shape, layout.size(), settings.integer(TYPICAL_TOKENS, 2, maxLength));
        settings.requireAllRead();
        if (layout.size() != manifest.parameterCount() || cost != manifest.costPerExample()) {
            throw ModelSettings.invalid("manifest must declare " + layout.size() + " parameters and a cost of " + cost);
        }
        return new LlamaModel(
                shape,
                () -> DecoderWeights.open(shape, manifest.frozen(), blobs),
                lora,
                layout,
                rows -> 0,
                Backend.cpu(1));
    }

    private int maxLength(ExampleSchema schema, DecoderShape shape) {
        if (supports(schema)
                && schema.input() instanceof ExampleSchema.Tokens tokens
                && tokens.vocabulary() <= shape.vocabulary()
                && tokens.maxLength() <= shape.positions()) {
            return tokens.maxLength();
        }
        throw ModelSettings.invalid("examples (" + schema + ") do not fit its vocabulary and context");
    }

    @Override
    protected KnownAnswer knownAnswer() {
        return knownAnswer(
                new DecoderShape(2, 10, 4, 2, 4, 27, 30, 7, 1e-5f, true, true),
                "0aaa8668aee0d05d53eac82b9f947ad5aa0570aba01805c8b01ff62eb2cb33b7");
    }

    @Override
    protected List<KnownAnswer> knownAnswersOfVariants() {
        return List.of(knownAnswer(
                new DecoderShape(1, 8, 2, 2, 4, 19, 30, 7, 1e-5f, true, true, Architecture.GPT2, 0),
                "ef9b740d87f5638566cd610419bddf7a9e49b320b0c0567a8dae683710826c95"));
    }

    private KnownAnswer knownAnswer(DecoderShape shape, String expected) {
        EncodedExamples examples = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(30, 7), new ExampleSchema.NextToken()), 2, 1);
        return new KnownAnswer(withRandomWeights(shape, examples, 2), examples, expected);
    }
}
