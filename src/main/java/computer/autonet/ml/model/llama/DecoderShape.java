package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The dimensions of a decoder.
 *
 * @param intermediate width of the feed-forward layers
 * @param positions the longest sequence, in tokens
 * @param epsilon of the normalizations
 * @param tied whether the embeddings are also the output layer
 * @param biased whether queries, keys and values have a bias, as in Qwen2
 * @param unrotatedLayers has bit {@code i} set if layer {@code i} has no rotary positions, as in SmolLM3
 * @param local the layers with a sliding window, which only Gemma 3 has
 */
public record DecoderShape(
        int layers,
        int width,
        int heads,
        int keyValueHeads,
        int headSize,
        int intermediate,
        int vocabulary,
        int positions,
        float epsilon,
        boolean tied,
        boolean biased,
        Architecture architecture,
        long unrotatedLayers,
        LocalAttention local) {
    private static final String ARCHITECTURE = "architecture";
    private static final String UNROTATED_LAYERS = "unrotated_layers";

    /** Gemma 3 has up to 262,208 embeddings. */
    private static final int MAX_VOCABULARY = 270_000;

    /** A decoder without sliding windows. */
    public DecoderShape(
            int layers,
            int width,
            int heads,
            int keyValueHeads,
            int headSize,
            int intermediate,
            int vocabulary,
            int positions,
            float epsilon,
            boolean tied,
            boolean biased,
            Architecture architecture,
            long unrotatedLayers) {
        this(
                layers,
                width,
                heads,
                keyValueHeads,
                headSize,
                intermediate,
                vocabulary,
                positions,
                epsilon,
                tied,
                biased,
                architecture,
                unrotatedLayers,
                LocalAttention.NONE);
    }

    /** A decoder with Llama's layers. */
    public DecoderShape(
            int layers,
            int width,
            int heads,
            int keyValueHeads,
            int headSize,
            int intermediate,
            int vocabulary,
            int positions,
            float epsilon,
            boolean tied,
            boolean biased) {
        this(
                layers,
                width,
                heads,
                keyValueHeads,
                headSize,
                intermediate,
                vocabulary,
                positions,
                epsilon,
                tied,
                biased,
                Architecture.LLAMA,
                0);
    }

    public DecoderShape {
        requireRange("layers", layers, 64);
        requireRange("hidden units", width, 4_096);
        requireRange("attention heads", heads, 64);
        requireRange("key-value heads", keyValueHeads, heads);
        requireRange("units per head", headSize, 256);
        requireRange("intermediate units", intermediate, 32_768);
        requireRange("vocabulary entries", vocabulary, MAX_VOCABULARY);
        requireRange("positions", positions, ExampleSchema.MAX_TOKENS);
        if (heads % keyValueHeads != 0 || headSize % 2 != 0) {
            throw unsupported(heads + " heads of size " + headSize + " on " + keyValueHeads
                    + " key-value heads, but the size must be even and the groups equal");
        }
        if (!(epsilon > 0 && epsilon <= 1)) {
            throw unsupported("a normalization epsilon of " + epsilon);
        }
        if (Long.SIZE - Long.numberOfLeadingZeros(unrotatedLayers) > layers) {
            throw unsupported("no rotary positions in a layer that does not exist");
        }
        if (architecture == Architecture.GPT2
                && (keyValueHeads != heads || heads * headSize != width || !biased || unrotatedLayers != 0)) {
            throw unsupported(heads + " heads of size " + headSize + " that do not fit GPT-2's layers of " + width);
        }
    }

    private static void requireRange(String what, int value, int max) {
        if (value < 1 || value > max) {
            throw unsupported(value + " " + what + ", and 1 to " + max + " are supported");
        }
    }

    private static TrainingException unsupported(String what) {
        return new TrainingException(
                TrainingException.Reason.RECIPE_INVALID, "the language model has " + what, "choose another model");
    }

    public static DecoderShape of(ModelManifest manifest) {
        return read(new ModelSettings(manifest.settings()));
    }

    static DecoderShape read(ModelSettings settings) {
        ToIntFunction<String> size = name -> settings.integer(name, 1, ExampleSchema.MAX_VOCABULARY);
        Architecture architecture =
                settings.has(ARCHITECTURE) ? architecture(settings.text(ARCHITECTURE)) : Architecture.LLAMA;
        return new DecoderShape(
                size.applyAsInt("layers"),
                size.applyAsInt("width"),
                size.applyAsInt("heads"),
                size.applyAsInt("key_value_heads"),
                size.applyAsInt("head_size"),
                size.applyAsInt("intermediate"),
                size.applyAsInt("vocabulary"),
                size.applyAsInt("positions"),
                settings.fraction("epsilon"),
                settings.integer("tied", 0, 1) == 1,
                settings.integer("biased", 0, 1) == 1,
                architecture,
                settings.has(UNROTATED_LAYERS) ? settings.mask(UNROTATED_LAYERS) : 0,
                architecture == Architecture.GEMMA3 ? LocalAttention.read(settings) : LocalAttention.NONE);
    }

    private static Architecture architecture(String name) {
        return switch (name) {
            case "qwen3" -> Architecture.QWEN3;
            case "gemma3" -> Architecture.GEMMA3;
            case "gpt2" -> Architecture.GPT2;
            default -> throw ModelSettings.invalid("architecture " + Safetensors.quote(name) + " is unknown");
        };
    }

    /** A release refuses settings that it does not know, so each departure from Llama's layers has one, and Llama itself none. */
    public Map<String, String> toSettings() {
        Map<String, String> settings = new TreeMap<>(dimensions());
        if (architecture != Architecture.LLAMA) {
            settings.put(ARCHITECTURE, architecture.name().toLowerCase(Locale.ROOT));
        }
        if (unrotatedLayers != 0) {
            settings.put(UNROTATED_LAYERS, Long.toHexString(unrotatedLayers));
        }
        if (architecture == Architecture.GEMMA3) {
            settings.putAll(local.toSettings());
        }
        return settings;
    }

    private Map<String, String> dimensions() {
        return Map.ofEntries(
                Map.entry("layers", Integer.toString(layers)),
                Map.entry("width", Integer.toString(width)),
                Map.entry("heads", Integer.toString(heads)),
                Map.entry("key_value_heads", Integer.toString(keyValueHeads)),
                Map.entry("head_size", Integer.toString(headSize)),
                Map.entry("intermediate", Integer.toString(intermediate)),
                Map.entry("vocabulary", Integer.toString(vocabulary)),
                Map.entry("positions", Integer.toString(positions)),
                Map.entry("epsilon", Float.toHexString(epsilon)),
                Map.entry("tied", tied ? "1" : "0"),
                Map.entry("biased", biased ? "1" : "0"));
    }

    int queryWidth() {
        return heads * headSize;
    }

    int keyWidth() {
        return keyValueHeads * headSize;
    }

    boolean rotates(int layer) {
        return ((unrotatedLayers >>> layer) & 1) == 0;
    }

    /** The most tokens that a token sees in this layer. */
    int window(int layer) {
        return local.includes(layer) ? local.window() : DecoderOps.NO_WINDOW;
    }

    /** The values for each token and layer that Gemma's two further norms and its unfused gate add to Qwen3's activations. */
    long extraActivations() {
        return architecture == Architecture.GEMMA3 ? 2L * width + 2L * intermediate : 0;
    }

    /** The same layers without an output layer of their own. */
    DecoderShape withoutHead() {
        return new DecoderShape(
                layers,
                width,
                heads,
                keyValueHeads,
                headSize,
                intermediate,
                vocabulary,
                positions,
                epsilon,
                true,
                biased,
                architecture,
                unrotatedLayers,
                local);
    }

    DecoderTensors tensors() {
        return new DecoderTensors(this);
    }

    /** The name of the output layer's matrix. */
    String head() {
        return tensors().head();
    }

    /** Multiply-adds of a forward pass over one sequence. */
    public long cost(int tokens) {
        long projections = tensors().projections().stream()
                .mapToLong(projection -> (long) projection.inputs() * projection.outputs())
                .sum();
        return tokens * (layers * (projections + 2L * tokens * queryWidth()) + (long) width * vocabulary);
    }
}
