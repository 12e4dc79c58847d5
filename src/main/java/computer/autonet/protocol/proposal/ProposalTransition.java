package computer.autonet.protocol.proposal;

import computer.autonet.base.Amount;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.proposal.ProposalState.Adopted;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.proposal.ProposalState.Put;
import computer.autonet.protocol.proposal.ProposalState.Voting;

/** Builds one state transition of a proposal. Each step sees the effects of the earlier ones. */
final class ProposalTransition {
    private final Context context;
    private final Acts<ProposalEvent> acts;
    private ProposalState state;

    ProposalTransition(ProposalState state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    ProposalState state() {
        return state;
    }

    void record(ProposalEvent event) {
        acts.event(event);
        state = event.evolve(state);
    }

    Decision.Accepted<ProposalEvent> accepted() {
        return (Decision.Accepted<ProposalEvent>) acts.accept();
    }

    private Motion motion() {
        return ((Put) state).motion();
    }

    private void tell(int adopted) {
        acts.send(
                motion().dao(),
                new DaoCommand.Conclude(
                        motion().number(),
                        adopted,
                        adopted == 0
                                ? Majority.NONE
                                : new Majority(
                                        ((ProposalState.Carrying) state).count().support(),
                                        motion().roll().weight())));
    }

    /** VOTE-15: only a ruling against it stops a proposal. */
    void reviewed(ProposalReview review) {
        long discussed =
                motion().openedMillis() + motion().charter().procedure().discussionMillis();
        record(new ProposalEvent.Reviewed(review, discussed));
        if (review.finding() == ProposalReview.Finding.VIOLATES) {
            close(Count.NOTHING, Ending.REJECTED, "judges found that it violates the constitution");
        } else if (discussed <= context.timestampMillis()) {
            vote();
        }
    }

    void vote() {
        long now = context.timestampMillis();
        record(
                motion().charter().procedure() instanceof Procedure.Vote vote
                        ? new ProposalEvent.VotingBegun(now, now + vote.votingMillis(), now + vote.longestVoteMillis())
                        : new ProposalEvent.VotingBegun(
                                now,
                                now + motion().charter().procedure().longestMillis(),
                                now + motion().charter().procedure().longestMillis()));
    }

    /** VOTE-07, VOTE-08: after each change of the piles. */
    void counted() {
        var voting = (Voting) state;
        Count count = voting.count();
        Amount all = motion().roll().weight();
        int leading = motion().charter().procedure().adopts(count, all) ? count.winner() : 0;
        if (leading != voting.leading()) {
            record(new ProposalEvent.Led(leading, context.timestampMillis()));
        }
        if (motion().charter().procedure() instanceof Procedure.Signatures signatures) {
            long others = motion().roll().members()
                    - count.against().units().longValueExact()
                    - count.abstained().units().longValueExact();
            if (leading != 0 || others < signatures.needed()) {
                decide();
            }
        } else if (voting.cast().equals(all)) {
            decide();
        }
    }

    /** VOTE-07: a result that has not stood long enough is no result yet, and in the end none at all. */
    void end(Voting voting) {
        long steady = motion().charter().procedure() instanceof Procedure.Vote vote ? vote.steadyMillis() : 0;
        long settled = voting.sinceMillis() + steady;
        long now = context.timestampMillis();
        if (settled <= now) {
            decide();
        } else if (now < voting.latestMillis()) {
            record(new ProposalEvent.Prolonged(Math.min(settled, voting.latestMillis())));
        } else {
            close(voting.count(), Ending.REJECTED, "its result changed until the end");
        }
    }

    private void decide() {
        var voting = (Voting) state;
        Count count = voting.count();
        if (voting.leading() == 0) {
            close(count, Ending.REJECTED, "");
            return;
        }
        adopt(count);
    }

    void adopt(Count count) {
        Alternative adopted = motion().alternatives().get(count.winner() - 1);
        long delay = motion().charter().delayMillis(adopted);
        record(new ProposalEvent.Decided(count, context.timestampMillis() + delay));
        if (delay == 0) {
            order();
        }
    }

    /** DAO-09: its organisation may have adopted it just now, and has the last word. */
    void giveUp(Ending ending) {
        record(new ProposalEvent.GivenUp(ending));
        tell(0);
    }

    void order() {
        int winner = ((Adopted) state).count().winner();
        record(new ProposalEvent.Ordered());
        tell(winner);
    }

    void close(Count count, Ending ending, String note) {
        record(new ProposalEvent.Ended(count, ending, note));
        tell(0);
    }
}
