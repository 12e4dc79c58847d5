package computer.autonet.ml.folder;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.model.bert.EncoderCache;
import computer.autonet.ml.model.bert.SentenceModules;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.FileTooLargeException;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.ProgressMeter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes and reads a model folder (DATA-12). Reading checks every file that affects predictions against its hash. */
public final class ModelFolder {
    private static final String CONFIG = ModelHub.CONFIG;
    private static final String WEIGHTS = ModelHub.WEIGHTS;
    static final String ONNX = "model.onnx";
    static final String CARD = "README.md";
    public static final String STATISTICS = "model-statistics.json";
    static final String REPORT = "report.html";

    /** Tells a report that may be replaced from a user's own file of that common name. */
    static final String REPORT_MARK = "<!-- Written by autonet train, which replaces it with the model. -->\n";

    /** The subfolder with the frozen weights of a pretrained model. */
    static final String BASE = "base";

    /** The preprocessing files of text models. */
    private static final List<String> TEXT_FILES = List.of(ModelHub.TOKENIZER, SentenceModules.TEXT_CONFIG);

    /** The files that a folder with the first record version never has. */
    static final List<String> LATER_FILES = List.of(ColumnsOnnx.FILE, STATISTICS);

    static final List<String> ENTRIES = Stream.of(
                    List.of(CONFIG, CARD, ONNX, BASE, WEIGHTS, ModelStatement.FILE),
                    TEXT_FILES,
                    LATER_FILES,
                    PeftAdapter.FILES)
            .flatMap(List::stream)
            .toList();

    private static final int MAX_CONFIG_BYTES = 32 << 20;

    private ModelFolder() {}

    /** Throws unless a model can be written to {@code folder} without replacing anything but an earlier model. */
    public static void requireWritable(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        if (!Files.isDirectory(existing)) {
            throw notWritten(existing + " is not a folder");
        }
        try {
            Files.delete(Files.createTempDirectory(existing, ".autonet-"));
        } catch (IOException e) {
            throw notWritten(folder + " cannot be written: " + IoFailure.reason(e));
        }
        Optional<ModelManifest> earlier = config(folder).map(ModelConfig::manifest);
        for (String entry : ENTRIES) {
            if (earlier.isEmpty() && Files.exists(folder.resolve(entry), LinkOption.NOFOLLOW_LINKS)) {
                throw notWritten(folder.resolve(entry) + " would be replaced, and is not part of an Autonet model");
            }
        }
    }

    /**
     * Writes all files under a temporary name and renames them last. Other files in an existing folder are kept. A model that learned
     * from rewards is saved without its environment (GRPO-03).
     *
     * @return where the folder's earlier model was kept, if it had other data, another label or edited files
     */
    public static Optional<Path> write(Path folder, SavedModel trained, ModelCard card, Provenance provenance) {
        return write(folder, trained, card, provenance, new ModelHub(System.getenv(), note -> {}));
    }

    /** The same for a model that cannot be trained again. */
    public static Optional<Path> write(Path folder, SavedModel trained, ModelCard card) {
        return write(folder, trained, card, card.withoutTraining());
    }

    static Optional<Path> write(Path folder, SavedModel trained, ModelCard card, Provenance provenance, ModelHub hub) {
        requireWritable(folder);
        Optional<String> page = card.html()
                .filter(html ->
                        report(folder).isPresent() || !Files.exists(folder.resolve(REPORT), LinkOption.NOFOLLOW_LINKS));
        Map<String, Supplier<byte[]>> sources =
                sources(trained, card, provenance, page, PeftAdapter.baseRevision(trained, hub));
        boolean exists = Files.isDirectory(folder);
        Path parent =
                exists ? folder : Objects.requireNonNull(folder.toAbsolutePath().getParent());
        try (var scratch = ScratchFolder.in(Files.isDirectory(parent) ? parent : Files.createDirectories(parent))) {
            Path draft = scratch.newPath();
            try (var meter = ProgressMeter.start("saving", sources.size(), "files")) {
                for (var file : LazyBlobs.of(sources).entrySet()) {
                    WholeFile.replace(withParent(draft.resolve(file.getKey())), ByteBuffer.wrap(file.getValue()));
                    meter.advance(1);
                }
            }
            Optional<Path> kept = keepEarlier(folder, config(draft).orElseThrow(), provenance);
            if (exists) {
                replace(folder, draft, sources.keySet());
            } else {
                Renames.move(draft, folder, StandardCopyOption.ATOMIC_MOVE);
            }
            WholeFile.sync(parent);
            return kept;
        } catch (IOException e) {
            throw notWritten(folder + " cannot be written: " + IoFailure.reason(e));
        }
    }

