package computer.autonet.service.cloud;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Keeps a few uploads in flight, so that their round trips and disk syncs overlap. For one thread. */
public final class SegmentUploads {
    static final int WINDOW = 8;

    private final Function<byte[], CompletionStage<?>> store;
    private final LongConsumer progress;
    private final Queue<CompletionStage<Integer>> inFlight = new ArrayDeque<>();
    private long storedBytes;

    /** @param progress receives the bytes stored so far */
    public SegmentUploads(Function<byte[], CompletionStage<?>> store, LongConsumer progress) {
        this.store = store;
        this.progress = progress;
    }

    /** Blocks while the window is full, and throws if the oldest upload fails. */
    public void add(byte[] blob) {
        drainTo(WINDOW - 1);
        inFlight.add(store.apply(blob).thenApply(stored -> blob.length));
    }

    /** Returns once every blob is stored. */
    public void finish() {
        drainTo(0);
    }

    private void drainTo(int remaining) {
        while (inFlight.size() > remaining) {
            storedBytes += CloudClient.await(inFlight.remove());
            progress.accept(storedBytes);
        }
    }
}
