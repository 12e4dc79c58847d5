package computer.autonet.ml.tensor.cpu;

import org.jspecify.annotations.Nullable;

/**
 * The functions of src/main/c/encoder.h, which check nothing. A block is given by its address, and has one line of {@link
 * #BLOCK_TOKENS} values for each feature. {@code count} is the number of its tokens that are in use.
 */
final class EncoderCalls {
    static final int BLOCK_TOKENS = 64;

    private EncoderCalls() {}

    /** Transposes contiguous rows into a block. */
    static native void load(int count, int width, float[] rows, int from, long block);

    static native void store(int count, int width, long block, float[] rows, int from);

    /** Replaces the block {@code x} by the layer normalization of its sum with {@code branch}, which may be 0 for none. */
    static native void normalize(int count, int width, long branch, float[] gain, float[] bias, float epsilon, long x);

    /** Computes some outputs of a linear layer. {@code y} is the line of output 0, and the weights start {@code offset} bytes into their array, or at that address without an array. */
    static native void project(
            int count,
            int firstRow,
            int rows,
            int depth,
            @Nullable Object weights,
            long offset,
            float[] bias,
            long x,
            long y,
            int yStride,
            boolean gelu);

    /** Writes at most {@link RoundedLinear#lines} lines. */
    static native void round(int count, int depth, long x, long rounded);

    static native void projectRounded(
            int count,
            int firstRow,
            int rows,
            int groups,
            long weights,
            float[] bias,
            long rounded,
            long y,
            int yStride,
            boolean gelu);

    /** One head's attention for the block's tokens {@code from} to {@code to}, which belong to one sequence. */
    static native void attend(
            int from,
            int to,
            int position,
            int headSize,
            int length,
            long keys,
            long values,
            int stride,
            float scale,
            long bias,
            int reach,
            long queries,
            long scratch);
}
