package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.quantized.RoundedMatrix;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The decoder's operators in class {@code cpu-2}. */
record CpuDecoderOps(Tape tape) implements DecoderOps<CpuTensor> {
    @Override
    public CpuTensor project(CpuTensor x, FrozenMatrix weight, float @Nullable [] bias) {
        if (x.columns() != weight.columns()) {
            throw new IllegalArgumentException(x.columns() + " inputs for a weight that takes " + weight.columns());
        }
        if (weight.storage() instanceof RoundedMatrix rounded) {
            return constant(new RoundedLinear(new Linear(weight, bias), rounded).apply(tape, x.matrix()));
        }
        if (weight.storage() instanceof FrozenMatrix.PlainRows plain) {
            // The general product would need a copy of mapped weights in the heap.
            if (!x.needsGradient()
                    && plain.stored().filter(ByteBuffer::isDirect).isPresent()
                    && EncoderPass.runsOn(tape.kernels())) {
                return constant(EncoderLinear.of(new Linear(weight, bias)).multiplyInBlocks(x.matrix(), tape.loop()));
            }
            return LinearOp.apply(
                    tape,
                    x,
                    constant(weight.dense()),
                    bias == null ? null : constant(new FloatMatrix(1, bias.length, bias)));
        }
        FloatMatrix y = FloatMatrix.zeros(x.rows(), weight.rows());
        for (int i = 0; bias != null && i < x.rows(); i++) {
            System.arraycopy(bias, 0, y.values(), i * y.columns(), y.columns());
        }
        weight.project(tape.kernels(), x.matrix(), y, tape.loop());
        GradientAccumulator dx = x.accumulator();
        return tape.record(
                y,
                List.of(x),
                dy -> tape.kernels()
                        .backward(weight)
                        .multiplyAdd(dy.view(), dx.sum().view(), tape.loop()));
    }

    private static CpuTensor constant(FloatMatrix values) {
        return new CpuTensor(values, false);
    }

    @Override
    public CpuTensor rmsNorm(CpuTensor x, float[] gain, float epsilon) {
        return new RmsNormOp(x, gain).apply(tape, epsilon);
    }

    @Override
    public CpuTensor rotate(CpuTensor x, RotaryAngles angles) {
        var y = new FloatMatrix(x.rows(), x.columns(), x.values().clone());
        angles.rotate(y, 1);
        GradientAccumulator dx = x.accumulator();
        return tape.record(y, List.of(x), dy -> {
            angles.rotate(dy, -1);
            dx.add(dy.values());
        });
    }

    @Override
    public CpuTensor causalAttention(
            CpuTensor queries, CpuTensor keys, CpuTensor values, int headSize, int[] lengths, int window) {
        return new CausalAttentionOp(tape, headSize, window).apply(queries, keys, values, lengths);
    }

    @Override
    public CpuTensor multiply(CpuTensor a, CpuTensor b) {
        return ElementwiseOps.product(tape, a, b);
    }

    @Override
    public CpuTensor swiGlu(CpuTensor gate, CpuTensor x) {
        return SwiGluOp.apply(tape, gate, x);
    }

    @Override
    public CpuTensor tanhGelu(CpuTensor x) {
        return TanhGeluOp.apply(tape, x);
    }

    @Override
    public CpuTensor tokenLosses(CpuTensor x, FrozenMatrix head, int[] labels) {
        return new TokenLossOp(tape, x, head, labels).apply(MAX_LOGITS);
    }

    @Override
    public CpuTensor recomputed(Supplier<CpuTensor> computation) {
        return tape.recomputed(computation);
    }
}
