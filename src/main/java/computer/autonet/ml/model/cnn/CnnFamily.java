package computer.autonet.ml.model.cnn;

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

/** The family {@code cnn}: a small convolutional network for grey or colour images, trained from scratch. */
public final class CnnFamily extends CpuFamily {
    @Override
    public String name() {
        return "cnn";
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Pixels;
    }

    @Override
    public Design design(Request request) {
        return variant(request, 24, 96, 1);
    }

    @Override
    public List<Design> variants(Request request) {
        return List.of(
                variant(request, 32, 96, 1),
                variant(request, 24, 96, 0.1),
                variant(request, 16, 96, 1),
                variant(request, 24, 192, 1),
                variant(request, 24, 96, 4));
    }

    private Design variant(Request request, int filters, int hidden, double penaltyFactor) {
        requireFromScratch(request);
        return assemble(
                request,
                Map.of("filters", filters, "hidden", hidden),
                penaltyFactor * penalty(request, 5, 0.01),
                Map.of());
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(8, 2 * exampleCount / solvers, 16, 12, 1_000, 2_000);
    }

    @Override
    public Hyperparameters scaledDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return ScaledDefaults.withMomentum(defaults(manifest, exampleCount, solvers), exampleCount, solvers, 20_000);
    }

    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    /** One solver reaches the loss of three averaged ones in half of their steps. */
    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(8, exampleCount, 16, 24, 1_500, 2_000);
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        return new CnnNetwork(
                (ExampleSchema.Pixels) schema.input(),
                settings.integer("filters", 1, 32),
                settings.integer("hidden", 1, 4_096),
                Objective.of(schema).outputs());
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var schema = new ExampleSchema(new ExampleSchema.Pixels(3, 12, 13), new ExampleSchema.Classes(9));
        EncodedExamples examples = RandomExamples.of(schema, 2, 1);
        Design design =
                assemble(RandomExamples.request(examples, 0), Map.of("filters", 3, "hidden", 10), 0.01, Map.of());
        return new KnownAnswer(design, examples, "93f59edd6e3f6cfdab6aa7c3b820f065ba4fb1f710379bf5664d301ea80a1361");
    }
}
