package computer.autonet.engine.batch;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Failures;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets a running job wait for a gateway that has stopped answering, and continue on the same tab (MARKET-32). */
public final class PatientMarket implements PieceMarket, AutoCloseable {
    /** Longer than a node's restart or upgrade takes. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final long PAUSE_MILLIS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final PieceMarket market;
    private final Timer timer;
    private final Consumer<String> progress;
    private final AtomicBoolean waiting = new AtomicBoolean();
    private final AtomicBoolean reportedCause = new AtomicBoolean();

    /** Since when no purchase has succeeded. It ends a job whose gateway answers reads, and fails every upload. */
    private final AtomicLong failingSinceMillis = new AtomicLong(NEVER);

    /** Of the latest quotes; negative before the first. */
    private volatile long nextSlot = -1;

    private volatile boolean closed;

    /** {@code progress} is called from the threads that wait. */
    public PatientMarket(PieceMarket market, Timer timer, Consumer<String> progress) {
        this.market = market;
        this.timer = timer;
        this.progress = progress;
    }

    @Override
    public MarketTerms terms() {
        return market.terms();
    }

    /** The first call does not wait, because a job makes it on its own thread, which must notice Ctrl-C. */
    @Override
    public Quotes quotes() {
        Quotes current = nextSlot < 0 ? market.quotes() : patiently(market::quotes);
        nextSlot = current.nextSlot();
        return current;
    }

    /** A request whose fate is unknown is never sent again. The log shows whether it arrived. */
    @Override
    public RequestOutcome buy(Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal) {
        long fromSlot = Math.max(0, nextSlot);
        var sent = new AtomicReference<Optional<Hash>>(Optional.empty());
        try {
            RequestOutcome outcome =
                    market.buy(provider, price, request, units, journal.andThen(hash -> sent.set(Optional.of(hash))));
            failingSinceMillis.set(NEVER);
            return outcome;
        } catch (UnreachableException e) {
            requirePatience(e, failingSinceMillis.accumulateAndGet(timer.millis(), Math::min));
            Optional<RequestOutcome> logged = Objects.requireNonNull(sent.get())
                    .map(hash -> patiently(() -> market.recover(fromSlot, Set.of(hash)))
                            .get(hash))
                    .map(this::patiently);
            logged.ifPresent(outcome -> failingSinceMillis.set(NEVER));
            // Without this line, a job whose uploads fail seems to wait for a provider.
            if (logged.isEmpty() && Failures.isOfOthers(e) && !reportedCause.getAndSet(true)) {
                progress.accept("warning: a request did not reach the market, and is repeated: " + e.getMessage());
            }
            return logged.orElseGet(() -> new RequestOutcome.Unpaid(
                    new RefusedException(Code.EXPIRED.name(), "the request did not reach the market", "ask again")));
        }
    }

    @Override
    public Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes) {
        Map<Hash, Supplier<RequestOutcome>> found = new HashMap<>();
        market.recover(fromSlot, saltHashes).forEach((hash, outcome) -> found.put(hash, () -> patiently(outcome)));
        return found;
    }

    @Override
    public ProcessId challenge(long request, OptionalInt row) {
        return market.challenge(request, row);
    }

    @Override
    public boolean isSettled(long request) {
        return market.isSettled(request);
    }

    @Override
    public void followChallenge(long request) {
        market.followChallenge(request);
    }

    @Override
    public String challengeCommand(long request) {
        return market.challengeCommand(request);
    }

    private <T> T patiently(Supplier<T> read) {
        long sinceMillis = NEVER;
        while (true) {
            try {
                T answer = read.get();
                if (sinceMillis != NEVER && waiting.getAndSet(false)) {
                    progress.accept("the gateway answers again");
                }
                return answer;
            } catch (UnreachableException e) {
                sinceMillis = Math.min(sinceMillis, timer.millis());
                requirePatience(e, sinceMillis);
                if (!waiting.getAndSet(true)) {
                    progress.accept(
                            "the gateway does not answer; waiting for up to " + PATIENCE.toMinutes() + " minutes");
                }
                timer.await(CompletableFuture.runAsync(() -> {}, timer.after(PAUSE_MILLIS)));
            }
        }
    }

    /** A gateway that refuses a request without evidence is not down, and may still apply it (WORK-01). */
    private void requirePatience(UnreachableException failure, long sinceMillis) {
        if (closed || failure.isUnconfirmedRefusal() || timer.millis() - sinceMillis >= PATIENCE.toMillis()) {
            throw failure;
        }
    }

    /** Ends all waiting. */
    @Override
    public void close() {
        closed = true;
    }
}
