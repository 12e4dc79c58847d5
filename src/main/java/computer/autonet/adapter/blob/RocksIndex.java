package computer.autonet.adapter.blob;

import static java.nio.charset.StandardCharsets.US_ASCII;

import computer.autonet.port.storage.IndexStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WALRecoveryMode;

/** An {@link IndexStore} in a RocksDB folder. It opens on first use, and again after a failure such as a full disk. */
public final class RocksIndex implements IndexStore, AutoCloseable {
    private static final long WRITE_BUFFER_BYTES = 4 << 20;
    private static final int OPEN_FILES = 32;

    /** Sorts after every character of a key. */
    private static final char END = 127;

    private record Opened(Options options, RocksDB db) {}

    private interface Operation<T> {
        T on(RocksDB db) throws RocksDBException;
    }

    private final Path folder;
    private @Nullable Opened opened;
    private boolean closed;

    public RocksIndex(Path folder) {
        this.folder = folder;
    }

    @Override
    public Optional<String> get(String key) {
        return run(db -> Optional.ofNullable(db.get(bytes(key))).map(RocksIndex::text));
    }

    @Override
    public void put(String key, String value) {
        run(db -> {
            db.put(bytes(key), bytes(value));
            return true;
        });
    }

    @Override
    public void remove(String key) {
        run(db -> {
            db.delete(bytes(key));
            return true;
        });
    }

    @Override
    public SortedMap<String, String> scan(String prefix, String after, int limit) {
        return run(db -> {
            SortedMap<String, String> found = new TreeMap<>();
            try (var end = new Slice(bytes(prefix + END));
                    var options = new ReadOptions();
                    RocksIterator rows = db.newIterator(options.setIterateUpperBound(end))) {
                for (rows.seek(bytes(prefix + after + '\0')); rows.isValid() && found.size() < limit; rows.next()) {
                    found.put(text(rows.key()).substring(prefix.length()), text(rows.value()));
                }
                rows.status();
            }
            return found;
        });
    }

    @Override
    public void sync() {
        run(db -> {
            db.syncWal();
            return true;
        });
    }

    private synchronized <T> T run(Operation<T> operation) {
        if (closed) {
            throw new UncheckedIOException(new IOException("the index " + folder + " is closed"));
        }
        try {
            if (opened == null) {
                opened = open();
            }
            return operation.on(opened.db());
        } catch (RocksDBException | IOException e) {
            release();
            throw new UncheckedIOException(
                    "the index " + folder + " failed (" + e.getMessage()
                            + "); free disk space or, if it is damaged, stop the node and delete that folder",
                    new IOException(e));
        }
    }

    private Opened open() throws IOException, RocksDBException {
        RocksDB.loadLibrary();
        Files.createDirectories(folder);
        Options options = new Options()
                .setCreateIfMissing(true)
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                .setWriteBufferSize(WRITE_BUFFER_BYTES)
                .setAllowFAllocate(false)
                .setMaxOpenFiles(OPEN_FILES)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
        try {
            return new Opened(options, RocksDB.open(options, folder.toString()));
        } catch (RocksDBException e) {
            options.close();
            throw e;
        }
    }

    private void release() {
        if (opened != null) {
            opened.db().close();
            opened.options().close();
            opened = null;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, US_ASCII);
    }

    @Override
    public synchronized void close() {
        closed = true;
        release();
    }
}
