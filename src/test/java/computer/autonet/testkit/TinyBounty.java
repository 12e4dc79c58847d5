package computer.autonet.testkit;

import computer.autonet.base.Hash;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Small tables whose class follows from their numbers, and bounty recipes for them. */
public final class TinyBounty {
    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Features(2, List.of(3)), new ExampleSchema.Classes(2));

    private TinyBounty() {}

    public static EncodedExamples rows(long seed, int count) {
        return rows(seed, count, false);
    }

    /** A tenth of the second numbers are missing. */
    public static EncodedExamples rows(long seed, int count, boolean flipped) {
        var random = new Random(seed);
        var rows = EncodedExamples.builder(SCHEMA);
        for (int row = 0; row < count; row++) {
            float[] numbers = {(float) random.nextGaussian(), row % 10 == 0 ? 0 : (float) random.nextGaussian()};
            int code = random.nextInt(3);
            boolean positive = 2 * numbers[0] + numbers[1] + code + random.nextGaussian() > 0;
            rows.addFeatures(numbers, new int[] {code}, positive == flipped ? 0 : 1);
        }
        return rows.build();
    }

    public static BountyRecipe recipe(String family, EncodedExamples test) {
        return recipe(ModelFamily.named(family).design(RandomExamples.request(test, 0)), test);
    }

    /** For five solvers, two rounds and ten steps. */
    public static BountyRecipe recipe(ModelFamily.Design design, EncodedExamples test) {
        float[] initial = ModelFamily.named(design.manifest().family())
                .outline(design.manifest(), design.frozen())
                .initial(1);
        var created = new SavedModel(design.manifest(), design.frozen(), Map.of(), Parameters.of(initial));
        return BountyRecipe.of(created, false, test, 5, 2, OptionalInt.of(10), OptionalInt.empty(), 1);
    }

    /** Runs one model's family on the calling thread, as virtual time requires. */
    public static final class DirectTrainer extends SoftmaxTrainer {
        private final Map<ModelDefinition, TrainableModel> models = new HashMap<>();

        private TrainableModel open(ModelDefinition model) {
            var manifest = (ModelManifest) model;
            return models.computeIfAbsent(
                    model, absent -> ModelFamily.named(manifest.family()).open(manifest, Map.of(), 1));
        }

        public Parameters trained(TrainingPlan plan, Parameters base, Examples rows) {
            return Parameters.of(open(plan.model())
                    .advance(plan.withSegmentSteps(plan.steps()), TrainingPoint.start(base.toArray()), (EncodedExamples)
                            rows)
                    .end()
                    .parameters());
        }

        @Override
        public int parameterCount(ModelDefinition model) {
            return ((ModelManifest) model).parameterCount();
        }

        @Override
        public CompletionStage<Trained> train(TrainingPlan plan, float[] base, Examples rows, Watcher watcher) {
            return CompletableFuture.completedFuture(new Trained(
                    trained(plan, Parameters.of(base), rows).toArray(),
                    new Trace(List.of(Hash.digest("not replayed")))));
        }

        @Override
        public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples rows) {
            return CompletableFuture.completedFuture(open(model).evaluate(parameters, (EncodedExamples) rows));
        }

        @Override
        public CompletionStage<RawOutputs> outputs(ModelManifest model, float[] parameters, Examples rows) {
            return CompletableFuture.completedFuture(open(model).outputs(parameters, (EncodedExamples) rows));
        }
    }
}
