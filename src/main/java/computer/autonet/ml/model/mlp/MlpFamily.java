package computer.autonet.ml.model.mlp;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.ScaledDefaults;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The family {@code mlp}: classification and regression on tables. */
public final class MlpFamily extends CpuFamily {
    /** A round on more data than this may read only one of several shards, so the training needs more rounds. */
    private static final int HALF_SHARD_BYTES = 8 << 20;

    @Override
    public String name() {
        return "mlp";
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Features;
    }

    @Override
    public boolean supportsBounty(ModelManifest manifest) {
        return true;
    }

    @Override
    public Design design(Request request) {
        return variant(request, 2, 48, 1);
    }

    @Override
    public List<Design> variants(Request request) {
        return List.of(
                variant(request, 2, 80, 1),
                variant(request, 2, 48, 0.1),
                variant(request, 1, 48, 1),
                variant(request, 3, 48, 0.3),
                variant(request, 2, 24, 1),
                variant(request, 2, 48, 4));
    }

    private Design variant(Request request, int layers, int width, double penaltyFactor) {
        requireFromScratch(request);
        // A regression's penalty is later multiplied by its loss.
        double penalty = request.sample().schema().target() instanceof ExampleSchema.Regression
                ? penalty(request, 120, 0.5)
                : penalty(request, 6, 0.05);
        return assemble(
                request, Map.of("layers", layers, "width", width), Math.min(1, penaltyFactor * penalty), Map.of());
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(6, 2 * exampleCount / solvers, 64, 150, 10_000, 7_000);
    }

    @Override
    public Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return ScaledDefaults.withMomentum(
                defaults(manifest, exampleCount, solvers), exampleCount, solvers, solvers < 16 ? 28_000 : 40_000);
    }

    /** One solver reaches the loss of three in less than half of their steps. */
    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        int rounds = manifest.maxBytes((int) exampleCount) > HALF_SHARD_BYTES ? 12 : exampleCount < 2_000 ? 6 : 8;
        return schedule(rounds, exampleCount, 128, 100, 10_000, 7_000);
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        return new MlpNetwork(
                (ExampleSchema.Features) schema.input(),
                settings.integer("layers", 1, 8),
                settings.integer("width", 1, 4_096),
                Objective.of(schema).outputs());
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var schema =
                new ExampleSchema(new ExampleSchema.Features(5, List.of(3, 4)), new ExampleSchema.Regression(10, 2));
        EncodedExamples examples = RandomExamples.of(schema, 7, 1);
        Design design = assemble(RandomExamples.request(examples, 0), Map.of("layers", 2, "width", 26), 0.1, Map.of());
        return new KnownAnswer(design, examples, "819935532786c327a0d3aaf0275c4ff37af0efd3d4054d0011f2ba06650e99c7");
    }
}
