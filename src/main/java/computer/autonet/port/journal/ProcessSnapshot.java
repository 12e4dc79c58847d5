package computer.autonet.port.journal;

import computer.autonet.base.Bytes;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A process's state as given to the snapshot store. Large tables are split by row, so that only changed rows are
 * written (JRN-14).
 */
public interface ProcessSnapshot {
    /** The number of the snapshot in whose place this one comes, as far as its host knows; 0 if none. */
    long follows();

    /** Whether its host may write: if not, a store keeps what it has. */
    boolean counts();

    /** All that has no rows of its own. */
    Bytes rest();

    /**
     * Reports the rows in which this differs from the previous snapshot.
     *
     * @param all rather all rows that there are
     * @param told called with a row's key and its content; null if it was removed
     */
    void rows(boolean all, BiConsumer<Bytes, @Nullable Bytes> told);

    /** A row as it was kept. */
    record Row(Bytes key, Bytes content) {}

    /**
     * A snapshot as a store gives it back.
     *
     * @param number of the last record that it holds
     * @param rows by rising key
     */
    record Kept(long number, Bytes rest, List<Row> rows) {
        public Kept {
            rows = List.copyOf(rows);
        }
    }
}
