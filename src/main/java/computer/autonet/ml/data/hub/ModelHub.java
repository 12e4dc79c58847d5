package computer.autonet.ml.data.hub;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.vision.ImageProcessor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.SafetensorsHeader;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds the files of a pretrained model (DATA-11): in the folder of that name, else in the cache of
 * Python's {@code huggingface_hub}, else in Autonet's own, else by download.
 * A cached file is used without asking the Hub.
 */
public final class ModelHub {
    public static final String CONFIG = "config.json";
    public static final String TOKENIZER = "tokenizer.json";
    public static final String WEIGHTS = "model.safetensors";

    private static final String DEFAULT_ENDPOINT = "https://huggingface.co";
    private static final Pattern NAME = Pattern.compile("(\\w[\\w.-]{0,95}/)?\\w[\\w.-]{0,95}");
    private static final Map<String, Long> MAX_BYTES =
            Map.of(CONFIG, 1L << 20, TOKENIZER, 32L << 20, WEIGHTS, 1L << 30);
    private static final int MAX_HEADER_BYTES = 8 << 20;

    private final Map<String, String> environment;
    private final Consumer<String> progress;

    /** Takes the {@code HF_*} variables from {@code environment}, and reports downloads to {@code progress}. */
    public ModelHub(Map<String, String> environment, Consumer<String> progress) {
        this.environment = Map.copyOf(environment);
        this.progress = progress;
    }

    /**
     * The local path of a complete file.
     *
     * @param model a folder, or a name such as {@code sentence-transformers/all-MiniLM-L6-v2}
     * @param file {@link #CONFIG}, {@link #TOKENIZER} or {@link #WEIGHTS}
     */
    public Path file(String model, String file) {
        return file(model, file, Objects.requireNonNull(MAX_BYTES.get(file), file));
    }

