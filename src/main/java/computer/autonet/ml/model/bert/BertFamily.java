package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.FeatureCache;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingException.Reason;
import computer.autonet.process.host.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/** The family {@code bert}: a pretrained text encoder with a trained head, frozen or adapted by LoRA. The head may read other columns too. */
public final class BertFamily extends CpuFamily {
    private static final String LORA_RANK = "lora_rank";
    private static final String TYPICAL_TOKENS = "typical_tokens";
    private static final int MAX_LORA_RANK = 256;

    @Override
    public String name() {
        return "bert";
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input().textPart().isPresent()
                && !(schema.target() instanceof ExampleSchema.NextToken)
                && !schema.hasRewards();
    }

    @Override
    public Design design(Request request) {
        requireSupported(request.sample().schema());
        var pretrained = Backbones.open(request.pretrained()
                .orElseThrow(() -> new TrainingException(
                        Reason.RECIPE_INVALID,
                        "text needs a pretrained encoder",
                        "name one with --model, such as sentence-transformers/all-MiniLM-L6-v2")));
        // A run that an earlier release started lacks this file, and must get the same manifest again.
        Pooling pooling = request.preprocessing().containsKey(SentenceModules.TEXT_CONFIG)
                ? SentenceModules.read(request.pretrained().orElseThrow()).pooling()
                : Pooling.MEAN;
        return design(request, pretrained, pooling, headPenalty(request));
    }

    private static boolean hasColumns(ExampleSchema schema) {
        return schema.input().featurePart().isPresent();
    }

    private static double headPenalty(Request request) {
        ExampleSchema schema = request.sample().schema();
        if (!hasColumns(schema)) {
            return penalty(request, 0.3, 0.01);
        }
        return schema.target() instanceof ExampleSchema.Regression
                ? penalty(request, 120, 0.5)
                : penalty(request, 18, 0.05);
    }

