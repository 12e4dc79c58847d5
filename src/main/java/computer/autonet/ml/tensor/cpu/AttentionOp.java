package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Scaled dot-product attention (Vaswani et al., 2017). Each head of each sequence is an independent task. */
final class AttentionOp {
    /** A pass without gradients holds the weights of this many queries at a time, because those of a head are quadratic. */
    private static final int BLOCK_QUERIES = 512;

    private final Tape tape;
    private final CpuTensor queries;
    private final CpuTensor keys;
    private final CpuTensor values;
    private final @Nullable FloatMatrix bias;
    private final int headSize;
    private final float scale;
    private final List<Head> tasks = new ArrayList<>();

    /** One head of one sequence. */
    private record Head(int firstRow, int length, int firstColumn) {}

    AttentionOp(
            Tape tape,
            CpuTensor queries,
            CpuTensor keys,
            CpuTensor values,
            int heads,
            int[] lengths,
            @Nullable FloatMatrix bias) {
        this.bias = bias;
        this.tape = tape;
        this.queries = queries;
        this.keys = keys;
        this.values = values;
        this.headSize = queries.columns() / heads;
        this.scale = (float) (1 / Math.sqrt(headSize));
        for (int head = 0; head < heads; head++) {
            int row = 0;
            for (int length : lengths) {
                tasks.add(new Head(row, length, head * headSize));
                row += length;
            }
        }
    }

    CpuTensor apply() {
        FloatMatrix y = FloatMatrix.zeros(queries.rows(), queries.columns());
        var weights = new FloatMatrix[tasks.size()];
        boolean needsWeights = queries.needsGradient() || keys.needsGradient() || values.needsGradient();
        forEachTask(i -> {
            Head head = tasks.get(i);
            if (needsWeights) {
                weights[i] = forward(head, 0, head.length, y);
                return;
            }
            for (int first = 0; first < head.length; first += BLOCK_QUERIES) {
                forward(head, first, Math.min(BLOCK_QUERIES, head.length - first), y);
            }
        });
        return tape.record(y, List.of(queries, keys, values), dy -> {
            FloatMatrix dq = queries.gradient();
            FloatMatrix dk = keys.gradient();
            FloatMatrix dv = values.gradient();
            forEachTask(i -> {
                Head head = tasks.get(i);
                MatrixView scores = scoreGradient(head, weights[i].values(), dy);
                multiplyAdd(weights[i].view().transpose(), part(dy, head), part(dv, head));
                multiplyAdd(scores, part(keys.matrix(), head), part(dq, head));
                multiplyAdd(scores.transpose(), part(queries.matrix(), head), part(dk, head));
            });
        });
    }

    /** Writes the output of {@code count} of the head's queries, and returns their attention weights. */
    private FloatMatrix forward(Head head, int first, int count, FloatMatrix y) {
        FloatMatrix weights = initialScores(head, first, count);
        multiplyAdd(
                part(queries.matrix(), head).block(first, 0, count, headSize),
                part(keys.matrix(), head).transpose(),
                weights.view());
        tape.kernels().softmax(weights.view(), false, scale);
        multiplyAdd(weights.view(), part(values.matrix(), head), part(y, head).block(first, 0, count, headSize));
        return weights;
    }

    /** Each score's chain of multiply-adds starts from its bias, divided by the scale that follows. */
    private FloatMatrix initialScores(Head head, int first, int count) {
        FloatMatrix scores = FloatMatrix.zeros(count, head.length);
        if (bias != null) {
            int reach = bias.columns() / 2;
            int centre = head.firstColumn / headSize * bias.columns() + reach;
            float[] byOffset = new float[2 * head.length];
            for (int i = 0; i < byOffset.length; i++) {
                byOffset[i] = bias.values()[centre + Math.max(-reach, Math.min(reach, i - head.length))] / scale;
            }
            for (int i = 0; i < count; i++) {
                System.arraycopy(byOffset, head.length - first - i, scores.values(), i * head.length, head.length);
            }
        }
        return scores;
    }

    private MatrixView scoreGradient(Head head, float[] weights, FloatMatrix dy) {
        FloatMatrix scores = FloatMatrix.zeros(head.length, head.length);
        multiplyAdd(part(dy, head), part(values.matrix(), head).transpose(), scores.view());
        float[] gradient = scores.values();
        ElementwiseOps.multiply(gradient, weights, gradient, 0, gradient.length);
        for (int row = 0; row < gradient.length; row += head.length) {
            float sum = Reductions.sum(gradient, row, row + head.length);
            for (int i = row; i < row + head.length; i++) {
                gradient[i] = (gradient[i] - weights[i] * sum) * scale;
            }
        }
        return scores.view();
    }

    private void forEachTask(IntConsumer task) {
        long cost = tasks.stream()
                .mapToLong(head -> (long) head.length * head.length * headSize)
                .sum();
        tape.loop()
                .run(tasks.size(), cost, (from, to) -> IntStream.range(from, to).forEach(task));
    }

    private MatrixView part(FloatMatrix matrix, Head head) {
        return matrix.view().block(head.firstRow, head.firstColumn, head.length, headSize);
    }

    private void multiplyAdd(MatrixView a, MatrixView b, MatrixView c) {
        tape.kernels().operand(b).multiplyAdd(a, c, ParallelLoop.SERIAL);
    }
}
