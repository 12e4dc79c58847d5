package computer.autonet.process.host;

import computer.autonet.base.ProcessId;

/**
 * Restarts a process whose memory may lack entries of its log. It is thrown once the log is certain again: after a
 * failed write (HOST-18), or after the lease was reacquired (HOST-11).
 */
final class JournalUncertainException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    JournalUncertainException(ProcessId id, String why) {
        super(id + " reads its log again: " + why, null, false, false);
    }
}
