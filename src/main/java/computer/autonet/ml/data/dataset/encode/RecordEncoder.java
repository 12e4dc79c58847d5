package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TagSets;
import computer.autonet.support.ProgressMeter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/**
 * Encodes the labels of examples, which turns them into records: the target as a float, followed by the input. Tags follow the input,
 * and the float has a bit for each of the most frequent ones.
 */
public record RecordEncoder(Preprocessing preprocessing) {
    /** The bits that a float holds exactly. */
    static final int LEADING_TAGS = 24;

    /** Returns the number of examples, which is at least one. */
    public long encode(Path path, ExampleSource source, BiConsumer<RawExample, byte[]> records) {
        Map<String, Integer> classes = Preprocessing.indexOf(preprocessing.outputNames());
        long expected = source.table().map(TableFile::expectedRows).orElse(ProgressMeter.UNKNOWN);
        var count = new AtomicLong();
        var bytes = new AtomicLong();
        try (var meter = ProgressMeter.start("encoding " + ScratchFolder.nameOf(path), expected, "examples")) {
            source.forEach(example -> {
                Cancellation.check();
                byte[] record = toRecord(example, classes);
                if (bytes.addAndGet(record.length) > DataLimits.MAX_BYTES) {
                    throw DataLimits.exceeded(path, DataLimits.MAX_BYTES, "bytes once encoded", "use a sample of it");
                }
                records.accept(example, record);
                count.incrementAndGet();
                meter.advance(1);
            });
        }
        if (count.get() == 0) {
            throw tooFew(path, 0, "give at least 1");
        }
        return count.get();
    }

    /** @param outputs the index of each class or tag */
    byte[] toRecord(RawExample example, Map<String, Integer> outputs) {
        if (!(preprocessing.target() instanceof Preprocessing.TagTarget target)) {
            return example.toRecord(target(example, outputs));
        }
        var tags = new BitSet();
        TagSets.split(example.label).forEach(tag -> tags.set(Objects.requireNonNull(outputs.get(tag))));
        byte[] start = example.toRecord(
                (float) tags.get(0, LEADING_TAGS).stream().map(tag -> 1 << tag).sum());
        return ByteBuffer.allocate(start.length + target.schema().bytes())
                .put(start)
                .put(tags.toByteArray())
                .array();
    }

    /** A record's float and input. */
    public byte[] withoutTags(byte[] record) {
        return preprocessing.target() instanceof Preprocessing.TagTarget target
                ? Arrays.copyOf(record, record.length - target.schema().bytes())
                : record;
    }

    float target(RawExample example, Map<String, Integer> classes) {
        if (preprocessing.input() instanceof Preprocessing.CorpusInput) {
            return Float.parseFloat(example.label);
        }
        if (preprocessing.target() instanceof NumberTarget number) {
            float target = (float) ((Float.parseFloat(example.label) - number.mean()) / number.scale());
            if (number.distribution() != null && (target < 0 || target > EncodedExamples.MAX_AMOUNT)) {
                throw new DataException(
                        Reason.DATA_MISMATCH,
                        example.place.get() + ": " + example.label + (target < 0 ? " is negative" : " is far too large")
                                + ", and the model predicts " + number.schema(),
                        "correct it, or train with --task regression");
            }
            return target;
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

    public static DataException tooFew(Path path, long count, String remedy) {
        return new DataException(
                Reason.DATASET_TOO_SMALL, ScratchFolder.nameOf(path) + " has " + count + " labelled examples", remedy);
    }
}
