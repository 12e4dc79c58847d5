package computer.autonet.audit;

import computer.autonet.base.ProcessId;

/** The network's logs do not continue those of a backup, so no increment can be added to it (AUDIT-20). */
public final class HistoryDiffersException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    HistoryDiffersException(ProcessId process) {
        super("the backup has entries of " + process + " that the network lacks");
    }
}
