package computer.autonet.service.node;

import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.engine.stake.ProviderRenewal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Keeps a {@link Provider} staked. A new stake comes with a new place in the overlay, so the provider is restarted there (STAKE-06). */
public final class RenewingProvider implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final Supplier<Provider> starter;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<Provider> running;

    /** Starts the provider. */
    public RenewingProvider(Supplier<Provider> starter) {
        this.starter = starter;
        this.running = Optional.of(starter.get());
    }

    /** Where other nodes reach it. */
    public synchronized HostPort address() {
        return running.orElseThrow().address();
    }

    /**
     * Blocks until this is closed.
     *
     * @param moved called after each restart
     */
    public void run(ProviderRenewal renewal, Runnable moved) throws InterruptedException {
        do {
            renewal.step().toCompletableFuture().join().ifPresent(place -> moveTo(place, moved));
        } while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }

    private synchronized void moveTo(Hash place, Runnable moved) {
        if (running.filter(provider -> !provider.place().equals(place)).isPresent()) {
            stop();
            running = Optional.of(starter.get());
            moved.run();
        }
    }

    private void stop() {
        running.ifPresent(Provider::close);
        running = Optional.empty();
    }

    @Override
    public synchronized void close() {
        stop();
        closed.countDown();
    }
}
