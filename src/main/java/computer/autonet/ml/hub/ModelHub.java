package computer.autonet.ml.hub;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import computer.autonet.base.Tables;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.model.vision.ImageProcessor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.SafetensorsHeader;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files of a pretrained model (DATA-11): in the folder of that name, else in the cache of
 * Python's {@code huggingface_hub}, else in Autonet's own, else by download.
 * A model whose weights are cached is used without asking the Hub. All files of a model end up in one folder. Not thread-safe.
 */
public final class ModelHub {
    public static final String CONFIG = "config.json";
    public static final String TOKENIZER = "tokenizer.json";
    public static final String WEIGHTS = "model.safetensors";

    private static final Pattern FILE = Pattern.compile("(\\w[\\w.-]{0,127}/){0,3}\\w[\\w.-]{0,127}");
    private static final Map<String, Long> MAX_BYTES =
            Map.of(CONFIG, 1L << 20, TOKENIZER, 48L << 20, WEIGHTS, 4L << 30);
    private static final int MAX_HEADER_BYTES = 8 << 20;
    private static final ThreadLocal<Boolean> DRY_RUN = ThreadLocal.withInitial(() -> false);

    private final boolean dryRun = DRY_RUN.get();
    private final HubEnvironment environment;
    private final Consumer<String> progress;
    private final Consumer<Duration> pause;
    private final Map<HubName, HubCache> caches = new HashMap<>();

    /** Cached models for whose optional files the Hub could not be asked, with the cause. */
    private final Map<HubName, String> unchecked = new HashMap<>();

    /** Those of them of which the user was told. */
    private final Set<HubName> noted = new HashSet<>();

    /** The models whose cached commit was compared with their revision's, if that was necessary. */
    private final Set<HubName> current = new HashSet<>();

    private @Nullable HubClient client;

    /** Takes the {@code HF_*} and proxy variables from {@code environment}, and reports downloads to {@code progress}. */
    public ModelHub(Map<String, String> environment, Consumer<String> progress) {
        this(environment, progress, ModelHub::sleep);
    }

    /** @param pause waits between two tries of a download */
    ModelHub(Map<String, String> environment, Consumer<String> progress, Consumer<Duration> pause) {
        this.environment = new HubEnvironment(environment);
        this.progress = progress;
        this.pause = pause;
    }

