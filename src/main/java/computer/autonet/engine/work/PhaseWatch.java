package computer.autonet.engine.work;

import computer.autonet.client.Replica;
import computer.autonet.protocol.process.ProcessState;
import java.util.function.BooleanSupplier;

/** Tells a running computation whether the task is still in the phase for which it was started (WORK-31). */
final class PhaseWatch {
    private volatile BooleanSupplier current = () -> true;

    /** Returns the task's state, and watches its phase from now on. */
    ProcessState<?> watch(Replica task) {
        ProcessState<?> state = task.process();
        current = () -> state.domain().getClass().isInstance(task.state());
        return state;
    }

    void clear() {
        current = () -> true;
    }

    boolean isCurrent() {
        return current.getAsBoolean();
    }
}
