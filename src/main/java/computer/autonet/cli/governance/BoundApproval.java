package computer.autonet.cli.governance;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a continuous approval that names the content of its proposals (MSG-30). */
final class BoundApproval {
    private BoundApproval() {}

    /** @param digests none, or one for each number other than 0 */
    static BoundCommand of(Session session, ProcessId dao, List<Long> numbers, List<String> digests) {
        List<Long> proposals = numbers.stream().filter(number -> number != 0).toList();
        if (!digests.isEmpty() && digests.size() != proposals.size()) {
            throw CliException.users(
                    "FLAG_INVALID",
                    Plural.count(digests.size(), "digest") + " for " + Plural.count(proposals.size(), "proposal"),
                    "give --digest once for each number other than 0");
        }
        Map<Long, Tabled> known = DaoCommands.founded(session, dao).proposals();
        if (!known.keySet().containsAll(proposals)) {
            // A state has only the first rows of a long table.
            known = new IdLookup(session)
                    .wholeState(dao, DaoState.Founded.class)
                    .proposals();
        }
        List<Tabled> approved = new ArrayList<>();
        for (long number : proposals) {
            Tabled tabled = known.get(number);
            if (tabled == null) {
                throw CliException.users(
                        Code.INVALID_ARGUMENT.name(),
                        dao.brief() + " has no proposal " + number,
                        "see the numbers with proposal list");
            }
            if (!digests.isEmpty()) {
                confirm(session, tabled, digests.get(approved.size()));
            }
            approved.add(tabled);
        }
        return new BoundCommand(new DaoCommand.Approve(numbers), VoteDigests.ofApproved(approved));
    }

    private static void confirm(Session session, Tabled tabled, String digest) {
        Motion motion = ProposalCommands.motion(session, tabled.proposal());
        DigestOption.confirm(session, Optional.of(digest), VoteDigests.of(motion));
        boolean executed = tabled.alternatives().isEmpty();
        if (!tabled.title().equals(motion.title())
                || (!executed && !tabled.alternatives().equals(motion.alternatives()))) {
            throw session.client()
                    .lie("shows two contents for " + tabled.proposal().brief());
        }
    }
}
