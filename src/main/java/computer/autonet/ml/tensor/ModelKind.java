package computer.autonet.ml.tensor;

/** The kinds of model that a {@link Backend} may support in inference. */
public enum ModelKind {
    /** Text encoders with their heads, and decoders, with exact weights. */
    TEXT,
    /** The same with int8 or int4 weights. */
    QUANTIZED_TEXT,
    /** Models of tables and images, and users' graphs. */
    OTHER
}
