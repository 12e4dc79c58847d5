package computer.autonet.ml.tensor;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The differentiable operators that models are written in. An instance records one forward pass.
 *
 * <p>Every tensor is a row-major matrix. A batch of sequences has one row per token, without padding. A batch of
 * images has one row per pixel and one column per channel. Operators never modify their operands.
 *
 * @param <T> the back end's tensor
 */
public interface Ops<T> {
    /** An input or frozen weight, which gets no gradient. */
    T constant(FloatMatrix values);

    /** A constant whose array of values is the same in later passes, so a back end may keep it on its device. */
    default T frozen(FloatMatrix values) {
        return constant(values);
    }

    /** A trainable weight. */
    T parameter(FloatMatrix values);

    /** {@code x weightᵀ + bias} for x [n, in], weight [out, in] and bias [1, out]. */
    T linear(T x, T weight, @Nullable T bias);

    /** {@code a + factor b} for operands of equal shape. */
    T add(T a, T b, float factor);

    T relu(T x);

    /** The operators of language models, in the same pass. */
    DecoderOps<T> decoder();

    /** The larger steps of transformers, in the same pass. */
    default TransformerOps<T> transformer() {
        return () -> this;
    }

    /** The Gaussian error linear unit in its erf form. */
    T gelu(T x);

    /** Normalizes each row; gain and bias are [1, columns]. */
    T layerNorm(T x, T gain, T bias, float epsilon);

    /** Multi-head scaled dot-product attention within each sequence; {@code lengths} gives their token counts. */
    default T attention(T queries, T keys, T values, int heads, int[] lengths) {
        return attention(queries, keys, values, heads, lengths, null);
    }

    /**
     * Attention with a constant added to each scaled score.
     *
     * @param bias [heads, 2 d + 1], by key position minus query position, from -d to d; larger distances count as d
     */
    T attention(T queries, T keys, T values, int heads, int[] lengths, @Nullable FloatMatrix bias);

    /** The mean row of each sequence. */
    T meanPool(T x, int[] lengths);

    /** The rows with these indices, which may repeat. The index -1 gives a row of zeros. */
    T selectRows(T x, int[] rows);

    /** A 3×3 convolution with stride 1 and zero padding 1; weight is [out, in × 3 × 3], as in PyTorch. */
    T convolution(T images, T weight, T bias, int height, int width);

    /** An undilated convolution of constant images; weight is [out, taps × channels]. */
    T frozenConvolution(T images, FrozenMatrix weight, float[] bias, SlidingWindow window);

    /** 2×2 max pooling with stride 2. An odd last row or column is dropped. */
    T maxPool(T images, int height, int width);

    /** The same values in rows of another length. */
    T reshape(T x, int columns);

    /** The general operators, in the same pass. */
    ArrayOps<T> arrays();

    /** The cross entropy of each row of logits, in nats, as [n, 1]. */
    T crossEntropy(T logits, int[] labels);

    /** The squared error of each prediction, as [n, 1]. */
    T squaredError(T predictions, float[] targets);

    /** Backpropagates {@code gradient}, which has the shape of {@code output}. Ends the pass. */
    void backward(T output, float[] gradient);

    /** The values of a tensor, which the caller must not modify. */
    float[] values(T x);

    /** The values of a computation that creates all its own tensors, which are freed when it returns. */
    default float[] evaluate(Supplier<T> computation) {
        return values(computation.get());
    }

    /** The gradient of a parameter after {@link #backward}. */
    float[] gradient(T parameter);
}
