package computer.autonet.terminal;

import computer.autonet.audit.ExportException;
import computer.autonet.base.Causes;
import computer.autonet.base.CodedException;
import computer.autonet.client.Failures;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.codec.EarlierReleaseException;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.port.ChainException;
import computer.autonet.port.file.FileTooLargeException;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.port.llm.JudgeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.Objects;
import java.util.Optional;

/** Tells expected failures from bugs, and gives each its code, wording and exit status (CLI-02). */
public final class ExpectedFailures {
    private ExpectedFailures() {}

    /** Empty for a bug. */
    public static Optional<CliException> of(Throwable failure) {
        Throwable cause = Causes.of(failure);
        return explain(cause instanceof UncheckedIOException io ? Objects.requireNonNull(io.getCause()) : cause);
    }

    private static Optional<CliException> explain(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (cause instanceof CliException ended) {
            return Optional.of(ended);
        }
        // The library wraps a failure that already has its exit status.
        if (cause.getCause() instanceof CliException wrapped && message.equals(wrapped.getMessage())) {
            return Optional.of(wrapped);
        }
        if (cause instanceof RefusedException refused && refused.code().equals("UNKNOWN_METHOD")) {
            return Optional.of(CliException.users(
                    "NO_GATEWAY",
                    "the server is not an Autonet gateway",
                    "name one with --gateway HOST:PORT, which a node tells when it starts"));
        }
        if (cause instanceof ChainException chain) {
            return Optional.of(
                    switch (chain.reason()) {
                        case UNREACHABLE, NOT_CONFIRMED, REQUEST_REFUSED, REVERTED, HISTORY_INCOMPLETE, CHAIN_STALE ->
                            CliException.worded(CliException.OURS, message);
                        default -> CliException.worded(CliException.USERS, message);
                    });
        }
        if (cause instanceof JudgeException) {
            return Optional.of(CliException.worded(CliException.OURS, message));
        }
        if (cause instanceof RefusedException || cause instanceof CodedException) {
            return Optional.of(CliException.worded(CliException.USERS, message));
        }
        if (cause instanceof EarlierReleaseException) {
            return Optional.of(CliException.users(
                    "EARLIER_RELEASE",
                    String.valueOf(cause.getMessage()),
                    "nothing was changed, convert the data folder or export with " + Program.called()
                            + " migrate OLD --out NEW (docs/upgrade.md)"));
        }
        if (cause instanceof ExportException) {
            return Optional.of(CliException.users("EXPORT_UNUSABLE", message));
        }
        return UnknownVersionException.behind(cause)
                .map(newer -> CliException.users(
                        "VERSION_UNKNOWN", "the network uses a later version: " + newer.found(), newer.remedy()))
                .or(() -> explainIo(cause));
    }

    private static Optional<CliException> explainIo(Throwable cause) {
        if (cause instanceof UnreachableException unknown && unknown.isUnconfirmedRefusal()) {
            String remedy = "check through another gateway before you repeat it";
            return Optional.of(CliException.ours("OUTCOME_UNKNOWN", String.valueOf(cause.getMessage()), remedy));
        }
        if (cause instanceof UnreachableException) {
            String what = IoFailure.withoutJavaNames(String.valueOf(cause.getMessage()));
            // A node that answered has given the remedy that fits.
            boolean advised = cause.getCause() != null
                    && (Failures.said(cause.getCause()).isPresent()
                            || Failures.obstacle(cause.getCause()).isPresent());
            return Optional.of(
                    advised
                            ? CliException.worded(CliException.OURS, "UNAVAILABLE: " + what)
                            : CliException.ours("UNAVAILABLE", what, "try again, or ask another node with --gateway"));
        }
        if (cause instanceof InvalidPathException path) {
            return Optional.of(
                    CliException.users("FILE_UNUSABLE", "'" + path.getInput() + "' is not a valid path", "correct it"));
        }
        if (cause instanceof IOException io) {
            String code = io instanceof FileTooLargeException
                    ? "TOO_LARGE"
                    : io instanceof UnusableFileException ? "FILE_UNREADABLE" : "FILE_UNUSABLE";
            return Optional.of(CliException.users(code, IoFailure.of(io).toString()));
        }
        return Optional.empty();
    }
}
