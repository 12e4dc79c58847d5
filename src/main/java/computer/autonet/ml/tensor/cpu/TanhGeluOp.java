package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Kernels;
import java.util.List;

/** GELU in the tanh form of GPT-2, computed as {@code x sigmoid(a x + b x³)}. The backward step recomputes the sigmoid. */
final class TanhGeluOp {
    /** Twice the square root of 2 / π. */
    private static final float LINEAR = (float) 1.5957691216057308;

    private static final float CUBIC = (float) (1.5957691216057308 * 0.044715);

    private TanhGeluOp() {}

    static CpuTensor apply(Tape tape, CpuTensor input) {
        float[] x = input.values();
        float[] y = new float[x.length];
        SwiGluOp.inChunks(tape, x.length, (from, to) -> {
            gate(tape.kernels(), x, y, from, to);
            ElementwiseOps.multiply(y, x, y, from, to);
        });
        return tape.record(new FloatMatrix(input.rows(), input.columns(), y), List.of(input), dy -> {
            float[] gradient = dy.values();
            float[] gate = new float[x.length];
            SwiGluOp.inChunks(tape, x.length, (from, to) -> {
                gate(tape.kernels(), x, gate, from, to);
                for (int i = from; i < to; i++) {
                    gradient[i] *= gate[i] * (1 + x[i] * (1 - gate[i]) * (LINEAR + 3 * CUBIC * x[i] * x[i]));
                }
            });
            input.accumulate(gradient);
        });
    }

    private static void gate(Kernels kernels, float[] x, float[] gate, int from, int to) {
        for (int i = from; i < to; i++) {
            gate[i] = x[i] * (LINEAR + CUBIC * x[i] * x[i]);
        }
        SwiGluOp.sigmoid(kernels, gate, gate, from, to);
    }
}
