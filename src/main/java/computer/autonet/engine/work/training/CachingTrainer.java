package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.CpuReference;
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
import computer.autonet.protocol.learning.Parameters;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A trainer that caches training runs. Training is deterministic (TRAIN-08), so coordinators that share this trainer
 * replay a solver's work only once.
 */
public final class CachingTrainer implements Trainer {
    /** Parameters that are kept, 64 MiB of them: more than a round of ordinary models has. */
    private static final long MOST_KEPT = 1 << 24;

    private record Run(TrainingPlan plan, BlobId base, BlobId examples) {}

    private record Segment(TrainingPlan plan, Hash from, BlobId examples) {}

    private final Trainer trainer;

    private final Memoizer<Segment, TrainedSegment> segments;

    private final Memoizer<Run, Trained> runs;

    private final AtomicInteger jobs;

    public CachingTrainer(Trainer trainer) {
        this(trainer, MOST_KEPT);
    }

    /** @param capacity how many values of finished runs it keeps, and as many of segments; it always keeps the latest run */
    public CachingTrainer(Trainer trainer, long capacity) {
        this.trainer = trainer;
        this.segments = new Memoizer<>(capacity, segment -> 3L * segment.end().parameters().length);
        long room = Math.max(1, capacity);
        this.runs = new Memoizer<>(room, trained -> Math.min(room, trained.parameters().length));
        this.jobs = new AtomicInteger();
    }

    private CachingTrainer(Trainer trainer, CachingTrainer caches) {
        this.trainer = trainer;
        this.segments = caches.segments;
        this.runs = caches.runs;
        this.jobs = caches.jobs;
    }

    /** The number of running and waiting jobs, in all views. */
    public int jobs() {
        return jobs.get();
    }

    private <T> CompletionStage<T> counted(CompletionStage<T> job) {
        jobs.incrementAndGet();
        return job.whenComplete((result, failure) -> jobs.decrementAndGet());
    }

    /** The view shares this trainer's caches. */
    @Override
    public Trainer withBlobs(BlobSource source) {
        return new CachingTrainer(trainer.withBlobs(source), this);
    }

    /** @param watcher told nothing if somebody else has asked for the same before */
    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        var run = new Run(recipe, Parameters.of(base).id(), examples.id());
        return runs.get(run, () -> counted(trainer.train(recipe, base, examples, watcher)))
                .thenApply(trained -> new Trained(
                        trained.parameters().clone(),
                        trained.trace(),
                        trained.losses().clone()));
    }

    @Override
    public Optional<CpuReference> reference(ModelDefinition model) {
        return trainer.reference(model);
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
    public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return segment(recipe, from, examples).thenApply(TrainedSegment::end);
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        return segments.get(
                        new Segment(recipe, from.root(), examples.id()),
                        () -> counted(trainer.segment(recipe, from, examples)))
                .thenApply(segment -> new TrainedSegment(
                        segment.end().copy(), segment.losses().clone()));
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return counted(trainer.measure(model, parameters, examples));
    }

    @Override
    public CompletionStage<RawOutputs> outputs(ModelManifest model, float[] parameters, Examples examples) {
        return counted(trainer.outputs(model, parameters, examples));
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        return counted(trainer.predict(model, parameters, inputs));
    }

    @Override
    public CompletionStage<float[][]> predict(ModelManifest model, float[] parameters, EncodedExamples inputs) {
        return counted(trainer.predict(model, parameters, inputs));
    }

    @Override
    public <T> CompletionStage<T> withEnvironment(ModelManifest model, Function<EnvironmentModel, T> work) {
        return counted(trainer.withEnvironment(model, work));
    }

    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
        return counted(trainer.stepTime(recipe));
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan recipe) {
        return counted(trainer.exampleTime(recipe));
    }

    @Override
    public CompletionStage<Void> warmUp() {
        return counted(trainer.warmUp());
    }

    @Override
    public CompletionStage<Void> warmUp(ModelDefinition model) {
        return counted(trainer.warmUp(model));
    }
}
