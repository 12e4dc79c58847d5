package computer.autonet.service.train;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.training.ModelFamily;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides whether a training on this machine gets its family's local defaults (LEARN-16). Solvers on one machine take turns, so
 * averaging their work rarely earns its time. {@link ModelFamily#localSolvers} and {@link ModelFamily#localDefaults} have the numbers.
 */
final class LocalDefaults {
    /** What these options do depends on the number of solvers and on the schedule, so each keeps all defaults of a network. */
    private static final List<TrainOption<?>> SCHEDULE_OPTIONS = List.of(
            TrainOption.SOLVERS,
            TrainOption.ROUNDS,
            TrainOption.STEPS,
            TrainOption.EPOCHS,
            TrainOption.LEARNING_RATE,
            TrainOption.AGGREGATION,
            TrainOption.SAMPLES,
            TrainOption.PROPOSERS);

    private LocalDefaults() {}

    /**
     * The number of solvers; empty if the training gets the defaults of a network.
     *
     * @param revision an earlier one prepares a run that an earlier release started
     */
    static OptionalInt solvers(ModelFamily family, TrainSettings settings, ReaderRevision revision) {
        return revision.isAtLeast(ReaderRevision.FIFTH)
                        && SCHEDULE_OPTIONS.stream().noneMatch(settings::has)
                ? family.localSolvers()
                : OptionalInt.empty();
    }
}
