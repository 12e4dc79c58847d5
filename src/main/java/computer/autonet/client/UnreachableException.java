package computer.autonet.client;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** No usable answer after all retries. Whether a submitted act was recorded is unknown, so read the state first. */
public final class UnreachableException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1;

    private final boolean unconfirmedRefusal;

    public UnreachableException(String what, @Nullable Throwable cause) {
        this(what, cause, false);
    }

    UnreachableException(String what, @Nullable Throwable cause, boolean unconfirmedRefusal) {
        super(what, cause);
        this.unconfirmedRefusal = unconfirmedRefusal;
    }

    /** Whether the gateway refused a command, and gave no evidence that signing it again is safe (WORK-01). */
    public boolean isUnconfirmedRefusal() {
        return unconfirmedRefusal;
    }
}
