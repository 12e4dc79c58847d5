package computer.autonet.adapter.journal;

import computer.autonet.base.LruMap;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * Decides when a log needs a new row in Cassandra's table of changes. A busy log gets one per {@link #REUSE_MILLIS}, and no write is
 * acknowledged unless a row at most {@link #MAX_AGE_MILLIS} old is stored (JRN-24).
 */
final class ChangeMarks {
    static final long REUSE_MILLIS = 5_000;
    static final long MAX_AGE_MILLIS = 10_000;

    /** A forgotten log only costs an extra row. */
    private static final int REMEMBERED = 16_384;

    private record Mark(long millis, CompletableFuture<?> stored) {}

    private final InstantSource clock;
    private final BiFunction<String, Long, CompletionStage<?>> store;
    private final Map<String, Mark> latest = new LruMap<>(REMEMBERED);

    /** @param store writes the row of a log and a time */
    ChangeMarks(InstantSource clock, BiFunction<String, Long, CompletionStage<?>> store) {
        this.clock = clock;
        this.store = store;
    }

    /** Marks the log while the write runs, and again if that took long. */
    <T> CompletionStage<T> marked(String id, CompletionStage<T> write) {
        Mark mark = mark(id);
        return write.thenCompose(result -> mark.stored()
                .thenCompose(stored -> clock.millis() - mark.millis() <= MAX_AGE_MILLIS ? write : marked(id, write)));
    }

    private synchronized Mark mark(String id) {
        long now = clock.millis();
        Mark mark = latest.get(id);
        if (mark == null
                || now < mark.millis()
                || now - mark.millis() >= REUSE_MILLIS
                || mark.stored().isCompletedExceptionally()) {
            mark = new Mark(now, store.apply(id, now).toCompletableFuture());
            latest.put(id, mark);
        }
        return mark;
    }
}
