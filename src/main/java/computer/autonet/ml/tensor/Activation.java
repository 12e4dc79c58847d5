package computer.autonet.ml.tensor;

/** The function between the linear layers of a feed-forward network. */
public enum Activation {
    /** As {@link Ops#gelu}. */
    GELU,
    /** As {@link DecoderOps#tanhGelu}. */
    TANH_GELU,
    /** Only for a gate, as in {@link DecoderOps#swiGlu}. */
    SILU;

    public <T> T apply(Ops<T> ops, T x) {
        return switch (this) {
            case GELU -> ops.gelu(x);
            case TANH_GELU -> ops.decoder().tanhGelu(x);
            case SILU -> throw new IllegalArgumentException("SiLU needs a gate");
        };
    }

    /** The activated gate times {@code x}. */
    public <T> T gate(Ops<T> ops, T gate, T x) {
        return this == SILU ? ops.decoder().swiGlu(gate, x) : ops.decoder().multiply(apply(ops, gate), x);
    }
}
