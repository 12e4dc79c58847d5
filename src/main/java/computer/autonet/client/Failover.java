package computer.autonet.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A channel that leaves a silent connection as soon as another node answers at the same address (WORK-27). A machine that is lost closes
 * no connection, and gRPC's keepalive cannot tell it from a slow one in less than ten seconds. A busy node may answer a new connection
 * seconds before an old one, so an answer of the same node is a reason to stay.
 *
 * <p>Time is counted in ticks, so that a pause of this program is not taken for the node's silence.
 */
final class Failover extends Channel implements AutoCloseable {
    /** Tells apart the nodes behind one address (GATE-12). */
    static final Metadata.Key<String> INSTANCE = Metadata.Key.of("autonet-instance", Metadata.ASCII_STRING_MARSHALLER);

    /** Of silence, before the node is asked for its health. A tick later a second connection is. */
    private static final int PROBE_TICKS = 2;

    /** That the first connection has left when the second has answered. */
    private static final int GRACE_TICKS = 2;

    /** Keepalive ends a dead connection about then. */
    private static final int MOST_GRACE_TICKS = 32;

    /** With failing calls, between two attempts to connect. The backoff of gRPC alone grows to two minutes. */
    private static final int REDIAL_TICKS = 4;

    private final Supplier<ManagedChannel> dial;
    private final Function<Channel, CompletionStage<Optional<String>>> serves;
    private final Executor nextTick;

    /** Also those that were left and still carry a watch or a blob. */
    private final List<ManagedChannel> open = new ArrayList<>();

    private Connection current;
    private boolean closed;

    /** @param serves asks for the node's health, and gives its {@link #INSTANCE} if it serves; ends within seconds */
    Failover(
            Supplier<ManagedChannel> dial,
            Function<Channel, CompletionStage<Optional<String>>> serves,
            Executor nextTick) {
        this.dial = dial;
        this.serves = serves;
        this.nextTick = nextTick;
        this.current = new Connection(dialled(), Optional.empty(), GRACE_TICKS);
    }

    private ManagedChannel dialled() {
        open.removeIf(ManagedChannel::isTerminated);
        ManagedChannel channel = dial.get();
        open.add(channel);
        return channel;
    }

    /** Streams in one direction are not awaited: a watch is silent by right, and a blob may fill a slow line for long. */
    @Override
    public synchronized <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        ClientCall<Q, A> call = current.channel.newCall(method, options);
        boolean awaited = method.getType() == MethodType.UNARY || method.getType() == MethodType.BIDI_STREAMING;
        return new Call<>(call, current, awaited);
    }

    @Override
    public synchronized String authority() {
        return current.channel.authority();
    }

    /** Ends all calls. */
    @Override
    public synchronized void close() {
        closed = true;
        open.forEach(ManagedChannel::shutdownNow);
    }

    private record Spare(ManagedChannel channel, CompletableFuture<Optional<String>> serves) {}

    /** Ticks while a call waits on it. What is not concurrent by its type changes under the lock of the outer object. */
    private final class Connection {
        private final ManagedChannel channel;
        private final Set<Call<?, ?>> waiting = ConcurrentHashMap.newKeySet();
        private final AtomicBoolean heard = new AtomicBoolean();

        /** Who answered last. Before the first answer no node is known to be another one. */
        private volatile Optional<String> instance;

        private volatile int graceTicks;
        private boolean ticking;
        private int silentTicks;
        private int failedTicks;
        private int overtakenTicks;
        private @Nullable Spare spare;

        Connection(ManagedChannel channel, Optional<String> instance, int graceTicks) {
            this.instance = instance;
            this.channel = channel;
            this.graceTicks = graceTicks;
        }

        void awaits(Call<?, ?> call) {
            waiting.add(call);
            synchronized (Failover.this) {
                if (!ticking) {
                    ticking = true;
                    heard.set(false);
                    nextTick.execute(this::tick);
                }
            }
        }

        void answered() {
            heard.set(true);
            graceTicks = GRACE_TICKS;
        }

        private void tick() {
            synchronized (Failover.this) {
                ticking = !closed && !waiting.isEmpty() && !channel.isShutdown();
                if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE
                        && ++failedTicks % REDIAL_TICKS == 0) {
                    channel.resetConnectBackoff();
                }
                if (heard.getAndSet(false) || !ticking || channel.getState(false) != ConnectivityState.READY) {
                    silentTicks = 0;
                    dropSpare();
                } else if (++silentTicks == PROBE_TICKS) {
                    probe();
                } else if (silentTicks > PROBE_TICKS && instance.isPresent()) {
                    trySpare();
                }
                if (ticking) {
                    nextTick.execute(this::tick);
                }
            }
            if (channel.isShutdown()) {
                waiting.forEach(Call::abandon);
            }
        }

        /** A refusal is a sign of life, too. After no answer in time the count begins anew, with another probe. */
        private void probe() {
            serves.apply(channel).thenAccept(this::named).whenComplete((any, failure) -> heard.set(true));
        }

        void named(Optional<String> answering) {
            if (answering.isPresent()) {
                instance = answering;
            }
        }

        private void trySpare() {
            Spare tried = spare;
            if (tried == null) {
                ManagedChannel other = dialled();
                spare = new Spare(
                        other,
                        serves.apply(other)
                                .exceptionally(failure -> Optional.empty())
                                .toCompletableFuture());
            } else if (tried.serves.isDone()) {
                compare(tried.channel, tried.serves.join());
            }
        }

        private void compare(ManagedChannel other, Optional<String> serving) {
            if (serving.isEmpty()) {
                dropSpare();
            } else if (serving.equals(instance)) {
                heard.set(true);
            } else if (++overtakenTicks > graceTicks) {
                spare = null;
                // Twice the time, in case that a long request on a slow line has held the probe up.
                current = new Connection(other, serving, Math.min(2 * graceTicks, MOST_GRACE_TICKS));
                channel.shutdown();
            }
        }

        private void dropSpare() {
            if (spare != null) {
                spare.channel.shutdownNow();
            }
            spare = null;
            overtakenTicks = 0;
        }
    }

    /** Tells its connection of each answer. It can be ended from another thread than its caller's, which gRPC's own cannot. */
    private static final class Call<Q, A> extends SimpleForwardingClientCall<Q, A> {
        private final Connection connection;
        private final boolean awaited;
        private volatile boolean abandoned;

        Call(ClientCall<Q, A> call, Connection connection, boolean awaited) {
            super(call);
            this.connection = connection;
            this.awaited = awaited;
        }

        @Override
        public synchronized void start(Listener<A> listener, Metadata headers) {
            if (awaited) {
                connection.awaits(this);
            }
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onHeaders(Metadata answered) {
                            connection.named(Optional.ofNullable(answered.get(INSTANCE)));
                            super.onHeaders(answered);
                        }

                        @Override
                        public void onMessage(A message) {
                            connection.answered();
                            super.onMessage(message);
                        }

                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            connection.waiting.remove(Call.this);
                            boolean left = abandoned && status.getCode() == Status.Code.CANCELLED;
                            super.onClose(
                                    left ? Status.UNAVAILABLE.withDescription(status.getDescription()) : status,
                                    trailers);
                        }
                    },
                    headers);
        }

        @Override
        public synchronized void sendMessage(Q message) {
            if (!abandoned) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void halfClose() {
            if (!abandoned) {
                super.halfClose();
            }
        }

        synchronized void abandon() {
            abandoned = true;
            cancel("the connection stopped responding, and another node is available", null);
        }
    }
}
