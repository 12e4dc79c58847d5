package computer.autonet.ml.prediction;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.trees.TreeShap;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.ColumnRange;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What training measures for later predictions. It is a file beside the model, and no part of the model's hash.
 *
 * @param covers for each leaf of each tree, its sampled training rows in units of {@link #ROWS_PER_COVER}; empty for other families
 * @param ranges by numeric column; empty if too few training rows were known
 * @param gaps as in {@link TrainingColumns}; null if the training rows were not known, and for readers before the sixth
 */
public record ModelStatistics(
        List<int[]> covers,
        IntervalCalibration intervals,
        SortedMap<String, ColumnRange> ranges,

        @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET) @Nullable
        SortedMap<String, Integer> gaps) {
    public static final String FILE = ModelFolder.STATISTICS;

    /** Exact counts of small leaves would describe single rows. */
    private static final int ROWS_PER_COVER = 5;

    private static final int MIN_SAMPLE = 1_024;
    private static final int MAX_SAMPLE = 16_384;

    /** Sampled rows times trees. */
    private static final int MAX_PATHS = 1 << 23;

    /**
     * The content of {@link #FILE}, which is the same on every machine; empty if there is nothing to save.
     *
     * @param training empty if this machine has only the validation rows, which then give the covers
     * @param heldOut a regression's predictions, by a model that has not learned the validation rows
     * @param refitted whether {@code model} has learned them
     */
    public static Optional<byte[]> measure(
            SavedModel model,
            List<EncodedExamples> training,
            List<EncodedExamples> validation,
            Function<EncodedExamples, float[][]> heldOut,
            boolean refitted) {
        var intervals = model.manifest().schema().target() instanceof ExampleSchema.Regression && !validation.isEmpty()
                ? IntervalCalibration.fit(validation.get(0), heldOut, refitted)
                : IntervalCalibration.NONE;
        Preprocessing preprocessing = Preprocessing.from(model.preprocessing());
        Optional<Preprocessing.TableInput> table =
                preprocessing.input().tablePart().filter(any -> !training.isEmpty());
        SortedMap<String, ColumnRange> ranges =
                table.map(columns -> ColumnStatistics.ranges(columns, training)).orElseGet(TreeMap::new);
        // PROV-04: the file of an earlier release's training is recomputed as it was written.
        ReaderRevision reader = preprocessing.reader();
        SortedMap<String, Integer> gaps = table.filter(
                        any -> reader != null && reader.has(ReaderFeature.GAP_STATISTICS))
                .map(columns -> ColumnStatistics.gaps(columns, training))
                .orElse(null);
        List<EncodedExamples> known = training.isEmpty() ? validation : training;
        List<int[]> covers =
                TreeExplainer.supports(model) && !known.isEmpty() ? measureCovers(model, known) : List.of();
        return covers.isEmpty() && ranges.isEmpty() && gaps == null && intervals.rows() == 0
                ? Optional.empty()
                : Optional.of(StatisticsJson.write(model, new ModelStatistics(covers, intervals, ranges, gaps)));
    }

    /** Reads an untrusted file. It is ignored if it describes another model, as it does after an earlier release replaced the model. */
    public static Optional<ModelStatistics> parse(byte[] content, SavedModel model) {
        return StatisticsJson.read(content, model);
    }

    /** The same for a model's folder or archive, which may have no such file. */
    public static Optional<ModelStatistics> read(Path folder, SavedModel model) {
        return ModelFolder.extra(folder, FILE).flatMap(content -> parse(content, model));
    }

    /** What the folder of {@code model} knows about its training table. */
    public static TrainingColumns columnsOf(Path folder, SavedModel model) {
        return read(folder, model).map(ModelStatistics::columns).orElse(TrainingColumns.UNKNOWN);
    }

    public TrainingColumns columns() {
        return new TrainingColumns(ranges, gaps == null ? Map.of() : gaps);
    }

    /** Shards are shuffled, so their first rows are a random sample. */
    private static List<int[]> measureCovers(SavedModel model, List<EncodedExamples> shards) {
        TreeEnsemble ensemble =
                TreesFamily.read(model.manifest(), model.parameters().toArray());
        ExampleSchema schema = model.manifest().schema();
        int size = Math.min(
                Math.min(MAX_SAMPLE, EncodedExamples.maxCount(schema) / 2),
                Math.max(MIN_SAMPLE, MAX_PATHS / Math.max(1, ensemble.trees().size())));
        var sample = EncodedExamples.builder(schema);
        for (int i = 0; i < shards.size() && sample.count() < size; i++) {
            EncodedExamples shard = shards.get(i);
            for (int row = 0; row < shard.count() && sample.count() < size; row++) {
                sample.add(shard, row);
            }
        }
        List<int[]> covers = TreeShap.leafCounts(ensemble, sample.build());
        for (int[] leaves : covers) {
            Arrays.setAll(leaves, leaf -> Math.max(1, (leaves[leaf] + ROWS_PER_COVER / 2) / ROWS_PER_COVER));
        }
        return covers;
    }
}