    /**
     * Throws before a training if {@link #write} would refuse its result, because the folder's model can be neither replaced nor kept.
     *
     * @param provenance needs only the training's inputs
     */
    public static void requireReplaceable(Path folder, SavedModel initial, Provenance provenance) {
        Optional<EarlierModel> earlier = config(folder).map(config -> new EarlierModel(folder, config));
        try {
            if (earlier.isPresent()
                    && !earlier.get().canBeKept()
                    && !earlier.get().isSupersededBy(ModelConfig.of(initial), provenance)) {
                throw earlier.get().refusal();
            }
        } catch (IOException e) {
            throw notWritten(folder + " cannot be written: " + IoFailure.reason(e));
        }
    }

    private static Optional<Path> keepEarlier(Path folder, ModelConfig next, Provenance provenance) throws IOException {
        Optional<EarlierModel> earlier = config(folder).map(config -> new EarlierModel(folder, config));
        return earlier.isEmpty() || earlier.get().isSupersededBy(next, provenance)
                ? Optional.empty()
                : Optional.of(earlier.get().keep());
    }

    /** The id that {@link #write} saves. It differs from the trained model's if that has a curriculum's parameters. */
    public static BlobId savedId(SavedModel trained) {
        return GrpoFamily.withoutEnvironment(trained).id();
    }

