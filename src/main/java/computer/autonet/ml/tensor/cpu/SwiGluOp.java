package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.ScalarKernels;
import java.util.List;

/** The gated unit SwiGLU (Shazeer, 2020). The backward step recomputes the sigmoid, which is cheaper than keeping it. */
public final class SwiGluOp {
    /** Values per pass, so that they stay in the L1 cache. */
    private static final int CHUNK = 2_048;

    private SwiGluOp() {}

    static CpuTensor apply(Tape tape, CpuTensor gate, CpuTensor x) {
        float[] g = gate.values();
        float[] y = new float[g.length];
        inChunks(tape, g.length, (from, to) -> tape.kernels().swiGlu(g, x.values(), y, from, to));
        return tape.record(new FloatMatrix(x.rows(), x.columns(), y), List.of(gate, x), dy -> {
            float[] dx = dy.values();
            float[] dg = new float[g.length];
            inChunks(tape, g.length, (from, to) -> tape.kernels().swiGluGradient(g, x.values(), dg, dx, from, to));
            gate.accumulate(dg);
            x.accumulate(dx);
        });
    }

    static void inChunks(Tape tape, int size, ParallelLoop.Body body) {
        tape.loop().run(size, 2L * size, (from, to) -> {
            for (int start = from; start < to; start += CHUNK) {
                body.run(start, Math.min(to, start + CHUNK));
            }
        });
    }

    public static void sigmoid(Kernels kernels, float[] x, float[] y, int from, int to) {
        for (int i = from; i < to; i++) {
            y[i] = -Math.max(x[i], ScalarKernels.EXP_MIN);
        }
        kernels.exp(y, from, to);
        for (int i = from; i < to; i++) {
            y[i] = 1 / (1 + y[i]);
        }
    }
}
