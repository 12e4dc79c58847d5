package computer.autonet.ml.hub;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.text.WordPieceVocabulary;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.llama.DecoderCheckpoint;
import computer.autonet.ml.model.vision.ImageProcessor;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.Renames;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The folder in which all files of one commit of a model are collected (DATA-11). If Python's {@code huggingface_hub} has the
 * model, its files are linked into the folder, and only what it lacks is downloaded. Python's cache is never written.
 *
 * @param snapshot Python's folder of the same commit
 */
record HubCache(Path folder, Optional<Path> snapshot) {
    /** A file lock excludes other processes only. */
    private static final Lock THREADS = new ReentrantLock();

    /** Work on the folder's files. */
    interface Update<T> {
        T run() throws IOException;
    }

    static HubCache of(HubName model, HubEnvironment environment) throws IOException {
        String repository = "models--" + model.repository().replace("/", "--");
        String revision = model.revision().orElse("main");
        Path own = environment
                .home()
                .resolve("autonet")
                .resolve(Hash.digest(environment.endpoint()).brief())
                .resolve(revision.equals("main") ? repository : repository + "@" + model.escapedRevision());
        Path python = environment.pythonCache().resolve(repository);
        Optional<Path> snapshot = text(python.resolve("refs").resolve(revision))
                .or(model::revision)
                .filter(HubCache::isCommit)
                .map(commit -> python.resolve("snapshots").resolve(commit))
                .filter(found -> hasWeights(found) && (!hasWeights(own) || isUsable(found)));
        if (snapshot.isEmpty()) {
            return new HubCache(own, snapshot);
        }
        Path linked = own.resolveSibling(repository + "@" + snapshot.get().getFileName());
        return new HubCache(isWritable(linked) ? linked : snapshot.get(), snapshot);
    }

    static boolean isCommit(String text) {
        return text.matches("\\p{XDigit}{1,64}");
    }

    private static boolean hasWeights(Path folder) {
        return Files.exists(folder.resolve(ModelHub.WEIGHTS)) || Files.exists(folder.resolve(DecoderCheckpoint.INDEX));
    }

    /** A model needs a tokenizer or an image processor, unless it is timm's, whose config describes its input. */
    private static boolean isUsable(Path snapshot) {
        Predicate<String> has = name -> Files.isRegularFile(snapshot.resolve(name));
        return has.test(ModelHub.CONFIG)
                && (has.test(ModelHub.TOKENIZER)
                        || has.test(WordPieceVocabulary.FILE)
                        || has.test(ImageProcessor.FILE)
                        || ConfigFile.read(snapshot.resolve(ModelHub.CONFIG)).has("pretrained_cfg"));
    }

    private static boolean isWritable(Path folder) {
        try {
            return Files.isWritable(Files.createDirectories(folder));
        } catch (IOException readOnly) {
            return false;
        }
    }

    boolean hasWeights() {
        return snapshot.isPresent() || hasWeights(folder);
    }

    /** Whether no weights have arrived, not even in part, so that little is lost by starting again with another commit. */
    boolean isProvisional() {
        return !hasWeights() && Files.notExists(state("partial", ModelHub.WEIGHTS));
    }

    /** Deletes the files, and all that is known about them. Call it {@link #exclusively}. */
    void clear() throws IOException {
        // The commit goes last, so that an interruption cannot leave files of an unknown one.
        Set<Path> kept = Set.of(state("locks", "download"), state("refs", "main"));
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(file -> !Files.isDirectory(file) && !kept.contains(file))
                    .toList()) {
                Files.delete(file);
            }
        }
        Files.deleteIfExists(state("refs", "main"));
    }

    /** The file in {@link #folder}, if either cache has it. */
    Optional<Path> find(String file) throws IOException {
        Path target = folder.resolve(file);
        Optional<Path> original = snapshot.map(found -> found.resolve(file)).filter(Files::isRegularFile);
        if (original.isPresent() && !Files.isRegularFile(target)) {
            Path link =
                    Path.of(state("links", file) + "." + ProcessHandle.current().pid());
            Cancellation.locked(THREADS, () -> {
                Files.deleteIfExists(withParent(link));
                return put(Folders.link(link, original.get()), file);
            });
        }
        return Optional.of(target).filter(Files::isRegularFile);
    }

    /** Moves a complete file into place. */
    Path put(Path complete, String file) throws IOException {
        return Renames.move(complete, withParent(folder.resolve(file)), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Whether the Hub has answered 404 for the file, to Autonet or to Python. */
    boolean isKnownAbsent(String file) {
        return Files.exists(state("absent", file))
                || snapshot.map(found -> found.resolve("../../.no_exist/" + found.getFileName() + "/" + file))
                        .filter(Files::exists)
                        .isPresent();
    }

    void markAbsent(String file) throws IOException {
        Files.write(withParent(state("absent", file)), new byte[0]);
    }

    /** The commit of the folder's files; empty before the first download, and from a mirror that names none. */
    Optional<String> commit() throws IOException {
        return snapshot.isPresent()
                ? snapshot.map(found -> String.valueOf(found.getFileName()))
                : text(state("refs", "main")).filter(HubCache::isCommit);
    }

    void pin(String commit) throws IOException {
        write(state("refs", "main"), commit);
    }

    /** Where the start of a file waits for its rest. */
    Path partial(String file) throws IOException {
        return withParent(state("partial", file));
    }

    /** What identifies the content of which {@link #partial} is the start; empty if unknown. */
    String partialVersion(String file) throws IOException {
        return text(state("versions", file)).orElse("");
    }

    void setPartialVersion(String file, String version) throws IOException {
        write(state("versions", file), version);
    }

    /** Runs {@code update} while no other thread or process downloads into the folder. */
    <T> T exclusively(Runnable waiting, Update<T> update) throws IOException {
        if (snapshot.equals(Optional.of(folder))) {
            throw new IOException("HF_HOME is not writable");
        }
        Path lock = withParent(state("locks", "download"));
        return Cancellation.locked(THREADS, () -> {
            try (var channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (channel.tryLock() == null) {
                    waiting.run();
                    channel.lock();
                }
                return update.run();
            }
        });
    }

    private Path state(String kind, String name) {
        return folder.resolve(".autonet").resolve(kind).resolve(name);
    }

    private static Path withParent(Path file) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return file;
    }

    private static Optional<String> text(Path file) throws IOException {
        return Files.isRegularFile(file)
                ? Optional.of(
                        Files.readString(file, StandardCharsets.ISO_8859_1).strip())
                : Optional.empty();
    }

    private static void write(Path file, String text) throws IOException {
        WholeFile.replace(withParent(file), ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
