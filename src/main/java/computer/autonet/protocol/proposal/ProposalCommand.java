package computer.autonet.protocol.proposal;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.BindableAct;
import computer.autonet.protocol.process.Command;
import java.util.List;
import java.util.Optional;

/** What a proposal is asked to do. */
public sealed interface ProposalCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** From the organisation that decides about it. */
    record Open(Motion motion) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: something about it.
     *
     * @param answers number of the remark that it answers; 0: none
     * @param side whether it is for or against the proposal, where the charter demands a debate
     */
    record Post(String text, long answers, RollEntry member, Remark.Side side) implements ProposalCommand, Act {

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a moderator: a remark is not shown any more. */
    record Hide(long remark, String reason) implements ProposalCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * Signed by a member: its vote, which takes the place of an earlier one. Or by an agent.
     *
     * @param ranking alternatives, the best first; 0 stands for leaving things as they are; empty: abstains
     * @param member the signer's own row; an agent shows that of a member who has named it
     */
    record Vote(List<Integer> ranking, RollEntry member) implements ProposalCommand, Act, BindableAct {
        public Vote {
            ranking = List.copyOf(ranking);
        }

        /** What it weighs itself: an agent shows the row of somebody else, and weighs nothing (CHARTER-12). */
        public Amount weight(Identity signer) {
            return member.member().equals(signer) ? member.voter().weight() : Amount.ZERO;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by anybody: others have delegated their votes to somebody who has voted. */
    record Represent(List<Chain> chains) implements ProposalCommand, Act {
        public Represent {
            chains = List.copyOf(chains);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by a holder of the veto: what was decided shall not take effect. */
    record Veto(String reason) implements ProposalCommand, Act, BindableAct {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by its author, before the vote. */
    record Cancel() implements ProposalCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the organisation: it has taken the measures.
     *
     * @param problem why none of them has taken effect; empty: all have
     * @param support weight of those who approve it, where they do so at any time; zero after a vote
     * @param created the project that the measure has created (DAO-14)
     */
    record Settle(String problem, Amount support, Optional<ProcessId> created) implements ProposalCommand {
        public Settle(String problem, Amount support) {
            this(problem, support, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /**
     * From the court that its charter names: somebody wants jurors to decide (VOTE-14).
     *
     * @param fees what pays them; its owner has to be the author
     */
    record Refer(Backing fees) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From that court: they have decided. */
    record Judge(boolean adopted) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the charter's judges: somebody has paid for the review (VOTE-15). */
    record BeginReview(Backing fees) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the same court: its finding. */
    record EndReview(ProposalReview review) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** From the organisation: this key's Auto ID has ended (VOTE-16). */
    record Exclude(Identity member) implements ProposalCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Open command);

        R on(Post command);

        R on(Hide command);

        R on(Vote command);

        R on(Represent command);

        R on(Veto command);

        R on(Cancel command);

        R on(Settle command);

        R on(Refer command);

        R on(Judge command);

        R on(BeginReview command);

        R on(EndReview command);

        R on(Exclude command);
    }
}
