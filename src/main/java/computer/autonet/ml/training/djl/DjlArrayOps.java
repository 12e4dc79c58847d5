package computer.autonet.ml.training.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.pooling.Pool;
import computer.autonet.ml.tensor.ArrayOps;
import computer.autonet.ml.tensor.BinaryFunction;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.StridedView;
import computer.autonet.ml.tensor.UnaryFunction;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;

/** The general operators on PyTorch. */
record DjlArrayOps(NDManager manager) implements ArrayOps<NDArray> {
    @Override
    public NDArray copy(NDArray x, StridedView view) {
        return x.take(indices(view.indices()));
    }

    private NDArray indices(int[] values) {
        return manager.create(Arrays.stream(values).asLongStream().toArray());
    }

    @Override
    public NDArray takeRows(NDArray table, int width, int[] rows) {
        return table.reshape(-1, width).gather(indices(rows).reshape(-1, 1).broadcast(rows.length, width), 0);
    }

    @Override
    public NDArray concat(List<NDArray> parts, int rows) {
        return DjlOps.concat(
                new NDList(parts.stream().map(part -> part.reshape(rows, -1)).toList()), 1);
    }

    @Override
    public NDArray apply(UnaryFunction function, NDArray x) {
        return switch (function) {
            case ABS -> x.abs();
            case SQRT -> x.sqrt();
            case EXP -> x.exp();
            case LOG -> x.log();
            case SIN -> x.sin();
            case COS -> x.cos();
            case TANH -> x.tanh();
            case SIGMOID -> Activation.sigmoid(x);
            case ERF -> x.erf();
            case FLOOR -> x.floor();
            case TRUNCATE -> x.trunc();
        };
    }

    @Override
    public NDArray apply(BinaryFunction function, NDArray a, NDArray b) {
        NDArray other = b.reshape(a.getShape());
        return switch (function) {
            case MULTIPLY -> a.mul(other);
            case DIVIDE -> a.div(other);
            case POWER -> a.pow(other);
            case EQUAL -> a.eq(other).toType(a.getDataType(), false);
            case LESS -> a.lt(other).toType(a.getDataType(), false);
        };
    }

    @Override
    public NDArray select(NDArray condition, NDArray a, NDArray b) {
        return NDArrays.where(condition.flatten().neq(manager.create(0f)), a.flatten(), b.flatten());
    }

    @Override
    public NDArray scaleAndShift(NDArray x, NDArray scale, NDArray shift) {
        return x.reshape(-1, scale.size()).mul(scale.flatten()).add(shift.flatten());
    }

    @Override
    public NDArray sumOfEachRow(NDArray x, int columns) {
        return x.reshape(-1, columns).sum(new int[] {1});
    }

    @Override
    public NDArray softmax(NDArray x, int columns, boolean logarithm) {
        NDArray rows = x.reshape(-1, columns);
        return logarithm ? rows.logSoftmax(1) : rows.softmax(1);
    }

    @Override
    public NDArray matmul(NDArray a, NDArray b, int rows, int depth, int columns) {
        return a.reshape(-1, rows, depth).matMul(b.reshape(-1, depth, columns));
    }

    @Override
    public NDArray convolution(NDArray images, NDArray weight, SlidingWindow window) {
        return convolve(images, filters(weight, window).transpose(0, 3, 1, 2), window, 1);
    }

    @Override
    public NDArray depthwiseConvolution(NDArray images, NDArray weight, SlidingWindow window) {
        return convolve(images, filters(weight, window).transpose(3, 0, 1, 2), window, window.channels());
    }

    private static NDArray filters(NDArray weight, SlidingWindow window) {
        return weight.reshape(
                -1, window.vertical().kernel(), window.horizontal().kernel(), window.channels());
    }

    private NDArray convolve(NDArray images, NDArray filters, SlidingWindow window, int groups) {
        return Conv2d.conv2d(
                        planes(images, window, 0),
                        filters,
                        null,
                        both(window, SlidingWindow.Axis::stride),
                        new Shape(0, 0),
                        both(window, SlidingWindow.Axis::dilation),
                        groups)
                .head()
                .transpose(0, 2, 3, 1)
                .flatten();
    }

    @Override
    public NDArray maxPool(NDArray images, SlidingWindow window) {
        return Pool.maxPool2d(
                        planes(images, window, Float.NEGATIVE_INFINITY),
                        both(window, SlidingWindow.Axis::kernel),
                        both(window, SlidingWindow.Axis::stride),
                        new Shape(0, 0),
                        false)
                .transpose(0, 2, 3, 1)
                .flatten();
    }

    private static Shape both(SlidingWindow window, ToIntFunction<SlidingWindow.Axis> property) {
        return new Shape(property.applyAsInt(window.vertical()), property.applyAsInt(window.horizontal()));
    }

    /** Channels-first images, padded here because PyTorch pads only symmetrically. */
    private NDArray planes(NDArray images, SlidingWindow window, float fill) {
        NDArray x = images.reshape(
                -1, window.vertical().input(), window.horizontal().input(), window.channels());
        return pad(pad(x, 1, window.vertical(), fill), 2, window.horizontal(), fill)
                .transpose(0, 3, 1, 2);
    }

    private NDArray pad(NDArray x, int dimension, SlidingWindow.Axis axis, float fill) {
        int after = Math.max(0, axis.source(axis.output() - 1, axis.kernel() - 1) + 1 - axis.input());
        return DjlOps.concat(
                new NDList(
                        manager.full(Shape.update(x.getShape(), dimension, axis.padding()), fill),
                        x,
                        manager.full(Shape.update(x.getShape(), dimension, after), fill)),
                dimension);
    }
}
