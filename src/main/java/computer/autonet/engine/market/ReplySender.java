package computer.autonet.engine.market;

import computer.autonet.base.Causes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.process.Code;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Repeats a provider's replies and transfers while the network is unreachable (MARKET-13). Outages move deadlines, so the market's
 * log decides when a request has ended, and not this machine's clock. Thread-safe.
 */
final class ReplySender {
    private static final long PAUSE_MILLIS = 1_000;

    private final MarketClient market;
    private final SigningKey key;
    private final Set<Long> open = ConcurrentHashMap.newKeySet();

    ReplySender(MarketClient market, SigningKey key) {
        this.market = market;
        this.key = key;
    }

    void asked(long request) {
        open.add(request);
    }

    void ended(long request) {
        open.remove(request);
    }

    /** Stops all repetitions. */
    void endAll() {
        open.clear();
    }

    /** Sends a reply until the market accepts it, refuses it for good, or ends the request. The market accepts only one. */
    CompletionStage<?> send(long request, MarketCommand reply) {
        return repeat(
                () -> market.client().submit(key, market.id(), reply),
                failure -> !isFinal(failure),
                () -> open.contains(request));
    }

    private static boolean isFinal(Throwable failure) {
        return failure instanceof RefusedException refused
                && Stream.of(Code.ALREADY_DONE, Code.NOT_YOURS, Code.INVALID_ARGUMENT, Code.TOO_LARGE)
                        .anyMatch(refused::is);
    }

    /** Repeats a download or upload until it gets an answer, or the request has ended or has another reply. */
    <T> CompletionStage<T> transfer(long request, BooleanSupplier replied, Supplier<CompletionStage<T>> call) {
        return repeat(
                call, UnreachableException.class::isInstance, () -> open.contains(request) && !replied.getAsBoolean());
    }

    private <T> CompletionStage<T> repeat(
            Supplier<CompletionStage<T>> call, Predicate<Throwable> passing, BooleanSupplier wanted) {
        var result = new CompletableFuture<T>();
        attempt(call, passing, wanted, result);
        return result;
    }

    /** Completes one future instead of chaining stages, which would grow with the length of an outage. */
    private <T> void attempt(
            Supplier<CompletionStage<T>> call,
            Predicate<Throwable> passing,
            BooleanSupplier wanted,
            CompletableFuture<T> result) {
        var unused = CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else if (!passing.test(Causes.of(failure))) {
                        result.completeExceptionally(failure);
                    } else {
                        market.client().timer().after(PAUSE_MILLIS).execute(() -> {
                            if (wanted.getAsBoolean()) {
                                attempt(call, passing, wanted, result);
                            } else {
                                result.completeExceptionally(failure);
                            }
                        });
                    }
                });
    }
}
