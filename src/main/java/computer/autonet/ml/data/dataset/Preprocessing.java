package computer.autonet.ml.data.dataset;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How raw data becomes a model's examples, and what its outputs mean (DATA-08). Its JSON is a blob of the model manifest, so it
 * holds nothing that depends on a file's name or form: columns appear by {@link Cells#columnKey}, in sorted order.
 */
public record Preprocessing(InputEncoding input, TargetEncoding target) {
    /** Its name among a manifest's preprocessing files. */
    public static final String FILE = "preprocessing.json";

    /** Jackson's own double writer is used because {@code Double.toString} differs between JDK 17 and later ones. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    /** How a row or an image becomes a model's input. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = TableInput.class, name = "table"),
        @JsonSubTypes.Type(value = TextInput.class, name = "text"),
        @JsonSubTypes.Type(value = CorpusInput.class, name = "corpus"),
        @JsonSubTypes.Type(value = ImageInput.class, name = "image")
    })
    public sealed interface InputEncoding {
        ExampleSchema.Input schema();

        /** The columns that it reads. */
        List<String> columns();
    }

    /** Gives {@code (value - mean) / scale}, or 0 if missing. With {@code missingFlag} a second input is 1 if missing. */
    public record NumericColumn(String column, double mean, double scale, boolean missingFlag) {}

    /** Gives the index of a value in {@code categories}, or their number for a missing, rare or unknown value. */
    public record CategoricalColumn(String column, List<String> categories) {}

    /** Numeric inputs, followed by category codes. */
    public record TableInput(List<NumericColumn> numeric, List<CategoricalColumn> categorical)
            implements InputEncoding {
        @Override
        public ExampleSchema.Features schema() {
            return new ExampleSchema.Features(
                    numeric.stream()
                            .mapToInt(column -> column.missingFlag() ? 2 : 1)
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

    /** A whole image, scaled to {@code size}. */
    public record ImageInput(PixelGrid size) implements InputEncoding {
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
        @JsonSubTypes.Type(value = NoTarget.class, name = "embedding"),
        @JsonSubTypes.Type(value = NumberTarget.class, name = "regression")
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
        static ClassTarget of(String column, Collection<String> found, String source) {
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
                            .sorted(byValue.thenComparing(Comparator.naturalOrder()))
                            .toList());
        }

        static DataException tooManyClasses(String source) {
            return DataLimits.exceeded(
                    source, DataLimits.MAX_CLASSES, "classes", "check the label, or merge rare classes");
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

    /** Gives {@code (value - mean) / scale}. */
    public record NumberTarget(String column, double mean, double scale) implements TargetEncoding {
        @Override
        public ExampleSchema.Regression schema() {
            return new ExampleSchema.Regression(mean, scale);
        }
    }

    public ExampleSchema schema() {
        return new ExampleSchema(input.schema(), target.schema());
    }

    public LearningTask task() {
        if (target instanceof NextTokenTarget) {
            return LearningTask.GENERATION;
        }
        if (target instanceof NoTarget) {
            return LearningTask.EMBEDDING;
        }
        return target instanceof ClassTarget ? LearningTask.CLASSIFICATION : LearningTask.REGRESSION;
    }

    /** The class names in the order of the model's outputs; empty for regression. */
    public List<String> labels() {
        return target instanceof ClassTarget classes ? classes.labels() : List.of();
    }

    /** The canonical JSON. */
    public byte[] toBytes() {
        try {
            return JSON.writeValueAsBytes(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("preprocessing always has a JSON form", e);
        }
    }

    /** Reads it from a manifest's preprocessing files, which may come from a stranger. */
    public static Preprocessing from(Map<String, byte[]> files) {
        try {
            return Optional.ofNullable(JSON.readValue(files.getOrDefault(FILE, new byte[0]), Preprocessing.class))
                    .orElseThrow(() -> new IOException("null"));
        } catch (IOException e) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    "the model's preprocessing is missing, damaged or from a later version",
                    "fetch the model again, or upgrade Autonet",
                    e);
        }
    }

    static Map<String, Integer> indexOf(List<String> values) {
        Map<String, Integer> index = new HashMap<>();
        for (int i = 0; i < values.size(); i++) {
            index.put(values.get(i), i);
        }
        return index;
    }
}
