package computer.autonet.ml.data.dataset;

import java.util.Optional;

/**
 * How {@code train} would read and split data.
 *
 * @param split empty if it needs a label or a tokenizer that was not named, or if {@code train} would refuse the data
 */
public record DataInspection(DataSummary summary, Optional<ImportedData> split) {}
