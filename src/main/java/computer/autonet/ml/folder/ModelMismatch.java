package computer.autonet.ml.folder;

/** The first difference between a model folder and what its record claims. It ends a verification with a verdict. */
public final class ModelMismatch extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ModelMismatch(String difference) {
        super(difference);
    }

    /** Throws unless the values are equal. */
    public static void requireEqual(Object found, Object recorded, String difference) {
        if (!found.equals(recorded)) {
            throw new ModelMismatch(difference);
        }
    }
}
