package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.FrozenMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The output layer with its cross entropy. The logits, by far the largest tensor of a pass, exist for one chunk of rows at a time and
 * become their own gradient in place. The backward step finds the first chunk's still there, and computes the others again.
 */
record TokenLossOp(Tape tape, CpuTensor x, FrozenMatrix head, int[] labels) {
    CpuTensor apply(int maxLogits) {
        int chunk = Math.max(1, maxLogits / head.rows());
        FloatMatrix losses = FloatMatrix.zeros(labels.length, 1);
        for (int first = chunk; first < labels.length; first += chunk) {
            errors(first, chunk, losses.values());
        }
        var kept = new AtomicReference<>(errors(0, chunk, losses.values()));
        return tape.record(losses, List.of(x), dy -> {
            backward(0, kept.getAndSet(null), dy.values());
            for (int first = chunk; first < labels.length; first += chunk) {
                backward(first, errors(first, chunk, new float[labels.length]), dy.values());
            }
        });
    }

    /** Writes the losses of a chunk, and returns their derivatives by its logits. */
    private FloatMatrix errors(int first, int chunk, float[] losses) {
        int rows = Math.min(chunk, labels.length - first);
        int width = head.rows();
        FloatMatrix logits = FloatMatrix.zeros(rows, width);
        head.transposed(tape.kernels())
                .multiplyAdd(x.matrix().view().block(first, 0, rows, x.columns()), logits.view(), tape.loop());
        float[] values = logits.values();
        tape.loop().run(rows, values.length, (from, to) -> {
            for (int i = from; i < to; i++) {
                int label = i * width + Objects.checkIndex(labels[first + i], width);
                float max = tape.kernels().max(values, i * width, (i + 1) * width);
                tape.kernels().shiftAndScale(values, i * width, (i + 1) * width, max, 1);
                float shifted = values[label];
                float sum = RowSoftmax.normalize(tape.kernels(), values, i * width, (i + 1) * width);
                losses[first + i] = (float) StrictMath.log(sum) - shifted;
                values[label] -= 1;
            }
        });
        return logits;
    }

    private void backward(int first, FloatMatrix errors, float[] weights) {
        int width = errors.columns();
        for (int i = 0; i < errors.rows(); i++) {
            tape.kernels().shiftAndScale(errors.values(), i * width, (i + 1) * width, 0, weights[first + i]);
        }
        MatrixView dx = x.gradient().view().block(first, 0, errors.rows(), x.columns());
        tape.kernels().backward(head).multiplyAdd(errors.view(), dx, tape.loop());
    }
}
