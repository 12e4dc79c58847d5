package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import java.util.Arrays;
import java.util.List;

/** What the host needs of one row of logits. */
public sealed interface NextToken {
    /** The whole row, which its receiver may overwrite. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Logits(float[] values) implements NextToken {}

    /** The most probable token, and the lowest id in a tie, with its softmax. */
    record Best(int id, float probability) implements NextToken {
        /** The result if any logit is not finite. */
        public static final Best OVERFLOW = new Best(-1, 0);

        public static Best of(float[] logits) {
            int largest = 0;
            float max = logits[0];
            for (int id = 0; id < logits.length; id++) {
                if (!Float.isFinite(logits[id])) {
                    return OVERFLOW;
                }
                if (logits[id] > max) {
                    max = logits[id];
                    largest = id;
                }
            }
            return new Best(largest, RowSoftmax.of(logits, 1)[largest]);
        }
    }

    /** The definition of {@link TransformerOps#nextTokens}. */
    static List<NextToken> of(float[] logits, boolean[] greedy, ParallelLoop loop) {
        int width = logits.length / greedy.length;
        var rows = new NextToken[greedy.length];
        loop.runEach(rows.length, 4L * logits.length, i -> {
            float[] row = rows.length == 1 ? logits : Arrays.copyOfRange(logits, i * width, (i + 1) * width);
            rows[i] = greedy[i] ? Best.of(row) : new Logits(row);
        });
        return List.of(rows);
    }
}
