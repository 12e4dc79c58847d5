package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.dao.DaoState.Founded;
import computer.autonet.protocol.process.Event;
import java.util.List;
import java.util.Optional;

/** What has happened to an organisation. */
public sealed interface DaoEvent extends Event {
    Founded evolve(Founded state);

    /** The first of all. */
    record Begun(
            Identity founder,
            String name,
            String purpose,
            Optional<Issue> issue,
            Charter charter,
            List<Identity> members)
            implements DaoEvent {
        public Begun {
            members = List.copyOf(members);
        }

        Founded begun() {
            var state = new Founded(
                    founder,
                    name,
                    purpose,
                    issue,
                    charter,
                    Tables.empty(),
                    Amount.ZERO,
                    Tables.empty(),
                    Tables.empty(),
                    Tables.empty(),
                    0,
                    Tables.empty(),
                    Tables.empty(),
                    Optional.empty(),
                    Standing.NONE,
                    Federation.NONE,
                    Optional.empty());
            for (Identity member : members) {
                state = state.with(
                        member, new Voter(charter.electorate().weight(Amount.ZERO), Optional.empty(), Tables.empty()));
            }
            return state;
        }

        @Override
        public Founded evolve(Founded state) {
            throw new IllegalStateException("founded twice: " + state);
        }
    }

    /** Somebody is a member, or weighs something else. */
    record Joined(Identity member, Voter voter) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(member, voter);
        }
    }

    record Left(Identity member) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.without(member);
        }
    }

    /** A key is linked to its Auto ID in this tree or, if that is empty, to none any more. */
    record Linked(Identity member, Optional<ProcessId> tree) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            var links = new IdLinks(tree.map(next -> Tables.with(state.linkedTrees(), member, next))
                    .orElseGet(() -> Tables.without(state.linkedTrees(), member)));
            return DaoStateCopy.of(state, copy -> copy.links = Optional.of(links));
        }
    }

    /** Whoever could have back by then what it had locked is no member any more. */
    record Lapsed(long untilMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.withoutLapsed(untilMillis);
        }
    }

    record Delegated(Identity member, String topic, Optional<Delegation> delegation) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            Voter before = Tables.at(state.members(), member);
            var after = delegation
                    .map(next -> Tables.with(before.delegations(), topic, next))
                    .orElseGet(() -> Tables.without(before.delegations(), topic));
            return state.with(member, before.delegating(after));
        }
    }

    /** All delegations to a key end. Otherwise it would vote for these members as their agent. */
    record DelegateRemoved(Identity delegate) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            Founded next = state;
            for (var member : state.members().entrySet()) {
                for (var topic : member.getValue().delegations().entrySet()) {
                    if (topic.getValue().to().equals(delegate)) {
                        next = new Delegated(member.getKey(), topic.getKey(), Optional.empty()).evolve(next);
                    }
                }
            }
            return next;
        }
    }

    /** @param boundMillis until then at most members vote on it */
    record Proposed(long number, Tabled tabled, long boundMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.proposing(number, tabled, boundMillis);
        }
    }

    /** @param adopted the alternative; 0: none */
    record Concluded(long number, int adopted, Majority majority) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.concluded(number, adopted, majority);
        }
    }

    /** The measures of one proposal are taken now. */
    record Executing(Execution execution) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.executing(execution);
        }
    }

    /** @param problem why none of the measures has taken effect; empty: all have */
    record Executed(long number, String problem) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.executed(number);
        }
    }

    record Spent(Asset asset, Amount amount, long atMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.paid(asset, amount, atMillis);
        }
    }

    record Amended(Charter charter) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.by(charter);
        }
    }

    /** What a member approves from now on; it takes the place of what it approved before. */
    record Approved(Identity member, List<Long> numbers) implements DaoEvent {
        public Approved {
            numbers = List.copyOf(numbers);
        }

        @Override
        public Founded evolve(Founded state) {
            return state.with(state.standing()
                    .approving(
                            member, numbers, Tables.at(state.members(), member).weight()));
        }
    }

    /** Another organisation was told what the list of members comes to; nothing changes here. */
    record Named(Hash digest) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state;
        }
    }

    /** The organisations whose members vote here are asked who these are. */
    record Asked(long atMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(state.federation().asked(atMillis));
        }
    }

    /**
     * One of them has answered.
     *
     * @param digest of the members that it has; absent: it does not say
     */
    record Assembled(ProcessId organisation, Optional<Hash> digest, long atMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(state.federation()
                    .with(
                            organisation,
                            before -> digest.map(next -> before.naming(next, atMillis))
                                    .orElseGet(() -> before.silent(atMillis))));
        }
    }

    /** Its members are these. */
    record Enrolled(ProcessId organisation, List<Identity> members) implements DaoEvent {
        public Enrolled {
            members = List.copyOf(members);
        }

        @Override
        public Founded evolve(Founded state) {
            return state.with(state.federation().with(organisation, before -> before.listing(members)));
        }
    }

    /** The program that a proposal names is sent its message. Others do not wait for the answer (DAO-11). */
    record Instructed(long number) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.instructed(number);
        }
    }

    /** Most members approve something else now; 0: that nothing changes. */
    record Favoured(long number, long atMillis) implements DaoEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(state.standing().led(number, atMillis));
        }
    }
}
