package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.protocol.role.Role;

/** Receives participants' progress events on their threads. It must be quick and must not throw. */
@FunctionalInterface
public interface WorkListener {
    WorkListener NONE = (who, role, event) -> {};

    void on(Identity who, Role role, WorkEvent event);
}
