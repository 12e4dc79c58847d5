package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.ReproducibleFamily;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The family {@code llama-dpo}: a model of {@link LlamaFamily} while it learns from preference pairs (LLAMA-20). */
public final class DpoFamily extends ReproducibleFamily {
    public static final String NAME = "llama-dpo";

    /** The preprocessing file whose presence makes a reader expect pairs. */
    public static final String PAIRS_FILE = "preferences.json";

    private static final float DEFAULT_BETA = 0.1f;
    private static final String BETA = "dpo_beta";
    private static final String BASE_TOKENS = "base_tokens";
    private static final String BASE_COST = "base_cost";
    private static final String REFERENCE = "reference-adapter";
    private static final int MIN_PAIR_TOKENS = 4;

    private final LlamaFamily language = new LlamaFamily();

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.hasPreferences();
    }

    /** The reference is the pretrained model. */
    @Override
    public Design design(Request request) {
        EncodedExamples pairs = request.sample();
        ExampleSchema.Tokens both = tokens(pairs.schema());
        var single = new ExampleSchema.Tokens(both.vocabulary(), both.maxLength() / 2);
        var preferred = EncodedExamples.builder(new ExampleSchema(single, new ExampleSchema.NextToken()));
        IntStream.range(0, pairs.count()).forEach(i -> preferred.add(DpoModel.sequences(pairs, i, single), 0));
        return around(
                language.design(new Request(
                        request.preprocessing(),
                        preferred.build(),
                        request.exampleCount(),
                        request.pretrained(),
                        request.loraRank(),
                        request.loraTargets())),
                pairs);
    }

    private static Design around(Design base, EncodedExamples pairs) {
        ModelManifest inner = base.manifest();
        Map<String, String> settings = new TreeMap<>(inner.settings());
        settings.put(BETA, Float.toHexString(DEFAULT_BETA));
        settings.put(BASE_TOKENS, Integer.toString(tokens(inner.schema()).maxLength()));
        settings.put(BASE_COST, Long.toString(inner.costPerExample()));
        int typical = IntStream.range(0, pairs.count())
                        .map(i -> pairs.tokens(i).length)
                        .sum()
                / pairs.count();
        return new Design(
                new ModelManifest(
                        NAME,
                        pairs.schema(),
                        settings,
                        inner.frozen(),
                        inner.preprocessing(),
                        inner.parameterCount(),
                        cost(inner).applyAsLong(typical)),
                base.frozen());
    }

    /** Continues a tuned language model, which becomes the reference, on pairs like these. */
    public static SavedModel continuing(SavedModel tuned, EncodedExamples pairs) {
        ModelManifest manifest =
                around(new Design(tuned.manifest(), tuned.frozen()), pairs).manifest();
        byte[] adapter = tuned.parameters().encode();
        Map<String, BlobRef> blobs = new TreeMap<>(manifest.frozen());
        blobs.put(REFERENCE, BlobRef.of(adapter));
        Map<String, Supplier<byte[]>> sources = baseWeights(tuned.frozen());
        sources.put(REFERENCE, () -> adapter);
        return new SavedModel(
                manifest.withFiles(blobs, manifest.preprocessing()),
                LazyBlobs.of(sources),
                tuned.preprocessing(),
                tuned.parameters());
    }

    public static SavedModel withBeta(SavedModel model, float beta) {
        return new SavedModel(
                model.manifest().withSetting(BETA, Float.toHexString(beta)),
                model.frozen(),
                model.preprocessing(),
                model.parameters());
    }

    /** A model of this family with the pretrained model as its reference; any other model as it is. */
    public static SavedModel withPretrainedReference(SavedModel model) {
        ModelManifest manifest = model.manifest();
        return manifest.family().equals(NAME)
                ? new SavedModel(
                        manifest.withFiles(inner(manifest).frozen(), manifest.preprocessing()),
                        LazyBlobs.of(baseWeights(model.frozen())),
                        model.preprocessing(),
                        model.parameters())
                : model;
    }

    /** The language model inside a model of this family; any other model as it is. */
    public static SavedModel withoutPreferences(SavedModel model) {
        return model.manifest().family().equals(NAME)
                ? new SavedModel(
                        inner(model.manifest()),
                        LazyBlobs.of(baseWeights(model.frozen())),
                        without(model.preprocessing(), PAIRS_FILE),
                        model.parameters())
                : model;
    }

    private static ModelManifest inner(ModelManifest manifest) {
        var own = new ModelSettings(manifest.settings());
        String cost = own.text(BASE_COST);
        if (!manifest.schema().hasPreferences() || !cost.matches("[0-9]{1,18}")) {
            throw ModelSettings.invalid("examples are not pairs, or its " + BASE_COST + " is not a number");
        }
        ExampleSchema.Tokens both = tokens(manifest.schema());
        int maxLength = own.integer(BASE_TOKENS, both.maxLength() / 2, ExampleSchema.MAX_TOKENS);
        return new ModelManifest(
                LlamaFamily.NAME,
                new ExampleSchema(
                        new ExampleSchema.Tokens(both.vocabulary(), maxLength), new ExampleSchema.NextToken()),
                without(manifest.settings(), BETA, BASE_TOKENS, BASE_COST),
                without(manifest.frozen(), REFERENCE),
                without(manifest.preprocessing(), PAIRS_FILE),
                manifest.parameterCount(),
                Long.parseLong(cost));
    }

    private static <T> Map<String, T> without(Map<String, T> entries, String... names) {
        Map<String, T> rest = new TreeMap<>(entries);
        rest.keySet().removeAll(Set.of(names));
        return rest;
    }

    private static Map<String, Supplier<byte[]>> baseWeights(Map<String, byte[]> blobs) {
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        blobs.keySet().forEach(name -> sources.put(name, () -> Objects.requireNonNull(blobs.get(name))));
        return without(sources, REFERENCE);
    }

    private static ExampleSchema.Tokens tokens(ExampleSchema schema) {
        return schema.input().textPart().orElseThrow();
    }

    /** The rate is far below that of supervised tuning, because nothing in this loss keeps the preferred replies probable. */
    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return new Hyperparameters(3, 12, 2, 500, 1);
    }

    @Override
    public Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        Hyperparameters plain = defaults(manifest, exampleCount, solvers);
        return solvers == 1 ? plain : plain.withEightBitUpdates();
    }

    @Override
    public Optional<DeviceFootprint> deviceFootprint(ModelManifest manifest) {
        return language.deviceFootprint(inner(manifest));
    }

    @Override
    public IntToLongFunction costByLength(ModelManifest manifest) {
        return cost(inner(manifest));
    }

    /** Both sequences pass through the policy and through the reference. */
    private static IntToLongFunction cost(ModelManifest inner) {
        IntToLongFunction forward = new LlamaFamily().costByLength(inner);
        return tokens -> 2 * (forward.applyAsLong(tokens / 2) + forward.applyAsLong(tokens - tokens / 2));
    }

    @Override
    protected DpoModel build(ModelManifest manifest, Map<String, byte[]> blobs, int threads) {
        float beta = checkedBeta(manifest);
        LlamaModel model = language.build(inner(manifest), LazyBlobs.of(baseWeights(blobs)), threads);
        float[] reference = reference(manifest, blobs);
        return new DpoModel(model, () -> reference, beta);
    }

    @Override
    public TrainableModel outline(ModelManifest manifest, Map<String, byte[]> blobs) {
        float beta = checkedBeta(manifest);
        return new DpoModel(
                (LlamaModel) language.outline(inner(manifest), LazyBlobs.of(baseWeights(blobs))),
                () -> reference(manifest, blobs),
                beta);
    }

    /** Checks what this family adds to a manifest. */
    private float checkedBeta(ModelManifest manifest) {
        IntToLongFunction cost = costByLength(manifest);
        int longest = tokens(manifest.schema()).maxLength();
        if (longest % 2 != 0
                || manifest.costPerExample() < cost.applyAsLong(MIN_PAIR_TOKENS)
                || manifest.costPerExample() > cost.applyAsLong(longest)) {
            throw ModelSettings.invalid("manifest declares a length or a cost that no pair has");
        }
        return new ModelSettings(manifest.settings()).fraction(BETA);
    }

    private static float[] reference(ModelManifest manifest, Map<String, byte[]> blobs) {
        if (!manifest.frozen().containsKey(REFERENCE)) {
            return new float[manifest.parameterCount()];
        }
        try {
            Parameters adapter = Parameters.decode(blobs.getOrDefault(REFERENCE, new byte[0]));
            if (adapter.count() != manifest.parameterCount()) {
                throw ModelSettings.invalid("reference adapter has another size");
            }
            return adapter.toArray();
        } catch (MalformedParameters e) {
            throw ModelSettings.invalid("reference adapter is malformed");
        }
    }

    @Override
    protected KnownAnswer knownAnswer() {
        KnownAnswer.requireOnce(language);
        Design base = language.knownAnswer().design();
        ExampleSchema.Tokens single = tokens(base.manifest().schema());
        EncodedExamples pairs = RandomExamples.of(
                new ExampleSchema(
                        new ExampleSchema.Tokens(single.vocabulary(), 2 * single.maxLength()),
                        new ExampleSchema.NextToken(true)),
                2,
                1);
        return new KnownAnswer(
                around(base, pairs), pairs, "291800af87e7608f4ed9840a9c7499fa9da6aa48122e164b49e947d3c771696a");
    }
}
