package computer.autonet.protocol.earnings;

import computer.autonet.base.ProcessId;
import java.util.Optional;

/**
 * The explanation of one earning or penalty.
 *
 * @param round of a project; 0 if unknown or not applicable
 * @param evidence the task or trial that decided it
 */
public record Cause(Reason reason, int round, Optional<ProcessId> evidence) {
    public Cause(Reason reason) {
        this(reason, 0, Optional.empty());
    }
}
