package computer.autonet.app.aging;

import com.google.protobuf.Message;
import computer.autonet.app.bench.sim.SimulatedGateway;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.Timer;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.ProcessQuery;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.terminal.Session;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * One program's connection, which counts its bytes. It answers on the caller's thread, so blocking code runs unchanged on virtual time.
 * Only a watch's later entries come as events. Commands may call it from several threads while the simulation stands still.
 */
final class InstantGateway extends SimulatedGateway {
    private static final int CHUNK_BYTES = 1 << 20;

    private final AgingLedger ledger;
    private final Executor events;
    private final Set<Feed<?>> watches = new HashSet<>();
    private Runnable beforeRequest = () -> {};
    private long bytes;

    InstantGateway(AgingLedger ledger, Executor events) {
        super(ledger, ledger.blobs, CHUNK_BYTES);
        this.ledger = ledger;
        this.events = events;
        serveStates(new StateServer(ledger.stateSources, new ProofSource())::answer);
    }

    /** Also lists only the open markets when asked for them (MARKET-21), where {@link #api} lists every market. */
    GatewayApi apiWithMarkets() {
        GatewayApi others = api();
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(),
                new Class<?>[] {GatewayApi.class},
                (proxy, method, arguments) ->
                        arguments[0] instanceof ListProcessesRequest request && request.getOpenMarkets()
                                ? openMarkets(ProcessQuery.of(request))
                                : Proxy.getInvocationHandler(others).invoke(others, method, arguments));
    }

    private Flow.Publisher<ListProcessesResponse> openMarkets(ProcessQuery query) {
        synchronized (ledger) {
            List<ListProcessesResponse> rows = ledger.hosts.keySet().stream()
                    .filter(id -> ledger.read(id, MarketState.class)
                            .filter(market -> market.openUntilMillis() > ledger.nowMillis())
                            .isPresent())
                    .map(id -> query.row(id, 0))
                    .toList();
            return stream(Optional.empty(), i -> rows.stream().skip(i).findFirst());
        }
    }

    /** For a command on virtual time. */
    Session session(Timer timer) {
        return new Session(
                apiWithMarkets(), new HostPort("simulation", 0), Duration.ofMinutes(10), timer, this::disconnect);
    }

    void beforeRequest(Runnable action) {
        beforeRequest = action;
    }

    /** The encoded size of all answers, and of the requests of unary calls and uploads. */
    long bytes() {
        return bytes;
    }

    void disconnect() {
        List.copyOf(watches).forEach(Feed::cancel);
    }

    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        return ledger.host(process).entry(slot);
    }

    @Override
    protected Hash entryHash(ProcessId process, long slot) {
        return ledger.host(process).entryHash(slot);
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        synchronized (ledger) {
            beforeRequest.run();
            count(request);
            try {
                requireNode();
                T answer = act.get().orElseThrow();
                count(answer);
                return CompletableFuture.completedFuture(answer);
            } catch (RuntimeException e) {
                return CompletableFuture.failedFuture(audited(e));
            }
        }
    }

    private void requireNode() {
        if (ledger.isDown()) {
            throw Problem.unavailable("the node is restarting", "repeat the request");
        }
    }

    private RuntimeException audited(RuntimeException failure) {
        if (!(failure instanceof Problem)) {
            ledger.audit.violation("the node failed: " + failure + " at " + Arrays.toString(failure.getStackTrace()));
        }
        return failure;
    }

    private void count(Object message) {
        if (message instanceof Iterable<?> parts) {
            parts.forEach(this::count);
        } else {
            bytes += ((Message) message).getSerializedSize();
        }
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            synchronized (ledger) {
                beforeRequest.run();
                var feed = new Feed<T>(subscriber, watched, items);
                watched.ifPresent(process -> {
                    watches.add(feed);
                    ledger.watch(process, feed);
                });
                subscriber.onSubscribe(feed);
            }
        };
    }

    private final class Feed<T extends Message> implements Flow.Subscription, Runnable {
        private final Flow.Subscriber<? super T> subscriber;
        private final Optional<ProcessId> watched;
        private final IntFunction<Optional<T>> items;
        private long requested;
        private int sent;
        private boolean sending;
        private boolean ended;

        Feed(Flow.Subscriber<? super T> subscriber, Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
            this.subscriber = subscriber;
            this.watched = watched;
            this.items = items;
        }

        @Override
        public void run() {
            if (!sending) {
                sending = true;
                events.execute(this::send);
            }
        }

        @Override
        public void request(long count) {
            synchronized (ledger) {
                requested += Math.min(count, Integer.MAX_VALUE);
                if (!sending) {
                    sending = true;
                    send();
                }
            }
        }

        private void send() {
            try {
                if (!ended) {
                    requireNode();
                }
                while (!ended && sent < requested) {
                    Optional<T> item = items.apply(sent);
                    if (item.isPresent()) {
                        sent++;
                        count(item.get());
                        subscriber.onNext(item.get());
                    } else if (watched.isPresent()) {
                        break;
                    } else {
                        ended = true;
                        subscriber.onComplete();
                    }
                }
            } catch (RuntimeException e) {
                cancel();
                subscriber.onError(audited(e));
            }
            sending = false;
        }

        @Override
        public void cancel() {
            synchronized (ledger) {
                ended = true;
                watches.remove(this);
                watched.ifPresent(process -> ledger.unwatch(process, this));
            }
        }
    }
}
