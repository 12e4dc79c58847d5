package computer.autonet.ml.tensor.kernel;

import java.nio.ByteBuffer;

/**
 * The functions of src/main/c. They check nothing, so each caller checks its bounds first. A call delays garbage collection, so
 * callers split their work into calls of about a millisecond at most.
 */
public final class NativeCalls {
    // As in kernels.h.
    static final int PANEL_COLUMNS = 16;
    static final int MAX_DEPTH = 576;
    static final int MAX_BLOCKS = 12;

    private NativeCalls() {}

    /** On x86-64, selects the widest variant of the kernels that the processor has, and returns its width. */
    static native int chooseVectorBits(boolean allowAvx512);

    /** On x86-64, after {@link #chooseVectorBits}: selects VNNI for quantized products if that width has it, and returns whether it does. */
    public static native boolean chooseVnni(boolean allow);

    public static native long address(ByteBuffer direct);

    static native void pack(
            float[] b, int from, int rowStride, int columnStride, int depth, int columns, long target, int panelStride);

    static native void widen(
            int format, int[] words, int from, int columns, boolean transposed, long target, int panelStride);

    static native void multiplyPacked(
            int rows,
            int depth,
            int columns,
            float[] a,
            int aFrom,
            int rowStride,
            int columnStride,
            long b,
            int panelStride,
            float[] c,
            int cFrom,
            int cStride);

    static native void multiplyInPlace(
            int rows,
            int depth,
            int columns,
            float[] a,
            int aFrom,
            int aStride,
            float[] b,
            int bFrom,
            float[] c,
            int cFrom,
            int cStride);

    static native void multiplyBlocks(
            int rows,
            int depth,
            int count,
            float[] a,
            int aFrom,
            int aStride,
            int format,
            int[][] words,
            float[] c,
            int cFrom,
            int cStride);

    public static native void roundInputs(
            boolean int4, int rows, int depth, float[] a, int aFrom, int aStride, int[] words, float[] scales);

    public static native void multiplyQuantized(
            boolean int4,
            int rows,
            int groups,
            int columns,
            int[] words,
            float[] scales,
            ByteBuffer weights,
            int from,
            float[] c,
            int cFrom,
            int cStride);

    static native void exp(float[] x, int from, int count);

    static native float max(float[] x, int from, int count);

    static native void shiftAndScale(float[] x, int from, int count, float shift, float scale);

    static native void softmax(float[] x, int from, int rows, int stride, int firstLength, int growth, float scale);

    static native void gelu(float[] x, float[] y, float[] slope, int from, int count);

    static native void swiGlu(float[] gate, float[] x, float[] y, int from, int count);

    static native void swiGluGradient(float[] gate, float[] x, float[] dg, float[] dx, int from, int count);

    static native void relu(float[] x, int from, int count);

    static native void reluGradient(float[] y, float[] gradient, int from, int count);
}
