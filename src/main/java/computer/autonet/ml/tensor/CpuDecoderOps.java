package computer.autonet.ml.tensor;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The decoder's operators in class {@code cpu-2}. */
record CpuDecoderOps(Tape tape) implements DecoderOps<CpuTensor> {
    @Override
    public CpuTensor project(CpuTensor x, FrozenMatrix weight, float @Nullable [] bias) {
        if (x.columns() != weight.columns()) {
            throw new IllegalArgumentException(x.columns() + " inputs for a weight that takes " + weight.columns());
        }
        FloatMatrix y = FloatMatrix.zeros(x.rows(), weight.rows());
        for (int i = 0; bias != null && i < x.rows(); i++) {
            System.arraycopy(bias, 0, y.values(), i * y.columns(), y.columns());
        }
        weight.packed(tape.kernels(), true).multiplyAdd(x.matrix(), y, tape.loop());
        GradientAccumulator dx = x.accumulator();
        return tape.record(
                y, List.of(x), dy -> weight.packed(tape.kernels(), false).multiplyAdd(dy, dx.sum(), tape.loop()));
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
    public CpuTensor causalAttention(CpuTensor queries, CpuTensor keys, CpuTensor values, int headSize, int[] lengths) {
        return new CausalAttentionOp(tape, headSize).apply(queries, keys, values, lengths);
    }

    @Override
    public CpuTensor swiGlu(CpuTensor gate, CpuTensor x) {
        return SwiGluOp.apply(tape, gate, x);
    }

    /** The logits, by far the largest tensor of a pass, become their own gradient in place. */
    @Override
    public CpuTensor tokenLosses(CpuTensor x, FrozenMatrix head, int[] labels) {
        CpuTensor logits = project(x, head, null);
        float[] values = logits.values();
        int width = head.rows();
        FloatMatrix losses = FloatMatrix.zeros(labels.length, 1);
        tape.loop().run(labels.length, values.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                int label = i * width + Objects.checkIndex(labels[i], width);
                RowSoftmax.shift(values, i * width, (i + 1) * width, 1);
                float shifted = values[label];
                float sum = RowSoftmax.normalize(tape.kernels(), values, i * width, (i + 1) * width);
                losses.values()[i] = (float) StrictMath.log(sum) - shifted;
                values[label] -= 1;
            }
        });
        return tape.record(losses, List.of(logits), dy -> {
            for (int i = 0; i < labels.length; i++) {
                RowSoftmax.scale(values, i * width, (i + 1) * width, dy.values()[i]);
            }
            logits.accumulate(values);
        });
    }
}
