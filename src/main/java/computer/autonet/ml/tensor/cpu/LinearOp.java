package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.Reductions;
import computer.autonet.ml.tensor.kernel.RightOperand;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A fully connected layer. Each output's chain of multiply-adds starts from its bias. */
final class LinearOp {
    private LinearOp() {}

    static CpuTensor apply(Tape tape, CpuTensor x, CpuTensor weight, @Nullable CpuTensor bias) {
        Kernels kernels = tape.kernels();
        int outputs = weight.rows();
        FloatMatrix y = FloatMatrix.zeros(x.rows(), outputs);
        if (bias != null) {
            for (int i = 0; i < x.rows(); i++) {
                System.arraycopy(bias.values(), 0, y.values(), i * outputs, outputs);
            }
        }
        MatrixView w = weight.matrix().view();
        boolean frozen = !weight.needsGradient();
        RightOperand transposed = frozen ? weight.matrix().packedTranspose(kernels) : kernels.operand(w.transpose());
        transposed.multiplyAdd(x.matrix().view(), y.view(), tape.loop());
        GradientAccumulator dx = x.accumulator();
        MatrixView savedInput = frozen ? null : x.matrix().view();
        return tape.record(y, bias == null ? List.of(x, weight) : List.of(x, weight, bias), dy -> {
            if (dx.isNeeded()) {
                RightOperand operand = frozen ? weight.matrix().packed(kernels) : kernels.operand(w);
                operand.multiplyAdd(dy.view(), dx.sum().view(), tape.loop());
            }
            if (savedInput != null) {
                kernels.operand(savedInput)
                        .multiplyAdd(dy.view().transpose(), weight.gradient().view(), tape.loop());
            }
            if (bias != null && bias.needsGradient()) {
                Reductions.addRows(dy.values(), bias.gradient().values());
            }
        });
    }
}
