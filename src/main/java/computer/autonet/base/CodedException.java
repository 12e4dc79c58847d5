package computer.autonet.base;

import org.jspecify.annotations.Nullable;

/** An expected failure, whose message has the form {@code CODE: problem; remedy}. Commands print it without a stack trace. */
public abstract class CodedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String problem;
    private final String remedy;

    protected CodedException(String code, String problem, String remedy) {
        super(code + ": " + problem + "; " + remedy);
        this.code = code;
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Takes a message that already has the form. The remedy is the text after its last semicolon, if there is one. */
    protected CodedException(String message, @Nullable Throwable cause) {
        super(message, cause);
        String[] parts = message.split(": ", 2);
        String rest = parts[parts.length - 1];
        int end = rest.lastIndexOf("; ");
        this.code = parts.length == 2 ? parts[0] : "";
        this.problem = end < 0 ? rest : rest.substring(0, end);
        this.remedy = end < 0 ? "" : rest.substring(end + 2);
    }

    /** The stable code that scripts may match. */
    public final String code() {
        return code;
    }

    /** What is wrong. */
    public final String problem() {
        return problem;
    }

    /** What the user can do about it. */
    public final String remedy() {
        return remedy;
    }
}
