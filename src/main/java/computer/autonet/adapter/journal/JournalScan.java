package computer.autonet.adapter.journal;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.pekko.persistence.serialization.MessageFormats;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WALRecoveryMode;

/** Reads the log entries of an embedded journal without changing any of its files. */
public final class JournalScan {
    /** The serializer's manifest of a log entry. Other records are delivery marks and the state of cluster sharding. */
    private static final String ENTRY = "entry/1";

    private static final int OPEN_FILES = 256;

    private JournalScan() {}

    /** Receives the stored bytes of entries. */
    public interface Visitor {
        /** @return whether to continue with the next entry */
        boolean visit(byte[] entry) throws IOException;
    }

    /**
     * Visits one log after the other, each in the order of its slots.
     *
     * @throws JournalException if the journal is damaged
     */
    public static void entries(Path directory, Visitor visitor) throws IOException {
        RocksDB.loadLibrary();
        try (Options options = new Options()
                        .setParanoidChecks(true)
                        .setMaxOpenFiles(OPEN_FILES)
                        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords);
                RocksDB db = RocksDB.openReadOnly(
                        options, directory.resolve("events").toString());
                RocksIterator records = db.newIterator()) {
            for (records.seek(EventKeys.firstEvent(""));
                    records.isValid() && EventKeys.isEvent(records.key());
                    records.next()) {
                var payload = MessageFormats.PersistentMessage.parseFrom(records.value())
                        .getPayload();
                if (payload.getPayloadManifest().toStringUtf8().equals(ENTRY)
                        && !visitor.visit(payload.getPayload().toByteArray())) {
                    return;
                }
            }
            records.status();
        } catch (RocksDBException e) {
            throw new JournalException(
                    JournalException.Reason.DAMAGED,
                    "the journal in " + directory + " cannot be read (" + e.getMessage() + "); restore it from a copy",
                    e);
        }
    }
}