    /** Runs a task whose hubs, if created on this thread, use only cached files. */
    public static <T> T inDryRun(Supplier<T> task) {
        DRY_RUN.set(true);
        try {
            return task.get();
        } finally {
            DRY_RUN.remove();
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DataException(Reason.DOWNLOAD_FAILED, "the download was interrupted", "repeat the command", e);
        }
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

    /**
     * A file that the model need not have, also in a subfolder. Only a 404 means that it has none. But a model whose weights are
     * cached stays usable without the Hub: a file that cannot be asked for is then left out, with a note.
     */
    public Optional<Path> optionalFile(String model, String file, long limit) {
        Optional<Path> found = unusualFile(model, file, limit);
        HubName.parse(model)
                .filter(name -> found.isEmpty() && unchecked.containsKey(name))
                .filter(name -> !Tables.at(caches, name).isKnownAbsent(file) && noted.add(name))
                .ifPresent(name -> progress.accept("note: using only the cached files of " + name
                        + ", which may lack its chat template or pooling settings: " + unchecked.get(name)));
        return found;
    }

    /** The same without the note, for a file that few such models have. */
    Optional<Path> unusualFile(String model, String file, long limit) {
        requireFileName(file);
        try {
            Optional<Path> found = PathNames.isFolder(model)
                    ? Optional.of(Path.of(model, file)).filter(Files::exists)
                    : fetchOptional(new HubDownload.Request(name(model), file, limit));
            return found.isPresent() ? Optional.of(checked(found.get(), file, limit)) : found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path file(String model, String file, long limit) {
        requireFileName(file);
        try {
            Path found = PathNames.isFolder(model)
                    ? Path.of(model, file)
                    : fetch(new HubDownload.Request(name(model), file, limit))
                            .orElseThrow(() -> notFound(
                                    client().origin() + " does not serve " + file + " of " + model + " (HTTP 404)",
                                    file.equals(WEIGHTS)
                                            ? "pickled weights are not read; if a pull request of the model adds safetensors,"
                                                    + " name it as OWNER/NAME@refs/pr/N"
                                            : "check the name, and choose a model that has this file"));
            return checked(found, file, limit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A file that is in the model's folder or in a cache. Never asks the Hub. */
    Optional<Path> localFile(String model, String file) throws IOException {
        Optional<Path> found = PathNames.isFolder(model)
                ? Optional.of(Path.of(model, file)).filter(Files::exists)
                : cache(name(model)).find(file);
        return found.isPresent() ? Optional.of(checked(found.get(), file, Long.MAX_VALUE)) : found;
    }

    void note(String text) {
        progress.accept(text);
    }

    /**
     * Whether the model may be the user's secret: a folder, or a repository that the Hub does not show without the user's token.
     * A gated repository is public. The Hub is asked only if there is a token.
     */
    public boolean mayBePrivate(String model) {
        if (PathNames.isFolder(model)) {
            return true;
        }
        if (!isName(model) || environment.token().isEmpty()) {
            return false;
        }
        if (environment.isOffline()) {
            return true;
        }
        try (var answer = new HubClient(environment, Optional.empty()).get(name(model), CONFIG, 0)) {
            return answer.status() != 200 && !answer.header("X-Error-Code").equals("GatedRepo");
        } catch (IOException unreachable) {
            return true;
        }
    }

    /** Never asks the Hub. */
    public boolean hasCachedWeights(String model) {
        try {
            return cache(name(model)).hasWeights();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the text surely means a model on the Hub: it has a revision, or its config is cached. Never asks the Hub. */
    public boolean knows(String model) {
        try {
            return isName(model)
                    && (name(model).revision().isPresent()
                            || cache(name(model)).find(CONFIG).isPresent());
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether this is a dry run that leaves out downloads which a real run would try. */
    public boolean postponesDownloads() {
        return dryRun && !environment.isOffline();
    }

    /** The commit of a model's cached files, if it is known and their folder passes the test. Never asks the Hub. */
    public Optional<String> cachedCommit(String model, Predicate<Path> test) throws IOException {
        HubCache cache = cache(name(model));
        return cache.commit().filter(commit -> test.test(cache.snapshot().orElse(cache.folder())));
    }

    /** Names come from a model's own files, and must not lead out of its folder. */
    private static void requireFileName(String file) {
        if (!FILE.matcher(file).matches()) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    "the model refers to " + Safetensors.quote(file) + ", which is not a file in its folder",
                    "choose another model");
        }
    }

    private static Path checked(Path found, String file, long limit) throws IOException {
        if (!Files.isRegularFile(found)) {
            throw notFound(
                    found.resolveSibling("") + " has no " + found.getFileName(),
                    "give a folder with " + CONFIG + ", " + WEIGHTS + ", and " + TOKENIZER + " for text or "
                            + ImageProcessor.FILE + " for images");
        }
        checkSize(found.toString(), Files.size(found), limit);
        if (!isLargeClosedTokenizer(found, file) && !isComplete(found, file)) {
            throw new DataException(
                    Reason.MODEL_MALFORMED,
                    found + " is truncated or not a valid " + file + damage(found),
                    "delete it and download it again; in a Git clone, run git lfs pull");
        }
        return found;
    }

    /** Spares each start a pass over a whole vocabulary. A download was checked in full, and the tokenizer's reader finds other damage. */
    private static boolean isLargeClosedTokenizer(Path path, String file) throws IOException {
        if (!file.equals(TOKENIZER) || Files.size(path) < 256 << 10) {
            return false;
        }
        try (var in = Files.newInputStream(path)) {
            int first = in.read();
            in.skipNBytes(Files.size(path) - 5);
            return first == '{'
                    && new String(in.readNBytes(4), StandardCharsets.US_ASCII)
                            .strip()
                            .endsWith("}");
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

    /** Whether the text has the form of a model's name on the Hub. */
    public static boolean isName(String model) {
        return HubName.parse(model).isPresent();
    }

    private static HubName name(String model) {
        return HubName.parse(model)
                .orElseThrow(() -> notFound(
                        "'" + model + "' is neither a folder nor a model name",
                        "give a folder, or OWNER/NAME[@REVISION] on Hugging Face"));
    }

    private HubCache cache(HubName model) throws IOException {
        HubCache cache = caches.get(model);
        if (cache == null) {
            cache = HubCache.of(model, environment);
            caches.put(model, cache);
        }
        return cache;
    }

    private HubClient client() {
        if (client == null) {
            client = new HubClient(environment, environment.token());
        }
        return client;
    }

    private Optional<Path> fetchOptional(HubDownload.Request request) throws IOException {
        HubCache cache = cache(request.model());
        if (!cache.hasWeights()) {
            return fetch(request);
        }
        if (cache.isKnownAbsent(request.file()) || unchecked.containsKey(request.model())) {
            return cache.find(request.file());
        }
        try {
            return fetch(request);
        } catch (DataException e) {
            if (e.reason() == Reason.MODEL_UNSUPPORTED) {
                throw e;
            }
            unchecked.put(request.model(), e.problem());
            return Optional.empty();
        }
    }

    /** Empty if the Hub has no such file. */
    private Optional<Path> fetch(HubDownload.Request request) throws IOException {
        HubCache cache = cache(request.model());
        if (current.add(request.model()) && !dryRun && !environment.isOffline()) {
            dropIfOutdated(request.model(), cache);
        }
        Optional<Path> cached = cache.find(request.file());
        if (cached.isPresent()) {
            return cached;
        }
        if (dryRun) {
            throw notFound(
                    request.name() + " is not cached, and a dry run downloads nothing",
                    "download the model first, such as by a local training with it");
        }
        if (environment.isOffline()) {
            throw notFound(request.name() + " is not cached and HF_HUB_OFFLINE is set", "unset it, or give a folder");
        }
        try {
            return cache.exclusively(
                    () -> progress.accept("waiting for another process that downloads " + request.model()), () -> {
                        Optional<Path> arrived = cache.find(request.file());
                        return arrived.isPresent() ? arrived : download(cache, request);
                    });
        } catch (IOException e) {
            throw new DataException(
                    Reason.FILE_NOT_WRITTEN,
                    request.name() + " cannot be saved in " + cache.folder() + ": " + IoFailure.reason(e),
                    "free some space, or set HF_HOME to another folder",
                    e);
        }
    }

    /** A model that was refused before its weights arrived may have been corrected since. */
    private void dropIfOutdated(HubName model, HubCache cache) throws IOException {
        Optional<String> pinned = cache.commit();
        if (pinned.isEmpty() || pinned.equals(model.revision()) || !cache.isProvisional()) {
            return;
        }
        if (latestCommit(model).filter(latest -> !latest.equals(pinned.get())).isPresent()) {
            cache.exclusively(() -> {}, () -> {
                if (cache.isProvisional() && cache.commit().equals(pinned)) {
                    cache.clear();
                }
                return cache;
            });
        }
    }

    /** Empty if the Hub does not tell; the download that follows reports why. */
    private Optional<String> latestCommit(HubName model) {
        try (var answer = client().get(model, CONFIG, 0)) {
            return answer.commit();
        } catch (IOException unreachable) {
            return Optional.empty();
        }
    }

    private Optional<Path> download(HubCache cache, HubDownload.Request request) throws IOException {
        Optional<Path> content = new HubDownload(client(), cache, request, progress).run(pause);
        if (content.isEmpty()) {
            cache.markAbsent(request.file());
            return content;
        }
        if (!isComplete(content.get(), request.file())) {
            Files.delete(content.get());
            throw new DataException(
                    Reason.DOWNLOAD_FAILED,
                    "the server did not send a complete " + request.file() + " for " + request.model(),
                    "try again, and check HF_ENDPOINT and your proxy");
        }
        return Optional.of(cache.put(content.get(), request.file()));
    }

    /** Judged by the file's own structure, because mirrors send no ETag and may send no length. */
    private static boolean isComplete(Path path, String file) throws IOException {
        try (var in = Files.newInputStream(path)) {
            if (!file.endsWith(".safetensors")) {
                return !file.endsWith(".json") || isJson(in, file);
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

    /** Only sentence-transformers' list of modules is an array. */
    private static boolean isJson(InputStream in, String file) throws IOException {
        // A tokenizer's tree would take up to a second to build.
        try (JsonParser parser = JSON.createParser(in)) {
            JsonToken first = parser.nextToken();
            parser.skipChildren();
            return first == (file.equals("modules.json") ? JsonToken.START_ARRAY : JsonToken.START_OBJECT);
        }
    }

    private static DataException notFound(String problem, String remedy) {
        return new DataException(Reason.MODEL_NOT_FOUND, problem, remedy);
    }
}
