package computer.autonet.cli.node;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A connection to a node's gateway from outside the cluster, with what the node says about its own health. */
final class RemoteNode implements AutoCloseable {
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** While no participant depends on the answer, a healthy node is asked only at every tenth look. */
    private static final int IDLE_STRIDE = 10;

    /** For how many looks a participant's question counts. */
    private static final int WANTED_LOOKS = 600;

    /** The largest blob may take as long. */
    private static final Duration ANSWER = Duration.ofMinutes(1);

    /** A node that takes longer to say how it is does not serve this worker now. */
    private static final Duration HEALTH = Duration.ofSeconds(5);

    /** A node that starts with the worker's key is noticed after so long. */
    private static final Duration KEY_LOOK = Duration.ofSeconds(5);

    /** An idle worker asks for no proof, and its profile's checkpoint must not age meanwhile. */
    private static final long CHECKPOINT_MINUTES = 10;

    private final Session session;
    private final NetworkClient client;
    private final ScheduledExecutorService looks =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-health"));
    private final AtomicBoolean looking = new AtomicBoolean();
    private final AtomicLong looksSinceWanted = new AtomicLong(WANTED_LOOKS);
    private volatile boolean serving;

    private RemoteNode(Session session) {
        this.session = session;
        this.client = session.client();
        if (client.verifies()) {
            var unusedRefresh = looks.scheduleWithFixedDelay(
                    () -> client.proofs().checkpoint().exceptionally(failure -> Optional.empty()),
                    CHECKPOINT_MINUTES,
                    CHECKPOINT_MINUTES,
                    TimeUnit.MINUTES);
        }
        var unused = looks.scheduleWithFixedDelay(this::look, 0, LOOK.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** @throws computer.autonet.terminal.CliException if nothing listens there */
    static RemoteNode connect(HostPort address) {
        return connect(GatewayAddress.of(address), Witness.NONE);
    }

    /**
     * @param witness hears what the node shows of logs
     * @throws computer.autonet.terminal.CliException if nothing listens there
     */
    static RemoteNode connect(GatewayAddress place, Witness witness) {
        return connect(place, witness, Optional.empty());
    }

    /** @param checkpoint replaces the profile's */
    static RemoteNode connect(GatewayAddress place, Witness witness, Optional<Hash> checkpoint) {
        return new RemoteNode(new GrpcConnector().connect(place, ANSWER, witness, checkpoint));
    }

    /** One at a time: a node that does not answer is not asked ever more often. */
    private void look() {
        long unwanted = looksSinceWanted.incrementAndGet();
        boolean skips = serving && unwanted > WANTED_LOOKS && unwanted % IDLE_STRIDE != 0;
        if (skips || !looking.compareAndSet(false, true)) {
            return;
        }
        var unused = session.gateway()
                .serves()
                .toCompletableFuture()
                .orTimeout(HEALTH.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((answer, failure) -> {
                    serving = failure == null && answer;
                    looking.set(false);
                });
    }

    /**
     * Asks now and then, as long as this connection lasts, whether a node runs with the worker's key (LEASE-10).
     *
     * @param alone runs once, when the first answer is no
     * @param taken gets HOST:PORT of the node that has the key, at once or later
     */
    void watchKey(SigningKey key, Runnable alone, Consumer<String> taken) {
        var known = new AtomicBoolean();
        var unused = looks.scheduleWithFixedDelay(
                () -> client.node(key).thenAccept(node -> {
                    if (node.isPresent()) {
                        taken.accept(node.get());
                    } else if (known.compareAndSet(false, true)) {
                        alone.run();
                    }
                }),
                0,
                KEY_LOOK.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    /** Whether the node said so when it was last asked: a worker senses the network through it. */
    boolean serving() {
        looksSinceWanted.set(0);
        return serving;
    }

    NetworkClient client() {
        return client;
    }

    @Override
    public void close() {
        looks.shutdownNow();
        session.close();
    }
}
