package computer.autonet.service.serve;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;

/**
 * The large answers that clients have not read yet. If a new one does not fit, its writer waits until the oldest is read or has had
 * its time, and is then dropped. So clients that read promptly lose nothing, however large their answers are. Thread-safe.
 */
final class UnreadAnswers {
    /** A socket takes this much at once. */
    static final int PART_BYTES = 64 << 10;

    private final long maxBytes;
    private final long patienceNanos;
    private final Set<Answer> unread = new LinkedHashSet<>();
    private long totalBytes;

    UnreadAnswers(long maxBytes, Duration patience) {
        this.maxBytes = maxBytes;
        this.patienceNanos = patience.toNanos();
    }

    synchronized Answer add(ByteString body) throws InterruptedException {
        while (!unread.isEmpty() && totalBytes + body.size() > maxBytes) {
            Answer oldest = unread.iterator().next();
            long left = oldest.since + patienceNanos - System.nanoTime();
            if (left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else {
                oldest.drop();
            }
        }
        var answer = new Answer(body);
        unread.add(answer);
        totalBytes += body.size();
        return answer;
    }

    final class Answer {
        private final long since = System.nanoTime();
        private final int size;
        private ByteString rest;

        private Answer(ByteString body) {
            size = body.size();
            rest = body;
        }

        /** The next part, or empty at the end and after {@link #drop}. It is a copy, so that it does not keep the answer in memory. */
        Optional<ByteString> next() {
            synchronized (UnreadAnswers.this) {
                ByteString part =
                        ByteString.fromArrayUnsafe(rest.take(PART_BYTES).toArray());
                rest = rest.drop(PART_BYTES);
                if (rest.isEmpty()) {
                    drop();
                }
                return Optional.of(part).filter(ByteString::nonEmpty);
            }
        }

        void drop() {
            synchronized (UnreadAnswers.this) {
                rest = ByteString.emptyByteString();
                if (unread.remove(this)) {
                    totalBytes -= size;
                    UnreadAnswers.this.notifyAll();
                }
            }
        }
    }
}
