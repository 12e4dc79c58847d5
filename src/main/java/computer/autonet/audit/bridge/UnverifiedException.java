package computer.autonet.audit.bridge;

import computer.autonet.protocol.bridge.RefereeVerdict;

/** The logs do not support a checkpoint. */
public final class UnverifiedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final RefereeVerdict verdict;

    UnverifiedException(RefereeVerdict verdict, String reason) {
        super(reason);
        this.verdict = verdict;
    }

    public RefereeVerdict verdict() {
        return verdict;
    }
}
