package computer.autonet.ml.tensor;

/** The inner loops that have a SIMD form. Every implementation gives the bits of {@link ScalarKernels}. */
interface Kernels {
    /** The longest inner dimension of a tile, and the row stride of its left operand. */
    int DEPTH = 192;

    /** The width of a vector register in bits, or 0 for scalar code. */
    int vectorBits();

    int tileRows();

    int tileColumns();

    /** Rearranges up to {@link #DEPTH} rows and {@link #tileColumns} columns into the layout that {@link #tile} reads. */
    void pack(MatrixView source, float[] panel);

    /** {@code c += a b} for one tile, where {@code b} is a packed panel. */
    void tile(int depth, float[] a, float[] b, float[] c, int cOffset, int cStride);

    /** Replaces each value in the range, which must be at most 88, by its exponential. */
    void exp(float[] values, int from, int to);

    /** {@code sum += source} for ranges at different offsets, which C2 does not vectorize. */
    void addTo(float[] source, int from, float[] sum, int to, int length);

    /** {@code sum = fma(a, b, sum)} for each element of the ranges. */
    void addProducts(float[] a, int aFrom, float[] b, int bFrom, float[] sum, int to, int length);

    /** The largest value of a range, as by {@link Math#max}, whose result does not depend on the order. */
    float max(float[] values, int from, int to);

    /** {@code maxima = max(maxima, source)} for each element of the ranges. */
    void maxTo(float[] source, int from, float[] maxima, int to, int length);

    /** Replaces each value in the range by {@code (value - shift) * scale}. C2's own vector loops are slow on short ranges. */
    void shiftAndScale(float[] values, int from, int to, float shift, float scale);

    /** Writes GELU of {@code x} to {@code y} and its derivative to {@code slope}; if they are one array, only GELU. */
    void gelu(float[] x, float[] y, float[] slope, int from, int to);
}
