package computer.autonet.service.stored;

import com.fasterxml.jackson.core.JsonProcessingException;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.file.WholeFile;
import computer.autonet.service.serve.ApiError;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The private folder in which one server at a time keeps its files and batches (FILES-01, FILES-02). Thread-safe; its methods block. */
final class ServerStore implements AutoCloseable {
    static final Duration RETENTION = Duration.ofDays(30);
    static final long MAX_FILE_BYTES = 200L << 20;
    static final int MAX_FILES = 10_000;
    static final int MAX_BATCHES = 10_000;
    static final int MAX_UNFINISHED = 100;

    /** What stays free on the disk. */
    private static final long SPARE_BYTES = 1L << 30;

    private static final long RESERVED_STEP = 1 << 20;
    private static final String LOCK = "lock";
    private static final String RECORD = ".json";
    private static final String FILE = "file-";
    private static final String BATCH = "batch_";

    private final Path folder;
    private final OwnedFile lock;
    private final long maxBytes;
    private final LongSupplier clock;
    private final NavigableMap<String, StoredFile> files = new TreeMap<>();
    private final NavigableMap<String, StoredBatch> batches = new TreeMap<>();
    private final Map<String, StoredBatch> unfinished = new TreeMap<>();
    private long fileBytes;
    private long claimedBytes;
    private long lastMillis;

    private ServerStore(Path folder, OwnedFile lock, long maxBytes, LongSupplier clock) {
        this.folder = folder;
        this.lock = lock;
        this.maxBytes = maxBytes;
        this.clock = clock;
    }

    /** Empty if another server has the folder. {@code clock} gives milliseconds since 1970. */
    static Optional<ServerStore> open(Path folder, long maxBytes, LongSupplier clock, Consumer<String> log)
            throws IOException {
        Folders.createPrivate(folder);
        Optional<OwnedFile> lock = OwnedFile.take(folder, LOCK);
        if (lock.isEmpty()) {
            return Optional.empty();
        }
        var store = new ServerStore(folder, lock.get(), maxBytes, clock);
        try {
            store.load(log);
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
        return Optional.of(store);
    }

    /** Deletes a store in which everything has expired, unless a server has it. */
    static void deleteIfExpired(Path folder, long nowMillis) throws IOException {
        long oldest = nowMillis - RETENTION.plus(StoredBatch.WINDOW).toMillis();
        if (Files.getLastModifiedTime(folder).toMillis() < oldest && !OwnedFile.isOwned(folder.resolve(LOCK))) {
            Folders.delete(folder);
        }
    }

    /** Also deletes what a killed server has left without a record. A damaged record is left alone, with its content. */
    private void load(Consumer<String> log) throws IOException {
        List<String> names;
        try (Stream<Path> entries = Files.list(folder)) {
            names = entries.map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.startsWith(FILE) || name.startsWith(BATCH))
                    .sorted()
                    .toList();
        }
        Set<String> damaged = new HashSet<>();
        for (String name : names.stream().filter(each -> each.endsWith(RECORD)).toList()) {
            byte[] json = Files.readAllBytes(folder.resolve(name));
            try {
                if (name.startsWith(FILE)) {
                    remember(JsonMappers.JSON.readValue(json, StoredFile.class));
                } else {
                    remember(JsonMappers.JSON.readValue(json, StoredBatch.class));
                }
            } catch (JsonProcessingException e) {
                damaged.add(name);
                log.accept("warning: " + folder.resolve(name) + " is damaged, and is left out");
            }
        }
        for (String name : names) {
            if (!name.endsWith(RECORD) && !damaged.contains(name + RECORD)) {
                deleteIfUnused(name);
            }
        }
        expire();
    }

    private void deleteIfUnused(String id) throws IOException {
        boolean awaited = unfinished.values().stream()
                .anyMatch(
                        batch -> batch.needsInput() && batch.order().inputFile().equals(id));
        if (!files.containsKey(id) && !unfinished.containsKey(id) && !awaited) {
            Folders.delete(path(id));
        }
    }

