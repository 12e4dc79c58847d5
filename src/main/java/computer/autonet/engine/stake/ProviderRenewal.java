package computer.autonet.engine.stake;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.overlay.ProviderStake;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Renews a storage provider's stake (STAKE-06). That stake cannot be released early, so the next one is locked shortly before it
 * expires or, if the balance does not cover both, right after. Steps must not overlap.
 */
public final class ProviderRenewal {
    private static final long LEAD_MILLIS = Duration.ofDays(1).toMillis();

    /** The default of {@code provider enrol --keep}. */
    private static final long TERM_MILLIS = Duration.ofDays(90).toMillis();

    private final NetworkClient network;
    private final StakeAccount account;
    private final RenewalListener listener;

    /** Of the stake that lasts longest; remembered after it is withdrawn. */
    private Amount amount = Amount.ZERO;

    private long untilMillis;
    private String reported = "";

    public ProviderRenewal(NetworkClient network, SigningKey key, RenewalListener listener) {
        this.network = network;
        this.account = new StakeAccount(network, key);
        this.listener = listener;
    }

    /**
     * Does what is due.
     *
     * @return the beacon that determines the provider's place in the overlay now (OVER-15), if one is known; never fails
     */
    public CompletionStage<Optional<Hash>> step() {
        return network.network()
                .thenCompose(info -> step(info.id(), info.nowMillis()))
                .exceptionally(failure -> {
                    if (untilMillis > 0 && isDue(network.timer().millis())) {
                        report(String.valueOf(Causes.of(failure).getMessage()));
                    }
                    return Optional.empty();
                });
    }

    private boolean isDue(long now) {
        return untilMillis - now <= LEAD_MILLIS;
    }

    private CompletionStage<Optional<Hash>> step(Hash networkId, long now) {
        AccountCommand.Lock like = ProviderStake.lock(networkId, amount, now);
        return account.withdrawExpired(like, now).thenCompose(state -> {
            untilMillis = Math.min(untilMillis, now);
            for (Lock lock : StakeAccount.locks(state, like).values()) {
                if (!lock.released() && lock.untilMillis() > untilMillis) {
                    amount = lock.amount();
                    untilMillis = lock.untilMillis();
                }
            }
            Optional<Hash> place = ProviderStake.beacon(state, networkId, now);
            return isDue(now)
                    ? network.law()
                            .thenCompose(law -> lock(networkId, state, law, now))
                            .thenApply(done -> place)
                    : CompletableFuture.completedFuture(place);
        });
    }

    private CompletionStage<Void> lock(Hash networkId, AccountState state, Law law, long now) {
        Amount minimum = law.amount(Parameter.PROVIDER_STAKE);
        Amount stake = amount.covers(minimum) ? amount : minimum;
        Amount balance = state.balance(Asset.ATN);
        if (!balance.covers(stake)) {
            report(account.shortfall(untilMillis, stake.minus(balance)));
            return CompletableFuture.completedFuture(null);
        }
        long until = now + Math.max(TERM_MILLIS, law.get(Parameter.PROVIDER_LOCK) + LEAD_MILLIS);
        return account.submit(ProviderStake.lock(networkId, stake, until))
                .thenRun(() -> listener.renewed(stake, until));
    }

    private void report(String cause) {
        if (!cause.equals(reported)) {
            reported = cause;
            listener.failed(cause);
        }
    }
}
