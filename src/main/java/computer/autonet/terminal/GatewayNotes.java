package computer.autonet.terminal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Tells the user how far a gateway's answers are verified. Notes can be held back, so that a command that fails prints only its error. */
public final class GatewayNotes {
    /** A server connects again and again, and may get another reason each time. */
    private static final int MAX_NOTES = 16;

    /** Concurrent waits end with the same checkpoint, and get one line unless it takes this long. */
    private static final long WAIT_LINE_MILLIS = 60_000;

    private final Set<String> noted = new HashSet<>();
    private final List<String> held = new ArrayList<>();
    private Consumer<String> lines = line -> {};
    private boolean holding;
    private long nextWaitMillis = Long.MIN_VALUE;

    /** @param hold whether notes wait for {@link #release} */
    public synchronized void sendTo(Consumer<String> receiver, boolean hold) {
        lines = receiver;
        holding = hold;
    }

    /** Says it once. */
    public synchronized void note(String line) {
        if (noted.size() < MAX_NOTES && noted.add(line)) {
            held.add(line);
            if (!holding) {
                release();
            }
        }
    }

    public synchronized void release() {
        holding = false;
        held.forEach(lines);
        held.clear();
    }

    public synchronized void checkpointArrived() {
        nextWaitMillis = Long.MIN_VALUE;
    }

    public synchronized void waiting(String subject, long nowMillis) {
        if (nowMillis >= nextWaitMillis) {
            nextWaitMillis = nowMillis + WAIT_LINE_MILLIS;
            lines.accept("waiting for a checkpoint that covers " + subject);
        }
    }
}
