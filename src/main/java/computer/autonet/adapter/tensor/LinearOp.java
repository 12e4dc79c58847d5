package computer.autonet.adapter.tensor;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fully connected layer. Each output's chain of multiply-adds starts from its bias. */
final class LinearOp {
    private LinearOp() {}

    static CpuTensor apply(Tape tape, CpuTensor x, CpuTensor weight, @Nullable CpuTensor bias) {
        Kernels kernels = tape.kernels();
        int outputs = weight.rows();
        Matrix y = Matrix.zeros(x.rows(), outputs);
        if (bias != null) {
            for (int i = 0; i < x.rows(); i++) {
                System.arraycopy(bias.values(), 0, y.values(), i * outputs, outputs);
            }
        }
        Gemm.multiplyAdd(x.matrix().view(), weight.matrix().packedTranspose(kernels), y.view(), tape.loop());
        return tape.record(y, bias == null ? List.of(x, weight) : List.of(x, weight, bias), dy -> {
            if (x.needsGradient()) {
                Gemm.multiplyAdd(
                        dy.view(), weight.matrix().packed(kernels), x.gradient().view(), tape.loop());
            }
            if (weight.needsGradient()) {
                Gemm.multiplyAdd(
                        dy.view().transpose(),
                        x.matrix().packed(kernels),
                        weight.gradient().view(),
                        tape.loop());
            }
            if (bias != null && bias.needsGradient()) {
                Reductions.addRows(dy.values(), bias.gradient().values());
            }
        });
    }
}
