package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.ArrayOps;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.SlidingWindow;
import computer.autonet.ml.tensor.TransformerOps;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The back end of class {@code cpu-2}: the same bits on every processor, JDK and number of threads (KERNEL-03). */
public final class CpuOps implements Ops<CpuTensor> {
    private final Tape tape;

    public CpuOps(int threads) {
        this(CpuFeatures.kernels(), threads);
    }

    public CpuOps(Kernels kernels, int threads) {
        this.tape = new Tape(kernels, new ParallelLoop(threads));
    }

    /** A pass on the scalar Java kernels, which define the results. */
    public static CpuOps scalar() {
        return new CpuOps(ScalarKernels.INSTANCE, 1);
    }

    @Override
    public CpuTensor constant(FloatMatrix values) {
        return new CpuTensor(values, false);
    }

    @Override
    public CpuTensor parameter(FloatMatrix values) {
        return new CpuTensor(values, true);
    }

    @Override
    public CpuTensor linear(CpuTensor x, CpuTensor weight, @Nullable CpuTensor bias) {
        return LinearOp.apply(tape, x, weight, bias);
    }

    @Override
    public CpuTensor add(CpuTensor a, CpuTensor b, float factor) {
        return ElementwiseOps.add(tape, a, b, factor);
    }

    @Override
    public CpuTensor relu(CpuTensor x) {
        return ElementwiseOps.relu(tape, x);
    }

    @Override
    public DecoderOps<CpuTensor> decoder() {
        return new CpuDecoderOps(tape);
    }

    @Override
    public TransformerOps<CpuTensor> transformer() {
        return new CpuTransformerOps(this, tape);
    }

    @Override
    public CpuTensor gelu(CpuTensor x) {
        return ElementwiseOps.gelu(tape, x);
    }

    @Override
    public CpuTensor layerNorm(CpuTensor x, CpuTensor gain, CpuTensor bias, float epsilon) {
        return LayerNormOp.apply(tape, x, gain, bias, epsilon);
    }

    @Override
    public CpuTensor attention(
            CpuTensor queries, CpuTensor keys, CpuTensor values, int heads, int[] lengths, @Nullable FloatMatrix bias) {
        return new AttentionOp(tape, queries, keys, values, heads, lengths, bias).apply();
    }

    @Override
    public CpuTensor meanPool(CpuTensor x, int[] lengths) {
        return PoolingOps.mean(tape, x, lengths);
    }

    @Override
    public CpuTensor selectRows(CpuTensor x, int[] rows) {
        return PoolingOps.select(tape, x, rows);
    }

    @Override
    public CpuTensor convolution(CpuTensor images, CpuTensor weight, CpuTensor bias, int height, int width) {
        return ConvolutionOp.apply(tape, images, weight, bias, height, width);
    }

    @Override
    public CpuTensor frozenConvolution(CpuTensor images, FrozenMatrix weight, float[] bias, SlidingWindow window) {
        if (images.needsGradient()) {
            throw new IllegalArgumentException("a frozen convolution passes no gradient to its images");
        }
        return constant(new FrozenConvolution(images.matrix(), window).apply(tape, weight, bias));
    }

    @Override
    public CpuTensor maxPool(CpuTensor images, int height, int width) {
        return PoolingOps.max(tape, images, height, width);
    }

    @Override
    public CpuTensor reshape(CpuTensor x, int columns) {
        var y = new FloatMatrix(x.values().length / columns, columns, x.values());
        return tape.record(y, List.of(x), dy -> x.accumulate(dy.values()));
    }

    @Override
    public ArrayOps<CpuTensor> arrays() {
        return new CpuArrayOps(tape);
    }

    @Override
    public CpuTensor crossEntropy(CpuTensor logits, int[] labels) {
        return LossOps.crossEntropy(tape, logits, labels);
    }

    @Override
    public CpuTensor squaredError(CpuTensor predictions, float[] targets) {
        return LossOps.squaredError(tape, predictions, targets);
    }

    @Override
    public void backward(CpuTensor output, float[] gradient) {
        output.accumulate(gradient.clone());
        tape.backward();
    }

    @Override
    public float[] values(CpuTensor x) {
        return x.values();
    }

    @Override
    public float[] gradient(CpuTensor parameter) {
        return parameter.gradient().values();
    }
}
