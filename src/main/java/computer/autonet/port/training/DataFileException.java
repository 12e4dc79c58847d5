package computer.autonet.port.training;

/** A problem with a user's data or model files: a stable code, the cause and the remedy. */
public abstract class DataFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String problem;
    private final String remedy;

    protected DataFileException(String code, String problem, String remedy) {
        super(code + ": " + problem + "; " + remedy);
        this.code = code;
        this.problem = problem;
        this.remedy = remedy;
    }

    public final String code() {
        return code;
    }

    public final String problem() {
        return problem;
    }

    public final String remedy() {
        return remedy;
    }
}
