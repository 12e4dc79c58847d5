package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.SimulatedMachine;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Trains a {@link ProxyModel}, and charges a simulated machine what LoRA would cost. Sampled checks need a proxy of full size. */
final class ProjectedTrainer implements Trainer {
    private final SimulatedMachine machine;
    private final LoraCosts costs;
    private final ProxyModel proxy;
    private final int proxySize;
    private final int vectorSize;
    private final List<BlobId> shards;
    private @Nullable CompletionStage<Void> opened;

    /** Like a real trainer's thread, it finishes one job before it starts the next. */
    private CompletionStage<?> lastJob = CompletableFuture.completedFuture(null);

    ProjectedTrainer(SimulatedMachine machine, LoraCosts costs, ProxyModel proxy, int vectorSize, List<BlobId> shards) {
        this.machine = machine;
        this.costs = costs;
        this.proxy = proxy;
        this.proxySize = proxy.initial().length;
        this.vectorSize = vectorSize;
        this.shards = shards;
    }

    private <T> CompletionStage<T> queued(Supplier<CompletionStage<T>> job) {
        CompletionStage<T> result = lastJob.thenCompose(idle -> warmUp()).thenCompose(open -> job.get());
        lastJob = result.handle((value, failure) -> true);
        return result;
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan plan, float[] base, Examples examples, Watcher watcher) {
        var run = new Run(plan, shards.indexOf(examples.id()), watcher, new ArrayList<>(), new float[plan.steps()]);
        return queued(() -> resume(run, TrainingPoint.start(base)));
    }

    private record Run(TrainingPlan plan, int shard, Watcher watcher, List<Hash> roots, float[] losses) {}

    private CompletionStage<Trained> resume(Run run, TrainingPoint from) {
        run.roots().add(from.root());
        int done = from.step();
        int steps = run.plan().steps();
        if (done == steps) {
            return CompletableFuture.completedFuture(
                    new Trained(from.parameters(), new Trace(run.roots()), run.losses()));
        }
        return charged(run.plan(), from, run.shard()).thenCompose(segment -> {
            TrainingPoint end = segment.end();
            System.arraycopy(segment.losses(), 0, run.losses(), done, segment.losses().length);
            if (!run.watcher().reached(end, steps, run.losses()[end.step() - 1])) {
                throw new TrainingException(
                        TrainingException.Reason.CANCELLED,
                        "training stopped after step " + end.step(),
                        "start it again");
            }
            return resume(run, end);
        });
    }

    private CompletionStage<TrainedSegment> charged(TrainingPlan plan, TrainingPoint from, int shard) {
        int steps = plan.nextPoint(from.step()) - from.step();
        TrainingPoint small = from.step() == 0 ? resized(from, proxySize) : from;
        return machine.compute(costs.step().multipliedBy(steps).plus(costs.tracing()), () -> {
            TrainedSegment segment = proxy.advance(plan, small, shard);
            return segment.end().step() < plan.steps()
                    ? segment
                    : new TrainedSegment(resized(segment.end(), vectorSize), segment.losses());
        });
    }

    /** Only a training's first and last points have full size; hashing the others is charged but not done. */
    private static TrainingPoint resized(TrainingPoint point, int size) {
        return point.parameters().length == size
                ? point
                : new TrainingPoint(
                        point.step(),
                        Arrays.copyOf(point.parameters(), size),
                        Arrays.copyOf(point.first(), size),
                        Arrays.copyOf(point.second(), size));
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan plan, TrainingPoint from, Examples examples) {
        return queued(() -> charged(plan, from, shards.indexOf(examples.id())));
    }

    @Override
    public CompletionStage<TrainingPoint> advance(TrainingPlan plan, TrainingPoint from, Examples examples) {
        return segment(plan, from, examples).thenApply(TrainedSegment::end);
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        return queued(
                () -> machine.compute(costs.validation(), () -> proxy.validate(Arrays.copyOf(parameters, proxySize))));
    }

    /** A real trainer times three steps. */
    @Override
    public CompletionStage<Duration> stepTime(TrainingPlan plan) {
        return queued(() -> machine.compute(costs.step().multipliedBy(3), () -> machine.timeFor(costs.step())));
    }

    @Override
    public CompletionStage<Duration> exampleTime(TrainingPlan plan) {
        // A real trainer times two texts three times.
        Duration example = costs.timing().example();
        return queued(() -> machine.compute(example.multipliedBy(6), () -> machine.timeFor(example)));
    }

    @Override
    public CompletionStage<Void> warmUp() {
        if (opened == null) {
            opened = CompletableFuture.runAsync(() -> {}, done -> machine.download(costs.frozenBytes(), done))
                    .thenCompose(fetched -> machine.compute(costs.opening(), () -> true))
                    .thenRun(() -> {});
        }
        return opened;
    }

    @Override
    public int parameterCount(ModelDefinition model) {
        return vectorSize;
    }

    @Override
    public float[] initial(ModelDefinition model, long seed) {
        return Arrays.copyOf(proxy.initial(), vectorSize);
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        throw new UnsupportedOperationException("no participant of a training predicts");
    }
}
