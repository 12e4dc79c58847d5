package computer.autonet.ml.data.dataset.encode;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ImageInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.InputEncoding;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextTableInput;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** The stored form of a {@link Preprocessing}. Its input type tells a reader which features it must support. */
final class PreprocessingJson {
    /** The input type of a table that needs more than means, scales and exact categories. Scripts that know only those then fail. */
    static final String EXTENDED_TABLE = "extended-table";

    /** Likewise for a table whose categories are known only by their hashes. */
    static final String HASHED_TABLE = "hashed-table";

    /** Likewise for a table with ranks or label means. */
    static final String TREE_TABLE = "tree-table";

    /** Likewise for images with a sample range. */
    static final String DEEP_IMAGE = "deep-image";

    /** Likewise for images that are resized as a pretrained model expects. */
    static final String RESAMPLED_IMAGE = "resampled-image";

    /** The target type of a count or an amount, whose output needs an exponential. */
    static final String LOG_REGRESSION = "log-regression";

    /** Jackson's own double writer is used because {@code Double.toString} differs between JDK 17 and later ones. */
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .build();

    /** By the identity of a loaded model's file, which each prediction would otherwise parse several times. */
    @SuppressWarnings("ArrayAsKeyOfSetOrMap")
    private static final Map<byte[], Preprocessing> PARSED = Collections.synchronizedMap(new WeakHashMap<>());

    private PreprocessingJson() {}

    static JsonNode tree(Preprocessing preprocessing) {
        InputEncoding input = preprocessing.input();
        ObjectNode json = JSON.valueToTree(preprocessing);
        if (input instanceof TableInput table) {
            boolean extended = preprocessing.labelAdjustment().offset() != null
                    || table.numeric().stream()
                            .anyMatch(column -> column.adjustment() != null || column.cycles() != null)
                    || table.categorical().stream()
                            .anyMatch(column ->
                                    preprocessing.format(column.column()).respelled());
            String type = extended ? EXTENDED_TABLE : "table";
            boolean hashed = table.categorical().stream().anyMatch(CategoricalColumn::hasBuckets);
            boolean forTrees = table.numeric().stream().anyMatch(column -> column.ranks() != null)
                    || table.categorical().stream().anyMatch(column -> column.means() != null);
            json.withObjectProperty("input").put("type", hashed ? HASHED_TABLE : forTrees ? TREE_TABLE : type);
        } else if (input instanceof TextTableInput) {
            json.withObjectProperty("input").withObjectProperty("table").put("type", EXTENDED_TABLE);
        } else if (input instanceof ImageInput image) {
            json.withObjectProperty("input").put("type", type(image));
        }
        if (preprocessing.target() instanceof Preprocessing.NumberTarget number && number.distribution() != null) {
            json.withObjectProperty("target").put("type", LOG_REGRESSION);
        }
        return json;
    }

    static byte[] write(Preprocessing preprocessing) {
        try {
            return JSON.writeValueAsBytes(tree(preprocessing));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("preprocessing always has a JSON form", e);
        }
    }

    /** The array must not change afterwards. */
    static Preprocessing read(byte[] json) {
        return PARSED.computeIfAbsent(json, PreprocessingJson::parse);
    }

    private static Preprocessing parse(byte[] json) {
        try {
            return Optional.ofNullable(JSON.readValue(json, Preprocessing.class))
                    .orElseThrow(() -> new IOException("null"));
        } catch (IOException e) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    "the model's preprocessing is missing, damaged or from a later version",
                    "fetch the model again, or upgrade Autonet",
                    e);
        }
    }

    private static String type(ImageInput image) {
        if (image.resampling() != null) {
            return RESAMPLED_IMAGE;
        }
        return image.range() == null ? "image" : DEEP_IMAGE;
    }
}
