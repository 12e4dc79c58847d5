package computer.autonet.port.journal;

import computer.autonet.base.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds logs by id prefix or by recent growth, without reading the others (JRN-23). It covers ids of the form {@code KIND|NAME}. */
public interface LogIndex {
    /** A part of a listing, which may be empty, and the way to read the rest. */
    record Page(List<String> ids, Optional<Pages> rest) {}

    /** A listing that is read on demand. */
    interface Pages {
        CompletionStage<Page> next();
    }

    /** A cursor for the present; empty while the index is unusable. */
    CompletionStage<Bytes> cursor();

    /**
     * Every log with a write that was acknowledged after the cursor was taken. The listing may repeat ids and include others.
     *
     * @return empty if the cursor is malformed, expired or of another journal
     */
    CompletionStage<Optional<Pages>> grownSince(Bytes cursor);

    /** The logs of a kind whose name has this prefix; empty while the index is unusable. */
    CompletionStage<Optional<Pages>> named(String kind, String prefix);
}
