package computer.autonet.adapter.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The embedded journal's logs in the order of their last append, written in the same batch as the events (JRN-23).
 *
 * <p>Keys: {@code 'l' ‖ id} holds the log's stamp, and {@code 'n' ‖ stamp ‖ id} orders the logs. {@code 'i'} holds the cursor and
 * RocksDB's sequence number, which reveals writes by a release without this index. Stamps follow the clock in microseconds, so a
 * journal that is restored from a copy does not use them twice.
 */
final class EmbeddedChanges {
    private static final byte[] HEAD = {'i'};
    private static final byte LAST = 'l';
    private static final byte ORDER = 'n';
    private static final int BEFORE_ID = 1 + Long.BYTES;

    /** A log and the stamp of its last append. */
    record Change(long stamp, String id) {}

    private final RocksDB db;
    private volatile ChangeCursor cursor;

    EmbeddedChanges(RocksDB db) throws RocksDBException {
        this.db = db;
        byte[] stored = db.get(HEAD);
        if (stored == null) {
            cursor = new ChangeCursor(ChangeCursor.newOrigin(), 0);
        } else {
            ByteBuffer head = ByteBuffer.wrap(stored);
            long origin = head.getLong();
            long stamp = head.getLong();
            boolean complete = head.getLong() == db.getLatestSequenceNumber();
            cursor = new ChangeCursor(complete ? origin : ChangeCursor.newOrigin(), stamp);
        }
    }

    ChangeCursor cursor() {
        return cursor;
    }

    /** Writes a batch together with its index rows. Every write to the database must come through here, on one thread. */
    void write(WriteOptions options, WriteBatch batch, Set<String> grown) throws RocksDBException {
        ChangeCursor before = cursor;
        long stamp = Math.max(before.stamp() + 1, System.currentTimeMillis() * 1_000);
        for (String id : grown) {
            byte[] last = ((char) LAST + id).getBytes(UTF_8);
            byte[] earlier = db.get(last);
            if (earlier != null) {
                batch.delete(key(EventKeys.number(earlier), id));
            }
            batch.put(last, EventKeys.number(stamp));
            batch.put(key(stamp, id), new byte[0]);
        }
        batch.put(
                HEAD,
                ByteBuffer.allocate(3 * Long.BYTES)
                        .putLong(before.origin())
                        .putLong(stamp)
                        .putLong(db.getLatestSequenceNumber() + batch.count() + 1)
                        .array());
        db.write(options, batch);
        cursor = new ChangeCursor(before.origin(), stamp);
    }

    /** At most {@code limit} rows that follow one. */
    List<Change> after(Change last, int limit) throws RocksDBException {
        List<Change> changes = new ArrayList<>();
        try (RocksIterator it = db.newIterator()) {
            for (it.seek(key(last.stamp(), last.id() + '\0'));
                    it.isValid() && it.key()[0] == ORDER && changes.size() < limit;
                    it.next()) {
                byte[] key = it.key();
                changes.add(new Change(
                        ByteBuffer.wrap(key).getLong(1), new String(key, BEFORE_ID, key.length - BEFORE_ID, UTF_8)));
            }
            it.status();
        }
        return changes;
    }

    private static byte[] key(long stamp, String id) {
        byte[] text = id.getBytes(UTF_8);
        return ByteBuffer.allocate(BEFORE_ID + text.length)
                .put(ORDER)
                .putLong(stamp)
                .put(text)
                .array();
    }
}
