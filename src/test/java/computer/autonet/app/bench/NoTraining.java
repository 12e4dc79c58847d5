package computer.autonet.app.bench;

import computer.autonet.base.Hash;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A trainer that does not train, so that the rest of a round can be measured: training is one addition per parameter, and the
 * loss tells how many such steps the parameters had.
 */
final class NoTraining implements Trainer {
    private static final int PARAMETERS = 4_096;
    private static final float STEP = 0.01f;

    @Override
    public int parameterCount(ModelDefinition model) {
        return PARAMETERS;
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return new float[PARAMETERS];
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        float[] moved = base.clone();
        var random = new SplittableRandom(recipe.seed());
        for (int i = 0; i < moved.length; i++) {
            moved[i] += STEP * (float) random.nextDouble(0.9, 1);
        }
        return CompletableFuture.completedFuture(
                new Trained(moved, new Trace(List.of(Hash.digest("no training " + recipe.seed())))));
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return train(recipe, from.parameters(), examples)
                .thenApply(trained -> new TrainingPoint(
                        recipe.steps(),
                        trained.parameters(),
                        from.first().clone(),
                        from.second().clone()));
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        double sum = 0;
        for (float value : parameters) {
            sum += value;
        }
        double loss = StrictMath.exp(-sum / parameters.length);
        double[] losses = new double[examples.count()];
        Arrays.fill(losses, loss);
        return CompletableFuture.completedFuture(new Measured(losses, 1 - loss / 2, new byte[examples.count()]));
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        float[] even = new float[model.classes()];
        Arrays.fill(even, 1f / even.length);
        float[][] all = new float[inputs.length][];
        Arrays.setAll(all, i -> even.clone());
        return CompletableFuture.completedFuture(new Predicted(all, new int[inputs.length]));
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
        return CompletableFuture.completedFuture(Duration.ZERO);
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return CompletableFuture.completedFuture(null);
    }
}