    /** Writes a report.html without a model. It replaces only an earlier such report. */
    public static Path writeReport(Path folder, String html) {
        Path file = folder.resolve(REPORT);
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && (report(folder).isEmpty() || holdsModel(folder))) {
            throw notWritten(file + " would be replaced");
        }
        try {
            WholeFile.replace(withParent(file), ByteBuffer.wrap(marked(html)));
            return file;
        } catch (IOException e) {
            throw notWritten(folder + " cannot be written: " + IoFailure.reason(e));
        }
    }

    /** The files that {@link #write} would write, without the report and the base's revision. Frozen weights are read on access. */
    static Map<String, byte[]> files(SavedModel trained, ModelCard card) {
        return LazyBlobs.of(sources(trained, card, card.withoutTraining(), Optional.empty(), Optional.empty()));
    }

    private static Map<String, Supplier<byte[]>> sources(
            SavedModel trained,
            ModelCard card,
            Provenance provenance,
            Optional<String> report,
            Optional<String> baseRevision) {
        SavedModel model = GrpoFamily.withoutEnvironment(trained);
        Map<String, byte[]> files = contents(trained, card, provenance.origin(), RecordVersion.CURRENT, baseRevision);
        Hash cardBody = Hash.digest(
                CardMetadata.body(new String(Objects.requireNonNull(files.get(CARD)), StandardCharsets.UTF_8)));
        report.ifPresent(html -> files.put(REPORT, marked(html)));
        files.put(
                ModelStatement.FILE,
                new ModelStatement(RecordVersion.CURRENT, digests(model, files), Optional.of(cardBody), provenance)
                        .toBytes());
        Map<String, Supplier<byte[]>> sources = new HashMap<>();
        files.forEach((name, content) -> sources.put(name, () -> content));
        Map<String, byte[]> frozen = model.frozen();
        frozen.keySet().forEach(name -> sources.put(BASE + "/" + name, () -> Objects.requireNonNull(frozen.get(name))));
        return sources;
    }

    static byte[] marked(String report) {
        return (REPORT_MARK + report).getBytes(StandardCharsets.UTF_8);
    }

    /** The digests of these files and of the frozen weights, which are not read for it. */
    static SortedMap<String, Hash> digests(SavedModel model, Map<String, byte[]> files) {
        SortedMap<String, Hash> digests = new TreeMap<>();
        files.forEach((name, content) -> digests.put(name, Hash.digest(content)));
        model.manifest()
                .frozen()
                .forEach(
                        (name, blob) -> digests.put(BASE + "/" + name, blob.id().hash()));
        return digests;
    }

    /** All files but the frozen weights, the report and the record. */
    static Map<String, byte[]> contents(
            SavedModel trained,
            ModelCard card,
            Provenance.Origin origin,
            RecordVersion version,
            Optional<String> baseRevision) {
        SavedModel model = GrpoFamily.withoutEnvironment(trained);
        TrainableModel opened = model.outline();
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put(CONFIG, ModelConfig.of(model).toJson().getBytes(StandardCharsets.UTF_8));
        files.put(CARD, card.render(trained, origin, version).getBytes(StandardCharsets.UTF_8));
        opened.toOnnx(model.parameters().toArray()).ifPresent(onnx -> {
            files.put(ONNX, onnx);
            if (version != RecordVersion.V1) {
                ColumnsOnnx.of(model)
                        .flatMap(export -> export.around(onnx))
                        .ifPresent(graph -> files.put(ColumnsOnnx.FILE, graph));
            }
        });
        files.putAll(card.attachments());
        TEXT_FILES.forEach(
                name -> Optional.ofNullable(model.preprocessing().get(name)).ifPresent(json -> files.put(name, json)));
        byte[] weights = ModelWeights.write(model, opened.tensors());
        files.putAll(PeftAdapter.files(model, weights, baseRevision));
        files.put(WEIGHTS, weights);
        return files;
    }

    private static void replace(Path folder, Path draft, Set<String> names) throws IOException {
        Set<String> stale = new HashSet<>(TEXT_FILES);
        stale.add(ONNX);
        stale.addAll(LATER_FILES);
        config(folder)
                .ifPresent(
                        earlier -> earlier.manifest().frozen().keySet().forEach(name -> stale.add(BASE + "/" + name)));
        if (config(folder)
                .filter(earlier -> earlier.preprocessing().task() == LearningTask.GENERATION)
                .isPresent()) {
            stale.addAll(PeftAdapter.FILES);
        }
        report(folder).ifPresent(earlier -> stale.add(REPORT));
        stale.removeAll(names);
        for (String name : names) {
            FileAccess.copy(folder.resolve(name), draft.resolve(name));
        }
        var update = new FolderUpdate(folder);
        update.commit(draft);
        update.finish();
        for (String name : stale) {
            Files.deleteIfExists(folder.resolve(name));
        }
    }

    private static Path withParent(Path file) throws IOException {
        Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return file;
    }

    /** The folder's report.html, if Autonet wrote it. */
    public static Optional<Path> report(Path folder) {
        return Optional.of(new FolderUpdate(folder).locate(REPORT))
                .filter(Files::isRegularFile)
                .filter(ModelFolder::hasReportMark);
    }

    private static boolean hasReportMark(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(LineEnds.restore(in.readNBytes(REPORT_MARK.length() + 1)), StandardCharsets.UTF_8)
                    .startsWith(REPORT_MARK);
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether the folder, or zip archive, has the config of an Autonet model. */
    public static boolean holdsModel(Path source) {
        return config(source).isPresent();
    }

    /** A hash that changes with every file that affects predictions. It reads only the config, and checks nothing. */
    public static Hash configHash(Path source) {
        return ModelSource.with(
                source,
                files -> Hash.digest(
                        files.has(CONFIG) ? LineEnds.restore(bytes(files, CONFIG, MAX_CONFIG_BYTES)) : new byte[0]));
    }

    /** A file beside the model, such as {@link #STATISTICS}. Only {@code verify} checks its digest, because the record may be deleted. */
    public static Optional<byte[]> extra(Path source, String name) {
        return ModelSource.with(
                source,
                files -> Optional.of(name).filter(files::has).map(file -> bytes(files, file, MAX_CONFIG_BYTES)));
    }

    /** The model's description, without reading its weights; empty if there is no model. */
    public static Optional<ModelManifest> manifest(Path source) {
        return config(source).map(ModelConfig::manifest);
    }

    /** The stored size of the model's weights and tokenizer; 0 if there is no model. */
    public static long weightBytes(Path source) {
        return manifest(source)
                .map(manifest -> BlobRef.totalSize(manifest.frozen())
                        + BlobRef.totalSize(manifest.preprocessing())
                        + (long) Float.BYTES * manifest.parameterCount())
                .orElse(0L);
    }

    /** Reads what {@link #write} wrote, or a zip archive of it. */
    public static SavedModel read(Path source) {
        return ModelSource.with(source, files -> read(source, files, false));
    }

    /**
     * The same for a caller that opens the model at once. A text encoder's frozen weights are then read only if the cache lacks its
     * tensors (LLAMA-11).
     */
    public static SavedModel readForInference(Path source) {
        return ModelSource.with(source, files -> read(source, files, true));
    }

    private static SavedModel read(Path source, ModelSource files, boolean inference) {
        if (!files.has(CONFIG)) {
            throw new DataException(
                    Reason.MODEL_NOT_FOUND,
                    source + " is not a folder with a " + CONFIG,
                    "give the folder that train wrote with --out");
        }
        ModelConfig config = config(files)
                .orElseThrow(() -> damaged(files.describe(CONFIG), "is not the config of an Autonet model"));
        ModelManifest manifest = config.manifest();
        Map<String, byte[]> preprocessing = new HashMap<>();
        manifest.preprocessing()
                .forEach((name, blob) -> preprocessing.put(
                        name,
                        name.equals(Preprocessing.FILE)
                                ? verified(
                                        files.describe(CONFIG),
                                        config.preprocessing().toBytes(),
                                        blob.id())
                                : readBlob(files, name, blob)));
        Map<String, byte[]> frozen = frozen(source, manifest.frozen(), inference && EncoderCache.suits(manifest));
        TrainableModel opened = ModelFamily.named(manifest.family()).outline(manifest, frozen);
        String weights = files.describe(WEIGHTS);
        try {
            Parameters parameters = ModelWeights.read(
                    bytes(files, WEIGHTS, MAX_CONFIG_BYTES + (long) Float.BYTES * manifest.parameterCount()),
                    opened.tensors());
            opened.validate(parameters);
            verified(weights, parameters.encode(), config.model());
            return new SavedModel(manifest, frozen, preprocessing, parameters);
        } catch (TrainingException | IllegalArgumentException e) {
            throw damaged(
                    weights,
                    files.format(WEIGHTS)
                            .map(format -> "is " + format.description())
                            .orElse("is damaged or belongs to another model"
                                    + (e instanceof TrainingException known ? ": " + known.problem() : "")));
        }
    }

    /** Large weights are read, and checked against their hashes, each time that they are used. */
    private static Map<String, byte[]> frozen(Path source, Map<String, BlobRef> blobs, boolean lazy) {
        Map<String, Supplier<byte[]>> sources = new HashMap<>();
        blobs.forEach((name, blob) ->
                sources.put(name, () -> ModelSource.with(source, files -> readBlob(files, BASE + "/" + name, blob))));
        return lazy ? LazyBlobs.of(sources) : LazyBlobs.keptIfSmall(sources, blobs);
    }

    private static Optional<ModelConfig> config(Path source) {
        return ModelSource.with(source, ModelFolder::config);
    }

    private static Optional<ModelConfig> config(ModelSource files) {
        return files.has(CONFIG) ? ModelConfig.parse(bytes(files, CONFIG, MAX_CONFIG_BYTES)) : Optional.empty();
    }

    private static byte[] readBlob(ModelSource files, String name, BlobRef blob) {
        String file = files.describe(name);
        byte[] content = bytes(files, name, LineEnds.isText(name) ? 2L * blob.size() : blob.size());
        if (content.length > blob.size()) {
            content = LineEnds.restore(content);
        }
        if (content.length < blob.size() && name.endsWith(".safetensors")) {
            try {
                Safetensors.read(ByteBuffer.wrap(content));
            } catch (TrainingException e) {
                throw damaged(file, "is damaged: " + e.problem());
            }
        }
        return verified(file, content, blob.id());
    }

    private static byte[] bytes(ModelSource files, String name, long limit) {
        try {
            return files.read(name, limit);
        } catch (FileTooLargeException e) {
            throw damaged(files.describe(name), "is larger than the model declares");
        } catch (IOException e) {
            throw damaged(files.describe(name), "cannot be read: " + IoFailure.reason(e));
        }
    }

    private static byte[] verified(String file, byte[] content, BlobId expected) {
        if (!BlobId.of(content).equals(expected)) {
            throw damaged(file, "was changed after training: its hash differs");
        }
        return content;
    }

    private static DataException damaged(String file, String problem) {
        return new DataException(
                Reason.MODEL_MALFORMED, file + " " + problem, "use the whole folder as train wrote it");
    }

    static DataException notWritten(String problem) {
        return new DataException(Reason.FILE_NOT_WRITTEN, problem, "choose another --out");
    }
}
