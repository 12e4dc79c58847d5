package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Causal grouped-query attention (Ainslie et al., 2023). The query heads of a group run in order on one thread. */
record CausalAttentionOp(Tape tape, int headSize, int window) {
    private static final int BLOCK = DecoderOps.MAX_KEPT_ATTENTION;

    /** One query head of one sequence. */
    private record Head(int index, int firstRow, int length, int queryColumn, int keyColumn) {}

    /** The queries of a head from {@code from} to {@code to}. They see no key from {@code to} on, so no product includes those. */
    private record Block(Head head, int from, int to) {}

    CpuTensor apply(CpuTensor queries, CpuTensor keys, CpuTensor values, int[] lengths) {
        int group = queries.columns() / keys.columns();
        List<Head> heads = new ArrayList<>();
        int row = 0;
        for (int length : lengths) {
            for (int head = 0; head < queries.columns() / headSize; head++) {
                heads.add(new Head(heads.size(), row, length, head * headSize, head / group * headSize));
            }
            row += length;
        }
        FloatMatrix y = FloatMatrix.zeros(queries.rows(), queries.columns());
        Function<Block, FloatMatrix> weightsOf =
                block -> weights(own(queries.matrix(), block), shared(keys.matrix(), block));
        var kept = new FloatMatrix[heads.size()];
        forEach(heads, group, block -> {
            FloatMatrix weights = weightsOf.apply(block);
            multiplyAdd(weights.view(), shared(values.matrix(), block), own(y, block));
            if (block.head.length <= BLOCK) {
                kept[block.head.index] = weights;
            }
        });
        return tape.record(y, List.of(queries, keys, values), dy -> {
            FloatMatrix dq = queries.gradient();
            FloatMatrix dk = keys.gradient();
            FloatMatrix dv = values.gradient();
            forEach(heads, group, block -> {
                FloatMatrix weights =
                        Objects.requireNonNullElseGet(kept[block.head.index], () -> weightsOf.apply(block));
                MatrixView scores = scoreGradient(weights.values(), own(dy, block), shared(values.matrix(), block));
                multiplyAdd(weights.view().transpose(), own(dy, block), shared(dv, block));
                multiplyAdd(scores, shared(keys.matrix(), block), own(dq, block));
                multiplyAdd(scores.transpose(), own(queries.matrix(), block), shared(dk, block));
            });
        });
    }

    /** One head's attention weights. The last key is the last query's own. */
    private FloatMatrix weights(MatrixView queries, MatrixView keys) {
        FloatMatrix weights = FloatMatrix.zeros(queries.rows(), keys.rows());
        multiplyAdd(queries, keys.transpose(), weights.view());
        if (keys.rows() <= window) {
            tape.kernels().softmax(weights.view(), true, scale());
        } else {
            windowedSoftmax(weights);
        }
        for (int i = 1; i < queries.rows(); i++) {
            int end = i * keys.rows();
            Arrays.fill(weights.values(), end - (queries.rows() - i), end, 0);
        }
        return weights;
    }

    private void windowedSoftmax(FloatMatrix scores) {
        for (int i = 0; i < scores.rows(); i++) {
            int row = i * scores.columns();
            int end = row + scores.columns() - (scores.rows() - 1 - i);
            int start = Math.max(row, end - window);
            Arrays.fill(scores.values(), row, start, 0);
            tape.kernels().softmax(MatrixView.row(scores.values(), start, end - start), false, scale());
        }
    }

    private MatrixView scoreGradient(float[] weights, MatrixView dy, MatrixView values) {
        int length = values.rows();
        FloatMatrix scores = FloatMatrix.zeros(dy.rows(), length);
        multiplyAdd(dy, values.transpose(), scores.view());
        float[] gradient = scores.values();
        float scale = scale();
        ElementwiseOps.multiply(gradient, weights, gradient, 0, gradient.length);
        for (int row = 0; row < dy.rows(); row++) {
            int end = (row + 1) * length - (dy.rows() - 1 - row);
            float sum = Reductions.sum(gradient, row * length, end);
            for (int i = row * length; i < end; i++) {
                gradient[i] = (gradient[i] - weights[i] * sum) * scale;
            }
        }
        return scores.view();
    }

    private float scale() {
        return (float) (1 / Math.sqrt(headSize));
    }

    private void forEach(List<Head> heads, int group, Consumer<Block> task) {
        long cost = heads.stream()
                .mapToLong(head -> (long) head.length * head.length * headSize)
                .sum();
        tape.loop().run(heads.size() / group, cost, (from, to) -> {
            for (Head head : heads.subList(from * group, to * group)) {
                for (int query = 0; query < head.length; query += BLOCK) {
                    task.accept(new Block(head, query, Math.min(head.length, query + BLOCK)));
                }
            }
        });
    }

    private MatrixView own(FloatMatrix matrix, Block block) {
        return matrix.view()
                .block(block.head.firstRow + block.from, block.head.queryColumn, block.to - block.from, headSize);
    }

    private MatrixView shared(FloatMatrix matrix, Block block) {
        int first = Math.max(0, block.from + 1 - window);
        return matrix.view().block(block.head.firstRow + first, block.head.keyColumn, block.to - first, headSize);
    }

    private void multiplyAdd(MatrixView a, MatrixView b, MatrixView c) {
        tape.kernels().operand(b).multiplyAdd(a, c, ParallelLoop.SERIAL);
    }
}
