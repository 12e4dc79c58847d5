package computer.autonet.engine.challenge;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.challenge.Challenge;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Decides one kind of challenge by recomputing the contested result. */
@FunctionalInterface
public interface ChallengeExaminer {
    /** Blocks until it has a result; empty for another kind of challenge. After an exception it is asked again. */
    Optional<Examination> examine(ProcessId subject, Challenge challenge);

    /**
     * The same for a juror that must vote within {@code time}. An examiner that may wait for a large download gives up by then.
     *
     * @param evidence what the parties of a private challenge have shown this juror; untrusted
     */
    default Optional<Examination> examine(ProcessId subject, Challenge challenge, List<Bytes> evidence, Duration time) {
        return examine(subject, challenge);
    }
}
