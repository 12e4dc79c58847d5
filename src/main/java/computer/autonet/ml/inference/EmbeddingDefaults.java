package computer.autonet.ml.inference;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.bert.SentenceSettings;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The prefix and the dimensions that a pretrained model declares for all its embeddings (KERNEL-12). They are in the function's
 * description, but the buyer applies them.
 */
public record EmbeddingDefaults(String prefix, OptionalInt dimensions) {
    public static final EmbeddingDefaults NONE = new EmbeddingDefaults("", OptionalInt.empty());

    private static final String FILE = "embedding.json";

    public static EmbeddingDefaults of(SentenceSettings declared) {
        return new EmbeddingDefaults(declared.defaultPrompt().orElse(""), declared.dimensions());
    }

    /** Reads them from a model's preprocessing files, which may come from a stranger. */
    public static EmbeddingDefaults from(Map<String, byte[]> files) {
        JsonNode json = MarketJson.read(Bytes.of(files.getOrDefault(FILE, new byte[0])));
        int dimensions = json.path("dimensions").asInt();
        return new EmbeddingDefaults(
                json.path("prefix").asText(""), dimensions > 0 ? OptionalInt.of(dimensions) : OptionalInt.empty());
    }

    /** The preprocessing files with these defaults. A model that declares none gets no file, and so keeps its description. */
    public Map<String, byte[]> addTo(Map<String, byte[]> files) {
        Map<String, byte[]> all = new TreeMap<>(files);
        if (!equals(NONE)) {
            all.put(
                    FILE,
                    MarketJson.write(MarketJson.object().put("prefix", prefix).put("dimensions", dimensions.orElse(0)))
                            .toArray());
        }
        return all;
    }

    /** The first numbers of a vector, which are scaled to length 1 again if it was {@code normalized}. */
    public static float[] shorten(float[] vector, OptionalInt dimensions, boolean normalized) {
        if (dimensions.orElse(vector.length) >= vector.length) {
            return vector;
        }
        float[] start = Arrays.copyOf(vector, dimensions.getAsInt());
        return normalized ? SentenceEncoder.normalize(start) : start;
    }

    /** A prefix for a message, with its spaces and line breaks visible. */
    public static String quote(String prefix) {
        return TextNode.valueOf(prefix).toString();
    }
}
