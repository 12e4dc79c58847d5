package computer.autonet.service.train.plan;

import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainingPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The machine for which deadlines and quorums are set: the owner's, or one with the speed of {@code --worker-speed} (WORK-33). */
public final class ReferenceMachine {
    private record Timed(ModelManifest model, int batch) {}

    private final Function<TrainingPlan, ModelTiming> timer;
    private final Optional<Double> namedSpeed;
    private final Map<Timed, ModelTiming> timings = new HashMap<>();
    private final Map<ModelManifest, DatasetSize> textSizes = new HashMap<>();

    /**
     * Serves jobs on one data set.
     *
     * @param timer times the owner's machine; called once for each model and batch size
     * @param namedSpeed in training examples per second
     */
    public ReferenceMachine(Function<TrainingPlan, ModelTiming> timer, Optional<Double> namedSpeed) {
        this.timer = timer;
        this.namedSpeed = namedSpeed;
    }

    Optional<Double> namedSpeed() {
        return namedSpeed;
    }

    DutyTimes times(TrainingJob job) {
        DutyTimes own = ownTimes(job);
        return namedSpeed.map(own::at).orElse(own);
    }

    DutyTimes ownTimes(TrainingJob job) {
        ModelTiming timing = timings.computeIfAbsent(
                new Timed(job.initial().manifest(), job.plan().batch()), absent -> timer.apply(job.plan()));
        return new DutyTimes(job.plan(), size(job), timing);
    }

    /** Only texts differ in cost, so other shards are not read. */
    private DatasetSize size(TrainingJob job) {
        ModelManifest model = job.initial().manifest();
        int validation = job.data().validation().count();
        return model.schema().input().textPart().isPresent()
                ? textSizes.computeIfAbsent(
                        model,
                        absent -> DatasetSize.of(
                                model, job.data().shards(), job.data().validation()))
                : new DatasetSize(
                        job.shardSize(), validation, (double) job.data().trainingCount() + validation, 1);
    }

    String describe(TrainingJob job) {
        String own = DutyTimes.describe(ownTimes(job).speed());
        return namedSpeed
                .map(speed -> "deadlines are set for " + DutyTimes.describe(speed) + "; this machine trains " + own)
                .orElse("deadlines are set for this machine's " + own
                        + "; a lower --worker-speed admits slower workers");
    }
}
