package computer.autonet.protocol.committee;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.committee.CommitteeState.Collection;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.committee.CommitteeState.Waiting;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What has happened to the committee. */
public sealed interface CommitteeEvent extends Event {
    CommitteeState evolve(CommitteeState state);

    private static Collection collection(CommitteeState state, CommitteeEvent event) {
        return state.collection()
                .orElseThrow(() -> new IllegalStateException(event + " cannot follow while nothing is collected"));
    }

    record Enrolled(Identity identity, Member member) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(identity, member);
        }
    }

    /** A member takes part in these epochs and no others. */
    record Attending(Identity member, long fromEpoch, long toEpoch) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(member, Tables.at(state.members(), member).counting(fromEpoch, toEpoch, false));
        }
    }

    /** A member leaves when the present epoch is over. */
    record Leaving(Identity member) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            Member before = Tables.at(state.members(), member);
            long to = Math.min(before.toEpoch(), state.epoch() + 1);
            return state.with(member, before.counting(before.fromEpoch(), to, true));
        }
    }

    record Left(Identity member) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.without(member);
        }
    }

    /** A process gets the beacon of this epoch. */
    record Awaited(ProcessId process, long epoch, Command answer) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(process, new Waiting(epoch, answer));
        }
    }

    /** From now on members hand in their outputs. */
    record Opened(long nowMillis, long deadlineMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(new Collection(nowMillis, deadlineMillis, Tables.empty(), false));
        }
    }

    /** @param output the hash of the function's output */
    record HandedIn(Identity member, Hash output) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            Collection open = collection(state, this);
            return state.with(new Collection(
                    open.openedMillis(),
                    open.deadlineMillis(),
                    Tables.with(open.outputs(), member, output),
                    open.late()));
        }
    }

    /** Too few outputs came in time. */
    record Prolonged(long deadlineMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(collection(state, this).until(deadlineMillis, true));
        }
    }

    /** A stake was charged; the same entry tells its account. */
    record Charged(Identity member, Amount amount) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(member, Tables.at(state.members(), member).charge(amount));
        }
    }

    /**
     * The epoch is over; the same entry tells all who waited for it.
     *
     * @param silent do not count in later epochs until they say that they are back
     */
    record BeaconMade(Beacon beacon, List<Identity> silent) implements CommitteeEvent {
        public BeaconMade {
            silent = List.copyOf(silent);
        }

        @Override
        public CommitteeState evolve(CommitteeState state) {
            CommitteeState next = state;
            for (Identity who : silent) {
                Member member = Tables.at(state.members(), who);
                next = next.with(who, member.counting(member.fromEpoch(), beacon.epoch() + 1, member.leaving()));
            }
            SortedMap<ProcessId, Waiting> later = state.waiting();
            for (Map.Entry<ProcessId, Waiting> row : state.waiting().entrySet()) {
                if (row.getValue().epoch() <= beacon.epoch()) {
                    later = Tables.without(later, row.getKey());
                }
            }
            return new CommitteeState(
                    next.members(), beacon, later, Optional.empty(), state.certification(), state.pay());
        }
    }

    private static Candidate candidate(CommitteeState state, CommitteeEvent event) {
        return state.certification()
                .open()
                .orElseThrow(() -> new IllegalStateException(event + " cannot follow while nothing is proposed"));
    }

    /** A certificate was proposed; its proposer has checked it. */
    record Proposed(Certificate certificate, Identity proposer, long atMillis, long deadlineMillis)
            implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            Candidate next = Candidate.of(certificate, proposer, atMillis, deadlineMillis)
                    .with(proposer, new Candidate.Opinion(Optional.empty()));
            return state.with(state.certification().with(next));
        }
    }

    /** A member has checked the proposal, and found it right. */
    record Approved(Identity member) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            var right = new Candidate.Opinion(Optional.empty());
            return state.with(state.certification().with(candidate(state, this).with(member, right)));
        }
    }

    /** A member says that a log does not hold; all others look again. */
    record Objected(Identity member, ProcessId process, long deadlineMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            var wrong = new Candidate.Opinion(Optional.of(process));
            return state.with(state.certification()
                    .with(candidate(state, this).doubted(deadlineMillis).with(member, wrong)));
        }
    }

    /** The proposal is the next certificate, and waits for signatures. */
    record Agreed(long deadlineMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().with(candidate(state, this).agreed(deadlineMillis)));
        }
    }

    /** Too few members agreed to the proposal; another takes its place. */
    record Dropped() implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().drop());
        }
    }

    /** Too few have signed in time; they are waited for, and a beacon shows who is there. */
    record Unsigned(long deadlineMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().with(candidate(state, this).until(deadlineMillis)));
        }
    }

    record Signed(Identity member, Bytes signature) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().with(candidate(state, this).signed(member, signature)));
        }
    }

    /** The proposal has the signatures that it needs. */
    record Certified(BlobId batch) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().complete());
        }
    }

    /** The validators that approved the agreed proposal get their points. */
    record ApprovalsCounted() implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.withPay(period -> period.approvedBy(state.approvingStakes()));
        }
    }

    /** The committee's account holds fees. */
    record FeesAnnounced() implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.withPay(PayPeriod::withFees);
        }
    }

    /** A new pay period begins. If the last had fees, the same entry orders their payout. */
    record PeriodEnded(long atMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.withPay(period -> period.next(atMillis));
        }
    }

    /** The account has made a payout, which came to this much for each checkpoint. */
    record PaidOut(Amount checkpointPay) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.withPay(period -> period.priced(checkpointPay));
        }
    }

    /** This entry was written only to be a mark of time. */
    record TimeMarked(long atMillis) implements CommitteeEvent {
        @Override
        public CommitteeState evolve(CommitteeState state) {
            return state.with(state.certification().marked(atMillis));
        }
    }
}
