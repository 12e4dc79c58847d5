package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RollBook;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** An open ballot in which a member or agent is eligible and has not voted, directly or by delegation. */
record OpenVote(ProcessId proposal, String title, long endsMillis) {
    /** All of one organisation, the next to end first. */
    static List<OpenVote> of(Session session, DaoState.Founded state, Identity member) {
        List<OpenVote> open = new ArrayList<>();
        for (Tabled tabled : state.proposals().values()) {
            if (tabled.stage() == Tabled.Stage.OPEN) {
                session.await(session.client().state(tabled.proposal(), ProposalState.Voting.class))
                        .filter(voting -> lacks(voting, member)
                                && isEligible(ProposalCommands.book(session, voting.motion()), voting.motion(), member))
                        .ifPresent(voting ->
                                open.add(new OpenVote(tabled.proposal(), tabled.title(), voting.endsMillis())));
            }
        }
        open.sort(Comparator.comparingLong(OpenVote::endsMillis));
        return open;
    }

    static boolean lacks(ProposalState.Voting voting, Identity member) {
        return !voting.ballots().containsKey(member)
                && !voting.motion().excludes(member)
                && !voting.represented().containsKey(member);
    }

    /** Whether the proposal's roll lets this key vote. Agents cannot sign in a circle. */
    static boolean isEligible(RollBook book, Motion motion, Identity voter) {
        return (motion.charter().procedure() instanceof Procedure.Signatures ? book.entry(voter) : book.ballot(voter))
                .isPresent();
    }

    Report report() {
        return new Report()
                .with("proposal", proposal)
                .with("title", title)
                .with("ends", Instant.ofEpochMilli(endsMillis));
    }
}
