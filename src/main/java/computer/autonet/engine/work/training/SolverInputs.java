package computer.autonet.engine.work.training;

import computer.autonet.port.training.Examples;
import java.util.Optional;

/**
 * The data that one solver can reach, with its caches. A {@link TrainingSource} chooses from it.
 *
 * @param data empty for a solver that works only on owner-supplied data
 */
record SolverInputs(ParticipantContext context, Optional<Examples> data, OwnerDataset dataset, SharedData shared) {
    SolverInputs(ParticipantContext context, Optional<Examples> data) {
        this(context, data, new OwnerDataset(context), new SharedData(context));
    }

    Examples ownData() {
        return data.orElseThrow(() ->
                new IllegalStateException("this project's solvers bring their own data: start this one with --data"));
    }
}
