package computer.autonet.cli.pipe;

import computer.autonet.api.Model;
import computer.autonet.base.Hash;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.service.values.SharedBase;
import computer.autonet.terminal.CliException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the most recently used models loaded. A model is identified by its config, which has the hashes of all its files. */
final class LoadedModels {
    /** Enough for the models of a ten-fold cross-validation. */
    static final int MAX_MODELS = 16;

    /** Completes a folder that so far has only its config. */
    interface Fetch {
        void run() throws InterruptedException;
    }

    /** The folder counts too, because large weights are read from it on first use. Training again may change only the statistics. */
    private record Key(String folder, Hash config, long statisticsWritten, Class<?> type) {}

    private static final class Entry {
        final Object model;
        final Runnable close;
        final long bytes;
        int users;

        Entry(Object model, Runnable close, long bytes) {
            this.model = model;
            this.close = close;
            this.bytes = bytes;
        }
    }

    /** A name keeps its revision while it is loaded. A folder's files are known by their sizes and times. */
    private record BaseKey(SharedBase.Choice choice, List<String> files) {}

    private final Map<Record, Entry> entries = new LinkedHashMap<>(MAX_MODELS, 0.75f, true);
    private final long maxBytes;

    /** @param maxBytes of weights; only models in use and the last one may exceed it */
    LoadedModels(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** For a prompt. */
    void use(Path folder, Fetch fetch, Consumer<Model> work) throws InterruptedException {
        use(folder, fetch, Model.class, Model::load, Model::close, work);
    }

    /** For a file of inputs. */
    void usePredictor(Path folder, Fetch fetch, Consumer<SharedModel> work) throws InterruptedException {
        use(folder, fetch, SharedModel.class, SharedModel::read, SharedModel::close, work);
    }

    private <T> void use(
            Path folder, Fetch fetch, Class<T> type, Function<Path, T> load, Consumer<T> close, Consumer<T> work)
            throws InterruptedException {
        var key = new Key(folder.toString(), ModelFolder.configHash(folder), statisticsWritten(folder), type);
        Entry entry = find(key);
        if (entry == null) {
            fetch.run();
            T model = load.apply(folder);
            var loaded = new Entry(model, () -> close.accept(model), ModelFolder.weightBytes(folder));
            if (!ModelFolder.configHash(folder).equals(key.config())) {
                throw CliException.users("MODEL_CHANGED", folder + " now holds another model", "load it again");
            }
            entry = add(key, loaded);
        }
        try {
            work.accept(type.cast(entry.model));
        } finally {
            release(entry);
        }
    }

    /** For a pretrained model. */
    void useBase(SharedBase.Choice choice, Consumer<String> progress, Consumer<SharedBase> work) {
        var key = new BaseKey(choice, fileStamps(choice.source()));
        Entry entry = find(key);
        if (entry == null) {
            var base = new SharedBase(choice, progress);
            entry = add(key, new Entry(base, base::close, base.bytes()));
        }
        try {
            work.accept((SharedBase) entry.model);
        } finally {
            release(entry);
        }
    }

    /** The second level has the pooling and the dense layers of a sentence encoder. */
    private static List<String> fileStamps(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> found = Files.walk(folder, 2, FileVisitOption.FOLLOW_LINKS)) {
            return found.map(Path::toFile)
                    .filter(File::isFile)
                    .map(file -> file + " " + file.length() + " " + file.lastModified())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", folder, e);
        } catch (UncheckedIOException e) {
            throw CliException.io("FILE_UNREADABLE", folder, Objects.requireNonNull(e.getCause()));
        }
    }

    private static long statisticsWritten(Path folder) {
        try {
            return Files.getLastModifiedTime(folder.resolve(ModelStatistics.FILE))
                    .toMillis();
        } catch (IOException absent) {
            return 0;
        }
    }

    /** A training plans with the whole heap, so only small models stay. */
    synchronized void makeRoomForTraining() {
        trim(maxBytes / 16);
    }

    private synchronized @Nullable Entry find(Record key) {
        Entry entry = entries.get(key);
        if (entry != null) {
            entry.users++;
        }
        return entry;
    }

    /** Another thread may have loaded the same model. The unused copy holds nothing that needs closing. */
    private synchronized Entry add(Record key, Entry loaded) {
        Entry entry = entries.computeIfAbsent(key, absent -> loaded);
        entry.users++;
        trim(maxBytes);
        return entry;
    }

    private synchronized void release(Entry entry) {
        trim(maxBytes);
        entry.users--;
    }

    private void trim(long limit) {
        long bytes = entries.values().stream().mapToLong(entry -> entry.bytes).sum();
        var oldest = entries.values().iterator();
        while (oldest.hasNext() && (bytes > limit || entries.size() > MAX_MODELS)) {
            Entry entry = oldest.next();
            if (entry.users == 0) {
                oldest.remove();
                bytes -= entry.bytes;
                entry.close.run();
            }
        }
    }
}
