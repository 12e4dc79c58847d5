package computer.autonet.ml.data.dataset;

import computer.autonet.base.BlobId;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.split.SpooledSets;
import computer.autonet.port.training.EncodedExamples;
import java.util.List;
import java.util.Optional;

/**
 * Encoded examples, shuffled and split (DATA-10). The lists load each set from disk when it is asked for, and are valid until
 * their {@link DataImporter} is closed.
 *
 * @param shards the training examples; sizes differ by at most one
 * @param test empty if there is no test data
 * @param fitted the preprocessing, if it has constants that depend on the split
 * @param groups the {@code --split-by} key of each test example, or without test data of each validation example; empty if unknown
 */
public record ImportedData(
        List<EncodedExamples> shards,
        long trainingCount,
        EncodedExamples validation,
        List<EncodedExamples> test,
        long testCount,
        Optional<Preprocessing> fitted,
        List<Long> groups,
        List<ScoreCaveat> caveats) {
    public ImportedData(
            List<EncodedExamples> shards,
            long trainingCount,
            EncodedExamples validation,
            List<EncodedExamples> test,
            long testCount) {
        this(shards, trainingCount, validation, test, testCount, Optional.empty(), List.of(), List.of());
    }

    public List<BlobId> shardIds() {
        return shards instanceof SpooledSets spooled
                ? spooled.ids()
                : shards.stream().map(EncodedExamples::id).toList();
    }

    /** Whether any example has a weight other than 1. It may read every shard. */
    public boolean hasWeights() {
        return validation.hasWeights() || shards.stream().anyMatch(EncodedExamples::hasWeights);
    }
}
