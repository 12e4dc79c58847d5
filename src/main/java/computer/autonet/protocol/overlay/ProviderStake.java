package computer.autonet.protocol.overlay;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the owner of a node outside of the cluster locks, so that others take it for a node (OVER-13). The committee holds it, writes the
 * next beacon into it, and does nothing else with it: it is free again when its time is over.
 */
public final class ProviderStake {
    private ProviderStake() {}

    /** What the owner signs. */
    public static AccountCommand.Lock lock(Hash network, Amount amount, long untilMillis) {
        return new AccountCommand.Lock(
                ProcessId.committee(network),
                CommitteeCommand.Settle.PURPOSE,
                Asset.ATN,
                amount,
                untilMillis,
                Optional.of(new CommitteeCommand.Settle()));
    }

    private static Stream<Lock> locks(AccountState account, Hash network, long millis) {
        return account.locks().values().stream()
                .filter(lock -> lock.holder().equals(ProcessId.committee(network))
                        && lock.purpose().equals(CommitteeCommand.Settle.PURPOSE)
                        && !lock.released()
                        && lock.untilMillis() > millis);
    }

    /** What an account has locked for that until after a time. */
    public static Amount of(AccountState account, Hash network, long millis) {
        return locks(account, network, millis).map(Lock::amount).reduce(Amount.ZERO, Amount::plus);
    }

    /** OVER-15: the beacon that gives the account's node its place: of several locks that which lasts longest. */
    public static Optional<Hash> beacon(AccountState account, Hash network, long nowMillis) {
        return locks(account, network, nowMillis + Card.LIFE_MILLIS)
                .filter(lock -> lock.beacon().isPresent())
                .max(Comparator.comparing(Lock::untilMillis))
                .flatMap(Lock::beacon);
    }

    /**
     * OVER-13, OVER-15: why an account gives its node no place by this beacon; absent if it does. The committee takes no lock with less than
     * the least stake, so each that has a beacon has that. It has to last longer than a card, or the same money would serve one node after
     * the other.
     *
     * @param beacon that the node's card names
     */
    public static Optional<Refusal> against(AccountState account, Hash network, Optional<Hash> beacon, long nowMillis) {
        long end = nowMillis + Card.LIFE_MILLIS;
        if (locks(account, network, end).findAny().isEmpty()) {
            return refuse(
                    Code.STAKE_TOO_LOW,
                    "nothing is locked for a node outside of the cluster",
                    "lock it: provider enrol");
        }
        if (locks(account, network, end).noneMatch(lock -> lock.beacon().isPresent())) {
            return refuse(
                    Code.WRONG_PHASE,
                    "the committee has made no beacon since the stake was locked",
                    "retry when it has (committee show)");
        }
        return beacon.isPresent()
                        && locks(account, network, end)
                                .anyMatch(lock -> lock.beacon().equals(beacon))
                ? Optional.empty()
                : refuse(
                        Code.COMMITMENT_MISMATCH,
                        "the card names "
                                + beacon.map(named -> "beacon " + named).orElse("no beacon")
                                + ", which is not that of a lock",
                        "take the place that the first beacon after the lock gives");
    }

    private static Optional<Refusal> refuse(Code code, String detail, String remedy) {
        return Optional.of(new Refusal(code, detail, remedy));
    }
}
