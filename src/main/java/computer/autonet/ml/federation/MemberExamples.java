package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.ExampleBatches;
import computer.autonet.ml.data.dataset.MemberReading;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ParsedColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A member's texts or images, which are read once to check them and again when they are needed.
 *
 * @param labels numbers: each example's class or unscaled value; a language model's have no meaning
 */
record MemberExamples(
        DataAnalysis data, ParsedColumn labels, Hash fingerprint, MemberReading reading, Consumer<String> progress) {
    /** Refuses more than {@code limit} examples. */
    static MemberExamples check(
            DataAnalysis data, Path path, StudySettings study, int limit, Consumer<String> progress) {
        MemberReading reading = MemberReading.of(data, study.options().person(), progress);
        var labels = new ParsedColumn(data.preprocessing().target().column());
        MessageDigest digest = Hash.sha256();
        read(data, StudyPolicy.of(study).readsRowByRow(), progress, batch -> {
            if (labels.size() + batch.count() > limit) {
                throw DataLimits.exceeded(path, limit, "examples, the limit for a member", "use a sample of them");
            }
            digest.update(batch.toBytes());
            for (int i = 0; i < batch.count(); i++) {
                boolean number = batch.schema().target() instanceof ExampleSchema.Regression;
                labels.add(ParsedColumn.CellKind.NUMBER, number ? batch.target(i) : (double) batch.label(i));
            }
        });
        return new MemberExamples(data, labels, Hash.of(digest.digest()), reading, progress);
    }

    /** The columns that the model reads and predicts. */
    List<String> used() {
        Preprocessing model = data.preprocessing();
        List<String> inputs = model.input().columns().isEmpty()
                ? List.of(model.input() instanceof Preprocessing.ImageInput ? "image" : "text")
                : model.input().columns();
        return Stream.concat(inputs.stream(), Stream.of(labels.key()))
                .filter(key -> !key.isEmpty())
                .toList();
    }

    int count() {
        return labels.size();
    }

    /** A row's class, or its standardized value. */
    float target(TargetEncoding target, int row) {
        return MemberTable.target(target, labels.value(row, ParsedColumn.CellKind.NUMBER));
    }

    /** Throws afterwards if the data is no longer what was checked. */
    void forEach(Consumer<EncodedExamples> batches) {
        MessageDigest digest = Hash.sha256();
        read(data, count() == 0, progress, batch -> {
            digest.update(batch.toBytes());
            batches.accept(batch);
        });
        if (!Hash.of(digest.digest()).equals(fingerprint)) {
            throw new DataException(
                    DataException.Reason.DATA_MISMATCH,
                    "the data changed while the study was running",
                    "restore it, and run the same command again");
        }
    }

    private static void read(
            DataAnalysis data, boolean mayBeEmpty, Consumer<String> progress, Consumer<EncodedExamples> batches) {
        try {
            ExampleBatches.forEach(data, progress, batches);
        } catch (DataException e) {
            if (!mayBeEmpty || e.reason() != DataException.Reason.DATASET_TOO_SMALL) {
                throw e;
            }
        }
    }
}
