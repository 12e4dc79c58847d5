package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long members' locks are held when judges review a proposal under a short charter. */
class ReviewedVoteLocksTest extends Courtroom {
    private static final String MODEL =
            ReplayableModel.of(Hash.digest("weights"), Hash.digest("prompts")).name();
    private static final Procedure VOTE = new Procedure.Vote(0, 600_000, 1_000, 100_000, 600_000, false, false);
    private static final int AUTHOR = 1;
    private static final int LEAVER = 9;

    @Override
    Law law() {
        return KnownVersions.latest();
    }

    @Override
    Judiciary judiciary() {
        return new Judiciary(List.of(), MODEL);
    }

    private ProcessId organisation() {
        var charter = new Charter(
                new Electorate.Stakers(new Deposit(Asset.ATN, FEE)),
                VOTE,
                1_000,
                1_000,
                Tables.empty(),
                1_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(court));
        var founding = new DaoCommand.Found(key(0).identity(), "club", "", charter, List.of());
        ProcessId dao = act(0, account(0), new AccountCommand.Create(founding)).get(0);
        for (int member : List.of(AUTHOR, LEAVER)) {
            var join = new DaoCommand.Join();
            act(member, account(member), CourtCommand.lock(dao, DaoCommand.Join.PURPOSE, BOND, now(), join));
        }
        return dao;
    }

    private ProcessId propose(ProcessId dao) {
        var poll = new DaoCommand.Propose("A title", "A text", "", List.of(new Alternative("", List.of())));
        return act(AUTHOR, dao, poll).get(0);
    }

    @Test
    void vote15ALeaversLockOutlastsTheVoteAfterTheSlowestReview() {
        found(0);
        court = genesis.judgesCourt().orElseThrow();
        List.of(2, 3, 4).forEach(judge -> enlist(judge, MODEL));
        ProcessId dao = organisation();
        ProcessId proposal = propose(dao);
        act(LEAVER, dao, new DaoCommand.Leave());
        long free = Tables.at(((AccountState) network.state(account(LEAVER))).locks(), 0L)
                .untilMillis();

        lock(AUTHOR, CourtCommand.Claim.PURPOSE, Amount.ofTokens(3), new CourtCommand.Refer(proposal));
        ProcessId trial = docket().trial();
        run(trial, () -> {}, Stage.RULED);
        lock(AUTHOR, CourtCommand.Claim.PURPOSE, FEE, new CourtCommand.Contest(1));
        act(0, trial, new TrialCommand.Seal(Hash.digest("never revealed")));
        run(trial, () -> {}, Stage.OVER);

        assertThat(free).isGreaterThanOrEqualTo(((ProposalState.Voting) network.state(proposal)).latestMillis());
    }

    @Test
    void vote15OtherCourtsHoldLocksForThreeProcedures() {
        found(2);
        ProcessId dao = organisation();
        var put = (ProposalState.Put) network.state(propose(dao));

        assertThat(((DaoState.Founded) network.state(dao)).boundMillis())
                .isEqualTo(put.motion().openedMillis() + 3 * VOTE.longestMillis());
    }
}
