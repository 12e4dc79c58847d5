package computer.autonet.engine.awareness;

import computer.autonet.port.EvmChain;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a node senses of the chain that its network settles on: asked at intervals, so that nobody waits for a slow one. */
public final class ChainHead implements AutoCloseable {
    /**
     * The last look.
     *
     * @param chainId 0 until the chain has answered once
     * @param block the newest that was seen
     * @param trouble why it does not answer now
     */
    public record Sight(long chainId, long block, Optional<String> trouble) {}

    private final Supplier<EvmChain> connect;
    private final Consumer<Sight> changes;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-chain"));
    private volatile Sight sight = new Sight(0, 0, Optional.empty());
    private @Nullable EvmChain chain;

    /**
     * @param connect fails while the chain cannot be reached; then it is tried again
     * @param changes told when the chain answers for the first time, stops answering, or answers again
     */
    public ChainHead(Supplier<EvmChain> connect, Duration interval, Consumer<Sight> changes) {
        this.connect = connect;
        this.changes = changes;
        var unused = thread.scheduleWithFixedDelay(this::look, 0, interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    public Sight sight() {
        return sight;
    }

    private void look() {
        Sight before = sight;
        Sight now;
        try {
            EvmChain open = chain == null ? connect.get() : chain;
            chain = open;
            now = new Sight(open.chainId(), open.height(), Optional.empty());
        } catch (RuntimeException | Error e) {
            // Also an answer that is malformed: the executor would not look again.
            now = new Sight(before.chainId(), before.block(), Optional.of(String.valueOf(e.getMessage())));
        }
        sight = now;
        if (before.chainId() != now.chainId()
                || before.trouble().isPresent() != now.trouble().isPresent()) {
            changes.accept(now);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        EvmChain open = chain;
        if (open != null) {
            open.close();
        }
    }
}
