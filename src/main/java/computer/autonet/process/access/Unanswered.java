package computer.autonet.process.access;

import computer.autonet.base.ProcessId;

/**
 * Signals a timeout or a journal failure. The message may have been recorded; submitting it again gives the outcome.
 */
public final class Unanswered extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unanswered(ProcessId process, Throwable last) {
        super(process + " did not answer: ask again; a message that was recorded returns its receipt", last);
    }

    /** Of a read past the processes. */
    Unanswered(Throwable last) {
        super("the journal did not answer: ask again", last);
    }
}
