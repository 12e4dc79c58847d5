package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Pledge;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.Voter;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/** The state of an organisation. */
public sealed interface DaoState {
    /** Founded by nobody yet. */
    record Unfounded() implements DaoState {}

    /**
     * One that exists.
     *
     * @param issue its own asset, if it has one
     * @param weight of all members together
     * @param ends when members can have back what they have locked
     * @param proposals by number, from 1
     * @param authors who has a proposal that is not decided, and its number
     * @param boundMillis until then members who leave wait for what they have locked: it backs votes
     * @param spent in the present period
     * @param adopted alternatives whose measures wait, by number of the proposal
     * @param standing what members approve, where the charter lets them do that at any time
     * @param federation the organisations whose members are the members here; none elsewhere
     * @param links absent until a member is linked to an Auto ID
     */
    record Founded(
            Identity founder,
            String name,
            String purpose,
            Optional<Issue> issue,
            Charter charter,
            SortedMap<Identity, Voter> members,
            Amount weight,
            SortedMap<PledgeEnd, Long> ends,
            SortedMap<Long, Tabled> proposals,
            SortedMap<Identity, Long> authors,
            long boundMillis,
            SortedMap<Asset, Spending> spent,
            SortedMap<Long, Integer> adopted,
            Optional<Execution> execution,
            Standing standing,
            Federation federation,
            Optional<IdLinks> links)
            implements DaoState {
        public Founded {
            members = Tables.copyOf(members);
            ends = Tables.copyOf(ends);
            proposals = Tables.copyOf(proposals);
            authors = Tables.copyOf(authors);
            spent = Tables.copyOf(spent);
            adopted = Tables.copyOf(adopted);
        }

        /** The tree of each key that is linked to an Auto ID. */
        public SortedMap<Identity, ProcessId> linkedTrees() {
            return links.map(IdLinks::trees).orElse(Tables.empty());
        }

        /** What can still be paid of an asset in the present period; all of its own, unless the charter says something else. */
        public Amount left(Asset asset, long nowMillis) {
            Amount own = issue.filter(issued -> issued.asset().equals(asset))
                    .map(Issue::amount)
                    .orElse(Amount.ZERO);
            Amount most = charter.spending().getOrDefault(asset, own);
            Amount paid = spending(asset, nowMillis).amount();
            return most.covers(paid) ? most.minus(paid) : Amount.ZERO;
        }

        private Spending spending(Asset asset, long nowMillis) {
            Spending last = spent.get(asset);
            return last != null && nowMillis < last.sinceMillis() + charter.spendingMillis()
                    ? last
                    : new Spending(nowMillis, Amount.ZERO);
        }

        Founded paid(Asset asset, Amount amount, long nowMillis) {
            Spending before = spending(asset, nowMillis);
            var after = new Spending(before.sinceMillis(), before.amount().plus(amount));
            return DaoStateCopy.of(this, copy -> copy.spent = Tables.with(spent, asset, after));
        }

        private Founded counting(SortedMap<Identity, Voter> all, Amount sum, SortedMap<PledgeEnd, Long> later) {
            return DaoStateCopy.of(this, copy -> {
                copy.members = all;
                copy.weight = sum;
                copy.ends = later;
            });
        }

        Founded with(Identity member, Voter voter) {
            Founded rest = without(member);
            var later = voter.pledge()
                    .map(pledge -> Tables.with(rest.ends, end(member, pledge), pledge.lock()))
                    .orElse(rest.ends);
            return rest.counting(Tables.with(rest.members, member, voter), rest.weight.plus(voter.weight()), later)
                    .with(standing.weighing(member, voter.weight()));
        }

        Founded without(Identity member) {
            Voter before = members.get(member);
            if (before == null) {
                return this;
            }
            var later = before.pledge()
                    .map(pledge -> Tables.without(ends, end(member, pledge)))
                    .orElse(ends);
            return counting(Tables.without(members, member), weight.minus(before.weight()), later)
                    .with(standing.without(member));
        }

        /** Without those who can have back what they have locked by then. */
        Founded withoutLapsed(long untilMillis) {
            Founded left = this;
            while (!left.ends.isEmpty() && left.ends.firstKey().millis() <= untilMillis) {
                left = left.without(left.ends.firstKey().member());
            }
            return left;
        }

        private static PledgeEnd end(Identity member, Pledge pledge) {
            return new PledgeEnd(pledge.untilMillis(), member);
        }

        Founded with(Standing next) {
            return DaoStateCopy.of(this, copy -> copy.standing = next);
        }

        /** When that takes effect which most members approve; never, if it has. */
        public OptionalLong effectiveMillis() {
            Tabled leading = proposals.get(standing.leading());
            return leading != null
                            && leading.stage() == Tabled.Stage.STANDING
                            && charter.procedure() instanceof Procedure.Approval
                    // A poll waits, too: otherwise votes that are borrowed for a moment would decide it.
                    ? OptionalLong.of(standing.sinceMillis()
                            + Math.max(
                                    charter.delayMillis(),
                                    charter.delayMillis(leading.alternatives().get(0))))
                    : OptionalLong.empty();
        }

        /** The same with other members, if those of other organisations are the members here. */
        Founded with(Federation next) {
            Founded changed = DaoStateCopy.of(this, copy -> copy.federation = next);
            for (Identity member : federation.changed(next)) {
                Amount share = next.weight(member);
                Voter before = members.getOrDefault(member, new Voter(Amount.ZERO, Optional.empty(), Tables.empty()));
                changed = share.isZero()
                        ? changed.without(member)
                        : changed.with(member, new Voter(share, Optional.empty(), before.delegations()));
            }
            return changed;
        }

        Founded by(Charter next) {
            return byRules(next).with(federation.of(next.electorate()));
        }

        private Founded byRules(Charter next) {
            return DaoStateCopy.of(this, copy -> copy.charter = next);
        }

        Founded proposing(long number, Tabled tabled, long untilMillis) {
            return DaoStateCopy.of(this, copy -> {
                copy.proposals = Tables.with(proposals, number, tabled);
                copy.authors = Tables.with(authors, tabled.author(), number);
                copy.boundMillis = Math.max(boundMillis, untilMillis);
            });
        }

        /** @param alternative which one was adopted; 0: none */
        Founded concluded(long number, int alternative, Majority majority) {
            Tabled before = Tables.at(proposals, number);
            return DaoStateCopy.of(this, copy -> {
                copy.proposals =
                        Tables.with(proposals, number, alternative == 0 ? before.over() : before.adopted(majority));
                copy.authors = Tables.without(authors, before.author());
                copy.adopted = alternative == 0 ? adopted : Tables.with(adopted, number, alternative);
            });
        }

        Founded executing(Execution next) {
            return DaoStateCopy.of(this, copy -> copy.execution = Optional.of(next));
        }

        /** Its measure does not wait any more; it is over when the program has answered. */
        Founded instructed(long number) {
            return DaoStateCopy.of(this, copy -> copy.adopted = Tables.without(adopted, number));
        }

        Founded executed(long number) {
            return DaoStateCopy.of(this, copy -> {
                copy.proposals = Tables.with(
                        proposals, number, Tables.at(proposals, number).over());
                copy.adopted = Tables.without(adopted, number);
                copy.execution = execution.filter(other -> other.number() != number);
            });
        }
    }
}
