package computer.autonet.protocol.learning;

/** How a solver's trained parameters are encoded for upload. */
public interface UpdateFormat {
    /** The most bytes that an update of a model with {@code count} parameters has. */
    long updateSize(int count);

    /** Whether updates of this untrusted model can be encoded and aggregated. */
    default boolean acceptsStart(Parameters start) {
        return true;
    }

    /** The bytes that a solver sends after training from {@code start}, and that a replay must reproduce. */
    byte[] encodeUpdate(Parameters start, Parameters trained);

    /**
     * The parameters that an untrusted update stands for.
     *
     * @throws MalformedParameters unless the bytes are a well-formed update of {@code start}
     */
    Parameters decodeUpdate(Parameters start, byte[] update);
}
