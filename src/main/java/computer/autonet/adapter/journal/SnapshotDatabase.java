package computer.autonet.adapter.journal;

import computer.autonet.base.Bytes;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.journal.SigningStore;
import computer.autonet.port.journal.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompressionType;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** A snapshot in RocksDB. Its folder is created by the first write, and belongs to one program at a time. */
public final class SnapshotDatabase implements SnapshotStore {
    private static final long WRITE_BUFFER_BYTES = 4 << 20;
    private static final long LOG_BYTES = 1 << 20;
    private static final int OPEN_FILES = 64;

    /** The file is in memory several times while it is decoded. Earlier releases wrote at most a sixteenth of the heap. */
    private static final long MAX_LEGACY_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 8, 1 << 30);

    private record Open(Options options, RocksDB db) {}

    private final Path folder;
    private final Path data;
    private final Path legacyFile;
    private final SigningFolder signingRecords;
    private @Nullable OwnedFile lock;
    private @Nullable Open open;
    private boolean closed;

    public SnapshotDatabase(Path folder) {
        this(folder, folder.resolveSibling(folder.getFileName() + ".snapshot"));
    }

    public SnapshotDatabase(Path folder, Path legacyFile) {
        this.legacyFile = legacyFile;
        this.folder = folder;
        this.data = folder.resolve("rows");
        this.signingRecords = new SigningFolder(folder.resolveSibling(folder.getFileName() + ".signed"));
    }

    @Override
    public SigningStore signingRecords() {
        return signingRecords;
    }

    private void own() throws IOException {
        if (closed) {
            throw new IOException("it is closed");
        }
        if (lock == null) {
            lock = OwnedFile.take(folder, "lock").orElseThrow(() -> new IOException("another program uses it"));
        }
    }

    private RocksDB db() throws IOException, RocksDBException {
        if (open == null) {
            own();
            try {
                RocksDB.loadLibrary();
            } catch (RuntimeException | UnsatisfiedLinkError e) {
                // A second attempt to load the library would wait for the first one for ever.
                closeRows();
                throw new IOException("RocksDB cannot be loaded: " + e.getMessage(), e);
            }
            Options options = new Options()
                    .setCreateIfMissing(true)
                    .setWriteBufferSize(WRITE_BUFFER_BYTES)
                    .setMaxOpenFiles(OPEN_FILES)
                    .setCompressionType(CompressionType.LZ4_COMPRESSION)
                    .setAllowFAllocate(false)
                    .setMaxManifestFileSize(LOG_BYTES)
                    .setMaxLogFileSize(LOG_BYTES)
                    .setKeepLogFileNum(2);
            try {
                open = new Open(options, RocksDB.open(options, data.toString()));
            } catch (RocksDBException e) {
                options.close();
                throw e;
            }
        }
        return open.db();
    }

    private boolean isUnused() {
        return open == null && !Files.exists(data);
    }

    @Override
    public synchronized Optional<Bytes> get(Bytes key) {
        try {
            return isUnused()
                    ? Optional.empty()
                    : Optional.ofNullable(db().get(key.toArray())).map(Bytes::of);
        } catch (IOException | RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public synchronized SortedMap<Bytes, Bytes> scan(Bytes after, Bytes before, int maxBytes) {
        try {
            return isUnused() ? new TreeMap<>() : read(db(), after, before, maxBytes);
        } catch (IOException | RocksDBException e) {
            throw failure(e);
        }
    }

    private static SortedMap<Bytes, Bytes> read(RocksDB db, Bytes after, Bytes before, int maxBytes)
            throws RocksDBException {
        var rows = new TreeMap<Bytes, Bytes>();
        try (var end = new Slice(before.toArray());
                var options = new ReadOptions().setIterateUpperBound(end);
                RocksIterator row = db.newIterator(options)) {
            long bytes = 0;
            for (row.seek(Arrays.copyOf(after.toArray(), after.size() + 1));
                    row.isValid() && bytes < maxBytes;
                    row.next()) {
                Bytes key = Bytes.of(row.key());
                Bytes value = Bytes.of(row.value());
                rows.put(key, value);
                bytes += key.size() + value.size();
            }
            row.status();
        }
        return rows;
    }

    @Override
    public synchronized void write(Map<Bytes, Bytes> rows) {
        try {
            RocksDB db = db();
            try (var batch = new WriteBatch();
                    var options = new WriteOptions()) {
                for (Map.Entry<Bytes, Bytes> row : rows.entrySet()) {
                    if (row.getValue().isEmpty()) {
                        batch.delete(row.getKey().toArray());
                    } else {
                        batch.put(row.getKey().toArray(), row.getValue().toArray());
                    }
                }
                db.write(options, batch);
            }
        } catch (IOException | RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public Optional<byte[]> legacyFile() {
        if (!Files.exists(legacyFile)) {
            return Optional.empty();
        }
        try {
            if (Files.size(legacyFile) > MAX_LEGACY_BYTES) {
                throw new IOException("it is too large for this heap (AUTONET_HEAP)");
            }
            return Optional.of(Files.readAllBytes(legacyFile));
        } catch (IOException e) {
            throw new UncheckedIOException(legacyFile + " cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized void clear() {
        release();
        if (isUnused()) {
            return;
        }
        try {
            own();
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private UncheckedIOException failure(Exception cause) {
        return new UncheckedIOException(folder + " cannot be used: " + cause.getMessage(), new IOException(cause));
    }

    private void release() {
        if (open != null) {
            open.db().close();
            open.options().close();
            open = null;
        }
    }

    @Override
    public synchronized void close() {
        signingRecords.close();
        closeRows();
    }

    private void closeRows() {
        closed = true;
        release();
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
