package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.HashMap;
import java.util.Map;

/** Counts what a machine's identities have staked or are about to stake, so that automatic joining stays within its limits (JOIN-03). */
final class StakeBudget {
    private record Place(ProcessId holder, MemberKey member) {}

    private final JoinPolicy policy;
    private final ProcessId committee;
    /** Stakes granted to participants that may not have locked them yet. */
    private final Map<Place, Amount> granted = new HashMap<>();

    StakeBudget(JoinPolicy policy, ProcessId committee) {
        this.policy = policy;
        this.committee = committee;
    }

    /** Grants a stake if limit and balance allow it. A coordinator also needs its stake as a validator. */
    boolean grant(ProcessId project, MemberKey member, Amount stake, Map<Identity, AccountState> accounts, Law law) {
        Map<Place, Amount> wanted = new HashMap<>(granted);
        wanted.put(new Place(project, member), stake);
        if (member.role() == Role.COORDINATOR) {
            wanted.put(new Place(committee, member), law.amount(Parameter.COMMITTEE_STAKE));
        }
        Amount total = accounts.values().stream()
                .flatMap(account -> account.locks().values().stream())
                .filter(lock ->
                        lock.holder().kind() == Kind.PROJECT || lock.holder().equals(committee))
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
                Amount reused = place.holder().equals(committee) ? Amount.ZERO : reusable.min(stake.getValue());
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
                        && (place.holder().equals(committee)
                                || lock.purpose().equals(place.member().role().label())));
    }

    /** Withdraws the grants for a project. Stakes that are still locked continue to count. */
    void forget(ProcessId project) {
        granted.keySet().removeIf(place -> place.holder().equals(project));
    }

    /** The same for one participant. */
    void forget(ProcessId project, MemberKey member) {
        granted.remove(new Place(project, member));
    }
}
