package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.List;
import java.util.Objects;

/** Per-example losses. */
final class LossOps {
    private LossOps() {}

    static CpuTensor crossEntropy(Tape tape, CpuTensor logits, int[] labels) {
        int classes = logits.columns();
        float[] shifted = logits.values().clone();
        Reductions.subtractRowMaximum(tape.kernels(), shifted, classes, 1);
        float[] probabilities = shifted.clone();
        tape.kernels().exp(probabilities, 0, probabilities.length);
        float[] sums = Reductions.normalizeRows(tape.kernels(), probabilities, classes);
        FloatMatrix losses = FloatMatrix.zeros(logits.rows(), 1);
        for (int i = 0; i < sums.length; i++) {
            losses.values()[i] =
                    (float) StrictMath.log(sums[i]) - shifted[i * classes + Objects.checkIndex(labels[i], classes)];
        }
        return tape.record(losses, List.of(logits), dy -> {
            for (int i = 0; i < sums.length; i++) {
                probabilities[i * classes + labels[i]] -= 1;
                for (int j = i * classes; j < (i + 1) * classes; j++) {
                    probabilities[j] *= dy.values()[i];
                }
            }
            logits.accumulate(probabilities);
        });
    }

    static CpuTensor squaredError(Tape tape, CpuTensor predictions, float[] targets) {
        float[] errors = new float[targets.length];
        FloatMatrix losses = FloatMatrix.zeros(targets.length, 1);
        for (int i = 0; i < errors.length; i++) {
            errors[i] = predictions.values()[i] - targets[i];
            losses.values()[i] = errors[i] * errors[i];
        }
        return tape.record(losses, List.of(predictions), dy -> {
            for (int i = 0; i < errors.length; i++) {
                errors[i] *= 2 * dy.values()[i];
            }
            predictions.accumulate(errors);
        });
    }
}
