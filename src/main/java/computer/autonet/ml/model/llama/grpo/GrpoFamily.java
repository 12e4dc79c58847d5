package computer.autonet.ml.model.llama.grpo;

import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.ReproducibleFamily;
import computer.autonet.ml.model.llama.DecoderMemory;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.LoraAdapter;
import computer.autonet.ml.model.llama.TreeDecoder;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.environment.EnvironmentRuntime;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.Parameters;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The family {@code llama-grpo}: a model of the family {@code llama} that learns from an environment's rewards (docs/spec/self-play.md).
 * Its manifest is that model's, with more settings and blobs (GRPO-03).
 */
public final class GrpoFamily extends ReproducibleFamily {
    public static final String NAME = "llama-grpo";

    private static final String MODULE = "environment.wasm";
    private static final String SCRIPT = "environment.lua";
    private static final String TOKENS = "tokens.bin";
    private static final Set<String> OWN_BLOBS = Set.of(MODULE, SCRIPT, TOKENS);
    private static final String BASE_TOKENS = "grpo_base_tokens";
    private static final String BASE_COST = "grpo_base_cost";

    /** The speed that participants assume when they turn a cost into time. */
    private static final long MULTIPLY_ADDS_PER_MILLI = 5_000_000;

    private static final int SHORT_ANSWER_TOKENS = 4;

