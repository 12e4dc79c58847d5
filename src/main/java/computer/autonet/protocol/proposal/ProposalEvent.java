package computer.autonet.protocol.proposal;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.proposal.ProposalState.Adopted;
import computer.autonet.protocol.proposal.ProposalState.Approving;
import computer.autonet.protocol.proposal.ProposalState.Carrying;
import computer.autonet.protocol.proposal.ProposalState.Closed;
import computer.autonet.protocol.proposal.ProposalState.Discussing;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.proposal.ProposalState.Judging;
import computer.autonet.protocol.proposal.ProposalState.Put;
import computer.autonet.protocol.proposal.ProposalState.Voting;
import java.util.List;

/** What has happened to a proposal. */
public sealed interface ProposalEvent extends Event {
    ProposalState evolve(ProposalState state);

    /** Put to the members, who discuss it until then. */
    record Opened(Motion motion, long untilMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            return motion.charter().procedure() instanceof Procedure.Approval
                    ? new Approving(motion, Tables.empty(), untilMillis)
                    : new Discussing(motion, Tables.empty(), untilMillis);
        }
    }

    /** Somebody has said something. */
    record Posted(Identity author, long answers, String text, Remark.Side side) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return put.with(
                    Tables.with(put.remarks(), put.remarks().size() + 1L, new Remark(author, answers, text, "", side)));
        }
    }

    record Hidden(long remark, Identity moderator, String reason) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            Remark before = Tables.at(put.remarks(), remark);
            return put.with(Tables.with(
                    put.remarks(),
                    remark,
                    new Remark(before.author(), before.answers(), before.text(), reason, before.side())));
        }
    }

    /**
     * Jurors decide about it; this is what their court needs to know.
     *
     * @param paid who would be paid by it, and cannot judge
     * @param openedMillis when it was put; whoever enlists later has perhaps come for its sake
     */
    record Referred(String title, String text, List<Hash> paid, long openedMillis) implements ProposalEvent {
        public Referred {
            paid = List.copyOf(paid);
        }

        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Judging(put.motion(), put.remarks());
        }
    }

    /** Judges have read it, and the discussion goes on until then. */
    record Reviewed(ProposalReview review, long untilMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Discussing(put.motion().with(review), put.remarks(), untilMillis);
        }
    }

    record VotingBegun(long atMillis, long endsMillis, long latestMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Voting(
                    put.motion(),
                    put.remarks(),
                    Tables.empty(),
                    Tables.empty(),
                    Tables.empty(),
                    Amount.ZERO,
                    0,
                    atMillis,
                    endsMillis,
                    latestMillis);
        }
    }

    /** @param pile the ranking, as {@link Count#pile} writes it */
    record Voted(Identity member, String pile, Amount weight) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            return ((Voting) state).voted(member, pile, weight);
        }
    }

    record Represented(Identity member, Representation by) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            return ((Voting) state).representing(member, by);
        }
    }

    /** A key loses its vote, and any ballot that it has cast. */
    record Excluded(Identity member) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            if (state instanceof Voting voting) {
                return voting.excluding(member);
            }
            var put = (Put) state;
            Motion motion = put.motion().excluding(member);
            if (state instanceof Discussing discussing) {
                return new Discussing(motion, put.remarks(), discussing.untilMillis());
            }
            return state instanceof Approving approving
                    ? new Approving(motion, put.remarks(), approving.untilMillis())
                    : new Judging(motion, put.remarks());
        }
    }

    /** From now on another alternative would be adopted; 0: none. */
    record Led(int alternative, long atMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            return ((Voting) state).led(alternative, atMillis);
        }
    }

    /** The result changed late, and the vote goes on. */
    record Prolonged(long endsMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var voting = (Voting) state;
            return voting.until(endsMillis, voting.latestMillis());
        }
    }

    /** An alternative is adopted, and takes effect at that time. */
    record Decided(Count count, long effectiveMillis) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Adopted(put.motion(), put.remarks(), count, Tables.empty(), effectiveMillis);
        }
    }

    /** Somebody who may wants to stop it. */
    record Opposed(Identity holder, String reason) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var adopted = (Adopted) state;
            return new Adopted(
                    adopted.motion(),
                    adopted.remarks(),
                    adopted.count(),
                    Tables.with(adopted.vetoes(), holder, reason),
                    adopted.effectiveMillis());
        }
    }

    /** The organisation was told to take the measures. */
    record Ordered() implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var adopted = (Adopted) state;
            return new Carrying(adopted.motion(), adopted.remarks(), adopted.count(), Ending.FAILED);
        }
    }

    /** Members have not approved it in time, or its author has taken it back; its organisation may have done it all the same. */
    record GivenUp(Ending ending) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Carrying(put.motion(), put.remarks(), Count.NOTHING, ending);
        }
    }

    record Ended(Count count, Ending ending, String note) implements ProposalEvent {
        @Override
        public ProposalState evolve(ProposalState state) {
            var put = (Put) state;
            return new Closed(put.motion(), put.remarks(), count, ending, note);
        }
    }
}
