package computer.autonet.ml.model.vision;

import computer.autonet.ml.model.ModelSettings;
import java.util.Map;
import java.util.function.Function;

/** A vision transformer (Dosovitskiy et al., 2021), whose features are its class token. DINOv2's layer scales are folded into the weights. */
final class VisionTransformer extends Backbone {
    static final String NAME = "vit";

    /** Its first row includes the class token. */
    static final String POSITIONS = "embeddings.position_embeddings";

    private final int depth;
    private final int width;
    private final int heads;
    private final int hidden;
    private final int patch;
    private final float epsilon;

    VisionTransformer(ModelSettings settings) {
        depth = settings.integer("layers", 1, 48);
        width = settings.integer("width", 1, 2_048);
        heads = settings.integer("heads", 1, 64);
        hidden = settings.integer("intermediate", 1, 8_192);
        patch = settings.integer("patch", 4, 32);
        epsilon = settings.fraction("epsilon");
        if (width % heads != 0) {
            throw ModelSettings.invalid(heads + " heads do not divide its width of " + width);
        }
    }

    static Map<String, String> settings(int depth, int width, int heads, int hidden, int patch, float epsilon) {
        return Map.of(
                KIND,
                NAME,
                "layers",
                "" + depth,
                "width",
                "" + width,
                "heads",
                "" + heads,
                "intermediate",
                "" + hidden,
                "patch",
                "" + patch,
                "epsilon",
                Float.toHexString(epsilon));
    }

    @Override
    int width() {
        return width;
    }

    @Override
    int patchSide() {
        return patch;
    }

    @Override
    <T> T features(Layers<T> layers, T images, int side) {
        var window = new Layers.Window(side, CHANNELS, patch, patch, 0);
        int tokens = 1 + window.outputSide() * window.outputSide();
        T patches = layers.convolution(
                "embeddings.patch_embeddings.projection", layers.normalizePixels(INPUT, images), window, width);
        T x = layers.tokens(POSITIONS, patches, tokens, width);
        for (int i = 0; i < depth; i++) {
            String block = "encoder.layer." + i + ".";
            T attended = attend(layers, block, x, tokens);
            if (i == depth - 1) {
                // After the last attention, no other token affects the class token.
                attended = layers.firstToken(attended, tokens);
                x = layers.firstToken(x, tokens);
            }
            x = layers.add(x, layers.linear(block + "attention.output.dense", attended, width, width));
            T expanded = layers.linear(
                    block + "mlp.fc1", layers.layerNorm(block + "norm2", x, width, epsilon), width, hidden);
            x = layers.add(x, layers.linear(block + "mlp.fc2", layers.gelu(expanded), hidden, width));
        }
        return layers.layerNorm("layernorm", x, width, epsilon);
    }

    private <T> T attend(Layers<T> layers, String block, T x, int tokens) {
        T normalized = layers.layerNorm(block + "norm1", x, width, epsilon);
        Function<String, T> project =
                name -> layers.linear(block + "attention.attention." + name, normalized, width, width);
        return layers.attention(
                project.apply("query"), project.apply("key"), project.apply("value"), tokens, width, heads);
    }
}