    private final LlamaFamily language = new LlamaFamily();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.hasRewards();
    }

    @Override
    public Design design(Request request) {
        throw new TrainingException(
                TrainingException.Reason.RECIPE_INVALID,
                "the family " + NAME + " needs an environment",
                "use train with --environment or --reward");
    }

    /** A language model with an environment. {@code sample} has some tasks, which give the schema and the typical prompt. */
    public static SavedModel withEnvironment(
            SavedModel base,
            EnvironmentProgram program,
            TokenTable tokens,
            GrpoSettings settings,
            EncodedExamples sample) {
        ModelManifest inner = base.manifest();
        Map<String, String> allSettings = new TreeMap<>(inner.settings());
        allSettings.putAll(settings.toSettings());
        allSettings.put(BASE_TOKENS, Integer.toString(input(inner).maxLength()));
        allSettings.put(BASE_COST, Long.toString(inner.costPerExample()));
        Map<String, BlobRef> blobs = new TreeMap<>(inner.frozen());
        Map<String, Supplier<byte[]>> contents = sources(inner, base.frozen());
        Map.of(MODULE, program.module(), SCRIPT, program.script(), TOKENS, tokens.toBytes())
                .forEach((name, content) -> {
                    if (content.length > 0) {
                        blobs.put(name, BlobRef.of(content));
                        contents.put(name, () -> content);
                    }
                });
        long promptTokens = IntStream.range(0, sample.count())
                .mapToLong(i -> sample.tokens(i).length)
                .sum();
        var manifest = new ModelManifest(
                NAME,
                sample.schema(),
                allSettings,
                blobs,
                inner.preprocessing(),
                inner.parameterCount() + levelParameters(settings, sample.schema()),
                cost(inner, settings).applyAsLong((int) (promptTokens / sample.count())));
        return new SavedModel(
                manifest,
                LazyBlobs.keptIfSmall(contents, blobs),
                base.preprocessing(),
                Parameters.of(Arrays.copyOf(base.parameters().toArray(), manifest.parameterCount())));
    }

    /** The language model inside a model that learns from rewards or preferences, and needs neither to run; any other model as it is. */
    public static SavedModel withoutEnvironment(SavedModel model) {
        if (!model.manifest().family().equals(NAME)) {
            return DpoFamily.withoutPreferences(model);
        }
        ModelManifest inner = inner(model.manifest());
        return new SavedModel(
                inner,
                LazyBlobs.keptIfSmall(sources(inner, model.frozen()), inner.frozen()),
                model.preprocessing(),
                Parameters.of(Arrays.copyOf(model.parameters().toArray(), inner.parameterCount())));
    }

    private static ModelManifest inner(ModelManifest manifest) {
        GrpoSettings grpo = GrpoSettings.of(manifest);
        var own = new ModelSettings(manifest.settings());
        String cost = own.text(BASE_COST);
        if (!manifest.schema().hasRewards() || !cost.matches("[0-9]{1,18}")) {
            throw ModelSettings.invalid("examples are not tasks, or its " + BASE_COST + " is not a number");
        }
        Map<String, String> settings = new TreeMap<>(manifest.settings());
        settings.keySet().removeAll(grpo.toSettings().keySet());
        settings.keySet().removeAll(Set.of(BASE_TOKENS, BASE_COST));
        Map<String, BlobRef> blobs = new TreeMap<>(manifest.frozen());
        blobs.keySet().removeAll(OWN_BLOBS);
        return new ModelManifest(
                LlamaFamily.NAME,
                new ExampleSchema(
                        new ExampleSchema.Tokens(
                                input(manifest).vocabulary(), own.integer(BASE_TOKENS, 2, ExampleSchema.MAX_TOKENS)),
                        new ExampleSchema.NextToken()),
                settings,
                blobs,
                manifest.preprocessing(),
                manifest.parameterCount() - levelParameters(grpo, manifest.schema()),
                Long.parseLong(cost));
    }

    private static Map<String, Supplier<byte[]>> sources(ModelManifest manifest, Map<String, byte[]> contents) {
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        manifest.frozen().keySet().forEach(name -> sources.put(name, () -> blob(contents, name)));
        return sources;
    }

    private static byte[] blob(Map<String, byte[]> contents, String name) {
        if (!contents.containsKey(name)) {
            throw ModelSettings.invalid("manifest lacks the blob " + name);
        }
        return Objects.requireNonNull(contents.get(name));
    }

    private static ExampleSchema.Tokens input(ModelManifest manifest) {
        return manifest.schema().input().textPart().orElseThrow();
    }

    private static int levelParameters(GrpoSettings settings, ExampleSchema schema) {
        return settings.curriculum() ? ((ExampleSchema.Reward) schema.target()).levels() : 0;
    }

    /** The rate falls from round to round, so it starts above the constant 0.0008 that suits SmolLM2-135M. */
    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return new Hyperparameters(3, 16, 4, 1_200, 1);
    }

    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    /**
     * Long answers are costly, and teach more in many small steps. Adam moves every adapted layer by about the rate, so an adapter on
     * more than the default two layers needs a lower one.
     */
    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        int rate = LoraAdapter.of(inner(manifest)).targetModules().size() > 2 ? 300 : 1_200;
        return GrpoSettings.of(manifest).answerTokens() <= SHORT_ANSWER_TOKENS
                ? new Hyperparameters(4, 32, 4, rate, 1)
                : new Hyperparameters(5, 40, 2, rate, 1);
    }

    @Override
    public IntToLongFunction costByLength(ModelManifest manifest) {
        return cost(inner(manifest), GrpoSettings.of(manifest));
    }

    /** GRPO-08: one answer of full length to a prompt, and a score that uses all its gas. */
    private static IntToLongFunction cost(ModelManifest inner, GrpoSettings settings) {
        IntToLongFunction forward = new LlamaFamily().costByLength(inner);
        long scoring = MULTIPLY_ADDS_PER_MILLI
                * Environment.slowestCall(settings.gas()).toMillis();
        return prompt -> forward.applyAsLong(prompt + settings.answerTokens() - 1) + scoring;
    }

    @Override
    protected GrpoModel build(ModelManifest manifest, Map<String, byte[]> blobs, int threads) {
        ModelManifest inner = inner(manifest);
        requireRoom(manifest, inner);
        return model(manifest, blobs, language.open(inner, LazyBlobs.of(sources(inner, blobs)), threads), threads);
    }

    @Override
    public TrainableModel outline(ModelManifest manifest, Map<String, byte[]> blobs) {
        ModelManifest inner = inner(manifest);
        return model(manifest, blobs, language.outline(inner, LazyBlobs.of(sources(inner, blobs))), 1);
    }

    private static GrpoModel model(
            ModelManifest manifest, Map<String, byte[]> blobs, TrainableModel opened, int threads) {
        GrpoSettings settings = GrpoSettings.of(manifest);
        var decoder = new TreeDecoder(opened, threads);
        if (input(manifest).maxLength() + settings.answerTokens()
                > decoder.shape().positions()) {
            throw ModelSettings.invalid("prompts and answers do not fit its context");
        }
        TokenTable tokens =
                TokenTable.parse(blob(blobs, TOKENS), decoder.shape().vocabulary());
        var program = new EnvironmentProgram(
                blob(blobs, MODULE), blobs.containsKey(SCRIPT) ? blob(blobs, SCRIPT) : new byte[0]);
        try {
            Environment environment = EnvironmentRuntime.installed().open(program, settings.gas());
            return new GrpoModel(
                    opened, new GroupSampler(decoder, tokens, environment, settings, false), manifest.schema());
        } catch (EnvironmentException e) {
            throw new TrainingException(TrainingException.Reason.RECIPE_INVALID, e.problem(), e.remedy(), e);
        }
    }

    /** GRPO-08: the largest tree must fit, with a sixth of the heap to spare. A group is never split. */
    private static void requireRoom(ModelManifest manifest, ModelManifest inner) {
        long nodes = Math.max(
                GroupSampler.PASS_TOKENS,
                input(manifest).maxLength() + GrpoSettings.of(manifest).answerNodes());
        long needed = (DecoderMemory.weightBytes(inner) + TreeDecoder.passBytes(inner, nodes)) * 6 / 5;
        long heap = Runtime.getRuntime().maxMemory();
        if (needed > heap) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "a group of answers needs a heap of " + (needed >> 20) + " MiB, and there are " + (heap >> 20),
                    "set AUTONET_HEAP=" + ((needed >> 30) + 2) + "g, or lower --group-size or --answer-tokens");
        }
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var input = new ExampleSchema.Tokens(6, 7);
        Design base = language.withRandomWeights(
                new DecoderShape(2, 10, 4, 2, 4, 27, 6, 12, 1e-5f, true, true),
                RandomExamples.of(new ExampleSchema(input, new ExampleSchema.NextToken()), 2, 1),
                2);
        EncodedExamples tasks = EncodedExamples.builder(new ExampleSchema(input, new ExampleSchema.Reward(2)))
                .addTask(new int[] {1, 2, 3}, 1, "a")
                .addTask(new int[] {1, 2, 4, 5, 1, 3, 2}, 2, "bc")
                .build();
        SavedModel model = withEnvironment(
                new SavedModel(
                        base.manifest(),
                        base.frozen(),
                        Map.of(),
                        Parameters.of(new float[base.manifest().parameterCount()])),
                KnownEnvironment.program(),
                TokenTable.of(6, byte[]::new, Set.of(0), prompt -> new int[0]),
                new GrpoSettings(4, 3, 0.75f, 0.125f, true, false, 1_000),
                tasks);
        return new KnownAnswer(
                new Design(model.manifest(), model.frozen()),
                tasks,
                "22b25a962ec4226ddbf6f5129128dce6a00a9914cc5ae637b665fcdbb458a4fe");
    }
}
