package computer.autonet.app.bench;

import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** A trainer that records when it was asked for what. */
final class TimedTrainer implements Trainer {
    /** Of several that are under way, time counts as the first of them. */
    enum Work {
        TRAINING,
        /** Training that was done before, by a solver. */
        REPEATING,
        MEASURING
    }

    private record Interval(Work work, long fromMillis, long toMillis) {}

    private final Trainer trainer;
    private final LongSupplier clockMillis;
    private final List<Interval> busy = new ArrayList<>();
    private final Map<Work, Integer> underWay = new EnumMap<>(Work.class);

    /** Their seeds are those of one task and one solver (WORK-06), so a plan is known only where a training is repeated. */
    private final Set<TrainingPlan> known = new HashSet<>();

    private long sinceMillis;

    TimedTrainer(Trainer trainer) {
        this(trainer, System::currentTimeMillis);
    }

    TimedTrainer(Trainer trainer, LongSupplier clockMillis) {
        this.trainer = trainer;
        this.clockMillis = clockMillis;
    }

    /** How long such work was under way in that time, and none that stands before it. */
    synchronized long busyMillis(Work work, long fromMillis, long toMillis) {
        return busy.stream()
                .filter(interval -> interval.work() == work)
                .mapToLong(interval ->
                        Math.min(toMillis, interval.toMillis()) - Math.max(fromMillis, interval.fromMillis()))
                .filter(millis -> millis > 0)
                .sum();
    }

    private synchronized void change(Work work, int by) {
        long now = clockMillis.getAsLong();
        for (Map.Entry<Work, Integer> one : underWay.entrySet()) {
            if (one.getValue() > 0) {
                busy.add(new Interval(one.getKey(), sinceMillis, now));
                break;
            }
        }
        sinceMillis = now;
        underWay.merge(work, by, Integer::sum);
    }

    private <T> CompletionStage<T> timed(Work work, CompletionStage<T> result) {
        return result.whenComplete((value, failure) -> change(work, -1));
    }

    private synchronized Work kind(TrainingPlan recipe) {
        return known.add(recipe) ? Work.TRAINING : Work.REPEATING;
    }

    @Override
    public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
        Work work = kind(recipe);
        change(work, 1);
        return timed(work, trainer.train(recipe, base, examples, watcher));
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
        change(Work.REPEATING, 1);
        return timed(Work.REPEATING, trainer.advance(recipe, from, examples));
    }

    @Override
    public CompletionStage<TrainedSegment> segment(TrainingPlan recipe, TrainingPoint from, Examples examples) {
        change(Work.REPEATING, 1);
        return timed(Work.REPEATING, trainer.segment(recipe, from, examples));
    }

    @Override
    public CompletionStage<Measured> measure(ModelDefinition model, float[] parameters, Examples examples) {
        change(Work.MEASURING, 1);
        return timed(Work.MEASURING, trainer.measure(model, parameters, examples));
    }

    @Override
    public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
        return trainer.predict(model, parameters, inputs);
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
}
