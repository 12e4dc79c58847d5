package computer.autonet.ml.model.onnx;

import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.weights.OnnxTensor.ElementType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A tensor during compilation: a view of a step's array. Transposing, slicing and broadcasting copy nothing, so images
 * stay channels-last from one convolution to the next.
 *
 * @param type integers and booleans are stored as floats too
 */
record GraphValue(GraphStep step, StridedView view, ElementType type) {
    int[] shape() {
        return view.shape().clone();
    }

    int rank() {
        return view.shape().length;
    }

    /** The length of an axis; a negative one counts from the end. */
    int length(int axis) {
        return view.shape()[axis < 0 ? axis + rank() : axis];
    }

    int size() {
        return view.size();
    }

    /** The product of the lengths of a range of axes. */
    int size(int from, int to) {
        return Arrays.stream(view.shape(), from, to).reduce(1, Math::multiplyExact);
    }

    GraphValue as(ElementType value) {
        return new GraphValue(step, view, value);
    }

    GraphValue permute(int... axes) {
        return new GraphValue(step, view.permute(axes), type);
    }

    GraphValue moveAxis(int from, int to) {
        List<Integer> axes = new ArrayList<>(IntStream.range(0, rank()).boxed().toList());
        axes.add(Math.floorMod(to, rank()), axes.remove(Math.floorMod(from, rank())));
        return permute(axes.stream().mapToInt(Integer::intValue).toArray());
    }

    GraphValue slice(int axis, int start, int count, int stride) {
        return new GraphValue(step, view.slice(axis, start, count, stride), type);
    }

    @Override
    public String toString() {
        return Arrays.toString(view.shape());
    }
}
