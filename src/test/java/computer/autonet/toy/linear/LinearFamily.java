package computer.autonet.toy.linear;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.Objective;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.List;
import java.util.Map;

/** The family {@code toy-linear}: logistic and linear regression on tables. */
public final class LinearFamily extends CpuFamily {
    @Override
    public String name() {
        return "toy-linear";
    }

    @Override
    public boolean supports(ExampleSchema schema) {
        return schema.input() instanceof ExampleSchema.Features;
    }

    @Override
    public Design design(Request request) {
        requireFromScratch(request);
        return assemble(request, Map.of(), penalty(request, 1, 0.05), Map.of());
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return schedule(2, exampleCount / solvers, 32, 48, 1_000, 50_000);
    }

    @Override
    protected NeuralNetwork network(ExampleSchema schema, ModelSettings settings, FrozenWeights frozen) {
        return new LinearNetwork(
                (ExampleSchema.Features) schema.input(), Objective.of(schema).outputs());
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var schema = new ExampleSchema(new ExampleSchema.Features(3, List.of(2)), new ExampleSchema.Classes(3));
        EncodedExamples examples = RandomExamples.of(schema, 7, 1);
        return new KnownAnswer(
                design(RandomExamples.request(examples, 0)),
                examples,
                "b0cddd305842ae1a3933b58158bebf87147fac44a242bc4b927d1d19aec541a5");
    }
}
