package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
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
                        .filter(voting -> lacks(session, voting, member))
                        .ifPresent(voting ->
                                open.add(new OpenVote(tabled.proposal(), tabled.title(), voting.endsMillis())));
            }
        }
        open.sort(Comparator.comparingLong(OpenVote::endsMillis));
        return open;
    }

    private static boolean lacks(Session session, ProposalState.Voting voting, Identity member) {
        return !voting.ballots().containsKey(member)
                && !voting.motion().excludes(member)
                && !voting.represented().containsKey(member)
                && ProposalCommands.book(session, voting.motion())
                        .ballot(member)
                        .isPresent();
    }

    Report report() {
        return new Report()
                .with("proposal", proposal)
                .with("title", title)
                .with("ends", Instant.ofEpochMilli(endsMillis));
    }
}
