package computer.autonet.ml.tensor;

import org.jspecify.annotations.Nullable;

/**
 * The operators that a decoder-only transformer with frozen weights needs besides {@link Ops} (LLAMA-01).
 *
 * @param <T> the back end's tensor
 */
public interface DecoderOps<T> {
    /** The CPU recomputes the attention weights of longer sequences in the backward pass, because their memory is quadratic. */
    int MAX_KEPT_ATTENTION = 128;

    /** {@code x weightᵀ + bias} for weight [out, in]. */
    T project(T x, FrozenMatrix weight, float @Nullable [] bias);

    /** Divides each row by its root mean square, and multiplies it by {@code gain}. */
    T rmsNorm(T x, float[] gain, float epsilon);

    /** Applies the rotary position embedding to each head. */
    T rotate(T x, RotaryAngles angles);

    /** Attention of each token to itself and its predecessors. Consecutive query heads share a head of keys and values. */
    T causalAttention(T queries, T keys, T values, int headSize, int[] lengths);

    /** {@code gate × sigmoid(gate) × x}, element by element. */
    T swiGlu(T gate, T x);

    /** The cross entropy of each row of {@code x headᵀ}, in nats, as [n, 1]. */
    T tokenLosses(T x, FrozenMatrix head, int[] labels);
}
