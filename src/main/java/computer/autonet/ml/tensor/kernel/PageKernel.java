package computer.autonet.ml.tensor.kernel;

import computer.autonet.ml.tensor.KeyValueCache;

/** The inner loop of attention on a page of a {@link KeyValueCache}, in plain Java. Its chains are those of KERNEL-01. */
public class PageKernel {
    public static final int ROWS = 4;
    public static final int COLUMNS = 32;

    static PageKernel of(Kernels kernels) {
        boolean twoVectorsFit = kernels.vectorBits() > 0 && 2 * kernels.vectorBits() <= COLUMNS * Float.SIZE;
        return twoVectorsFit ? new VectorPageKernel() : new PageKernel();
    }

    /** {@code c += a b} for {@link #ROWS} rows, where {@code b} has {@code depth} consecutive rows of {@link #COLUMNS} values. */
    void multiplyAdd(
            int depth, float[] a, int aFrom, int aStride, float[] b, int bFrom, float[] c, int cFrom, int cStride) {
        for (int i = 0; i < ROWS; i++) {
            for (int p = 0; p < depth; p++) {
                addMultiple(a[aFrom + i * aStride + p], b, bFrom + p * COLUMNS, c, cFrom + i * cStride);
            }
        }
    }

    /** As {@link #multiplyAdd} for any number of rows. It may also compute further rows, up to a multiple of {@link #ROWS}. */
    public void multiplyRows(
            int rows,
            int depth,
            float[] a,
            int aFrom,
            int aStride,
            float[] b,
            int bFrom,
            float[] c,
            int cFrom,
            int cStride) {
        for (int i = 0; i < rows; i += ROWS) {
            multiplyAdd(depth, a, aFrom + i * aStride, aStride, b, bFrom, c, cFrom + i * cStride, cStride);
        }
    }

    /** {@code c += factor b} for one row. */
    public static void addMultiple(float factor, float[] b, int bFrom, float[] c, int cFrom) {
        for (int j = 0; j < COLUMNS; j++) {
            c[cFrom + j] = Math.fma(factor, b[bFrom + j], c[cFrom + j]);
        }
    }
}
