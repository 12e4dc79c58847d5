package computer.autonet.cli.pipe;

import computer.autonet.api.Model;
import computer.autonet.base.Hash;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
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

    private final Map<Key, Entry> entries = new LinkedHashMap<>(MAX_MODELS, 0.75f, true);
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

    private synchronized @Nullable Entry find(Key key) {
        Entry entry = entries.get(key);
        if (entry != null) {
            entry.users++;
        }
        return entry;
    }

    /** Another thread may have loaded the same model. The unused copy holds nothing that needs closing. */
    private synchronized Entry add(Key key, Entry loaded) {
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
