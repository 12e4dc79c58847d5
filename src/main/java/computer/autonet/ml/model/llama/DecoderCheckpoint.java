package computer.autonet.ml.model.llama;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.file.FileStamp;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.training.ModelManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The weights in a Hugging Face folder: one safetensors file, or the shards that an index lists (LLAMA-02). */
public final class DecoderCheckpoint implements TensorSource {
    public static final String INDEX = "model.safetensors.index.json";

    private static final String SINGLE = "model.safetensors";
    private static final int MAX_SHARDS = 64;
    private static final Pattern PREFIX = Pattern.compile("^(transformer|model)\\.");

    private final Path configFile;
    private final LlamaConfig config;
    private final List<Safetensors> files = new ArrayList<>();
    private final List<Path> paths = new ArrayList<>();

    DecoderCheckpoint(Path folder) {
        this.configFile = folder.resolve("config.json");
        this.config = LlamaConfig.read(configFile);
        for (String name : Files.exists(folder.resolve(SINGLE)) ? List.of(SINGLE) : shards(folder.resolve(INDEX))) {
            try {
                files.add(Safetensors.open(folder.resolve(name)));
                paths.add(folder.resolve(name));
            } catch (IOException e) {
                throw ConfigFile.invalid(folder.resolve(name), "cannot be read: " + IoFailure.reason(e));
            }
        }
        String surplus = storedName(shape().tensors().attentionNorm(shape().layers()) + DecoderTensors.WEIGHT);
        if (find(surplus).isPresent()) {
            throw ConfigFile.invalid(
                    folder, "has tensor " + Safetensors.quote(surplus) + ", but config.json has fewer layers");
        }
    }

    /** The distinct file names in an index. None leads out of its folder. */
    public static List<String> shards(Path index) {
        List<String> names = ConfigFile.read(index)
                .path("weight_map")
                .valueStream()
                .map(JsonNode::asText)
                .distinct()
                .sorted()
                .toList();
        if (names.isEmpty()
                || names.size() > MAX_SHARDS
                || !names.stream().allMatch(name -> name.matches("\\w[\\w.-]{0,100}\\.safetensors"))) {
            throw ConfigFile.invalid(
                    index, "does not list 1 to " + MAX_SHARDS + " safetensors files of its own folder");
        }
        return names;
    }

    /** Whether the folder has exactly the frozen weights of this model. It reads all of them. */
    public static boolean isBaseOf(ModelManifest manifest, Path folder) {
        var checkpoint = new DecoderCheckpoint(folder);
        return checkpoint.shape().equals(DecoderShape.of(manifest))
                && DecoderBlobs.encode(checkpoint.shape(), checkpoint)
                        .references()
                        .equals(manifest.frozen());
    }

    /** A text that changes with the tensors, and takes no time to compute. */
    String stamp() {
        var stamp = new StringBuilder(ConfigFile.read(configFile).toString());
        for (Path file : paths) {
            try {
                stamp.append(FileStamp.of(file));
            } catch (IOException e) {
                throw ConfigFile.invalid(file, "cannot be read: " + IoFailure.reason(e));
            }
        }
        return stamp.toString();
    }

    DecoderShape shape() {
        return config.shape();
    }

    @Override
    public StoredTensor.Encoding encoding(String name) {
        if (name.equals(DecoderTensors.FREQUENCIES)) {
            return StoredTensor.Encoding.F32;
        }
        String stored = storedName(name);
        return find(stored).orElse(files.get(0)).encoding(stored);
    }

    @Override
    public StoredTensor read(String name, int[] shape, int first, int count) {
        if (name.equals(DecoderTensors.FREQUENCIES)) {
            return StoredTensor.of(config.frequencies()).slice(first, count);
        }
        String stored = storedName(name);
        return find(stored).orElse(files.get(0)).stored(stored, shape, first, count);
    }

    /** A model that was saved without its output layer has no prefix, like OpenAI's GPT-2 and Qwen3-Embedding. */
    private String storedName(String name) {
        String bare = PREFIX.matcher(name).replaceFirst("");
        return find(bare).isPresent() ? bare : name;
    }

    private Optional<Safetensors> find(String name) {
        return files.stream().filter(file -> file.names().contains(name)).findFirst();
    }
}
