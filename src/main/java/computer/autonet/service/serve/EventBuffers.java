package computer.autonet.service.serve;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.util.ByteString;

/**
 * The events that clients have not read yet. A writer never waits, so a slow reader holds no thread and no place in the
 * queue. When the buffers together are full, the stream that is furthest behind ends. Thread-safe.
 */
final class EventBuffers {
    private final long maxBytes;
    private final Set<Buffer> behind = new HashSet<>();
    private long totalBytes;

    EventBuffers(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** {@code overflow} gives the last event of a stream that is ended for being behind. */
    synchronized Buffer open(BooleanSupplier disconnected, Supplier<ByteString> overflow) {
        dropDisconnected();
        return new Buffer(disconnected, overflow);
    }

    private void dropDisconnected() {
        List.copyOf(behind).stream()
                .filter(each -> each.disconnected.getAsBoolean())
                .forEach(Buffer::drop);
    }

    private void shrink() {
        if (totalBytes > maxBytes) {
            dropDisconnected();
        }
        while (totalBytes > maxBytes) {
            Collections.max(behind, Comparator.comparingLong(each -> each.bytes))
                    .drop();
        }
    }

    /** The unread events of one stream. */
    final class Buffer {
        private final BooleanSupplier disconnected;
        private final Supplier<ByteString> overflow;
        private final Queue<ByteString> events = new ArrayDeque<>();

        /** Incomplete while the reader waits for an event. */
        private CompletableFuture<Optional<ByteString>> awaited = CompletableFuture.completedFuture(Optional.empty());

        private long bytes;
        private boolean ended;

        private Buffer(BooleanSupplier disconnected, Supplier<ByteString> overflow) {
            this.disconnected = disconnected;
            this.overflow = overflow;
        }

        /** Returns false if the stream has ended. */
        boolean add(ByteString event) {
            synchronized (EventBuffers.this) {
                if (!ended && !awaited.complete(Optional.of(event))) {
                    events.add(event);
                    count(event.size());
                    shrink();
                }
                return !ended;
            }
        }

        void end() {
            synchronized (EventBuffers.this) {
                ended = true;
                awaited.complete(Optional.empty());
            }
        }

        /** The next event, or empty after the last. Only one call may be pending. */
        CompletionStage<Optional<ByteString>> next() {
            synchronized (EventBuffers.this) {
                Optional<ByteString> event = Optional.ofNullable(events.poll());
                if (event.isEmpty() && !ended) {
                    awaited = new CompletableFuture<>();
                    return awaited;
                }
                // The event of an overflow was not counted.
                event.ifPresent(taken -> count(-Math.min(bytes, taken.size())));
                return CompletableFuture.completedFuture(event);
            }
        }

        private void drop() {
            count(-bytes);
            events.clear();
            events.add(overflow.get());
            ended = true;
        }

        private void count(long change) {
            bytes += change;
            totalBytes += change;
            if (bytes == 0) {
                behind.remove(this);
            } else {
                behind.add(this);
            }
        }
    }
}
