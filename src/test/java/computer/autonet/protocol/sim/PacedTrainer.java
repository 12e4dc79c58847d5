package computer.autonet.protocol.sim;

import computer.autonet.client.Timer;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A softmax trainer with one virtual processor: jobs wait their turn, and each segment takes time. */
final class PacedTrainer extends SoftmaxTrainer {
    /** The plan of each whole training that was begun. */
    final List<TrainingPlan> begun = new ArrayList<>();

    private final Timer timer;
    private final LongSupplier segmentMillis;
    private final long validationMillis;
    private CompletionStage<?> queue = CompletableFuture.completedFuture(true);

    /** @param validationMillis with 0, neither a validation nor the opening of a model waits its turn */
    PacedTrainer(Timer timer, LongSupplier segmentMillis, long validationMillis) {
        super(Runnable::run);
        this.validationMillis = validationMillis;
        this.timer = timer;
        this.segmentMillis = segmentMillis;
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan plan, float[] base, Examples examples, Watcher watcher) {
        begun.add(plan);
        List<TrainingPoint> points = new ArrayList<>();
        return enqueue(() -> super.train(plan, base, examples, (point, total, loss) -> points.add(point))
                .thenCompose(trained -> {
                    CompletionStage<Void> paced = Duty.NOTHING;
                    for (TrainingPoint point : points) {
                        paced = paced.thenCompose(done -> pause()).thenRun(() -> {
                            if (!watcher.reached(point, plan.steps(), 0)) {
                                throw new TrainingException(
                                        TrainingException.Reason.CANCELLED, "stopped", "start again");
                            }
                        });
                    }
                    return paced.thenApply(done -> trained);
                }));
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan plan, TrainingPoint from, Examples examples) {
        return enqueue(() -> pause().thenCompose(done -> super.segment(plan, from, examples)));
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return validationMillis == 0
                ? super.measure(model, parameters, examples)
                : enqueue(() -> super.measure(model, parameters, examples)
                        .thenApplyAsync(measured -> measured, timer.after(validationMillis)));
    }

    @Override
    public CompletionStage<Void> warmUp(ModelDefinition model) {
        return validationMillis == 0 ? super.warmUp(model) : enqueue(() -> super.warmUp(model));
    }

    private CompletionStage<Void> pause() {
        return CompletableFuture.runAsync(() -> {}, timer.after(segmentMillis.getAsLong()));
    }

    private <T> CompletionStage<T> enqueue(Supplier<CompletionStage<T>> job) {
        CompletionStage<T> result = queue.thenCompose(free -> job.get());
        queue = result.handle((value, failure) -> true);
        return result;
    }
}
