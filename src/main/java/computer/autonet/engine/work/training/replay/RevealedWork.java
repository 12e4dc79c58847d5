package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;

/**
 * A solver's revealed update in a task, with the round committees' verdicts on it.
 *
 * @param trace the root that it revealed; the task has checked that it and the update open the commitment (TASK-05)
 * @param committees in the order in which they were seated
 * @param verdict what holds in the end; nothing while the task runs, or if it ended without one on this work
 */
public record RevealedWork(
        ProcessId task,
        TaskTerms terms,
        Hash commitment,
        Update update,
        Hash trace,
        List<Committee> committees,
        Optional<Verdict> verdict) {
    public RevealedWork {
        committees = List.copyOf(committees);
    }

    /** Whether the work repeats, as a task says; an update that was rejected by its score stands. */
    public enum Verdict {
        STANDS,
        FORGED
    }

    /** The seats of one committee, and how many of them opened a vote that says this or that of the work. */
    public record Committee(int seats, long stands, long forged, long unreadable) {}

    /** The root of the data set that the solver joined with. */
    public Hash pledge() {
        return Tables.at(terms.data(), update.solver());
    }
}
