package computer.autonet.adapter.model;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.List;
import java.util.Map;

/** The family {@code mlp}: classification and regression on tables. */
public final class MlpFamily extends CpuFamily {
    @Override
    public String name() {
        return "mlp";
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Features;
    }

    @Override
    public Design design(Request request) {
        requireFromScratch(request);
        return assemble(request, Map.of("layers", 2, "width", 48), 10, Map.of());
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(6, 2 * exampleCount / solvers, 64, 150, 10_000, 10_000);
    }

    @Override
    NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        return new MlpNetwork(
                (ExampleSchema.Features) schema.input(),
                settings.integer("layers", 1, 8),
                settings.integer("width", 1, 4_096),
                Objective.of(schema).outputs());
    }

    @Override
    KnownAnswer knownAnswer() {
        var schema =
                new ExampleSchema(new ExampleSchema.Features(5, List.of(3, 4)), new ExampleSchema.Regression(10, 2));
        EncodedExamples examples = RandomExamples.of(schema, 7, 1);
        Design design = assemble(RandomExamples.request(examples, 0), Map.of("layers", 2, "width", 26), 0.1, Map.of());
        return new KnownAnswer(design, examples, "7bbc98bfac7dd2303067f4e920661299f5901800d881d09f5137400d0913bff9");
    }
}
