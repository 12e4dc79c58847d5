package computer.autonet.engine.governance.checkpoint;

import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** A snapshot is damaged, unreadable, or not of this network's history. */
final class UnusableSnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnusableSnapshotException(String why) {
        super(why);
    }

    private UnusableSnapshotException(RuntimeException cause) {
        super(Objects.requireNonNullElse(cause.getMessage(), "it is malformed"), cause);
    }

    /** Runs code that decodes a snapshot, and blames any failure but the gateway's on the snapshot. */
    static <T> T guard(Supplier<T> decoding) {
        try {
            return decoding.get();
        } catch (CompletionException | UnusableSnapshotException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new UnusableSnapshotException(e);
        }
    }
}
