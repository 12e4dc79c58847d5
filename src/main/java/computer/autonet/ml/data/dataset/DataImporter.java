package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.Preprocessing.NumberTarget;
import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.project.OwnerData;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Imports a table, an image folder, an IDX folder or a built-in set as encoded examples. Data is streamed through temporary files,
 * which {@link #close} deletes, so the heap does not limit its size. Bad input causes a {@link DataException}.
 */
public final class DataImporter implements AutoCloseable {
    private static final int MIN_EXAMPLES = 10;
    private static final int SMALL_VALIDATION = 200;
    private static final int MAX_VALIDATION = 2_000;
    private static final int MAX_SHARD_BYTES = 16 << 20;

    private static final int SORT_MEMORY = 64 << 20;

    /** Each has many scored tokens, and takes a language model about a second. */
    private static final int MAX_VALIDATION_TEXTS = 32;

    private final ScratchFolder scratch = ScratchFolder.create();
    private final SourceOpener sources;
    private final Consumer<String> progress;

    /** Reports long steps and notes about the data to {@code progress}, one line at a time. */
    public DataImporter(ReadOptions options, Consumer<String> progress) {
        this.sources = new SourceOpener(scratch, options, progress);
        this.progress = progress;
    }

    /** Whether {@code path} is an IDX folder or names a built-in set. */
    public static boolean isIdx(Path path) {
        return DataSets.isIdx(path);
    }

    /** Checks every row or image and says how it would be read. Needs neither a label nor a pretrained model. */
    public DataSummary inspect(Path path) {
        return sources.inspect(path);
    }

    /** Infers the preprocessing for a new model. Only valid text data asks {@code pretrained} for a model's folder. */
    public DataAnalysis analyze(Path path, Supplier<Path> pretrained) {
        return sources.infer(path, pretrained);
    }

    /** Resizes images or texts for a model that reads examples of this shape, where 0 stands for any length. */
    public DataAnalysis fit(DataAnalysis data, int[] shape) {
        return sources.fit(data, shape);
    }

    /** Whether only a language model could learn from {@code path}: it is a file, and no label column is named. */
    public boolean isCorpus(Path path) {
        return sources.isCorpus(path);
    }

    /** Infers the preprocessing for a new language model, which is asked for only after the whole file was checked. */
    public DataAnalysis analyzeCorpus(Path path, Supplier<PretrainedDecoder> pretrained) {
        return sources.inferCorpus(path, pretrained);
    }

    /** Opens training data for an existing model, given the preprocessing files of its manifest. */
    public DataAnalysis analyze(Path path, Map<String, byte[]> preprocessing) {
        return sources.open(path, preprocessing, SourceOpener.Purpose.TRAINING);
    }

    /** Infers the preprocessing for a new self-supervised model. Subfolders and labels mean nothing. */
    public DataAnalysis analyzeUnlabelled(Path path) {
        return sources.inferUnlabelled(path);
    }

    /** Opens labelled images at the size that an encoder with these preprocessing files reads. */
    public DataAnalysis analyzeProbe(Path path, Map<String, byte[]> preprocessing) {
        return sources.openProbe(path, Preprocessing.from(preprocessing).input());
    }

    /** Encodes and shuffles the data, holds out a validation set, and cuts the rest into a multiple of {@code solvers} shards. */
    public ImportedData split(DataAnalysis data, Optional<Path> test, long seed, int solvers) {
        ExampleSchema schema = data.schema();
        long capacity = Math.min(
                EncodedExamples.MAX_COUNT,
                (MAX_SHARD_BYTES - EncodedExamples.maxBytes(schema, 0))
                        / (Float.BYTES + schema.input().maxBytes()));
        var testSets = new SpooledSets(scratch, schema, index -> capacity);
        long testCount = sources.test(data, test)
                .map(source -> encode(test.orElse(data.path), source, data.preprocessing(), testSets::append))
                .orElse(0L);
        testSets.flush();

        var shuffle = new SeededShuffle(scratch, seed, SORT_MEMORY);
        long count = encode(data.path, data.source, data.preprocessing(), shuffle::add);
        int minimum = Math.max(MIN_EXAMPLES, 2 * solvers);
        if (count < minimum && schema.target() instanceof ExampleSchema.NextToken) {
            throw new DataException(
                    Reason.DATASET_TOO_SMALL,
                    data.path + " gives only " + count + " of the " + minimum + " examples that training needs",
                    "add text or chats, or cut text into more examples with a lower --max-tokens");
        }
        requireExamples(data.path, count, minimum);
        long heldOut = Math.min(
                schema.target() instanceof ExampleSchema.NextToken ? MAX_VALIDATION_TEXTS : capacity,
                validationSize(count));
        long training = count - heldOut;
        long shards = ((training - 1) / (capacity * solvers) + 1) * solvers;
        if (shards > OwnerData.MAX_SHARDS) {
            throw DataLimits.exceeded(
                    data.path, OwnerData.MAX_SHARDS, "shards of 16 MiB once encoded", "use a sample of it");
        }
        var sets =
                new SpooledSets(scratch, schema, index -> index == 0 ? heldOut : (training + shards - index) / shards);
        shuffle.drain(sets::append, progress);
        return new ImportedData(sets.subList(1, sets.size()), training, sets.get(0), testSets, testCount);
    }

    /** A fifth of a small data set and a tenth of a larger one, up to a size that coordinators can measure in every round. */
    public static long validationSize(long count) {
        return Math.max(Math.min(count / 5, SMALL_VALIDATION), Math.min(count / 10, MAX_VALIDATION));
    }

    /** Encodes all the data as one set, in an order that depends only on the examples. */
    public EncodedExamples whole(DataAnalysis data) {
        ExampleSchema schema = data.schema();
        int capacity = EncodedExamples.maxCount(schema);
        var shuffle = new SeededShuffle(scratch, 0, SORT_MEMORY);
        var count = new AtomicInteger();
        encode(data.path, data.source, data.preprocessing(), record -> {
            if (count.incrementAndGet() > capacity) {
                throw DataLimits.exceeded(
                        data.path,
                        capacity,
                        "examples, which fill one worker's set",
                        "divide it among several workers");
            }
            shuffle.add(record);
        });
        var set = EncodedExamples.builder(schema);
        shuffle.drain(record -> RawExample.append(record, schema.input(), set), progress);
        return set.build();
    }

    private long encode(Path path, ExampleSource source, Preprocessing preprocessing, Consumer<byte[]> records) {
        Map<String, Integer> classes = Preprocessing.indexOf(preprocessing.labels());
        var counter = new ProgressCounter("encoding " + path, progress);
        var bytes = new AtomicLong();
        source.forEach(example -> {
            byte[] record = example.toRecord(target(example, preprocessing, classes));
            if (bytes.addAndGet(record.length) > DataLimits.MAX_BYTES) {
                throw DataLimits.exceeded(path, DataLimits.MAX_BYTES, "bytes once encoded", "use a sample of it");
            }
            records.accept(record);
            counter.increment();
        });
        requireExamples(path, counter.count(), 1);
        return counter.count();
    }

    private static float target(RawExample example, Preprocessing preprocessing, Map<String, Integer> classes) {
        if (preprocessing.input() instanceof Preprocessing.CorpusInput) {
            return Float.parseFloat(example.label);
        }
        if (preprocessing.target() instanceof NumberTarget number) {
            return (float) ((Float.parseFloat(example.label) - number.mean()) / number.scale());
        }
        if (preprocessing.target() instanceof Preprocessing.NoTarget) {
            return 0;
        }
        Integer index = classes.get(example.label);
        if (index == null) {
            throw new DataException(
                    Reason.DATA_MISMATCH,
                    example.place.get()
                            + (example.label.isEmpty()
                                    ? " is not in a class folder"
                                    : ": the model has no class " + Cells.quote(example.label)),
                    "use one of " + Cells.list(preprocessing.labels()));
        }
        return index.floatValue();
    }

    private static void requireExamples(Path path, long count, int minimum) {
        if (count < minimum) {
            throw new DataException(
                    Reason.DATASET_TOO_SMALL,
                    path + " has " + count + " labelled examples",
                    "give at least " + minimum);
        }
    }

    @Override
    public void close() {
        scratch.close();
    }
}
