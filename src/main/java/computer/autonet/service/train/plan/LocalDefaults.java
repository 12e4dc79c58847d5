package computer.autonet.service.train.plan;

import computer.autonet.port.training.ModelFamily;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import java.util.List;
import java.util.OptionalInt;

/**
 * Decides whether a training on this machine gets its family's local defaults (LEARN-16). Solvers on one machine take turns, so
 * averaging their work rarely earns its time. {@link ModelFamily#localSolvers} and {@link ModelFamily#localDefaults} have the numbers.
 */
final class LocalDefaults {
    /** What these options do depends on the number of solvers and on the schedule, so each keeps those of a network. */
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

    /** The number of solvers; empty if the training gets those of a network, and its schedule. */
    static OptionalInt solvers(ModelFamily family, TrainSettings settings) {
        return SCHEDULE_OPTIONS.stream().anyMatch(settings::has) ? OptionalInt.empty() : family.localSolvers();
    }
}
