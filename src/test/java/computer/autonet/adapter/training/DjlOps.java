package computer.autonet.adapter.training;

import static org.assertj.core.api.Assertions.assertThat;

import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDArrays;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.convolutional.Conv2d;
import ai.djl.nn.norm.LayerNorm;
import ai.djl.nn.pooling.Pool;
import ai.djl.training.GradientCollector;
import computer.autonet.adapter.tensor.FloatMatrix;
import computer.autonet.adapter.tensor.Ops;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The second back end: each operator by PyTorch's own implementation and autograd.
 *
 * <p>Scalars are passed as tensors, because DJL 0.35.1 frees the operand of {@code mul(Number)} before the backward pass.
 */
public final class DjlOps implements Ops<NDArray>, AutoCloseable {
    static {
        TorchEngine.load(PyTorchTrainer.defaultCache());
    }

    private final NDManager manager = Engine.getEngine("PyTorch").newBaseManager();
    private final GradientCollector collector = manager.getEngine().newGradientCollector();

    /** Asserts equality up to rounding, relative to the largest expected value. */
    public static void assertClose(String what, float[] actual, float[] expected) {
        float largest = 0;
        for (float value : expected) {
            largest = Math.max(largest, Math.abs(value));
        }
        assertThat(largest).as("largest of %s", what).isPositive().isFinite();
        assertThat(actual).as(what).hasSameSizeAs(expected);
        float error = 0;
        for (int i = 0; i < expected.length; i++) {
            error = Math.max(error, Math.abs(actual[i] - expected[i]));
        }
        assertThat(error / largest).as("relative error of %s", what).isLessThan(2e-5f);
    }

    @Override
    public NDArray constant(FloatMatrix values) {
        return manager.create(values.values(), new Shape(values.rows(), values.columns()));
    }

    @Override
    public NDArray parameter(FloatMatrix values) {
        NDArray array = constant(values);
        array.setRequiresGradient(true);
        return array;
    }

    @Override
    public NDArray linear(NDArray x, NDArray weight, @Nullable NDArray bias) {
        NDArray product = x.matMul(weight.transpose());
        return bias == null ? product : product.add(bias);
    }

    @Override
    public NDArray add(NDArray a, NDArray b, float factor) {
        return a.add(b.mul(manager.create(factor)));
    }

    @Override
    public NDArray relu(NDArray x) {
        return Activation.relu(x);
    }

    @Override
    public NDArray gelu(NDArray x) {
        return Activation.gelu(x);
    }

    @Override
    public NDArray layerNorm(NDArray x, NDArray gain, NDArray bias, float epsilon) {
        return LayerNorm.layerNorm(x, new Shape(x.size(1)), gain.flatten(), bias.flatten(), epsilon)
                .head();
    }

    @Override
    public NDArray attention(NDArray queries, NDArray keys, NDArray values, int heads, int[] lengths) {
        long size = queries.size(1) / heads;
        return perSequence(lengths, rows -> {
            UnaryOperator<NDArray> byHead =
                    x -> x.get(rows).reshape(-1, heads, size).swapAxes(0, 1);
            NDArray scores = byHead.apply(queries).matMul(byHead.apply(keys).swapAxes(1, 2));
            NDArray weights =
                    scores.div(manager.create((float) Math.sqrt((double) size))).softmax(2);
            return weights.matMul(byHead.apply(values)).swapAxes(0, 1).reshape(-1, heads * size);
        });
    }

    @Override
    public NDArray meanPool(NDArray x, int[] lengths) {
        return perSequence(lengths, rows -> x.get(rows).mean(new int[] {0}, true));
    }

    private static NDArray perSequence(int[] lengths, Function<String, NDArray> ofRows) {
        var results = new NDList();
        int start = 0;
        for (int length : lengths) {
            results.add(ofRows.apply(start + ":" + (start + length)));
            start += length;
        }
        return NDArrays.concat(results);
    }

    @Override
    public NDArray convolution(NDArray images, NDArray weight, NDArray bias, int height, int width) {
        NDArray filters = weight.reshape(weight.size(0), -1, 3, 3);
        return onPlanes(
                images,
                height,
                width,
                x -> Conv2d.conv2d(x, filters, bias.flatten(), new Shape(1, 1), new Shape(1, 1))
                        .head());
    }

    @Override
    public NDArray maxPool(NDArray images, int height, int width) {
        return onPlanes(
                images,
                height,
                width,
                x -> Pool.maxPool2d(x, new Shape(2, 2), new Shape(2, 2), new Shape(0, 0), false));
    }

    private static NDArray onPlanes(NDArray images, int height, int width, UnaryOperator<NDArray> operator) {
        NDArray planes =
                operator.apply(images.reshape(-1, height, width, images.size(1)).transpose(0, 3, 1, 2));
        return planes.transpose(0, 2, 3, 1).reshape(-1, planes.size(1));
    }

    @Override
    public NDArray reshape(NDArray x, int columns) {
        return x.reshape(-1, columns);
    }

    @Override
    public NDArray crossEntropy(NDArray logits, int[] labels) {
        return logits.logSoftmax(1)
                .mul(manager.create(labels).oneHot((int) logits.size(1)))
                .sum(new int[] {1}, true)
                .neg();
    }

    @Override
    public NDArray squaredError(NDArray predictions, float[] targets) {
        return predictions.sub(manager.create(targets, predictions.getShape())).square();
    }

    @Override
    public void backward(NDArray output, float[] gradient) {
        collector.backward(
                output.mul(manager.create(gradient, output.getShape())).sum());
    }

    @Override
    public float[] values(NDArray x) {
        return x.toFloatArray();
    }

    @Override
    public float[] gradient(NDArray parameter) {
        return parameter.getGradient().toFloatArray();
    }

    @Override
    public void close() {
        collector.close();
        manager.close();
    }
}
