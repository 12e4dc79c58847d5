package computer.autonet.cli.account;

import computer.autonet.base.Durations;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.ProviderStanding;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Says when an account's locks end. A stake at a market has no date of its own, so the market is asked. */
record LockEnds(Session session, Hash owner) {
    /** An account can name a thousand markets, and each read wakes one. */
    private static final int MAX_MARKETS = 16;

    /** One row for each market that holds a stake, which can consist of several locks. */
    List<Report> marketStakes(AccountState account) {
        return account.locks().values().stream()
                .filter(ProviderStanding::isStake)
                .map(Lock::holder)
                .distinct()
                .limit(MAX_MARKETS)
                .flatMap(market -> standing(market).stream()
                        .map(standing -> new Report()
                                .with("market", market)
                                .with("pay to come", standing.pay())
                                .with("stake returns", standing.whenReturned(nowMillis()))))
                .toList();
    }

    /** The account's own refusal gives only a number of milliseconds, and stored logs fix its text. */
    RefusedException explain(long number, RefusedException refusal) {
        Lock lock =
                session.await(session.client().account(owner)).state().locks().get(number);
        if (lock == null) {
            return refusal;
        }
        String held = "lock " + number + " is held by " + lock.holder().brief() + " as " + lock.purpose();
        if (lock.untilMillis() == Long.MAX_VALUE) {
            Optional<ProviderStanding> standing =
                    ProviderStanding.isStake(lock) ? standing(lock.holder()) : Optional.empty();
            return stillLocked(
                    held + ", and returns by itself "
                            + standing.map(found -> found.whenReturned(nowMillis()))
                                    .orElse("when its holder releases it"),
                    standing.filter(found -> !found.isLeaving()).isPresent()
                            ? "stop the provider, or run market close "
                                    + lock.holder().brief()
                            : "wait; it needs no withdrawal");
        }
        String end = Instant.ofEpochMilli(lock.untilMillis()) + ", in "
                + Durations.format(Math.max(1, lock.untilMillis() - nowMillis()));
        return lock.released()
                ? stillLocked("lock " + number + " ends at " + end, "retry then")
                : stillLocked(held + " until " + end, "leave what it backs, or retry then");
    }

    private static RefusedException stillLocked(String detail, String remedy) {
        return new RefusedException(Code.STILL_LOCKED.name(), detail, remedy);
    }

    /** A market that does not answer must not hide the account. */
    private Optional<ProviderStanding> standing(ProcessId market) {
        try {
            return ProviderStanding.read(session.client(), market, owner);
        } catch (RefusedException | UnreachableException e) {
            return Optional.empty();
        }
    }

    private long nowMillis() {
        return session.await(session.client().network()).nowMillis();
    }
}
