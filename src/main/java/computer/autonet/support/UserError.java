package computer.autonet.support;

import computer.autonet.base.CodedException;

/** An error that the user can correct: a code, what is wrong, and what to do. Ends the program with status 2. */
public final class UserError extends CodedException {
    private static final long serialVersionUID = 1L;

    public UserError(String code, String what, String remedy) {
        super(code, what, remedy);
    }

    public UserError(String code, String what, String remedy, Throwable cause) {
        super(code, what, remedy);
        initCause(cause);
    }

    /** @param told what is wrong and what to do, separated by a semicolon */
    public UserError(String code, String told, Throwable cause) {
        super(code + ": " + told, cause);
    }

    /** A failure whose message has that form already. */
    public UserError(RuntimeException told) {
        super(String.valueOf(told.getMessage()), told);
    }
}
