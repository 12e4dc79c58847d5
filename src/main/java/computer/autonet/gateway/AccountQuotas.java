package computer.autonet.gateway;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.port.Accounts;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.Quotas;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.storage.Allowance;
import computer.autonet.protocol.storage.Claim;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** BLOB-08: each account may have so much kept through this node a day as its ATN, free and locked, allow. Payloads have a second
 * quota, to which they return when they are deleted (BLOB-22). */
public final class AccountQuotas implements Quotas {
    /** Accounts that are remembered; who is forgotten among so many gets a new day. */
    private static final int MOST = 10_000;

    /** The payloads of twenty minutes, at a hundred uploads a second. An older one returns nothing. */
    private static final int MAX_PAYLOADS = 120_000;

    /** Bounds the traffic of an account that buys from itself at a market with a short window. */
    private static final long MIN_HOLD_MILLIS = Duration.ofMinutes(10).toMillis();

    /** @param taken by account; the one that was used last comes last */
    private record Quota(String name, long bytesPerAtn, Map<Hash, Allowance> taken) {}

    private record Charge(Hash owner, long bytes, long millis) {}

    private final Accounts accounts;
    private final InstantSource clock;
    private final Quota ordinary;
    private final Quota payloads;
    private final Map<BlobId, Charge> stored = new LruMap<>(MAX_PAYLOADS);
    private final Queue<Charge> deleted = new PriorityQueue<>(Comparator.comparingLong(Charge::millis));

    /** Both sizes are what one ATN allows in a day. */
    public AccountQuotas(Accounts accounts, InstantSource clock, long bytesPerAtn, long payloadBytesPerAtn) {
        this.accounts = accounts;
        this.clock = clock;
        this.ordinary = new Quota("a quota", bytesPerAtn, new LruMap<>(MOST));
        this.payloads = new Quota("a payload quota", payloadBytesPerAtn, new LruMap<>(MOST));
    }

    @Override
    public CompletionStage<Void> take(Claim claim, long bytes) {
        return ifEntitled(claim, (owner, holdings) -> take(ordinary, owner, holdings, bytes));
    }

    @Override
    public CompletionStage<Void> takeTemporary(Claim claim) {
        return ifEntitled(claim, (owner, holdings) -> takePayload(claim, owner, holdings));
    }

    /** Returns a deleted payload's bytes to the account that was first charged for it here, once. */
    public synchronized void deleted(BlobId blob) {
        Charge charge = stored.remove(blob);
        if (charge != null) {
            deleted.add(charge);
        }
    }

    private synchronized Optional<BlobException> takePayload(Claim claim, Hash owner, Amount holdings) {
        long now = clock.millis();
        while (!deleted.isEmpty() && deleted.element().millis() + MIN_HOLD_MILLIS <= now) {
            Charge charge = deleted.remove();
            payloads.taken().computeIfPresent(charge.owner(), (key, allowance) -> allowance.returning(charge.bytes()));
        }
        Optional<BlobException> refusal = take(payloads, owner, holdings, claim.size());
        if (refusal.isEmpty()) {
            stored.putIfAbsent(claim.blob(), new Charge(owner, claim.size(), now));
        }
        return refusal;
    }

    private CompletionStage<Void> ifEntitled(Claim claim, BiFunction<Hash, Amount, Optional<BlobException>> charge) {
        Hash owner = claim.account().orElse(claim.owner().address());
        return accounts.of(owner).thenCompose(account -> {
            Optional<BlobException> no =
                    mayActFor(claim, account) ? charge.apply(owner, account.total()) : foreign(claim);
            return no.isPresent() ? CompletableFuture.failedFuture(no.get()) : CompletableFuture.completedFuture(null);
        });
    }

    private boolean mayActFor(Claim claim, AccountState account) {
        long now = clock.millis();
        return claim.account().isEmpty()
                || account.mandates().values().stream()
                        .map(grant -> grant.mandate())
                        .anyMatch(mandate -> mandate.holder().equals(claim.owner())
                                && mandate.fromMillis() <= now
                                && now < mandate.untilMillis());
    }

    private static Optional<BlobException> foreign(Claim claim) {
        return Optional.of(new BlobException(
                Reason.NO_QUOTA,
                claim.owner().brief() + " has no mandate of "
                        + claim.account().orElseThrow().brief()));
    }

    private synchronized Optional<BlobException> take(Quota quota, Hash owner, Amount holdings, long bytes) {
        long perDay = Allowance.ofDay(holdings, quota.bytesPerAtn());
        long now = clock.millis();
        Allowance before = quota.taken().getOrDefault(owner, Allowance.NONE);
        Optional<Allowance> after = before.take(bytes, perDay, now);
        after.ifPresent(allowance -> quota.taken().put(owner, allowance));
        return after.isPresent()
                ? Optional.empty()
                : Optional.of(new BlobException(
                        Reason.NO_QUOTA,
                        "account " + owner.brief() + " has " + holdings.brief() + " ATN, which gives " + quota.name()
                                + " of "
                                + perDay
                                + " bytes a day on this node; " + before.left(perDay, now) + " are left, and " + bytes
                                + " are requested"));
    }
}