    /** In seconds since 1970. */
    long now() {
        return clock.getAsLong() / 1_000;
    }

    /** A file's content, or a batch's working folder. */
    Path path(String id) {
        return folder.resolve(id);
    }

    String newFileId() {
        return newId(FILE);
    }

    /** Ids sort by age, so a page can follow one that was deleted. */
    private synchronized String newId(String prefix) {
        lastMillis = Math.max(lastMillis + 1, clock.getAsLong());
        return prefix
                + String.format(Locale.ROOT, "%012x", lastMillis)
                + UUID.randomUUID().toString().replace("-", "").substring(12);
    }

    /** Room that is being filled, and that no record counts yet. */
    final class Claim implements AutoCloseable {
        private long bytes;

        /** Throws an {@link ApiError} if there is no room. */
        void growTo(long total) {
            synchronized (ServerStore.this) {
                if (total > bytes) {
                    long more = Math.max(total - bytes, Math.min(RESERVED_STEP, bytes));
                    requireRoom(more, more);
                    claimedBytes += more;
                    bytes += more;
                }
            }
        }

        @Override
        public void close() {
            synchronized (ServerStore.this) {
                claimedBytes -= bytes;
                bytes = 0;
            }
        }
    }

    Claim claim() {
        return new Claim();
    }

    /** @param onDisk {@code kept}, and what is needed only for a while */
    private void requireRoom(long kept, long onDisk) {
        long promised = claimedBytes
                + unfinished.values().stream()
                        .mapToLong(batch -> batch.work().reserved())
                        .sum();
        if (fileBytes + promised + kept > maxBytes) {
            throw new ApiError(
                    413,
                    "storage_full",
                    null,
                    "this needs " + mebibytes(kept) + ", and the server's store has "
                            + mebibytes(Math.max(0, maxBytes - fileBytes - promised))
                            + " left; delete files, send less, or raise --store-size");
        }
        if (folder.toFile().getUsableSpace() - promised - onDisk < SPARE_BYTES) {
            throw new ApiError(
                    413,
                    "storage_full",
                    null,
                    "the server's disk has no room for " + mebibytes(onDisk)
                            + " more; delete files, send less, or give the server another --store");
        }
    }

