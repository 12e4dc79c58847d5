package computer.autonet.ml.data.dataset.encode;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.column.CalendarCycle;
import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.OmittedIfNull;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.Resampling;
import computer.autonet.ml.data.image.SampleRange;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.ExampleSchema;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How raw data becomes a model's examples, and what its outputs mean (DATA-08). Its JSON is a blob of the model manifest. Columns
 * appear by {@link Cells#columnKey}, in sorted order, so the examples do not depend on a file's name or form.
 *
 * @param conventions how the training table spelled each column; null for other data, and for {@link LegacyCells earlier models}
 * @param encoding the training table's character set, which revisions before the sixth record unless it is Unicode; nothing reads it
 * @param reader the revision that reads new tables for this model; null for one before the third, and for other data
 */
public record Preprocessing(
        InputEncoding input,
        TargetEncoding target,
        @OmittedIfNull @Nullable SortedMap<String, ColumnFormat> conventions,
        @OmittedIfNull @Nullable String encoding,
        @OmittedIfNull @Nullable ReaderRevision reader) {
    /** Its name among a manifest's preprocessing files. */
    public static final String FILE = "preprocessing.json";

    public Preprocessing(InputEncoding input, TargetEncoding target) {
        this(input, target, null, null);
    }

    public Preprocessing(
            InputEncoding input,
            TargetEncoding target,
            @Nullable SortedMap<String, ColumnFormat> conventions,
            @Nullable String encoding) {
        this(input, target, conventions, encoding, null);
    }

    /** How a row or an image becomes a model's input. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(
                value = TableInput.class,
                name = "table",
                names = {PreprocessingJson.EXTENDED_TABLE, PreprocessingJson.HASHED_TABLE, PreprocessingJson.TREE_TABLE
                }),
        @JsonSubTypes.Type(value = TextInput.class, name = "text"),
        @JsonSubTypes.Type(value = TextTableInput.class, name = "text-and-table"),
        @JsonSubTypes.Type(value = CorpusInput.class, name = "corpus"),
        @JsonSubTypes.Type(
                value = ImageInput.class,
                name = "image",
                names = {PreprocessingJson.DEEP_IMAGE, PreprocessingJson.RESAMPLED_IMAGE})
    })
    public sealed interface InputEncoding {
        ExampleSchema.Input schema();

        /** The columns that it reads. */
        List<String> columns();

        /** The numeric and categorical columns that it reads, alone or beside a text. */
        default Optional<TableInput> tablePart() {
            return Optional.empty();
        }

        /** The text column that it reads, alone or beside others. */
        default Optional<TextInput> textPart() {
            return Optional.empty();
        }
    }

    /**
     * Gives {@code (value - mean) / scale}, or 0 if missing. With {@code missingFlag} a second input is 1 if missing.
     *
     * @param cycles further inputs for a date, whose value is in seconds since 1970; null for a number
     * @param ranks replaces the mean and scale; null if they are used
     */
    public record NumericColumn(
            String column,
            double mean,
            double scale,
            boolean missingFlag,
            @OmittedIfNull @Nullable ValueAdjustment adjustment,
            @OmittedIfNull @Nullable List<CalendarCycle> cycles,
            @OmittedIfNull @Nullable RankScale ranks) {
        public NumericColumn(
                String column,
                double mean,
                double scale,
                boolean missingFlag,
                @Nullable ValueAdjustment adjustment,
                @Nullable List<CalendarCycle> cycles) {
            this(column, mean, scale, missingFlag, adjustment, cycles, null);
        }

        /** Ranks need no clipping. */
        NumericColumn withRanks(RankScale other) {
            var unclipped =
                    new ValueAdjustment(adjusted().placeholders(), adjusted().offset(), null, null);
            return new NumericColumn(
                    column,
                    mean,
                    scale,
                    missingFlag,
                    unclipped.equals(ValueAdjustment.NONE) ? null : unclipped,
                    cycles,
                    other);
        }

        public ValueAdjustment adjusted() {
            return Objects.requireNonNullElse(adjustment, ValueAdjustment.NONE);
        }

        public int width() {
            return (missingFlag ? 2 : 1)
                    + (cycles == null
                            ? 0
                            : cycles.stream().mapToInt(CalendarCycle::width).sum());
        }

        double standardize(double value) {
            if (Double.isNaN(value)) {
                return 0;
            }
            return ranks != null ? ranks.encode(value) : (adjusted().clip(value) - mean) / scale;
        }

        /** Writes the inputs for a value from {@link CellReaders#numbers}. */
        public void encode(double value, ByteBuffer out) {
            out.putFloat((float) standardize(value));
            if (missingFlag) {
                out.putFloat(Double.isNaN(value) ? 1 : 0);
            }
            if (cycles != null) {
                cycles.forEach(cycle -> cycle.encode(value, out));
            }
        }
    }

    /**
     * Gives the index of a value in {@code categories}, or their number for a missing, rare or unknown value.
     *
     * @param hashed true if {@code categories} are the numbers of {@link CategoryHash} buckets; null if they are spelled out
     * @param means further inputs for a column with more values than codes; otherwise null
     */
    public record CategoricalColumn(
            String column,
            List<String> categories,
            @OmittedIfNull @Nullable Boolean hashed,
            @OmittedIfNull @Nullable LabelMeans means) {
        public CategoricalColumn(String column, List<String> categories, @Nullable Boolean hashed) {
            this(column, categories, hashed, null);
        }

        public CategoricalColumn(String column, List<String> categories) {
            this(column, categories, null);
        }

        CategoricalColumn withMeans(LabelMeans other) {
            return new CategoricalColumn(column, categories, hashed, other);
        }

        public int meansWidth() {
            return means == null ? 0 : means.width();
        }

        /** The values that the model tells apart. */
        public List<String> known() {
            return means == null
                    ? categories
                    : means.categories().stream().sorted().toList();
        }

        public boolean hasBuckets() {
            return Boolean.TRUE.equals(hashed);
        }
    }

    /** The inputs of numeric columns, then any label means, then category codes. */
    public record TableInput(List<NumericColumn> numeric, List<CategoricalColumn> categorical)
            implements InputEncoding {
        @Override
        public ExampleSchema.Features schema() {
            return new ExampleSchema.Features(
                    firstMean()
                            + categorical.stream()
                                    .mapToInt(CategoricalColumn::meansWidth)
                                    .sum(),
                    categorical.stream()
                            .map(column -> column.categories().size() + 1)
                            .toList());
        }

        @Override
        public List<String> columns() {
            return Stream.concat(
                            numeric.stream().map(NumericColumn::column),
                            categorical.stream().map(CategoricalColumn::column))
                    .toList();
        }

        @Override
        public Optional<TableInput> tablePart() {
            return Optional.of(this);
        }

        /** The index of the numeric input at which label means start. */
        public int firstMean() {
            return numeric.stream().mapToInt(NumericColumn::width).sum();
        }

        /** Replaces the means of each column that has some, given its name. */
        public TableInput withMeans(BiFunction<String, LabelMeans, LabelMeans> change) {
            return new TableInput(
                    numeric,
                    categorical.stream()
                            .map(column -> column.means() == null
                                    ? column
                                    : column.withMeans(change.apply(column.column(), column.means())))
                            .toList());
        }

        /** The column behind each numeric input, and then behind each category code. */
        public List<String> sources() {
            return Stream.concat(
                            Stream.concat(
                                    numeric.stream()
                                            .flatMap(column ->
                                                    Collections.nCopies(column.width(), column.column()).stream()),
                                    categorical.stream()
                                            .flatMap(column ->
                                                    Collections.nCopies(column.meansWidth(), column.column())
                                                            .stream())),
                            categorical.stream().map(CategoricalColumn::column))
                    .toList();
        }
    }

    /** The token ids of one column, truncated to {@code maxTokens}. */
    public record TextInput(String column, int vocabulary, int maxTokens) implements InputEncoding {
        @Override
        public ExampleSchema.Tokens schema() {
            return new ExampleSchema.Tokens(vocabulary, maxTokens);
        }

        @Override
        public List<String> columns() {
            return List.of(column);
        }

        @Override
        public Optional<TextInput> textPart() {
            return Optional.of(this);
        }
    }

    /** A text column together with the other columns of its table. */
    public record TextTableInput(TextInput text, TableInput table) implements InputEncoding {
        @Override
        public ExampleSchema.TextAndFeatures schema() {
            return new ExampleSchema.TextAndFeatures(text.schema(), table.schema());
        }

        @Override
        public List<String> columns() {
            return Stream.concat(Stream.of(text.column()), table.columns().stream())
                    .toList();
        }

        @Override
        public Optional<TableInput> tablePart() {
            return Optional.of(table);
        }

        @Override
        public Optional<TextInput> textPart() {
            return Optional.of(text);
        }
    }

    /**
     * Text or chats for a language model, in examples of up to {@code maxTokens}.
     *
     * @param baseModel the name of the pretrained model on Hugging Face; empty if it came from a folder
     */
    public record CorpusInput(String baseModel, int vocabulary, int maxTokens, List<Integer> endTokens)
            implements InputEncoding {
        /** All preprocessing files of a model on this base. */
        public static Map<String, byte[]> files(PretrainedDecoder base, int maxTokens) {
            var input = new CorpusInput(base.hubName(), base.shape().vocabulary(), maxTokens, base.endTokens());
            Map<String, byte[]> files = new HashMap<>(base.tokenizerFiles());
            files.put(FILE, new Preprocessing(input, new NextTokenTarget()).toBytes());
            return files;
        }

        @Override
        public ExampleSchema.Tokens schema() {
            return new ExampleSchema.Tokens(vocabulary, maxTokens);
        }

        @Override
        public List<String> columns() {
            return List.of();
        }
    }

    /**
     * An image, scaled to {@code size}.
     *
     * @param range null if samples of any depth span their full scale
     * @param resampling null if the whole image is scaled by area averaging
     */
    public record ImageInput(
            PixelGrid size,
            @OmittedIfNull @Nullable SampleRange range,
            @OmittedIfNull @Nullable Resampling resampling) implements InputEncoding {
        public ImageInput {
            if (resampling != null && !resampling.suits(size)) {
                throw new IllegalArgumentException(resampling + " cannot give " + size);
            }
        }

        public ImageInput(PixelGrid size, @Nullable SampleRange range) {
            this(size, range, null);
        }

        public ImageInput(PixelGrid size) {
            this(size, null);
        }

        @Override
        public ExampleSchema.Pixels schema() {
            return new ExampleSchema.Pixels(size.channels(), size.height(), size.width());
        }

        @Override
        public List<String> columns() {
            return List.of();
        }
    }

    /** How a label becomes a model's target. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = ClassTarget.class, name = "classification"),
        @JsonSubTypes.Type(value = NextTokenTarget.class, name = "generation"),
        @JsonSubTypes.Type(value = PreferenceTarget.class, name = "preference"),
        @JsonSubTypes.Type(value = NoTarget.class, name = "embedding"),
        @JsonSubTypes.Type(value = NumberTarget.class, name = "regression", names = PreprocessingJson.LOG_REGRESSION),
        @JsonSubTypes.Type(value = TagTarget.class, name = "tags")
    })
    public sealed interface TargetEncoding {
        /** The label column; {@code class} for images. */
        String column();

        ExampleSchema.Target schema();
    }

    /** Labels are ignored. */
    public record NoTarget() implements TargetEncoding {
        @Override
        public String column() {
            return "";
        }

        @Override
        public ExampleSchema.Unlabelled schema() {
            return new ExampleSchema.Unlabelled();
        }
    }

    /** The index of a label in {@code labels}. */
    public record ClassTarget(String column, List<String> labels) implements TargetEncoding {
        /** Sorts the labels found in {@code source}, whole numbers by value, and checks their number. */
        public static ClassTarget of(String column, Collection<String> found, String source) {
            return of(column, found, source, label -> label);
        }

        /** Sorts by {@code key}, which is the same for every spelling of a label. */
        public static ClassTarget of(
                String column, Collection<String> found, String source, UnaryOperator<String> key) {
            if (found.size() < 2) {
                throw new DataException(
                        Reason.DATASET_TOO_SMALL,
                        source + (found.isEmpty() ? " has no values" : " has a single class, " + Cells.list(found)),
                        "give examples of at least two classes");
            }
            if (found.size() > DataLimits.MAX_CLASSES) {
                throw tooManyClasses(source);
            }
            Comparator<String> byValue = Comparator.comparingLong(
                    label -> label.matches("-?\\d{1,18}") ? Long.parseLong(label) : Long.MAX_VALUE);
            return new ClassTarget(
                    column,
                    found.stream()
                            .sorted(Comparator.comparing(key, byValue.thenComparing(Comparator.naturalOrder())))
                            .toList());
        }

        public static DataException tooManyClasses(String source) {
            return DataLimits.exceeded(
                    source,
                    DataLimits.MAX_CLASSES,
                    "classes",
                    "check the label, or merge rare classes; for lists of tags, add --task tags");
        }

        @Override
        public ExampleSchema.Classes schema() {
            return new ExampleSchema.Classes(labels.size());
        }
    }

    /** The text is its own label. */
    public record NextTokenTarget() implements TargetEncoding {
        @Override
        public String column() {
            return "";
        }

        @Override
        public ExampleSchema.NextToken schema() {
            return new ExampleSchema.NextToken();
        }
    }

    /** An example is a preferred and a rejected text. Only a running training has this target, and no saved model. */
    public record PreferenceTarget() implements TargetEncoding {
        @Override
        public String column() {
            return "";
        }

        @Override
        public ExampleSchema.NextToken schema() {
            return new ExampleSchema.NextToken(true);
        }
    }

    /**
     * Which of {@code tags} a cell lists.
     *
     * @param tags the most frequent first
     * @param separator what stood between them in the training table
     * @param positions the length of that table's vectors of zeros and ones, whose positions name the tags; null if it listed names
     */
    public record TagTarget(
            String column,
            List<String> tags,
            String separator,
            @OmittedIfNull @Nullable Integer positions) implements TargetEncoding {
        public TagTarget(String column, List<String> tags, String separator) {
            this(column, tags, separator, null);
        }

        @Override
        public ExampleSchema.Tags schema() {
            return new ExampleSchema.Tags(tags.size());
        }
    }

    /**
     * Gives {@code (value - mean) / scale}.
     *
     * @param distribution that of a count or an amount; otherwise null
     */
    public record NumberTarget(
            String column,
            double mean,
            double scale,
            @OmittedIfNull @Nullable ValueAdjustment adjustment,
            @OmittedIfNull @Nullable Distribution distribution)
            implements TargetEncoding {
        public NumberTarget(String column, double mean, double scale, @Nullable ValueAdjustment adjustment) {
            this(column, mean, scale, adjustment, null);
        }

        NumericColumn asColumn() {
            return new NumericColumn(column, mean, scale, false, adjustment, null);
        }

        @Override
        public ExampleSchema.Regression schema() {
            return new ExampleSchema.Regression(
                    mean, scale, Objects.requireNonNullElse(distribution, Distribution.NORMAL));
        }
    }

    public ExampleSchema schema() {
        if (target instanceof PreferenceTarget && input instanceof CorpusInput corpus) {
            return new ExampleSchema(
                    new ExampleSchema.Tokens(corpus.vocabulary(), 2 * corpus.maxTokens()), target.schema());
        }
        return new ExampleSchema(input.schema(), target.schema());
    }

    /** Counts and amounts are regressions here. */
    public LearningTask task() {
        if (target instanceof TagTarget) {
            return LearningTask.TAGS;
        }
        if (target instanceof NextTokenTarget || target instanceof PreferenceTarget) {
            return LearningTask.GENERATION;
        }
        if (target instanceof NoTarget) {
            return LearningTask.EMBEDDING;
        }
        return target instanceof ClassTarget ? LearningTask.CLASSIFICATION : LearningTask.REGRESSION;
    }

    /** The class names in the order of the model's outputs; empty for any other target. */
    public List<String> labels() {
        return target instanceof ClassTarget classes ? classes.labels() : List.of();
    }

    /** The names of the classes or tags, in the order of the model's outputs. */
    public List<String> outputNames() {
        return target instanceof TagTarget tags ? tags.tags() : labels();
    }

    public Preprocessing withInput(InputEncoding other) {
        return new Preprocessing(other, target, conventions, encoding, reader);
    }

    /** Records the revision that read the training table. The fourth and fifth read tables as the third does, and record that. */
    public Preprocessing readBy(ReaderRevision revision) {
        ReaderRevision recorded = switch (revision) {
            case FIRST, SECOND -> null;
            case THIRD, FOURTH, FIFTH -> ReaderRevision.THIRD;
            case SIXTH -> revision;
        };
        return new Preprocessing(input, target, conventions, encoding, recorded);
    }

    public ReaderRevision revision() {
        return Objects.requireNonNullElse(reader, ReaderRevision.SECOND);
    }

    public ColumnFormat format(String column) {
        return conventions == null ? ColumnFormat.PLAIN : conventions.getOrDefault(column, ColumnFormat.PLAIN);
    }

    /** A regression model's output in the label's own terms, which may take more digits than a float has. */
    public Number predictedValue(float output) {
        return labelAdjustment().restore(output);
    }

    public ValueAdjustment labelAdjustment() {
        return target instanceof NumberTarget number ? number.asColumn().adjusted() : ValueAdjustment.NONE;
    }

    public JsonNode toJson() {
        return PreprocessingJson.tree(this);
    }

    /** The canonical JSON. */
    public byte[] toBytes() {
        return PreprocessingJson.write(this);
    }

    /** Reads it from a manifest's preprocessing files, which may come from a stranger. */
    public static Preprocessing from(Map<String, byte[]> files) {
        Preprocessing stored = PreprocessingJson.read(files.getOrDefault(FILE, new byte[0]));
        return files.containsKey(DpoFamily.PAIRS_FILE)
                ? new Preprocessing(stored.input(), new PreferenceTarget())
                : stored;
    }

    public static Map<String, Integer> indexOf(List<String> values) {
        Map<String, Integer> index = new HashMap<>();
        for (int i = 0; i < values.size(); i++) {
            index.put(values.get(i), i);
        }
        return index;
    }
}
