package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.encode.RecordEncoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.project.OwnerData;
import java.util.function.IntToLongFunction;

/**
 * How many examples go into the validation set and into each shard (DATA-10).
 *
 * @param shared whether several solvers train on the same shard
 * @param shardsPerSolver the least number, as far as there are examples
 * @param largeValidation whether a large table gets more validation rows than on a network (LEARN-17)
 * @param largeShards whether a shard may be larger than a network's workers accept
 */
public record SetSizes(
        DataAnalysis data,
        int solvers,
        boolean shared,
        int shardsPerSolver,
        boolean largeValidation,
        boolean largeShards) {
    private static final int MIN_EXAMPLES = 10;
    private static final int MAX_SHARD_BYTES = 16 << 20;

    /** A tree learns from one shard only, so these are as large as a worker comfortably holds. */
    private static final int MAX_SHARED_BYTES = 48 << 20;

    /** The rest of the limit is for the rows' weights. */
    private static final int MAX_LOCAL_BYTES =
            EncodedExamples.MAX_LOCAL_BYTES - Float.BYTES * EncodedExamples.MAX_COUNT;

    /** Rows times classes or tags of such a shard. Trees keep several copies of these scores. */
    private static final int MAX_LOCAL_SCORES = 1 << 23;

    /** Coordinators measure every update on the whole validation set. */
    private static final int MAX_VALIDATION = 10_000;

    /** Each has many scored tokens, and takes a language model about a second. */
    private static final int MAX_VALIDATION_TEXTS = 32;

    /** A model of many rows improves in steps that few validation rows cannot tell from noise, and would stop too early. */
    private static final int ROWS_PER_LOCAL_VALIDATION_ROW = 50;

    /** The most examples in one set. */
    long capacity() {
        return capacity(MAX_SHARD_BYTES);
    }

    private long capacity(int bytes) {
        ExampleSchema schema = data.schema();
        return Math.min(
                EncodedExamples.MAX_COUNT,
                (bytes - EncodedExamples.maxBytes(schema, 0))
                        / (EncodedExamples.targetBytes(schema) + schema.input().maxBytes()));
    }

    private long localCapacity() {
        ExampleSchema.Target target = data.schema().target();
        int outputs = target instanceof ExampleSchema.Classes classes
                ? classes.count()
                : target instanceof ExampleSchema.Tags tags ? tags.count() : 1;
        return Math.min(capacity(MAX_LOCAL_BYTES), MAX_LOCAL_SCORES / outputs);
    }

    long validationLimit() {
        return isCorpus() ? MAX_VALIDATION_TEXTS : Math.min(MAX_VALIDATION, capacity());
    }

    long validationTarget(long count) {
        long share = largeValidation && data.schema().input() instanceof ExampleSchema.Features
                ? count / ROWS_PER_LOCAL_VALIDATION_ROW
                : 0;
        return Math.min(validationLimit(), Math.max(share, DataImporter.validationSize(count)));
    }

    void requireEnough(long count) {
        int minimum = Math.max(MIN_EXAMPLES, 2 * solvers);
        String fewerSolvers = count < MIN_EXAMPLES ? "" : ", or use --solvers " + count / 2;
        if (count < minimum && isCorpus()) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    data.path + " gives only " + count + " of the " + minimum + " examples that training needs",
                    "add text or chats, or cut text into more examples with a lower --max-tokens" + fewerSolvers);
        }
        if (count < minimum) {
            throw RecordEncoder.tooFew(data.path, count, "give at least " + minimum + fewerSolvers);
        }
    }

    /** The size of each shard by its index. Their number is a multiple of the solvers. */
    IntToLongFunction shards(long training) {
        if (training < solvers) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    "the split of " + data.path + " leaves fewer training examples than the " + solvers + " solvers",
                    "split by another column, or use --solvers " + training);
        }
        int bytes = shared ? MAX_SHARED_BYTES : MAX_SHARD_BYTES;
        long capacity = largeShards ? Math.max(capacity(bytes), localCapacity()) : capacity(bytes);
        long needed = (training - 1) / (capacity * solvers) + 1;
        long shards = Math.max(needed, Math.min(shardsPerSolver, training / solvers)) * solvers;
        if (shards > OwnerData.MAX_SHARDS) {
            throw DataLimits.exceeded(
                    data.path,
                    OwnerData.MAX_SHARDS,
                    "shards of " + (bytes >> 20) + " MiB once encoded",
                    "use a sample of it");
        }
        return index -> (training + shards - 1 - index) / shards;
    }

    private boolean isCorpus() {
        return data.preprocessing().task() == LearningTask.GENERATION;
    }
}
