package computer.autonet.ml.tensor;

/** Up to {@link #MAX_ROWS} rows, rounded for products with an {@link Int8Matrix}, in the form that one set of kernels reads. */
interface Int8Inputs {
    /** As in kernels.h. This many stay in the L2 cache. */
    int MAX_ROWS = 32;

    /** {@code c += inputs Wᵀ}, where W has a row for each column of {@code c}, from the start of a block of {@code weight}. */
    void multiplyAdd(Int8Matrix weight, int firstBlock, MatrixView c);
}
