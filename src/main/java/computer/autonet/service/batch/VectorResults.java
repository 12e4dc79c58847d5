package computer.autonet.service.batch;

import computer.autonet.engine.batch.RowResult;
import computer.autonet.support.UserError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Results that are vectors of one size. It reads ahead to the first, because the header and failed rows need that size. */
final class VectorResults implements Iterator<RowResult> {
    private final Iterator<RowResult> rest;

    /** Runs of equal results, so that any number of leading errors takes little memory. */
    private final Deque<Map.Entry<RowResult, AtomicLong>> ahead = new ArrayDeque<>();

    private int bytes;

    VectorResults(Iterator<RowResult> results) {
        rest = results;
        while (bytes == 0 && rest.hasNext()) {
            RowResult next = rest.next();
            bytes = next.error().isEmpty() ? next.output().size() : 0;
            if (ahead.isEmpty()
                    || !ahead.getLast()
                            .getKey()
                            .error()
                            .map(InputLines::message)
                            .equals(next.error().map(InputLines::message))) {
                ahead.add(Map.entry(next, new AtomicLong()));
            }
            ahead.getLast().getValue().incrementAndGet();
        }
    }

    /** The four-byte numbers in a result; 0 if every row has failed. */
    int width() {
        return bytes / Float.BYTES;
    }

    @Override
    public boolean hasNext() {
        return !ahead.isEmpty() || rest.hasNext();
    }

    @Override
    public RowResult next() {
        if (!ahead.isEmpty()) {
            return (ahead.getFirst().getValue().decrementAndGet() == 0 ? ahead.removeFirst() : ahead.getFirst())
                    .getKey();
        }
        RowResult next = rest.next();
        if (next.error().isEmpty() && next.output().size() != bytes) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "the providers' vectors differ in size",
                    "find the false ones by running the command again with --check 100%");
        }
        return next;
    }
}
