package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a log, and resumes where a {@link Subscription} ends: after a refusal, or after an entry whose consumer threw (WORK-32). */
final class ResumingWatch implements AutoCloseable {
    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final long LONGEST_PAUSE_MILLIS = 60_000;

    private final NetworkClient client;
    private final ProcessId process;
    private final Consumer<SealedEntry> consumer;
    private final Consumer<String> interrupted;
    private volatile long nextSlot;
    private volatile long pauseMillis = FIRST_PAUSE_MILLIS;
    private volatile String reported = "";
    private volatile boolean closed;
    private volatile @Nullable Subscription current;

    /** @param interrupted receives the reason for an interruption, unless it is that of the previous one */
    ResumingWatch(
            NetworkClient client,
            ProcessId process,
            long fromSlot,
            Consumer<SealedEntry> consumer,
            Consumer<String> interrupted) {
        this.client = client;
        this.process = process;
        this.nextSlot = fromSlot;
        this.consumer = consumer;
        this.interrupted = interrupted;
        connect();
    }

    private void connect() {
        if (closed) {
            return;
        }
        Subscription watch = client.watch(process, nextSlot, entry -> {
            nextSlot = entry.draft().slot() + 1;
            pauseMillis = FIRST_PAUSE_MILLIS;
            consumer.accept(entry);
            reported = "";
        });
        current = watch;
        watch.ended().exceptionally(failure -> {
            long pause = pauseMillis;
            pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pause);
            client.timer().after(pause).execute(this::connect);
            String why = String.valueOf(Causes.of(failure).getMessage());
            if (!why.equals(reported)) {
                reported = why;
                interrupted.accept(why);
            }
            return null;
        });
        if (closed) {
            watch.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        Subscription watch = current;
        if (watch != null) {
            watch.close();
        }
    }
}
