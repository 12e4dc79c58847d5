package computer.autonet.ml.model;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.tensor.RotaryAngles;
import computer.autonet.ml.tensor.RotaryTable;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.TrainingException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The layers of a transformer whose attention has a sliding window.
 *
 * @param window a token sees the tokens at a smaller distance than this
 * @param layers has bit {@code i} set if layer {@code i} is local
 */
public record LocalAttention(int window, long layers) {
    public static final LocalAttention NONE = new LocalAttention(ExampleSchema.MAX_TOKENS, 0);

    /** The name of a local layer's type in transformers. */
    public static final String SLIDING = "sliding_attention";

    /** The name of any other layer's type. */
    public static final String FULL = "full_attention";

    private static final String WINDOW = "local_window";
    private static final String LAYERS = "local_layers";

    /** Reads the {@code layer_types} of a {@code config.json}. Older files have none, and follow a {@code pattern}. */
    public static LocalAttention parse(JsonNode config, int layerCount, int window, IntPredicate pattern) {
        long mask = 0;
        for (int i = 0; i < Math.min(layerCount, Long.SIZE); i++) {
            String type = config.hasNonNull("layer_types")
                    ? config.get("layer_types").path(i).asText()
                    : type(pattern.test(i));
            if (type.equals(SLIDING)) {
                mask |= 1L << i;
            } else if (!type.equals(FULL)) {
                throw new TrainingException(
                        TrainingException.Reason.RECIPE_INVALID,
                        "layer_types has neither " + SLIDING + " nor " + FULL + " for layer " + i,
                        "choose another model");
            }
        }
        return new LocalAttention(Math.min(window, ExampleSchema.MAX_TOKENS), mask);
    }

    public static String type(boolean local) {
        return local ? SLIDING : FULL;
    }

    public static LocalAttention read(ModelSettings settings) {
        return new LocalAttention(settings.integer(WINDOW, 1, ExampleSchema.MAX_TOKENS), settings.mask(LAYERS));
    }

    public Map<String, String> toSettings() {
        return Map.of(WINDOW, Integer.toString(window), LAYERS, Long.toHexString(layers));
    }

    public boolean includes(int layer) {
        return ((layers >>> layer) & 1) != 0;
    }

    /**
     * From a batch's positions to the angles of each layer. The first half of the frequencies is for global layers, and the second for
     * local ones.
     */
    public Function<int[], IntFunction<RotaryAngles>> rotation(float[] frequencies) {
        int half = frequencies.length / 2;
        var globalTable = new RotaryTable(Arrays.copyOf(frequencies, half));
        var localTable = new RotaryTable(Arrays.copyOfRange(frequencies, half, frequencies.length));
        return positions -> {
            RotaryAngles global = globalTable.angles(positions);
            RotaryAngles local = localTable.angles(positions);
            return layer -> includes(layer) ? local : global;
        };
    }
}
