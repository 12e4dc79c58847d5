package computer.autonet.engine.work;

import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.Ids;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Knows whether clients have finished handling every entry that they watch. The network cannot tell, because streams buffer. */
final class WatchTracker {
    private final InMemoryNetwork network;
    private final Set<Tracked> open = ConcurrentHashMap.newKeySet();
    private final AtomicLong handled = new AtomicLong();

    WatchTracker(InMemoryNetwork network) {
        this.network = network;
    }

    /** The same gateway, with its watches tracked. */
    GatewayApi track(GatewayApi gateway) {
        return (GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    try {
                        return method.getName().equals("watch")
                                ? watch(gateway, (WatchRequest) arguments[0])
                                : method.invoke(gateway, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private Flow.Publisher<WatchResponse> watch(GatewayApi gateway, WatchRequest request) {
        Flow.Publisher<WatchResponse> entries = gateway.watch(request);
        return subscriber -> {
            var tracked = new Tracked(request, subscriber);
            open.add(tracked);
            entries.subscribe(tracked);
        };
    }

    /** Whether {@code idle} holds, and no entry was written, in transit or handled while it was evaluated. */
    boolean isQuietAnd(BooleanSupplier idle) {
        long before = network.entries() + handled.get();
        return idle.getAsBoolean()
                && open.stream().allMatch(Tracked::isCaughtUp)
                && network.entries() + handled.get() == before;
    }

    private final class Tracked implements Flow.Subscriber<WatchResponse> {
        private final ProcessId process;
        private final AtomicLong nextSlot;
        private final Flow.Subscriber<? super WatchResponse> client;

        Tracked(WatchRequest request, Flow.Subscriber<? super WatchResponse> client) {
            this.process = Ids.fromProto(request.getProcess());
            this.nextSlot = new AtomicLong(request.getFromSlot());
            this.client = client;
        }

        boolean isCaughtUp() {
            return nextSlot.get() >= network.log(process).size();
        }

        @Override
        public void onSubscribe(Flow.Subscription stream) {
            client.onSubscribe(new Flow.Subscription() {
                @Override
                public void request(long count) {
                    stream.request(count);
                }

                @Override
                public void cancel() {
                    stream.cancel();
                    end();
                }
            });
        }

        @Override
        public void onNext(WatchResponse entry) {
            client.onNext(entry);
            handled.incrementAndGet();
            nextSlot.incrementAndGet();
        }

        @Override
        public void onError(Throwable failure) {
            client.onError(failure);
            end();
        }

        @Override
        public void onComplete() {
            client.onComplete();
            end();
        }

        private void end() {
            handled.incrementAndGet();
            open.remove(this);
        }
    }
}
