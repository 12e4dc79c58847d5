package computer.autonet.ml.data.dataset;

import computer.autonet.port.training.EncodedExamples;
import java.util.List;

/**
 * Encoded examples, shuffled and split (DATA-10). The lists load each set from disk when it is asked for, and are valid until
 * their {@link DataImporter} is closed.
 *
 * @param shards the training examples; sizes differ by at most one
 * @param test empty if there is no test data
 */
public record ImportedData(
        List<EncodedExamples> shards,
        long trainingCount,
        EncodedExamples validation,
        List<EncodedExamples> test,
        long testCount) {}
