package computer.autonet.ml.tensor;

import java.util.Arrays;
import java.util.stream.IntStream;

/** An n-dimensional window into a flat array. It expresses transposition, slicing and, with a stride of 0, broadcasting. */
public record StridedView(int offset, int[] shape, int[] strides) {
    /** Consecutive elements of the view, from {@code position} on, that lie {@code stride} apart from {@code source} on. */
    public interface RunVisitor {
        void visit(int source, int stride, int position, int length);
    }

    /** A whole row-major array. */
    public static StridedView of(int... shape) {
        int[] strides = new int[shape.length];
        int stride = 1;
        for (int axis = shape.length - 1; axis >= 0; axis--) {
            strides[axis] = stride;
            stride *= shape[axis];
        }
        return new StridedView(0, shape, strides);
    }

    public int size() {
        return Arrays.stream(shape).reduce(1, Math::multiplyExact);
    }

    /** Whether this view is an array of that length, unchanged. */
    public boolean isWhole(int length) {
        int[] dense = of(shape).strides;
        return offset == 0
                && size() == length
                && IntStream.range(0, shape.length).allMatch(axis -> shape[axis] == 1 || strides[axis] == dense[axis]);
    }

    public StridedView permute(int... axes) {
        return new StridedView(
                offset,
                Arrays.stream(axes).map(axis -> shape[axis]).toArray(),
                Arrays.stream(axes).map(axis -> strides[axis]).toArray());
    }

    public StridedView slice(int axis, int start, int count, int step) {
        var slice = new StridedView(offset + start * strides[axis], shape.clone(), strides.clone());
        slice.shape[axis] = count;
        slice.strides[axis] *= count > 1 ? step : 1;
        return slice;
    }

    /** Broadcasts to a compatible shape, by NumPy's rule. */
    public StridedView broadcast(int[] target) {
        int[] result = new int[target.length];
        for (int axis = 0; axis < shape.length; axis++) {
            result[axis + target.length - shape.length] = shape[axis] == 1 ? 0 : strides[axis];
        }
        return new StridedView(offset, target, result);
    }

    /** Adds a leading axis. */
    public StridedView repeat(int count, int stride) {
        return new StridedView(
                offset,
                IntStream.concat(IntStream.of(count), Arrays.stream(shape)).toArray(),
                IntStream.concat(IntStream.of(stride), Arrays.stream(strides)).toArray());
    }

    /** The array index of each element. */
    public int[] indices() {
        int[] indices = new int[size()];
        forEachRun((source, stride, position, length) -> {
            for (int i = 0; i < length; i++) {
                indices[position + i] = source + i * stride;
            }
        });
        return indices;
    }

    /** Visits all elements in order, in runs that are as long as possible. */
    public void forEachRun(RunVisitor visitor) {
        int outer = shape.length;
        int length = 1;
        int stride = 1;
        while (outer > 0 && (length == 1 || shape[outer - 1] == 1 || strides[outer - 1] == length * stride)) {
            outer--;
            stride = length == 1 ? strides[outer] : stride;
            length *= shape[outer];
        }
        int[] index = new int[outer];
        int source = offset;
        int size = size();
        for (int position = 0; position < size; position += length) {
            visitor.visit(source, stride, position, length);
            for (int axis = outer - 1; axis >= 0; axis--) {
                source += strides[axis];
                if (++index[axis] < shape[axis]) {
                    break;
                }
                source -= strides[axis] * shape[axis];
                index[axis] = 0;
            }
        }
    }
}
