package computer.autonet.protocol.proposal;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.proposal.ProposalState.Discussing;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.proposal.ProposalState.Put;
import computer.autonet.protocol.proposal.ProposalState.Voting;
import java.util.OptionalLong;

/** Decides for proposals: members discuss and vote, and what they adopt goes back to their organisation. */
public final class ProposalRules implements Rules<ProposalState, ProposalCommand, ProposalEvent> {
    public static final Kind KIND = Kind.of(12, "proposal");

    /** VOTE-03: bounds that keep the state small; no member can take the room of others. */
    static final int MAX_REMARKS = 1_000;

    static final int MAX_OWN_REMARKS = 20;
    static final int MAX_REMARK = 4_000;

    /** VOTE-06: chains in one message, which has room for no more. */
    static final int MAX_CHAINS = 256;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public ProposalState initial(ProcessId id, Genesis genesis) {
        return new ProposalState.Unopened();
    }

    @Override
    public boolean exists(ProposalState state) {
        return state instanceof Put;
    }

    @Override
    public Decision<ProposalEvent> decide(ProposalState state, ProposalCommand command, Context context) {
        return command.accept(new ProposalHandler(state, context));
    }

    @Override
    public ProposalState evolve(ProposalState state, ProposalEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(ProposalState state) {
        return state.deadline();
    }

    @Override
    public ProposalState extended(ProposalState state, long byMillis) {
        return state.extended(byMillis);
    }

    @Override
    public Decision.Accepted<ProposalEvent> onDeadline(ProposalState state, Context context) {
        var course = new ProposalTransition(state, context);
        if (state instanceof ProposalState.Approving) {
            course.giveUp(Ending.REJECTED);
        } else if (state instanceof Discussing discussing
                && discussing.motion().charter().procedure() instanceof Procedure.Jury) {
            course.close(Count.NOTHING, Ending.REJECTED, "its author has not taken it to a court");
        } else if (state instanceof Discussing unread && unread.motion().awaitsReview()) {
            course.close(Count.NOTHING, Ending.REJECTED, "nobody referred it to the judges");
        } else if (state instanceof Discussing) {
            course.vote();
        } else if (state instanceof Voting voting) {
            course.end(voting);
        } else {
            course.order();
        }
        return course.accepted();
    }

    /** What its organisation could not take note of is over all the same. */
    @Override
    public Decision.Accepted<ProposalEvent> onBounce(
            ProposalState state, Command ours, Refusal refusal, Context context) {
        var course = new ProposalTransition(state, context);
        if (state instanceof ProposalState.Carrying carrying) {
            course.record(new ProposalEvent.Ended(carrying.count(), Ending.FAILED, refusal.detail()));
        }
        return course.accepted();
    }
}
