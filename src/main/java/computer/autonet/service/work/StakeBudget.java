package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.market.ProviderStanding;
import computer.autonet.engine.work.Stake;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Counts what a machine's identities have staked or are about to stake, so that automatic joining stays within its limits (JOIN-03). */
final class StakeBudget {
    private record Place(ProcessId holder, MemberKey member) {}

    private final JoinPolicy policy;
    private final Supplier<ProcessId> committee;
    /** Stakes granted to participants that may not have locked them yet. */
    private final Map<Place, Amount> granted = new HashMap<>();

    /** Empty unless the machine sells computation or judges. Otherwise such stakes are the operator's own affair. */
    private final Set<ProcessId> courts = ConcurrentHashMap.newKeySet();

    StakeBudget(JoinPolicy policy, Supplier<ProcessId> committee) {
        this.policy = policy;
        this.committee = committee;
    }

    /** From now on the stakes at this court and in markets count too. */
    void includeSales(ProcessId sellingAt) {
        courts.add(sellingAt);
    }

    /** SELL-03: like {@link #grant}, but sales leave each of the {@code members} the stake for one project. */
    synchronized boolean grantBesideTraining(
            ProcessId holder,
            MemberKey member,
            Amount stake,
            Set<MemberKey> members,
            Map<Identity, AccountState> accounts,
            Law law) {
        Amount all = stake;
        Amount own = stake;
        for (MemberKey each : members) {
            Amount needed = inSales(each, Tables.at(accounts, each.identity())).plus(forTraining(each.role(), law));
            all = all.plus(needed);
            own = each.identity().equals(member.identity()) ? own.plus(needed) : own;
        }
        return policy.allows(all)
                && Tables.at(accounts, member.identity()).total().covers(own)
                && grant(holder, member, stake, accounts, law);
    }

    private static Amount forTraining(Role role, Law law) {
        Amount minimum = law.minimumStake(role);
        return switch (role) {
            case SOLVER, PROPOSER -> Stake.USUAL.of(minimum);
            case COORDINATOR -> minimum.plus(law.amount(Parameter.COMMITTEE_STAKE));
            case AGGREGATOR -> minimum;
        };
    }

    private Amount inSales(MemberKey member, AccountState account) {
        Stream<Amount> unlocked = granted.entrySet().stream()
                .filter(row -> row.getKey().member().equals(member)
                        && !isTraining(row.getKey().holder())
                        && !isLocked(row.getKey(), account))
                .map(Map.Entry::getValue);
        return Stream.concat(
                        unlocked,
                        account.locks().values().stream().filter(this::isSale).map(Lock::amount))
                .reduce(Amount.ZERO, Amount::plus);
    }

    private static boolean isTraining(ProcessId holder) {
        return holder.kind() == Kind.PROJECT || holder.kind() == Kind.COMMITTEE;
    }

    /** A buyer's tab, which is no stake, has an expiry. */
    static boolean isProviderStake(Lock lock) {
        return ProviderStanding.isStake(lock);
    }

    private boolean isSale(Lock lock) {
        return (!courts.isEmpty() && isProviderStake(lock))
                || (courts.contains(lock.holder()) && lock.purpose().equals(CourtCommand.Enlist.PURPOSE));
    }

    /** Grants a stake if limit and balance allow it. A coordinator also needs its stake as a validator. */
    synchronized boolean grant(
            ProcessId project, MemberKey member, Amount stake, Map<Identity, AccountState> accounts, Law law) {
        Map<Place, Amount> wanted = new HashMap<>(granted);
        wanted.put(new Place(project, member), stake);
        if (member.role() == Role.COORDINATOR && isTraining(project)) {
            wanted.put(new Place(committee.get(), member), law.amount(Parameter.COMMITTEE_STAKE));
        }
        Amount total = accounts.values().stream()
                .flatMap(account -> account.locks().values().stream())
                .filter(lock -> isTraining(lock.holder()) || isSale(lock))
                .map(Lock::amount)
                .reduce(Amount.ZERO, Amount::plus);
        for (Map.Entry<Identity, AccountState> account : accounts.entrySet()) {
            total = total.plus(fromBalance(account.getKey(), account.getValue(), wanted, law));
        }
        AccountState own = Tables.at(accounts, member.identity());
        if (!policy.allows(total) || !own.balance().covers(fromBalance(member.identity(), own, wanted, law))) {
            return false;
        }
        granted.putAll(wanted);
        return true;
    }

    /** What an identity's stakes that are not locked yet will take from its balance. Project stakes use released ones first. */
    private Amount fromBalance(Identity identity, AccountState account, Map<Place, Amount> wanted, Law law) {
        Amount reusable = StakeReuse.reusable(account, law);
        Amount sum = Amount.ZERO;
        for (Map.Entry<Place, Amount> stake : wanted.entrySet()) {
            Place place = stake.getKey();
            if (place.member().identity().equals(identity) && !isLocked(place, account)) {
                Amount reused = place.holder().kind() != Kind.PROJECT ? Amount.ZERO : reusable.min(stake.getValue());
                reusable = reusable.minus(reused);
                sum = sum.plus(stake.getValue().minus(reused));
            }
        }
        return sum;
    }

    private boolean isLocked(Place place, AccountState account) {
        return account.locks().values().stream()
                .anyMatch(lock -> lock.holder().equals(place.holder())
                        && !lock.released()
                        && (place.holder().kind() == Kind.COMMITTEE
                                || isSale(lock)
                                || lock.purpose().equals(place.member().role().label())));
    }

    /** Withdraws the grants for a project. Stakes that are still locked continue to count. */
    synchronized void forget(ProcessId project) {
        granted.keySet().removeIf(place -> place.holder().equals(project));
    }

    /** The same for one participant. */
    synchronized void forget(ProcessId project, MemberKey member) {
        granted.remove(new Place(project, member));
    }
}
