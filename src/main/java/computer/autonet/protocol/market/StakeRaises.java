package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.Payment;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The locks that a provider has added to its stake, oldest first (MARKET-38). Losses come out of them in that order, and then out of its first lock. */
public record StakeRaises(List<RaisedLock> locks) {
    static final StakeRaises NONE = new StakeRaises(List.of());

    /** Bounds a provider's row. Steps of an eighth still multiply a stake by 43. */
    private static final int MAX_LOCKS = 32;

    public StakeRaises {
        locks = List.copyOf(locks);
    }

    boolean isFull() {
        return locks.size() >= MAX_LOCKS;
    }

    StakeRaises plus(RaisedLock added) {
        return new StakeRaises(Stream.concat(locks.stream(), Stream.of(added)).toList());
    }

    StakeRaises less(Amount lost) {
        List<RaisedLock> left = new ArrayList<>();
        Amount rest = lost;
        for (RaisedLock each : locks) {
            Amount part = rest.min(each.amount());
            left.add(new RaisedLock(each.lock(), each.amount().minus(part)));
            rest = rest.minus(part);
        }
        return new StakeRaises(left);
    }

    /** The payments out of each lock, by its number. */
    SortedMap<Long, List<Payment>> divide(List<Payment> payments, long firstLock) {
        SortedMap<Long, List<Payment>> orders = new TreeMap<>();
        StakeRaises left = this;
        for (Payment payment : payments) {
            Amount rest = payment.amount();
            for (RaisedLock each : left.locks) {
                Amount part = rest.min(each.amount());
                if (!part.isZero()) {
                    orders.computeIfAbsent(each.lock(), lock -> new ArrayList<>())
                            .add(new Payment(payment.owner(), part));
                    rest = rest.minus(part);
                }
            }
            orders.computeIfAbsent(firstLock, lock -> new ArrayList<>()).add(new Payment(payment.owner(), rest));
            left = left.less(payment.amount());
        }
        return orders;
    }
}