    private Design design(Request request, TextBackbone.Checkpoint pretrained, Pooling pooling, double penalty) {
        TextBackbone shape = pretrained.backbone();
        if (request.loraRank() < 0 || request.loraRank() > MAX_LORA_RANK) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "LoRA rank " + request.loraRank() + " is out of range",
                    "use 1 to " + MAX_LORA_RANK + ", or 0 to keep the encoder frozen");
        }
        EncodedExamples sample = request.sample();
        requireFits(shape, sample.schema().input().textPart().orElseThrow(), request.loraRank());
        Map<String, Object> settings = new HashMap<>(shape.toSettings());
        settings.putAll(pooling.toSettings());
        if (hasColumns(sample.schema())) {
            settings.putAll(JointHead.defaultSettings(sample.schema().target()));
        }
        settings.put(LORA_RANK, request.loraRank());
        settings.put(
                TYPICAL_TOKENS,
                IntStream.range(0, sample.count())
                                .mapToLong(i -> sample.tokens(i).length)
                                .sum()
                        / sample.count());
        return assemble(request, settings, penalty, pretrained.weights().get());
    }

    /** A model with seeded random frozen weights: it costs as much as a pretrained one and needs no download. */
    public Design withRandomWeights(EncoderShape shape, EncodedExamples sample, int loraRank) {
        var random = new SplittableRandom(1);
        TextBackbone.Checkpoint pretrained = shape.withWeights((name, dimensions) -> {
            int columns = dimensions[dimensions.length - 1];
            double bound = dimensions.length == 1 && name.endsWith(".weight") ? 1.5 : Math.sqrt(3.0 / columns);
            return FloatMatrix.uniform(dimensions.length == 1 ? 1 : dimensions[0], columns, bound, random)
                    .values();
        });
        return design(RandomExamples.request(sample, loraRank), pretrained, Pooling.MEAN, 0.01);
    }

    /** Opens a model with the quantization of its manifest (KERNEL-19). It is not for training. */
    public TrainableModel openForInference(SavedModel saved, EncoderCache cache, int threads) {
        KnownAnswer.requireOnce(this);
        TrainableModel model = build(
                Quantization.NONE.apply(saved.manifest()),
                saved.frozen(),
                threads,
                (network, frozen) -> cache.load(
                        ((BertNetwork) network).encoder().layers(),
                        frozen,
                        Quantization.of(saved.manifest()),
                        threads));
        model.validate(saved.parameters());
        return model;
    }

    /** Reads no blob that is produced on access. */
    @Override
    public TrainableModel outline(ModelManifest manifest, Map<String, byte[]> blobs) {
        return blobs instanceof LazyBlobs
                ? build(manifest, blobs, 1, (network, frozen) -> {})
                : open(manifest, blobs, 1);
    }

    @Override
    public boolean cachesEmbeddings(ModelManifest manifest) {
        return "0".equals(manifest.settings().get(LORA_RANK));
    }

    @Override
    public OptionalLong cacheCapacity(ModelManifest manifest) {
        if (!cachesEmbeddings(manifest)) {
            return OptionalLong.empty();
        }
        var settings = new ModelSettings(manifest.settings());
        int tokens = settings.integer(TYPICAL_TOKENS, 1, ExampleSchema.MAX_TOKENS);
        return OptionalLong.of(
                FeatureCache.capacity(tokens + Backbones.of(manifest).width()));
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        if (!cachesEmbeddings(manifest)) {
            return schedule(3, exampleCount / solvers, 16, 12, 500, 5_000);
        }
        return hasColumns(manifest.schema())
                ? schedule(6, 3 * exampleCount / solvers, 32, 150, 2_000, 7_000)
                : schedule(5, 3 * exampleCount / solvers, 32, 50, 2_000, 20_000);
    }

    /** Without LoRA the embeddings are cached, so a device's error would reach the CPU that is meant to confirm it. */
    @Override
    public Optional<DeviceFootprint> deviceFootprint(ModelManifest manifest) {
        requireSupported(manifest.schema());
        int loraRank = new ModelSettings(manifest.settings()).integer(LORA_RANK, 0, MAX_LORA_RANK);
        int length = manifest.schema().input().textPart().orElseThrow().maxLength();
        return loraRank == 0 || !(Backbones.of(manifest) instanceof EncoderShape)
                ? Optional.empty()
                : Optional.of(EncoderFootprint.of(manifest, length, loraRank));
    }

    @Override
    public IntToLongFunction costByLength(ModelManifest manifest) {
        TextBackbone shape = Backbones.of(manifest);
        return tokens -> shape.cost(tokens) + manifest.parameterCount();
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        ExampleSchema.Tokens tokens = schema.input().textPart().orElseThrow();
        TextBackbone shape = Backbones.read(settings, frozen.storedBytes());
        int loraRank = settings.integer(LORA_RANK, 0, MAX_LORA_RANK);
        requireFits(shape, tokens, loraRank);
        return new BertNetwork(
                new PooledEncoder(shape, frozen, loraRank, Pooling.read(settings)),
                schema.input()
                        .featurePart()
                        .<TextHead>map(features -> JointHead.read(features, settings))
                        .orElseGet(TextHead.Linear::new),
                settings.integer(TYPICAL_TOKENS, 1, tokens.maxLength()),
                Objective.of(schema).outputs());
    }

    /** Checks the texts against the encoder, and an estimate of the encoder's peak memory against the heap. */
    static void requireFits(TextBackbone shape, ExampleSchema.Tokens tokens, int loraRank) {
        if (tokens.vocabulary() > shape.vocabulary() || tokens.maxLength() > shape.positions()) {
            throw new TrainingException(
                    Reason.RECIPE_INVALID,
                    "the texts have up to " + tokens.maxLength() + " tokens from a vocabulary of " + tokens.vocabulary()
                            + ", but the encoder reads " + shape.positions() + " from " + shape.vocabulary(),
                    "use the tokenizer that belongs to this model");
        }
        if (loraRank == 0) {
            shape.requireRoomToRun(tokens.maxLength());
        } else {
            shape.requireRoom(tokens.maxLength(), loraRank);
        }
    }

    @Override
    protected KnownAnswer knownAnswer() {
        EncodedExamples examples = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(30, 7), new ExampleSchema.Classes(3)), 2, 1);
        return new KnownAnswer(
                withRandomWeights(new EncoderShape(2, 10, 2, 27, 30, 7, 1e-12f), examples, 2),
                examples,
                "870a485d4d0715fd321cff918ac81d9dc5906976b353afb1f42fe8db59115ac9");
    }
}
