package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.support.UserError;
import java.util.Optional;

/** Follows a job, and may end it early (FILES-06). All calls come from the job's thread. */
public interface JobSupervisor {
    JobSupervisor NONE = new JobSupervisor() {};

    /** The code of {@link #unanswered}. */
    String STOPPED = "INTERRUPTED";

    /** The result of each row that a stopped job has not computed. */
    static RowResult unanswered() {
        return new RowResult(
                Bytes.EMPTY, Optional.of(new UserError(STOPPED, "the job was stopped", "send the row again")));
    }

    /** The whole input is read, and nothing is computed yet. It may throw to refuse the job. */
    default void read(RowSpool rows, long failedInputs) {}

    /** This many of the rows that the job has to compute have a result. */
    default void advanced(long rows, long total) {}

    /** Once true, it stays true. The job then finishes and checks its open pieces, and starts no other. */
    default boolean wantsStop() {
        return false;
    }

    /** This run's cost so far, with all that it has locked and not got back. */
    default void committed(Amount total) {}

    /** The job has banned this provider. It is told again at each step. */
    default void foundFalse(Hash provider) {}

    /** Whether a provider must get no further piece, because of a false answer elsewhere. */
    default boolean isFalse(Hash provider) {
        return false;
    }
}
