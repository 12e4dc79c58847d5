package computer.autonet.protocol.committee;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Share;
import computer.autonet.protocol.process.Event;
import java.math.BigInteger;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The validators' work since the last payout. The fees themselves are in the committee's account.
 *
 * @param points by validator; each checkpoint divides {@link #POINTS} among its approvers by stake (FEE-04)
 * @param sinceMillis when the period began; 0 for the first
 * @param funded whether the account has announced fees
 * @param checkpointPay what one checkpoint earned all validators together at the last payout
 */
public record PayPeriod(SortedMap<Identity, Long> points, long sinceMillis, boolean funded, Amount checkpointPay) {
    /** The points of one checkpoint. The longest period at the highest rate of checkpoints stays far within a long. */
    static final long POINTS = 1_000_000_000;

    static final PayPeriod FIRST = new PayPeriod(Tables.empty(), 0, false, Amount.ZERO);

    public PayPeriod {
        points = Tables.copyOf(points);
    }

    /** Counts one checkpoint for validators with these stakes. */
    PayPeriod approvedBy(SortedMap<Identity, Amount> stakes) {
        BigInteger all = stakes.values().stream().map(Amount::units).reduce(BigInteger.ZERO, BigInteger::add);
        var after = new TreeMap<>(points);
        stakes.forEach((validator, stake) -> {
            long part = stake.isZero()
                    ? 0
                    : stake.units()
                            .multiply(BigInteger.valueOf(POINTS))
                            .divide(all)
                            .longValueExact();
            if (part > 0) {
                after.merge(validator, part, Long::sum);
            }
        });
        return new PayPeriod(after, sinceMillis, funded, checkpointPay);
    }

    PayPeriod withFees() {
        return new PayPeriod(points, sinceMillis, true, checkpointPay);
    }

    PayPeriod next(long nowMillis) {
        return new PayPeriod(Tables.empty(), nowMillis, false, checkpointPay);
    }

    PayPeriod priced(Amount pay) {
        return new PayPeriod(points, sinceMillis, funded, pay);
    }

    AccountCommand.Divide payout() {
        return new AccountCommand.Divide(points.entrySet().stream()
                .map(row -> new Share(row.getKey().address(), row.getValue()))
                .toList());
    }

    /** The pay for one checkpoint, given a payout and the events of the account that made it. */
    static Amount checkpointPay(AccountCommand.Divide payout, List<Event> events) {
        Amount paid = events.stream()
                .filter(AccountEvent.Sent.class::isInstance)
                .map(event -> ((AccountEvent.Sent) event).amount())
                .reduce(Amount.ZERO, Amount::plus);
        long points = payout.shares().stream().mapToLong(Share::weight).sum();
        return paid.share(POINTS, Math.max(POINTS, points));
    }
}
