package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Scores the successive batches of one model's inputs. The trees are parsed once, and prepared for many rows once those have come. */
final class TreePredictor {
    /** After this many rows, preparing a {@link BitsetScorer} has cost less than it saves. */
    static final int ROWS_BEFORE_BITSETS = 2_048;

    /** It takes as long for one row as for a word of them. */
    private static final int MIN_BITSET_ROWS = 16;

    private final float[] parameters;
    private final TreeEnsemble ensemble;
    private @Nullable List<BitsetScorer.Batch> batches;
    private long rows;

    TreePredictor(float[] parameters, TreeEnsemble ensemble) {
        this.parameters = parameters.clone();
        this.ensemble = ensemble;
    }

    /** It compares the values, because a caller may have changed its array. */
    boolean isFor(float[] other) {
        return Arrays.equals(parameters, other);
    }

    /** By output and row (TREE-03). */
    float[][] scores(EncodedExamples inputs, ParallelLoop loop) {
        float[][] scores = new float[ensemble.shape().outputs()][inputs.count()];
        List<BitsetScorer.Batch> prepared = inputs.count() < MIN_BITSET_ROWS ? null : prepared(inputs);
        if (prepared == null) {
            TreeScorer.add(ensemble.trees(), inputs, scores, loop);
        } else {
            prepared.forEach(batch -> batch.add(inputs, scores, loop));
        }
        return scores;
    }

    private synchronized @Nullable List<BitsetScorer.Batch> prepared(EncodedExamples inputs) {
        rows += inputs.count();
        if (batches == null && rows >= ROWS_BEFORE_BITSETS) {
            batches = BitsetScorer.prepare(
                            ensemble.trees(), inputs.schema(), ensemble.shape().outputs())
                    .toList();
        }
        return batches;
    }
}
