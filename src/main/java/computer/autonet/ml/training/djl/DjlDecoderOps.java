package computer.autonet.ml.training.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.RotaryAngles;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The decoder's operators, composed of PyTorch's. */
record DjlDecoderOps(DjlOps ops) implements DecoderOps<NDArray> {
    private NDArray row(float... values) {
        return ops.constant(new FloatMatrix(1, values.length, values));
    }

    @Override
    public NDArray project(NDArray x, FrozenMatrix weight, float @Nullable [] bias) {
        return ops.linear(x, ops.constant(weight.dense()), bias == null ? null : row(bias));
    }

    @Override
    public NDArray rmsNorm(NDArray x, float[] gain, float epsilon) {
        return x.div(x.square().mean(new int[] {1}, true).add(row(epsilon)).sqrt())
                .mul(row(gain));
    }

    @Override
    public NDArray rotate(NDArray x, RotaryAngles angles) {
        int half = angles.sines().columns();
        Function<FloatMatrix, NDArray> byToken =
                values -> x.getManager().create(values.values(), new Shape(x.size(0), 1, half));
        NDArray cosines = byToken.apply(angles.cosines());
        NDArray sines = byToken.apply(angles.sines());
        NDList halves = x.reshape(x.size(0), -1, 2L * half).split(2, 2);
        NDArray first = halves.get(0).mul(cosines).sub(halves.get(1).mul(sines));
        NDArray second = halves.get(1).mul(cosines).add(halves.get(0).mul(sines));
        return first.concat(second, 2).reshape(x.getShape());
    }

    @Override
    public NDArray causalAttention(
            NDArray queries, NDArray keys, NDArray values, int headSize, int[] lengths, int window) {
        long groups = keys.size(1) / headSize;
        var results = new NDList();
        int start = 0;
        for (int length : lengths) {
            String rows = start + ":" + (start + length);
            UnaryOperator<NDArray> byHead =
                    x -> x.get(rows).reshape(length, groups, -1, headSize).transpose(1, 2, 0, 3);
            NDArray scores = byHead.apply(queries)
                    .matMul(byHead.apply(keys).swapAxes(2, 3))
                    .div(row((float) Math.sqrt(headSize)));
            results.add(scores.add(mask(length, window))
                    .softmax(3)
                    .matMul(byHead.apply(values))
                    .transpose(2, 0, 1, 3)
                    .reshape(length, -1));
            start += length;
        }
        return DjlOps.concat(results, 0);
    }

    private NDArray mask(int length, int window) {
        FloatMatrix mask = FloatMatrix.zeros(length, length);
        for (int i = 0; i < length; i++) {
            Arrays.fill(mask.values(), i * length, i * length + Math.max(0, i + 1 - window), Float.NEGATIVE_INFINITY);
            Arrays.fill(mask.values(), i * length + i + 1, (i + 1) * length, Float.NEGATIVE_INFINITY);
        }
        return ops.constant(mask);
    }

    @Override
    public NDArray multiply(NDArray a, NDArray b) {
        return a.mul(b);
    }

    @Override
    public NDArray swiGlu(NDArray gate, NDArray x) {
        return gate.mul(Activation.sigmoid(gate)).mul(x);
    }

    @Override
    public NDArray tanhGelu(NDArray x) {
        NDArray inner = x.add(x.mul(x).mul(x).mul(row(0.044715f))).mul(row((float) Math.sqrt(2 / Math.PI)));
        return x.mul(inner.tanh().add(row(1))).mul(row(0.5f));
    }

    @Override
    public NDArray tokenLosses(NDArray x, FrozenMatrix head, int[] labels) {
        return ops.crossEntropy(project(x, head, null), labels);
    }
}
