package computer.autonet.engine.batch;

import computer.autonet.base.CodedException;

/** Ends a job at a row that has no result on any machine. */
public final class RowFailedException extends CodedException {
    private static final long serialVersionUID = 1;

    private final long row;
    private final CodedException reason;

    RowFailedException(long row, CodedException reason) {
        super(reason.code(), "input " + row + ": " + reason.problem(), reason.remedy());
        this.row = row;
        this.reason = reason;
    }

    /** From 0. */
    public long row() {
        return row;
    }

    public CodedException reason() {
        return reason;
    }
}
