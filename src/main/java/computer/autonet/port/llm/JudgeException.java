package computer.autonet.port.llm;

import computer.autonet.base.CodedException;

/** A language model gave no usable answer. Carries a stable reason and a remedy. */
public final class JudgeException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** Why. The names are stable: callers and logs may rely on them. */
    public enum Reason {
        /** Nobody answers in time. */
        UNREACHABLE,
        /** The endpoint refuses, for example the key. */
        REFUSED,
        /** The answer is longer than any that could be meant. */
        TOO_LARGE,
        /** The answer is no JSON, or not all of it came. */
        MALFORMED,
        /** It is JSON of another form. */
        OTHER_FORM,
        /** Another model answered. */
        OTHER_MODEL,
        /** It would cost more than may be spent today. */
        TOO_EXPENSIVE,
        /** The model has not ruled, and the vote is nearly due. */
        TOO_SLOW,
        /** The prompt does not fit the model's context. */
        CONTEXT_EXCEEDED,
        /** The model used all its tokens before it finished the answer. */
        OUT_OF_TOKENS,
        /** The model cannot see the images in evidence. */
        CANNOT_SEE,
        /** The case needs more memory than this process has left beside the model. */
        OUT_OF_MEMORY
    }

    private final Reason reason;

    public JudgeException(Reason reason, String problem, String remedy) {
        super(reason.name(), problem, remedy);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
