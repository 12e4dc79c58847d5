package computer.autonet.cli.console;

import computer.autonet.terminal.Session;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A lasting connection that starts to verify once the network gives proofs: a new one has no validators before its first training. */
final class UpgradingConnection implements Supplier<Session>, AutoCloseable {
    private final Supplier<Session> connect;

    /** Stays open for the calls under way. */
    private final Session first;

    private volatile Session current;

    UpgradingConnection(Supplier<Session> connect) {
        this.connect = connect;
        this.first = connect.get();
        this.current = first;
    }

    @Override
    public Session get() {
        return current;
    }

    /** Call it from one thread. */
    void tryUpgrade() {
        if (!current.client().verifies()) {
            Session next = connect.get();
            if (next.client().verifies()) {
                current = next;
            } else {
                next.close();
            }
        }
    }

    @Override
    public void close() {
        Stream.of(first, current).distinct().forEach(Session::close);
    }
}
