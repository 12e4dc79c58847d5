package computer.autonet.process.host;

import computer.autonet.port.journal.Fencing;
import computer.autonet.protocol.process.Kernel;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * When a node could record nothing, because its journal, the store of its leases or the node itself stood still (HOST-23). Times
 * are in ms by the host's clock. A node has one, since what one process noticed was so for all whose deadlines ran meanwhile.
 */
final class Outages {
    /** A busy machine is late by less all the time. */
    static final long SHORTEST_MILLIS = 2_000;

    private static final Duration BEAT = Duration.ofMillis(500);

    /** Leases are renewed every 2 s, and the store may take a moment. */
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private record Outage(long from, long until) {}

    /** Apart from each other, and as long as they can move a deadline: at most some hundreds. */
    private final List<Outage> known = new ArrayList<>();

    private long lastBeat = Long.MAX_VALUE;

    /** Looks at the node from now on until its system ends. */
    void watch(ActorSystem<?> system, InstantSource clock, Fencing fencing) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        BEAT,
                        BEAT,
                        () -> {
                            long now = clock.millis();
                            Duration silence = fencing.silence();
                            if (silence.compareTo(SILENCE) > 0) {
                                note(now - silence.toMillis(), now);
                            }
                            beat(now);
                        },
                        system.executionContext());
    }

    /** The node runs. */
    synchronized void beat(long now) {
        if (lastBeat != Long.MAX_VALUE) {
            note(lastBeat, now);
            if (now < lastBeat) {
                forgetAfter(now);
            }
        }
        lastBeat = now;
    }

    /** The clock was set back. Its jump ahead looked like an outage, which would hold up all deadlines when that time comes. */
    private void forgetAfter(long now) {
        known.removeIf(outage -> outage.from >= now);
        known.replaceAll(outage -> new Outage(outage.from, Math.min(outage.until, now)));
    }

    /** Nothing was recorded from then until then that was to be. */
    synchronized void note(long from, long until) {
        if (until - from < SHORTEST_MILLIS) {
            return;
        }
        long first = from;
        long last = until;
        Iterator<Outage> each = known.iterator();
        while (each.hasNext()) {
            Outage other = each.next();
            if (other.until < until - Kernel.RETURN_MILLIS) {
                each.remove();
            } else if (other.from <= last && first <= other.until) {
                first = Math.min(first, other.from);
                last = Math.max(last, other.until);
                each.remove();
            }
        }
        known.add(new Outage(first, last));
    }

    /** How much of the time since then was lost. */
    synchronized long lostMillis(long since, long now) {
        if (now - SHORTEST_MILLIS >= lastBeat) {
            // The node has just gone on, and this process is the first to notice.
            beat(now);
        }
        long lost = 0;
        for (Outage outage : known) {
            lost += Math.max(0, Math.min(now, outage.until) - Math.max(since, outage.from));
        }
        return lost;
    }
}
