package computer.autonet.ml.model.vision;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The fields of an image model's JSON file. One that is missing or unsupported is refused by name. */
record ConfigFields(String file, JsonNode json) {
    private static final int MAX_SIZE = 1 << 14;

    static ConfigFields read(Path folder, String file) {
        return new ConfigFields(file, ConfigFile.read(folder.resolve(file)));
    }

    /** The field at a dotted path. */
    JsonNode get(String key) {
        return json.at("/" + key.replace('.', '/'));
    }

    boolean has(String key) {
        return !get(key).isMissingNode() && !get(key).isNull();
    }

    int size(String key) {
        require(get(key).isInt() && get(key).asInt() >= 1 && get(key).asInt() <= MAX_SIZE, key);
        return get(key).asInt();
    }

    List<Integer> sizes(String key, int minCount, int maxCount) {
        require(get(key).isArray() && get(key).size() >= minCount && get(key).size() <= maxCount, key);
        return IntStream.range(0, get(key).size())
                .mapToObj(i -> size(key + "." + i))
                .toList();
    }

    double number(String key, double min, double max) {
        require(get(key).isNumber() && get(key).asDouble() >= min && get(key).asDouble() <= max, key);
        return get(key).asDouble();
    }

    /** One of the supported values, of which the first is the default. */
    String oneOf(String key, String... supported) {
        String value = has(key) ? get(key).asText() : supported[0];
        require(List.of(supported).contains(value), key);
        return value;
    }

    void require(boolean supported, String key) {
        if (!supported) {
            String value = get(key).isTextual() ? get(key).asText() : get(key).toString();
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    has(key)
                            ? key + " " + Safetensors.quote(value) + " in " + file + " is not supported for images"
                            : file + " has no " + key,
                    "use a ResNet of timm or transformers, or a ViT or DINOv2 of transformers, such as"
                            + " facebook/dinov2-small; export any other model to ONNX");
        }
    }
}
