package computer.autonet.codec;

import computer.autonet.base.Kind;
import java.util.Optional;

/** A kind's definition, records and messages do not fit together, so that no program with it can start. */
public final class UnfitKindException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    UnfitKindException(Kind kind, IllegalStateException found) {
        super(
                "KIND_UNFIT: " + kind + ": " + found.getMessage()
                        + "; see 'How to add a kind of process' in docs/internals/extending.md",
                found);
    }

    /** The one that a failure comes from, if one does: who loads a class that it prevents gets another. */
    public static Optional<UnfitKindException> behind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnfitKindException unfit) {
                return Optional.of(unfit);
            }
        }
        return Optional.empty();
    }
}
