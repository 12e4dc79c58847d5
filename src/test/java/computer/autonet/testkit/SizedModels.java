package computer.autonet.testkit;

import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.HashMap;
import java.util.Map;

/** Descriptions with the dimensions of real models, and no weights. */
public final class SizedModels {
    private SizedModels() {}

    /** It declares the smallest possible cost. */
    public static MarketFunction.Model encoder(int layers, int width) {
        Map<String, String> settings = new HashMap<>();
        new EncoderShape(layers, width, 4, 4 * width, 30_522, 512, 1e-12f)
                .toSettings()
                .forEach((name, value) -> settings.put(name, value.toString()));
        return model(
                "bert",
                new ExampleSchema(new ExampleSchema.Tokens(30_522, 512), new ExampleSchema.Classes(2)),
                settings);
    }

    public static MarketFunction.Model decoder(int layers, int width, int intermediate) {
        Map<String, String> settings =
                new HashMap<>(Map.of("epsilon", Float.toHexString(1e-5f), "tied", "1", "biased", "0"));
        Map.of(
                        "layers",
                        layers,
                        "width",
                        width,
                        "heads",
                        width / 64,
                        "key_value_heads",
                        width / 64,
                        "head_size",
                        64,
                        "intermediate",
                        intermediate,
                        "vocabulary",
                        49_152,
                        "positions",
                        8_192)
                .forEach((name, value) -> settings.put(name, value.toString()));
        return model(
                "llama",
                new ExampleSchema(new ExampleSchema.Tokens(49_152, 2), new ExampleSchema.NextToken()),
                settings);
    }

    private static MarketFunction.Model model(String family, ExampleSchema schema, Map<String, String> settings) {
        return new MarketFunction.Model(new ModelManifest(family, schema, settings, Map.of(), Map.of(), 1, 1));
    }
}
