package computer.autonet.terminal;

import computer.autonet.base.CodedException;
import computer.autonet.base.TerminalText;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.Path;

/** A command's failure, with a stable code, cause, remedy and exit status. */
public final class CliException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The exit status of a program that did what was asked, or could not although it was asked rightly. */
    public static final int OURS = 1;

    /** The exit status of a request that must be changed. */
    static final int USERS = 2;

    private final int exit;
    private final boolean unanswered;

    private CliException(int exit, boolean unanswered, String message) {
        super(TerminalText.escape(message), null);
        this.exit = exit;
        this.unanswered = unanswered;
    }

    private CliException(int exit, String code, String what, String remedy) {
        this(exit, false, code + ": " + what + "; " + remedy);
    }

    /** Rightly asked, and yet it could not be done. */
    public static CliException ours(String code, String what, String remedy) {
        return new CliException(OURS, code, what, remedy);
    }

    /** No gateway, or none any more: another one may do what was asked. */
    public static CliException unanswered(String code, String what, String remedy) {
        return new CliException(OURS, true, code + ": " + what + "; " + remedy);
    }

    public static CliException users(String code, String what, String remedy) {
        return new CliException(USERS, code, what, remedy);
    }

    /** @param told what is wrong and what to do, separated by a semicolon */
    public static CliException users(String code, String told) {
        return new CliException(USERS, false, code + ": " + told);
    }

    /** A file that cannot be read or written, with the cause and a remedy that fits it. */
    public static CliException io(String code, Path file, IOException failure) {
        return users(code, IoFailure.of(failure, file).toString());
    }

    /** @param message already of the form {@code CODE: cause; remedy} */
    static CliException worded(int exit, String message) {
        return new CliException(exit, false, message);
    }

    /** Whether nobody has answered. */
    public boolean isUnanswered() {
        return unanswered;
    }

    /** The status that the program ends with. */
    public int exit() {
        return exit;
    }
}
