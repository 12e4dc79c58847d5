package computer.autonet.ml.tensor;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operators that a decoder-only transformer with frozen weights needs besides {@link Ops} (LLAMA-01).
 *
 * @param <T> the back end's tensor
 */
public interface DecoderOps<T> {
    /**
     * The CPU computes the attention weights of a longer sequence for this many queries at a time, and again in the backward pass,
     * because their memory is quadratic.
     */
    int MAX_KEPT_ATTENTION = 128;

    /** The CPU holds at most this many logits of {@link #tokenLosses} at a time: 256 MiB. */
    int MAX_LOGITS = 1 << 26;

    /** The window of attention that sees all earlier tokens. */
    int NO_WINDOW = Integer.MAX_VALUE;

    /** {@code x weightᵀ + bias} for weight [out, in]. */
    T project(T x, FrozenMatrix weight, float @Nullable [] bias);

    /** Divides each row by its root mean square, and multiplies it by {@code gain}. */
    T rmsNorm(T x, float[] gain, float epsilon);

    /** Applies the rotary position embedding to each head. */
    T rotate(T x, RotaryAngles angles);

    /** Attention of each token to itself and its predecessors. Consecutive query heads share a head of keys and values. */
    default T causalAttention(T queries, T keys, T values, int headSize, int[] lengths) {
        return causalAttention(queries, keys, values, headSize, lengths, NO_WINDOW);
    }

    /** Causal attention in which each token sees at most {@code window} tokens, itself included. */
    T causalAttention(T queries, T keys, T values, int headSize, int[] lengths, int window);

    /** The product of operands of equal shape, element by element. */
    T multiply(T a, T b);

    /** {@code gate × sigmoid(gate) × x}, element by element. */
    T swiGlu(T gate, T x);

    /** The Gaussian error linear unit in its tanh form. */
    T tanhGelu(T x);

    /** The cross entropy of each row of {@code x headᵀ}, in nats, as [n, 1]. */
    T tokenLosses(T x, FrozenMatrix head, int[] labels);

    /**
     * The result of a pure computation, which must be a tensor that it creates. A back end may drop the intermediate values and run it
     * again in the backward pass (activation checkpointing). No value or gradient changes.
     */
    default T recomputed(Supplier<T> computation) {
        return computation.get();
    }
}
