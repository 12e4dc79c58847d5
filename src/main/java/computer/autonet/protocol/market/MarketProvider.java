package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.SilenceFine;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A provider's position in a market.
 *
 * @param root its registered owner, which cannot be a juror in its trials
 * @param pending unanswered requests
 * @param open requests that are not yet settled, and trials
 * @param exposure the cost of those, which the stake may have to refund
 * @param fineLimit present in a market with an economy
 * @param raises present if it joined or raised its stake under rules version 7 or later; {@code stake} includes them
 */
public record MarketProvider(
        MarketOffer offer,
        ProviderStatus status,
        Hash root,
        long lock,
        Amount stake,
        int pending,
        int open,
        Amount exposure,
        ProviderHistory history,
        Optional<FineLimit> fineLimit,
        Optional<StakeRaises> raises) {

    /** MARKET-04: the most that one more request may cost. */
    public Amount room() {
        Amount half = stake.share(1, 2);
        return status == ProviderStatus.ACTIVE && pending < offer.capacity() && open < maxOpen()
                ? half.minus(half.min(exposure))
                : Amount.ZERO;
    }

    /** MARKET-39: the most unsettled requests. The stake pays for their rows in the state, at the rate of the default minimum. */
    public int maxOpen() {
        return raises.isEmpty()
                ? MarketRules.MAX_OPEN
                : Math.max(
                        MarketRules.MAX_OPEN,
                        Math.min(MarketRules.MAX_STAKED_OPEN, MarketOffer.unitsFor(stake, MarketRules.STAKE_PER_OPEN)));
    }

    /** The numbers of all locks of its stake. */
    public List<Long> locks() {
        return Stream.concat(Stream.of(lock), raised().locks().stream().map(RaisedLock::lock))
                .toList();
    }

    /** Whether {@link MarketCommand.Raise} would be accepted. */
    public boolean mayRaise() {
        return status == ProviderStatus.ACTIVE && !raised().isFull();
    }

    /** This position as it would be with another stake, for a buyer that counts only the certified part. */
    public MarketProvider withStake(Amount counted) {
        return new MarketProvider(
                offer, status, root, lock, counted, pending, open, exposure, history, fineLimit, raises);
    }

    StakeRaises raised() {
        return raises.orElse(StakeRaises.NONE);
    }

    MarketProvider raising(RaisedLock added) {
        return new MarketProvider(
                offer,
                status,
                root,
                lock,
                stake.plus(added.amount()),
                pending,
                open,
                exposure,
                history,
                fineLimit,
                Optional.of(raised().plus(added)));
    }

    /** A share of the stake, but nothing that refunds may need. */
    Amount penalty(Law law, Parameter share) {
        return law.share(share, stake).min(stake.minus(stake.min(exposure)));
    }

    /** MARKET-06, MARKET-29: the fine for missing a request that has reserved this cost. */
    Amount fine(Law law, long request, Amount cost) {
        if (status != ProviderStatus.ACTIVE || isExcused(request)) {
            return Amount.ZERO;
        }
        Amount charge = penalty(law, Parameter.SILENCE_CHARGE);
        return fineLimit
                .map(limit -> SilenceFine.capped(charge, cost).min(limit.amount()))
                .orElse(charge);
    }

    /** MARKET-30. */
    boolean isExcused(long request) {
        return fineLimit.filter(limit -> limit.excuses(request)).isPresent();
    }

    MarketProvider with(MarketOffer next, ProviderStatus now) {
        return new MarketProvider(next, now, root, lock, stake, pending, open, exposure, history, fineLimit, raises);
    }

    MarketProvider holding(Amount cost) {
        return new MarketProvider(
                offer, status, root, lock, stake, pending, open + 1, exposure.plus(cost), history, fineLimit, raises);
    }

    MarketProvider releasing(Amount cost) {
        return new MarketProvider(
                offer, status, root, lock, stake, pending, open - 1, exposure.minus(cost), history, fineLimit, raises);
    }

    MarketProvider counting(int morePending, ProviderHistory outcome) {
        return new MarketProvider(
                offer,
                status,
                root,
                lock,
                stake,
                pending + morePending,
                open,
                exposure,
                history.plus(outcome),
                fineLimit,
                raises);
    }

    MarketProvider penalized(Amount lost) {
        return new MarketProvider(
                offer,
                status == ProviderStatus.ACTIVE ? ProviderStatus.AWAY : status,
                root,
                lock,
                stake.minus(lost),
                pending,
                open,
                exposure,
                history,
                fineLimit,
                raises.map(locks -> locks.less(lost)));
    }

    MarketProvider withFineLimit(UnaryOperator<FineLimit> change) {
        return new MarketProvider(
                offer, status, root, lock, stake, pending, open, exposure, history, fineLimit.map(change), raises);
    }
}
