package computer.autonet.adapter.journal;

import computer.autonet.base.Bytes;
import computer.autonet.port.journal.ProcessSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Stores the newest state of each process: a head, and rows under their keys. */
interface CheckpointStore {
    /**
     * What of a state is no row.
     *
     * @param number of the last record that it holds
     */
    record Head(long number, long timestampMillis, Bytes rest) {}

    /** @param content null where there is none any more */
    record Change(Bytes key, @Nullable Bytes content) {
        int size() {
            return key.size() + (content == null ? 0 : content.size());
        }
    }

    CompletionStage<Optional<Head>> head(String id);

    /** Rows by rising key. Only who has just read the head may ask, since rows without one mean nothing. */
    CompletionStage<List<ProcessSnapshot.Row>> rows(String id);

    /** Changes rows, and sets the head or removes it, all or nothing. */
    CompletionStage<Void> write(String id, List<Change> changes, @Nullable Head head);

    /** Removes head and rows. */
    CompletionStage<Void> clear(String id);
}