    private static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MiB", bytes / (double) (1 << 20));
    }

    synchronized void requireRoomForUpload() {
        if (files.size() >= MAX_FILES) {
            throw new ApiError(413, "storage_full", null, "the server keeps " + MAX_FILES + " files; delete some");
        }
    }

    /** Describes the content at {@link #path}. It survives a crash once this returns. */
    StoredFile addFile(String id, String filename, String purpose, long seconds) throws IOException {
        WholeFile.sync(path(id));
        var file = new StoredFile(id, filename, purpose, Files.size(path(id)), now(), now() + seconds);
        save(id, file);
        remember(file);
        return file;
    }

    private synchronized void remember(StoredFile file) {
        StoredFile earlier = files.put(file.id(), file);
        fileBytes += file.bytes() - (earlier == null ? 0 : earlier.bytes());
    }

    private void remember(StoredBatch batch) {
        batches.put(batch.id(), batch);
        if (batch.status().isFinal()) {
            unfinished.remove(batch.id());
        } else {
            unfinished.put(batch.id(), batch);
        }
    }

    private void save(String id, Object record) throws IOException {
        WholeFile.replacePrivate(path(id + RECORD), ByteBuffer.wrap(JsonMappers.JSON.writeValueAsBytes(record)));
    }

    synchronized StoredFile file(String id) {
        return Optional.ofNullable(files.get(id))
                .filter(file -> now() < file.expiresAt())
                .orElseThrow(() -> missing("file", id));
    }

    private static ApiError missing(String kind, String id) {
        return new ApiError(
                404,
                kind + "_not_found",
                null,
                "there is no " + kind + " " + ApiError.quote(id) + "; it may have been deleted, or have expired");
    }

    /** A batch that has yet to read the file still can. */
    synchronized void deleteFile(String id) throws IOException {
        long bytes = Optional.ofNullable(files.get(id))
                .orElseThrow(() -> missing("file", id))
                .bytes();
        Folders.delete(path(id + RECORD));
        files.remove(id);
        fileBytes -= bytes;
        deleteIfUnused(id);
    }

    /** Up to {@code limit} files that follow an id. */
    synchronized List<StoredFile> files(
            Optional<String> after, boolean oldestFirst, Optional<String> purpose, int limit) {
        return following(oldestFirst ? files : files.descendingMap(), after)
                .filter(file -> now() < file.expiresAt()
                        && purpose.map(file.purpose()::equals).orElse(true))
                .limit(limit)
                .toList();
    }

    /** The same for batches, the newest first. */
    synchronized List<StoredBatch> batches(Optional<String> after, int limit) {
        return following(batches.descendingMap(), after).limit(limit).toList();
    }

    private static <T> Stream<T> following(NavigableMap<String, T> all, Optional<String> after) {
        return after.map(id -> all.tailMap(id, false)).orElse(all).values().stream();
    }

    synchronized StoredBatch addBatch(StoredBatch.Order order) throws IOException {
        StoredFile input = file(order.inputFile());
        if (!input.purpose().equals(StoredFile.INPUT)) {
            throw ApiError.invalid("input_file_id", "a file that was uploaded with the purpose batch");
        }
        if (unfinished.size() >= MAX_UNFINISHED) {
            throw new ApiError(
                    429, "rate_limit_exceeded", null, MAX_UNFINISHED + " batches are unfinished; wait, or cancel one");
        }
        requireRoom(input.bytes(), input.bytes());
        if (batches.size() >= MAX_BATCHES) {
            forget(batches.values().stream()
                    .filter(old -> old.status().isFinal())
                    .findFirst()
                    .orElseThrow());
        }
        var batch = StoredBatch.create(newId(BATCH), order, input.bytes(), now());
        save(batch.id(), batch);
        remember(batch);
        return batch;
    }

    synchronized StoredBatch batch(String id) {
        return Optional.ofNullable(batches.get(id)).orElseThrow(() -> missing("batch", id));
    }

    /** The oldest first. */
    synchronized List<StoredBatch> unfinished() {
        return List.copyOf(unfinished.values());
    }

    /** Changes a batch durably, and deletes what it no longer needs. */
    synchronized StoredBatch update(String id, UnaryOperator<StoredBatch> change) {
        StoredBatch changed = change.apply(batch(id));
        try {
            save(id, changed);
            remember(changed);
            deleteIfUnused(id);
            deleteIfUnused(changed.order().inputFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return changed;
    }

    /** Reserves room for a batch's answers. Its journal and its result take twice as much again while it runs. */
    synchronized void begin(String id, long answerBytes) {
        requireRoom(answerBytes, 3 * answerBytes);
        update(id, batch -> batch.begun(answerBytes));
    }

    /** Shows a running batch's progress, which is not saved. */
    synchronized void count(String id, StoredBatch.Counts counts) {
        remember(batch(id).counted(counts));
    }

    private void forget(StoredBatch batch) throws IOException {
        Folders.delete(path(batch.id() + RECORD));
        batches.remove(batch.id());
    }

    synchronized void expire() throws IOException {
        for (StoredFile file : List.copyOf(files.values())) {
            if (now() >= file.expiresAt()) {
                deleteFile(file.id());
            }
        }
        for (StoredBatch batch : List.copyOf(batches.values())) {
            if (batch.status().isFinal() && now() >= batch.changedAt() + RETENTION.toSeconds()) {
                forget(batch);
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
