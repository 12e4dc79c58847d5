package computer.autonet.gateway;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.port.Accounts;
import computer.autonet.port.BlobException;
import computer.autonet.port.BlobException.Reason;
import computer.autonet.port.storage.Quotas;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.storage.Allowance;
import computer.autonet.protocol.storage.Claim;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** BLOB-08: each account may have so much kept through this node a day as its ATN, free and locked, allow. */
public final class AccountQuotas implements Quotas {
    /** Accounts that are remembered; who is forgotten among so many gets a new day. */
    private static final int MOST = 10_000;

    private final Accounts accounts;
    private final InstantSource clock;
    private final long bytesPerAtn;

    /** The one that was used last comes last. */
    private final Map<Hash, Allowance> taken = new LruMap<>(MOST);

    /** @param bytesPerAtn that one ATN allows in a day */
    public AccountQuotas(Accounts accounts, InstantSource clock, long bytesPerAtn) {
        this.accounts = accounts;
        this.clock = clock;
        this.bytesPerAtn = bytesPerAtn;
    }

    @Override
    public CompletionStage<Void> take(Claim claim, long bytes) {
        Hash owner = claim.account().orElse(claim.owner().address());
        return accounts.of(owner).thenCompose(account -> {
            Optional<BlobException> no =
                    mayActFor(claim, account) ? take(owner, account.total(), bytes) : foreign(claim);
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

    private synchronized Optional<BlobException> take(Hash owner, Amount holdings, long bytes) {
        long perDay = Allowance.ofDay(holdings, bytesPerAtn);
        long now = clock.millis();
        Allowance before = taken.getOrDefault(owner, Allowance.NONE);
        Optional<Allowance> after = before.take(bytes, perDay, now);
        after.ifPresent(allowance -> taken.put(owner, allowance));
        return after.isPresent()
                ? Optional.empty()
                : Optional.of(new BlobException(
                        Reason.NO_QUOTA,
                        "account " + owner.brief() + " has " + holdings.brief() + " ATN, which gives a quota of "
                                + perDay
                                + " bytes a day on this node; " + before.left(perDay, now) + " are left, and " + bytes
                                + " are requested"));
    }
}
