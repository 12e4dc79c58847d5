package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.SharedResults;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.StepTimer;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.TaskTerms;
import java.nio.FloatBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** One training on a shard of the owner's data. An engine replays it at most once, and never if its own solver ran it (WORK-23). */
public record ShardTraining(
        ParticipantContext context, TaskTerms terms, Identity solver, Parameters start, Examples shard) {
    /** Records the result of the honest training. */
    public void remember(Trainer.Trained trained) {
        context.outcomes().trainings.put(key(), TrainingDigest.of(terms, start, trained));
    }

    public ShardTraining in(ParticipantContext other) {
        return new ShardTraining(other, terms, solver, start, shard);
    }

    /** An estimate from a few timed steps and the length of the shard's texts. */
    public CompletionStage<Duration> duration() {
        return duration(context.trainer(), plan(), shard);
    }

    public static CompletionStage<Duration> duration(StepTimer timer, TrainingPlan plan, Examples shard) {
        return DutyTimes.ofReplay(timer, plan, DatasetSize.ofShard(plan.model(), shard))
                .thenApply(times -> Duration.ofMillis(times.trainingMillis()));
    }

    /** Replays as one job of the trainer. Fails with CANCELLED once {@code wanted} is false. */
    public CompletionStage<TrainingDigest> replay(BooleanSupplier wanted) {
        return digest(() -> atOnce(wanted));
    }

    /**
     * Replays one segment per job, so that the machine's other work waits for at most a segment. If it is less than half done at
     * half time, it starts again as one job.
     */
    public CompletionStage<TrainingDigest> replayInBackground(BooleanSupplier wanted, BooleanSupplier halfTime) {
        return digest(() -> new Background(this, wanted, halfTime).from(TrainingPoint.start(start.toArray())));
    }

    private CompletionStage<TrainingDigest> digest(Supplier<CompletionStage<Trainer.Trained>> training) {
        return context.outcomes()
                .trainings
                .get(
                        key(),
                        () -> TrainingSource.of(terms)
                                .recover(start, training.get())
                                .thenApplyAsync(
                                        trained -> TrainingDigest.of(terms, start, trained), context.executor()));
    }

    private CompletionStage<Trainer.Trained> atOnce(BooleanSupplier wanted) {
        return context.trainer().train(plan(), start.toArray(), shard, (point, steps, loss) -> wanted.getAsBoolean());
    }

    private TrainingPlan plan() {
        return Recipes.toTrainer(terms, solver);
    }

    private SharedResults.Training key() {
        return new SharedResults.Training(plan(), start.id(), shard.id());
    }

    private static final class Background {
        private final ShardTraining training;
        private final BooleanSupplier wanted;
        private final BooleanSupplier halfTime;
        private final TrainingPlan plan;
        private final List<Hash> roots = new ArrayList<>();
        private final FloatBuffer losses;

        Background(ShardTraining training, BooleanSupplier wanted, BooleanSupplier halfTime) {
            this.training = training;
            this.wanted = wanted;
            this.halfTime = halfTime;
            this.plan = training.plan();
            this.losses = FloatBuffer.allocate(plan.steps());
        }

        CompletionStage<Trainer.Trained> from(TrainingPoint point) {
            roots.add(point.root());
            if (point.step() == plan.steps()) {
                return CompletableFuture.completedFuture(new Trainer.Trained(
                        point.parameters(), new Trace(roots), Arrays.copyOf(losses.array(), losses.position())));
            }
            if (!wanted.getAsBoolean()) {
                return CompletableFuture.failedFuture(new TrainingException(
                        TrainingException.Reason.CANCELLED,
                        "the replay stopped after step " + point.step(),
                        "start it again"));
            }
            if (2 * point.step() < plan.steps() && halfTime.getAsBoolean()) {
                return training.atOnce(wanted);
            }
            ParticipantContext context = training.context();
            return context.trainer()
                    .segment(plan, point, training.shard())
                    .thenComposeAsync(
                            segment -> {
                                losses.put(segment.losses());
                                return from(segment.end());
                            },
                            context.executor());
        }
    }
}
