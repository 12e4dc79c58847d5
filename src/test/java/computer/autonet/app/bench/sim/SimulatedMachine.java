package computer.autonet.app.bench.sim;

import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.CachingTrainer;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.WorkStore;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A participant's machine: one core, a disk, and a link of 20 Mbit/s up and 100 Mbit/s down to the node. */
public final class SimulatedMachine implements Timer {
    private static final int UP_MEGABITS = 20;
    private static final int DOWN_MEGABITS = 100;

    final VirtualProcessor processor;
    private final SimulatedNode node;
    private final VirtualLink uplink;
    private final VirtualLink downlink;
    private final NetworkClient client;
    private int slowdown = 1;

    public SimulatedMachine(SimulatedNode node) {
        this.node = node;
        this.processor = new VirtualProcessor(node.clock, node.costs.meterNanos());
        this.uplink = new VirtualLink(node.clock, UP_MEGABITS);
        this.downlink = new VirtualLink(node.clock, DOWN_MEGABITS);
        this.client = new NetworkClient(new MeteredGateway(node, this).api(), Witness.NONE, this);
    }

    public NetworkClient client() {
        return client;
    }

    public Executor executor() {
        return processor;
    }

    /** A work engine with its own caches and work store. It keeps only its latest training; older ones would serve only a second participant. */
    public WorkEngine engine(Trainer trainer, WorkListener listener) {
        return new WorkEngine(client, new CachingTrainer(trainer, 0), new Disk(), processor, () -> true, listener);
    }

    /** Charges {@code cost} for the work, whatever it really takes. */
    public <T> CompletionStage<T> compute(Duration cost, Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> processor.compute(slowdown * cost.toNanos() / 1_000, task))
                .whenCompleteAsync((result, failure) -> {}, processor);
    }

    /** Runs {@code sent} when the bytes have left for the node. */
    public void upload(long bytes, Runnable sent) {
        processor.emit(() -> uplink.transfer(bytes, node.downlink, sent));
    }

    /** Runs {@code sent} when the bytes have left the node. */
    public void download(long bytes, Runnable sent) {
        node.processor.emit(() -> node.uplink.transfer(bytes, downlink, sent));
    }

    /** Multiplies the cost of all later computations. */
    public void slowDown(int factor) {
        slowdown = factor;
    }

    /** The time that {@link #compute} takes for this cost. */
    public Duration timeFor(Duration cost) {
        return cost.multipliedBy(slowdown);
    }

    /** Stops the machine for good, without notice. */
    public void stop() {
        processor.stop();
    }

    public double cpuSeconds() {
        return processor.usedMicros() / 1e6;
    }

    @Override
    public long millis() {
        return node.nowMillis();
    }

    @Override
    public Executor after(long millis) {
        return task -> node.clock.afterMillis(millis, () -> processor.execute(task));
    }

    @Override
    public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
        after(millis).execute(() -> {
            if (!answer.isDone()) {
                answer.completeExceptionally(new TimeoutException());
            }
        });
        return answer;
    }

    @Override
    public <T> T await(CompletableFuture<T> answer) {
        throw new UnsupportedOperationException("a task must not block its machine's only core");
    }

    private final class Disk implements WorkStore {
        private final Map<String, byte[]> files = new HashMap<>();

        @Override
        public Optional<byte[]> load(String key) {
            return Optional.ofNullable(files.get(key)).map(byte[]::clone);
        }

        @Override
        public void save(String key, byte[] content) {
            files.computeIfAbsent(
                    key,
                    absent -> node.workFiles.compute(
                            key, (name, shared) -> Arrays.equals(shared, content) ? shared : content.clone()));
        }

        @Override
        public void remove(String key) {
            files.remove(key);
            node.workFiles.remove(key);
        }
    }
}
