package computer.autonet.port.training;

import computer.autonet.base.CodedException;

/** A problem with a user's data or model files: a stable code, the cause and the remedy. */
public abstract class DataFileException extends CodedException {
    private static final long serialVersionUID = 1L;

    protected DataFileException(String code, String problem, String remedy) {
        super(code, problem, remedy);
    }
}
