package computer.autonet.app.bench.sim;

import com.google.protobuf.Message;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.Problem;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;

/** A machine's connection to the node. Every message occupies both ends' links, and is handled on the receiver's core. */
final class MeteredGateway extends SimulatedGateway {
    /** An allowance for the headers of gRPC, TLS and TCP. */
    private static final int HEADER_BYTES = 100;

    private final SimulatedNode node;
    private final SimulatedMachine machine;

    MeteredGateway(SimulatedNode node, SimulatedMachine machine) {
        super(node, node.blobs, VirtualLink.PACKET_BYTES * 4 / node.costs.blobScale());
        this.node = node;
        this.machine = machine;
    }

    private long size(Object message) {
        if (message instanceof Iterable<?> parts) {
            return StreamSupport.stream(parts.spliterator(), false)
                    .mapToLong(this::size)
                    .sum();
        }
        long content = 0;
        if (message instanceof PutBlobRequest put) {
            content = put.getChunk().size();
        } else if (message instanceof GetBlobResponse get) {
            content = get.getChunk().size();
        }
        return HEADER_BYTES + ((Message) message).getSerializedSize() + content * (node.costs.blobScale() - 1);
    }

    private void toNode(long bytes, Runnable handler) {
        machine.processor.charge(node.costs.nanos(bytes));
        machine.upload(bytes, () -> node.after(VirtualLink.LATENCY_MILLIS, handler));
    }

    private void toMachine(long bytes, Runnable handler, Runnable sent) {
        machine.download(bytes, () -> {
            machine.after(VirtualLink.LATENCY_MILLIS).execute(() -> {
                machine.processor.charge(node.costs.nanos(bytes));
                handler.run();
            });
            sent.run();
        });
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        var answer = new CompletableFuture<T>();
        toNode(size(request), () -> {
            try {
                act.get().ifPresent(value -> toMachine(size(value), () -> answer.complete(value), () -> {}));
            } catch (Problem refusal) {
                toMachine(HEADER_BYTES, () -> answer.completeExceptionally(refusal), () -> {});
            }
        });
        return answer;
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> {
            var feed = new Feed<T>(subscriber, watched, items);
            subscriber.onSubscribe(feed);
            toNode(HEADER_BYTES, () -> feed.send(0));
        };
    }

    /** The node sends as fast as the links allow, and the machine buffers what its subscriber has not requested yet. */
    private final class Feed<T extends Message> implements Flow.Subscription {
        private final Flow.Subscriber<? super T> subscriber;
        private final Optional<ProcessId> watched;
        private final IntFunction<Optional<T>> items;
        private final Queue<Runnable> received = new ArrayDeque<>();
        private long demand;
        private boolean cancelled;

        Feed(Flow.Subscriber<? super T> subscriber, Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
            this.subscriber = subscriber;
            this.watched = watched;
            this.items = items;
        }

        void send(int index) {
            if (cancelled) {
                return;
            }
            try {
                Optional<T> item = items.apply(index);
                if (item.isPresent()) {
                    signal(size(item.get()), () -> subscriber.onNext(item.get()), () -> send(index + 1));
                } else if (watched.isPresent()) {
                    node.onNextEntry(watched.get(), () -> send(index));
                } else {
                    signal(HEADER_BYTES, subscriber::onComplete, () -> {});
                }
            } catch (Problem refusal) {
                signal(HEADER_BYTES, () -> subscriber.onError(refusal), () -> {});
            }
        }

        private void signal(long bytes, Runnable signal, Runnable sent) {
            toMachine(
                    bytes,
                    () -> {
                        received.add(signal);
                        drain();
                    },
                    sent);
        }

        private void drain() {
            while (!cancelled && demand > 0 && !received.isEmpty()) {
                demand--;
                received.remove().run();
            }
        }

        @Override
        public void request(long more) {
            demand += Math.min(more, Long.MAX_VALUE - demand);
            if (!received.isEmpty()) {
                machine.processor.execute(this::drain);
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }
}
