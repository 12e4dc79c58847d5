package computer.autonet.protocol.project;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.Optional;

/**
 * What a challenge contests (CHAL-03).
 *
 * @param solver whose update; empty for the round's average
 * @param segment from 1, where committees replay samples; 0 for the whole training
 */
public record ContestedWork(ProcessId task, Optional<Identity> solver, int segment) {
    public static ContestedWork average(ProcessId task) {
        return new ContestedWork(task, Optional.empty(), 0);
    }

    public static ContestedWork update(ProcessId task, Identity solver) {
        return new ContestedWork(task, Optional.of(solver), 0);
    }

    public ContestedWork atSegment(int number) {
        return new ContestedWork(task, solver, number);
    }

    /** Part of the trial's question, which is logged: the wording must not change. */
    public String describe() {
        return (segment == 0 ? "" : "segment " + segment + " of ")
                + solver.map(who -> "the update of " + who.brief()).orElse("the average") + " in " + task.brief();
    }
}
