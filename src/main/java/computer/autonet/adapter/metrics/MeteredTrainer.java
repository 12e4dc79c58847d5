package computer.autonet.adapter.metrics;

import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.RawOutputs;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A trainer that is timed from the request to the result. */
record MeteredTrainer(Trainer trainer, Timer training, Timer measuring) implements Trainer {
    private static <T> CompletionStage<T> timed(Timer timer, CompletionStage<T> work) {
        long began = System.nanoTime();
        return work.whenComplete((result, failure) -> timer.record(System.nanoTime() - began, TimeUnit.NANOSECONDS));
    }

    @Override
    public int parameterCount(ModelDefinition model) {
        return trainer.parameterCount(model);
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return trainer.initial(model, seed);
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        return timed(training, trainer.train(recipe, base, examples, watcher));
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return timed(training, trainer.advance(recipe, from, examples));
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return timed(measuring, trainer.measure(model, parameters, examples));
    }

    @Override
    public CompletionStage<RawOutputs> outputs(ModelManifest model, float[] parameters, Examples examples) {
        return timed(measuring, trainer.outputs(model, parameters, examples));
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        return trainer.predict(model, parameters, inputs);
    }

    @Override
    public CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return trainer.predict(model, parameters, inputs);
    }

    @Override
    public <T> CompletionStage<T> withEnvironment(ModelManifest model, Function<EnvironmentModel, T> work) {
        return timed(measuring, trainer.withEnvironment(model, work));
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
        return trainer.stepTime(recipe);
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan recipe) {
        return trainer.exampleTime(recipe);
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return trainer.warmUp();
    }

    @Override
    public CompletionStage<Void> warmUp(ModelDefinition model) {
        return trainer.warmUp(model);
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return timed(training, trainer.segment(recipe, from, examples));
    }

    @Override
    public Trainer withBlobs(BlobSource source) {
        return new MeteredTrainer(trainer.withBlobs(source), training, measuring);
    }
}
