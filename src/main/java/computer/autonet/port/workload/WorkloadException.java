package computer.autonet.port.workload;

import computer.autonet.base.CodedException;

/** A workload cannot be packed, verified or run. The message is {@code CODE: cause; remedy}. */
public final class WorkloadException extends CodedException {
    private static final long serialVersionUID = 1;

    public WorkloadException(String code, String cause, String remedy) {
        super(code, cause, remedy);
    }
}
