package computer.autonet.adapter.lease;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One process's side of one lease: takes it, renews it, and stops believing in it before another may have it. It trusts only
 * answers that came, and counts from when their request was sent; an answer that came too late is none. Where the store was
 * silent for longer than that and nobody took the lease meanwhile, the holding goes on under its epoch (LEASE-09).
 */
final class LeaseKeeper {
    private final String lease;
    private final String owner;
    private final LeaseStore store;
    private final LeaseTime time;
    private final LeaseTiming timing;

    /** Goes up at every change of {@link #taking} and {@link #term}, so that answers and timers of the past are known as such. */
    private long turn;

    private @Nullable CompletableFuture<Boolean> taking;
    private @Nullable Term term;
    private long lastEpoch;
    private Consumer<Optional<Throwable>> onLost = any -> {};

    /** A holding: until when it is believed in, and when the last request was sent that the store confirmed. */
    private record Term(String token, long epoch, long until, long confirmed) {}

    LeaseKeeper(String lease, String owner, LeaseStore store, LeaseTime time, LeaseTiming timing) {
        this.lease = lease;
        this.owner = owner;
        this.store = store;
        this.time = time;
        this.timing = timing;
    }

    /** LEASE-02: by this process's own clock, at this moment. */
    synchronized boolean held() {
        return term != null && time.now() < term.until;
    }

    synchronized long epoch() {
        return lastEpoch;
    }

    /** How long ago the last request was sent that the store confirmed, while this is its holder. */
    synchronized Optional<Duration> sinceConfirmed() {
        return term == null ? Optional.empty() : Optional.of(Duration.ofNanos(time.now() - term.confirmed));
    }

    /** What this process holds, if it does. */
    synchronized Optional<LeaseHolding> holding() {
        return sinceConfirmed().map(renewed -> new LeaseHolding(lease, Leases.owner(owner), lastEpoch, renewed));
    }

    /**
     * Takes the lease. True if it is held, false if another has it.
     *
     * @param lost called once when this holding ends without {@link #release} (LEASE-05); the last one given is
     */
    CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
        synchronized (this) {
            onLost = lost;
        }
        return acquire();
    }

    /** Takes the lease; callbacks for its loss stay registered. */
    CompletionStage<Boolean> acquire() {
        CompletableFuture<Boolean> answer;
        String token;
        long mine;
        long sent;
        Term doubted;
        synchronized (this) {
            if (held()) {
                return CompletableFuture.completedFuture(true);
            }
            if (taking != null) {
                return taking;
            }
            doubted = term;
            term = null;
            taking = new CompletableFuture<>();
            answer = taking;
            mine = ++turn;
            token = owner + "#" + mine;
            sent = time.now();
        }
        if (doubted != null) {
            // LEASE-13: the store keeps it for as long as this process renews any other.
            giveBack(doubted.token, OptionalLong.of(doubted.epoch)).run();
        }
        store.take(lease, token, timing.ttl())
                .whenComplete((epoch, failure) -> step(() -> onTaken(mine, token, sent, epoch, failure)));
        time.after(
                timing.timeout(),
                () -> step(() -> onTaken(
                        mine,
                        token,
                        sent,
                        OptionalLong.empty(),
                        new TimeoutException("lease " + lease + ": no answer in "
                                + timing.timeout().toMillis() + " ms"))));
        return answer;
    }

    /** Stops believing, then frees the lease for others. True if it was this holder's or if nothing was held. */
    CompletionStage<Boolean> release() {
        Term ended;
        CompletableFuture<Boolean> givenUp;
        synchronized (this) {
            ended = term;
            givenUp = taking;
            term = null;
            taking = null;
            turn++;
        }
        if (givenUp != null) {
            givenUp.complete(false);
        }
        return ended == null ? CompletableFuture.completedFuture(true) : store.release(lease, ended.token, ended.epoch);
    }

    /** Changes state under the lock, and calls the callbacks outside it. */
    private void step(Supplier<Runnable> change) {
        Runnable tell;
        synchronized (this) {
            tell = change.get();
        }
        tell.run();
    }

    private Runnable onTaken(
            long mine, String token, long sent, @Nullable OptionalLong epoch, @Nullable Throwable failure) {
        CompletableFuture<Boolean> answer = taking;
        if (mine != turn || answer == null) {
            return giveBack(token, epoch);
        }
        taking = null;
        turn++;
        if (failure != null) {
            return () -> answer.completeExceptionally(failure);
        }
        long until = timing.believedUntil(sent);
        if (epoch == null || epoch.isEmpty() || time.now() >= until) {
            Runnable back = giveBack(token, epoch);
            return () -> {
                back.run();
                answer.complete(false);
            };
        }
        lastEpoch = epoch.getAsLong();
        term = new Term(token, lastEpoch, until, sent);
        long current = turn;
        return () -> {
            renewLater(current);
            answer.complete(true);
        };
    }

    /**
     * What an answer took that nobody waits for any more, or that came too late to believe in, is free for others. Only that
     * attempt has the token: were it shared, a late answer could give away what a later attempt holds (LEASE-07).
     */
    private Runnable giveBack(String token, @Nullable OptionalLong epoch) {
        return epoch == null || epoch.isEmpty()
                ? LeaseKeeper::nothing
                : () -> store.release(lease, token, epoch.getAsLong());
    }

    private void renew(long current) {
        Term now;
        long sent;
        synchronized (this) {
            now = term;
            sent = time.now();
            if (current != turn || now == null) {
                return;
            }
        }
        store.renew(lease, now.token, now.epoch, timing.ttl())
                .whenComplete((kept, failure) -> step(() -> onRenewed(current, now, sent, kept)));
        renewLater(current);
    }

    /** At the same moment as all other leases of this process, so that they share a request (LEASE-12). */
    private void renewLater(long current) {
        long interval = timing.interval().toNanos();
        time.after(Duration.ofNanos(interval - Math.floorMod(time.now(), interval)), () -> renew(current));
    }

    /** @param kept nothing if the request failed: that extends nothing and ends nothing */
    private Runnable onRenewed(long current, Term asked, long sent, @Nullable Boolean kept) {
        Term now = term;
        if (current != turn || now == null) {
            // A release came in between, and the store may have seen it first.
            return Boolean.TRUE.equals(kept)
                    ? giveBack(asked.token, OptionalLong.of(asked.epoch))
                    : LeaseKeeper::nothing;
        }
        if (Boolean.FALSE.equals(kept)) {
            return lose(Optional.of(new IllegalStateException("lease " + lease + " was taken by another")));
        }
        if (kept != null && sent > now.confirmed) {
            term = new Term(now.token, now.epoch, timing.believedUntil(sent), sent);
        }
        return LeaseKeeper::nothing;
    }

    private Runnable lose(Optional<Throwable> cause) {
        term = null;
        turn++;
        Consumer<Optional<Throwable>> told = onLost;
        return () -> told.accept(cause);
    }

    private static void nothing() {}
}
