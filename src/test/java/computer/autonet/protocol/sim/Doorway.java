package computer.autonet.protocol.sim;

import com.google.protobuf.Message;
import computer.autonet.app.bench.sim.SimulatedGateway;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * What a machine's client reaches of a simulated network. Each call takes some time, and a few get lost on their way there or back; a
 * message may arrive twice.
 */
final class Doorway extends SimulatedGateway {
    private static final long POLL_MILLIS = 50;

    /** Whoever follows a log in which nothing happens looks less and less often, or three days would take an hour. */
    private static final long LONGEST_POLL_MILLIS = 5_000;

    private final World world;
    private final Machine.Run machine;

    private Doorway(World world, Map<Hash, byte[]> blobs, Machine.Run machine) {
        super(world, blobs, Integer.MAX_VALUE);
        this.world = world;
        this.machine = machine;
    }

    static GatewayApi of(World world, Map<Hash, byte[]> blobs, Machine.Run machine) {
        return new Doorway(world, blobs, machine).api();
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        if (world.loses()) {
            world.after(way(), () -> world.offer(target, input));
        }
        return super.offer(target, input);
    }

    private long way() {
        return 1 + world.random.nextLong(40);
    }

    private static Problem unavailable() {
        return Problem.unavailable("the connection broke", "try again");
    }

    @Override
    protected <T extends Message> CompletionStage<T> call(Object request, Supplier<Optional<T>> act) {
        var answer = new CompletableFuture<T>();
        machine.after(way()).execute(() -> {
            if (world.loses()) {
                if (world.chance(50)) {
                    answer.completeExceptionally(unavailable());
                }
                return;
            }
            try {
                act.get()
                        .filter(value -> !world.loses())
                        .ifPresent(value -> machine.after(way()).execute(() -> answer.complete(value)));
            } catch (Problem refusal) {
                machine.after(way()).execute(() -> answer.completeExceptionally(refusal));
            }
        });
        return answer;
    }

    @Override
    protected <T extends Message> Flow.Publisher<T> stream(
            Optional<ProcessId> watched, IntFunction<Optional<T>> items) {
        return subscriber -> new Feed<T>(subscriber, watched.isPresent(), items).begin();
    }

    /** A stream to one subscriber, which gets no more than it asks for. */
    private final class Feed<T> implements Flow.Subscription {
        private final Flow.Subscriber<? super T> subscriber;
        private final boolean live;
        private final IntFunction<Optional<T>> items;
        private long asked;
        private int next;
        private long lastMillis = world.nowMillis();
        private boolean looking;
        private boolean over;

        Feed(Flow.Subscriber<? super T> subscriber, boolean live, IntFunction<Optional<T>> items) {
            this.subscriber = subscriber;
            this.live = live;
            this.items = items;
        }

        void begin() {
            subscriber.onSubscribe(this);
        }

        @Override
        public void request(long more) {
            asked = asked + more < 0 ? Long.MAX_VALUE : asked + more;
            look(way());
        }

        @Override
        public void cancel() {
            over = true;
        }

        private void look(long millis) {
            if (!looking && !over) {
                looking = true;
                machine.after(millis).execute(this::send);
            }
        }

        private void send() {
            // What a subscriber asks for while it gets something is sent by this same loop.
            try {
                if (!over && world.loses() && (next == 0 || world.chance(2))) {
                    end(unavailable());
                }
                while (!over && asked > 0) {
                    Optional<T> item = items.apply(next);
                    if (item.isEmpty()) {
                        if (live) {
                            break;
                        }
                        over = true;
                        subscriber.onComplete();
                        return;
                    }
                    next++;
                    asked--;
                    lastMillis = world.nowMillis();
                    subscriber.onNext(item.get());
                }
            } catch (Problem refusal) {
                end(refusal);
            }
            looking = false;
            if (live && asked > 0) {
                long idleMillis = world.nowMillis() - lastMillis;
                look(Math.max(POLL_MILLIS, Math.min(LONGEST_POLL_MILLIS, idleMillis / 20)));
            }
        }

        private void end(Problem why) {
            over = true;
            subscriber.onError(why);
        }
    }
}
