package computer.autonet.ml.tensor.quantized;

import computer.autonet.ml.tensor.MatrixView;

/** Up to {@link #MAX_ROWS} rows, rounded for products with matrices of one {@link WeightFormat}, in the form that one set of kernels reads. */
public interface RoundedInputs {
    /** As in kernels.h. This many stay in the L2 cache. */
    int MAX_ROWS = 32;

    /** {@code c += inputs Wᵀ}, where W has a row for each column of {@code c}, from the start of a block of {@code weight}. */
    void multiplyAdd(QuantizedMatrix weight, int firstBlock, MatrixView c);
}
