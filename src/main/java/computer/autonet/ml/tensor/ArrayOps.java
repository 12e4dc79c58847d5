package computer.autonet.ml.tensor;

import java.util.List;

/**
 * The general operators to which users' graphs are compiled. They read a tensor as a flat array and take its geometry
 * as arguments. A result may have any number of columns: use {@link Ops#reshape} before an operator of {@link Ops}.
 *
 * @param <T> the back end's tensor
 */
public interface ArrayOps<T> {
    /** The elements of a view, in row-major order. */
    T copy(T x, StridedView view);

    /** The given rows of a table with {@code width} columns. */
    T takeRows(T table, int width, int[] rows);

    /** Joins matrices with {@code rows} rows side by side. */
    T concat(List<T> parts, int rows);

    T apply(UnaryFunction function, T x);

    /** The operands have equal sizes. */
    T apply(BinaryFunction function, T a, T b);

    /** {@code a} where the condition is not zero, otherwise {@code b}. */
    T select(T condition, T a, T b);

    /** {@code row * scale + shift} for each row of the length of {@code scale}. */
    T scaleAndShift(T x, T scale, T shift);

    T sumOfEachRow(T x, int columns);

    /** The softmax of each row, or its logarithm. */
    T softmax(T x, int columns, boolean logarithm);

    /** The products of a stack of [rows, depth] matrices with an equally high stack of [depth, columns] matrices. */
    T matmul(T a, T b, int rows, int depth, int columns);

    /** Convolves channels-last images; {@code weight} is a matrix [out, taps × channels]. */
    T convolution(T images, T weight, SlidingWindow window);

    /** Convolves each channel separately; {@code weight} is [taps, channels]. */
    T depthwiseConvolution(T images, T weight, SlidingWindow window);

    /** The maximum of each channel in an undilated window; the first one in a tie. */
    T maxPool(T images, SlidingWindow window);
}
