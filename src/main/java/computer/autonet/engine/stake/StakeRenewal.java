package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Causes;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Renews one stake before it expires (STAKE-05). No version of the rules extends a lock, so the member leaves, waits for the
 * release, and locks the same money again. Steps must not overlap.
 */
public final class StakeRenewal {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Renewals are spread over the time between these two leads, so that members who joined together do not leave together. */
    private static final long LONGEST_LEAD_MILLIS = 30 * DAY_MILLIS;

    private static final long SHORTEST_LEAD_MILLIS = 7 * DAY_MILLIS;

    /** A younger stake is kept, even if the holder's reserve covers nearly all of its life. */
    private static final long MINIMUM_AGE_MILLIS = DAY_MILLIS;

    private static final long RELEASE_POLL_MILLIS = 1_000;
    private static final long FIRST_RETRY_MILLIS = 10_000;
    private static final long LONGEST_RETRY_MILLIS = DAY_MILLIS / 4;
    private static final CompletionStage<Void> NOTHING = CompletableFuture.completedStage(null);

    private final NetworkClient network;
    private final SigningKey key;
    private final StakeAccount account;
    private final RenewalListener listener;
    private final Runnable wake;

    /** The stake as it was last seen; null before that, and after its owner has ended it. */
    private @Nullable HeldStake known;

    private boolean renewing;

    /** Whether its request to leave is recorded, which the state given to a step may not show yet. */
    private boolean leaveRecorded;

    private boolean relocked;
    private boolean renewed;
    private long pausedUntilMillis;
    private long retryMillis = FIRST_RETRY_MILLIS;

    /** @param wake asks for another step */
    public StakeRenewal(NetworkClient network, SigningKey key, RenewalListener listener, Runnable wake) {
        this.network = network.live().accept(Risk.RECEIPT);
        this.key = key;
        this.account = new StakeAccount(network, key);
        this.listener = listener;
        this.wake = wake;
    }

    /** Whether a renewal has been completed. */
    public boolean hasRenewed() {
        return renewed;
    }

    /**
     * Does what is due. Call it when the holder's state has changed, and at least daily.
     *
     * @return never fails, so that the member's other duties go on
     */
    public CompletionStage<Void> step(StakePosition position) {
        return network.network()
                .thenCompose(info -> step(position, info.nowMillis()))
                .exceptionally(failure -> {
                    fail(String.valueOf(Causes.of(failure).getMessage()));
                    return null;
                });
    }

    private CompletionStage<Void> step(StakePosition position, long now) {
        HeldStake before = known;
        HeldStake held = position.held().orElse(null);
        if (held == null) {
            return before == null || isPaused()
                    ? NOTHING
                    : network.at(Freshness.FIXED).law().thenCompose(law -> afterRelease(position, before, law, now));
        }
        known = held;
        if (renewing && before != null && before.lock() != held.lock()) {
            renewing = false;
            leaveRecorded = false;
            renewed = true;
            relocked = false;
            retryMillis = FIRST_RETRY_MILLIS;
            listener.renewed(held.amount(), held.untilMillis());
        }
        if (isPaused() || position.join(held.amount(), now).untilMillis() - held.untilMillis() < MINIMUM_AGE_MILLIS) {
            return NOTHING;
        }
        return network.law().thenCompose(law -> {
            long left = held.untilMillis() - position.reserveMillis(law) - now;
            if (held.leaving() || leaveRecorded) {
                // If this is the first look, the program was restarted in the middle of a renewal.
                renewing |= before == null && left <= LONGEST_LEAD_MILLIS;
                return NOTHING;
            }
            boolean due = left <= (position.canBeSpared() ? leadMillis() : SHORTEST_LEAD_MILLIS);
            return due ? leave(position, held, law, now) : NOTHING;
        });
    }

    private long leadMillis() {
        long spread = ByteBuffer.wrap(key.identity().address().toArray()).getLong();
        return SHORTEST_LEAD_MILLIS + Math.floorMod(spread, LONGEST_LEAD_MILLIS - SHORTEST_LEAD_MILLIS);
    }

    /** What is left of the old stake, topped up only to the minimum. */
    private static AccountCommand.Lock successor(StakePosition position, HeldStake old, Law law, long now) {
        Amount minimum = position.minimum(law);
        return position.join(old.amount().covers(minimum) ? old.amount() : minimum, now);
    }

    /** A member that could not pay for the new stake keeps the old one for as long as that lasts. */
    private CompletionStage<Void> leave(StakePosition position, HeldStake held, Law law, long now) {
        AccountCommand.Lock next = successor(position, held, law, now);
        return account.read().thenCompose(state -> {
            Amount funds = state.balance(Asset.ATN).plus(held.freeMillis() <= now ? held.amount() : Amount.ZERO);
            if (!funds.covers(next.amount())) {
                fail(account.shortfall(held.untilMillis(), next.amount().minus(funds)));
                return NOTHING;
            }
            renewing = true;
            return network.submit(key, next.holder(), position.leave()).thenAccept(receipt -> leaveRecorded = true);
        });
    }

    private CompletionStage<Void> afterRelease(StakePosition position, HeldStake old, Law law, long now) {
        // The holder's clock may be ahead of ours.
        long expiry = old.untilMillis() - position.reserveMillis(law) - law.get(Parameter.CLOCK_SKEW);
        renewing |= !old.leaving() && now >= expiry;
        if (!renewing) {
            known = null;
            return NOTHING;
        }
        AccountCommand.Lock next = successor(position, old, law, now);
        return account.withdrawExpired(next, now).thenCompose(state -> {
            if (StakeAccount.locks(state, next).values().stream().anyMatch(lock -> !lock.released())) {
                // The release of the old stake, or the new stake, is still in transit.
                pause(RELEASE_POLL_MILLIS);
                return NOTHING;
            }
            if (relocked) {
                relocked = false;
                fail(next.holder() + " returned the new stake; it may be full");
                return NOTHING;
            }
            return network.network()
                    .thenAccept(info -> listener.locking(next, info, law))
                    .thenCompose(told -> account.submit(next))
                    .thenRun(() -> {
                        relocked = true;
                        pause(RELEASE_POLL_MILLIS);
                    });
        });
    }

    private void fail(String cause) {
        listener.failed(cause);
        pause(retryMillis);
        retryMillis = Math.min(LONGEST_RETRY_MILLIS, 2 * retryMillis);
    }

    private boolean isPaused() {
        return network.timer().millis() < pausedUntilMillis;
    }

    private void pause(long millis) {
        // Ends before the wake-up, also if the wall clock runs slower than the timer.
        pausedUntilMillis = network.timer().millis() + millis - millis / 10;
        network.timer().after(millis).execute(wake);
    }
}