    /** A file that the model need not have. Once its weights are cached, the Hub is not asked for the file again. */
    Optional<Path> optionalFile(String model, String file, long limit) {
        Path folder = file(model, CONFIG).resolveSibling("");
        boolean complete =
                Files.exists(folder.resolve(WEIGHTS)) || Files.exists(folder.resolve(DecoderCheckpoint.INDEX));
        try {
            return complete && !Files.exists(folder.resolve(file))
                    ? Optional.empty()
                    : Optional.of(file(model, file, limit));
        } catch (DataException e) {
            if (e.reason() != Reason.MODEL_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Path file(String model, String file, long limit) {
        try {
            Path found = Files.isDirectory(Path.of(model)) ? Path.of(model, file) : fetch(model, file, limit);
            if (!Files.isRegularFile(found)) {
                throw notFound(
                        model + " has no " + file,
                        "give a folder with " + CONFIG + ", " + WEIGHTS + ", and " + TOKENIZER + " for text or "
                                + ImageProcessor.FILE + " for images");
            }
            checkSize(found.toString(), Files.size(found), limit);
            if (!isComplete(found, file)) {
                throw new DataException(
                        Reason.MODEL_MALFORMED,
                        found + " is truncated or not a valid " + file + damage(found),
                        "delete it and download it again; in a Git clone, run git lfs pull");
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What the safetensors reader finds, which names the tensor. */
    private static String damage(Path file) throws IOException {
        try {
            if (file.toString().endsWith(".safetensors")) {
                Safetensors.open(file);
            }
            return "";
        } catch (TrainingException e) {
            return ": " + e.problem();
        }
    }

    static void checkSize(String name, long size, long limit) {
        if (size > limit) {
            throw new DataException(
                    Reason.MODEL_UNSUPPORTED,
                    name + " is larger than " + (limit >> 20) + " MiB",
                    "choose a smaller model");
        }
    }

    private Path fetch(String model, String file, long limit) throws IOException {
        if (!NAME.matcher(model).matches() || model.contains("--") || model.contains("..")) {
            throw notFound(
                    "'" + model + "' is neither a folder nor a model name",
                    "give a folder, or OWNER/NAME on Hugging Face");
        }
        String endpoint = variable("HF_ENDPOINT").orElse(DEFAULT_ENDPOINT).replaceFirst("/+$", "");
        String repository = "models--" + model.replace("/", "--");
        Path folder =
                home().resolve("autonet").resolve(Hash.digest(endpoint).brief()).resolve(repository);
        Path target = folder.resolve(file);
        Optional<Path> cached =
                inPythonCache(repository, file).or(() -> Optional.of(target).filter(Files::isRegularFile));
        if (cached.isPresent()) {
            return cached.get();
        }
        if (variable("HF_HUB_OFFLINE")
                .filter(value -> value.matches("(?i)1|on|yes|true"))
                .isPresent()) {
            throw notFound(
                    file + " of " + model + " is not cached and HF_HUB_OFFLINE is set", "unset it, or give a folder");
        }
        var client = new HubClient(endpoint, variable("HF_TOKEN"), progress);
        try (var scratch = ScratchFolder.in(Files.createDirectories(folder))) {
            Path partial = scratch.newPath();
            client.download(model, file, limit, partial);
            if (!isComplete(partial, file)) {
                throw new DataException(
                        Reason.DOWNLOAD_FAILED,
                        "the server did not send a complete " + file + " for " + model,
                        "try again, and check HF_ENDPOINT and your proxy");
            }
            return Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Only a complete snapshot counts, so that all files of a model are in one folder. */
    private Optional<Path> inPythonCache(String repository, String file) throws IOException {
        Path folder = variable("HF_HUB_CACHE")
                .map(Path::of)
                .orElse(home().resolve("hub"))
                .resolve(repository);
        Path main = folder.resolve("refs/main");
        if (!Files.isRegularFile(main)) {
            return Optional.empty();
        }
        return Optional.of(Files.readString(main, StandardCharsets.ISO_8859_1).strip())
                .filter(commit -> commit.matches("\\p{XDigit}+"))
                .map(commit -> folder.resolve("snapshots").resolve(commit))
                .filter(ModelHub::isWholeModel)
                .map(snapshot -> snapshot.resolve(file));
    }

    /** A model needs a tokenizer or an image processor, unless it is timm's, whose config describes its input. */
    private static boolean isWholeModel(Path snapshot) {
        Predicate<String> has = name -> Files.isRegularFile(snapshot.resolve(name));
        return has.test(CONFIG)
                && has.test(WEIGHTS)
                && (has.test(TOKENIZER)
                        || has.test(ImageProcessor.FILE)
                        || ConfigFile.read(snapshot.resolve(CONFIG)).has("pretrained_cfg"));
    }

    private Path home() {
        return variable("HF_HOME")
                .map(Path::of)
                .or(() -> variable("XDG_CACHE_HOME").map(cache -> Path.of(cache, "huggingface")))
                .orElseGet(() ->
                        Path.of(variable("HOME").orElse(System.getProperty("user.home")), ".cache", "huggingface"));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** Judged by the file's own structure, because mirrors send no ETag and may send no length. */
    private static boolean isComplete(Path path, String file) throws IOException {
        try (var in = Files.newInputStream(path)) {
            if (!file.endsWith(".safetensors")) {
                return !file.endsWith(".json") || JSON.readTree(in).isObject();
            }
            OptionalInt length = SafetensorsHeader.jsonLength(
                    ByteBuffer.wrap(in.readNBytes(SafetensorsHeader.LENGTH_BYTES)), MAX_HEADER_BYTES);
            if (length.isEmpty()) {
                return false;
            }
            var header = SafetensorsHeader.parse(
                    in.readNBytes(length.getAsInt()), IllegalArgumentException::new, IllegalArgumentException::new);
            long end = header.entries().stream()
                    .mapToLong(SafetensorsHeader.Entry::end)
                    .max()
                    .orElse(0);
            return SafetensorsHeader.LENGTH_BYTES + length.getAsInt() + end == Files.size(path);
        } catch (JsonProcessingException | CharConversionException | IllegalArgumentException invalid) {
            return false;
        }
    }

    private static DataException notFound(String problem, String remedy) {
        return new DataException(Reason.MODEL_NOT_FOUND, problem, remedy);
    }
}
