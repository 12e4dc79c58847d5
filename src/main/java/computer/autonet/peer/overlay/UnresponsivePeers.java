package computer.autonet.peer.overlay;

import computer.autonet.protocol.overlay.OverlayId;
import java.util.ArrayDeque;
import java.util.Deque;

/** Tracks the peers that recently failed to respond. Thread-safe. */
final class UnresponsivePeers {
    private static final long REMEMBERED_MILLIS = 3_600_000;

    /** A node that is gone leaves all questions open that were on their way to it: they count once. */
    private static final long ONCE_MILLIS = 60_000;

    /** Whoever names many nodes that do not exist makes this one forget others, and no more. */
    private static final int MOST = 1_000;

    private record Silence(OverlayId node, long millis) {}

    /** The latest comes last. */
    private final Deque<Silence> all = new ArrayDeque<>();

    private long count(OverlayId node, long sinceMillis) {
        return all.stream()
                .filter(silence ->
                        silence.millis() > sinceMillis && silence.node().equals(node))
                .count();
    }

    synchronized void add(OverlayId node, long nowMillis) {
        if (count(node, nowMillis - ONCE_MILLIS) > 0) {
            return;
        }
        all.addLast(new Silence(node, nowMillis));
        if (all.size() > MOST) {
            all.removeFirst();
        }
    }

    /** How often a node was silent in the last hour. */
    synchronized int of(OverlayId node, long nowMillis) {
        return (int) count(node, nowMillis - REMEMBERED_MILLIS);
    }
}
