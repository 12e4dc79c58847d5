package computer.autonet.protocol.dao;

import static computer.autonet.protocol.dao.Assembly.DAY;
import static computer.autonet.protocol.dao.Assembly.doing;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.proposal.MotionText;
import computer.autonet.protocol.proposal.ProposalState.Closed;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A circle of three, of whom two must sign. Its treasury has 500 ATN, and it may spend 100 a month. */
class OwnedProjectsTest {
    private static final Charter CHARTER = Assembly.charter(new Electorate.Named(), new Procedure.Signatures(2, DAY));

    private final Assembly circle = new Assembly(CHARTER, 3, KnownVersions.latest());

    private static ProjectTerms terms(int rounds, int coordinators) {
        var recipe = new Recipe("mlp", 8, 8, 2, 1, 12, 16, 1_000, 6, Optional.empty());
        return new ProjectTerms(
                "digits",
                recipe,
                BlobId.of(new byte[1]),
                rounds,
                Amount.ofTokens(10),
                1,
                coordinators,
                1,
                List.of(),
                1,
                PhaseTimes.each(120_000),
                false);
    }

    private static Measure order(Assembly owner, long funds) {
        return ProjectMeasures.order(owner.dao, terms(1, 3), Amount.ofTokens(funds));
    }

    private static Closed adopt(Assembly assembly, Measure measure) {
        ProcessId proposal = assembly.propose(0, doing(measure));
        assembly.vote(0, proposal, 1);
        assembly.vote(1, proposal, 1);
        assembly.network.elapse(DAY);
        return (Closed) assembly.state(proposal);
    }

    private ProjectState.Founded state(ProcessId project) {
        return circle.network.state(project, ProjectState.Founded.class);
    }

    @Test
    void dao14TheTreasuryPaysAndGetsTheRefundEvenAtItsSpendingLimit() {
        ProcessId project = adopt(circle, order(circle, 100)).created().orElseThrow();
        assertThat(state(project).owner().address()).isEqualTo(circle.dao.hash());
        assertThat(circle.treasury()).isEqualTo(Amount.ofTokens(400));
        circle.refused(0, circle.dao, Assembly.proposal(doing(order(circle, 1))), Code.INVALID_ARGUMENT);

        assertThat(adopt(circle, ProjectMeasures.close(project)).ending()).isEqualTo(Ending.DONE);

        assertThat(state(project).stage()).isInstanceOf(Stage.Complete.class);
        AccountState treasury =
                circle.network.state(circle.network.owned(Kind.ACCOUNT, circle.dao.hash()), AccountState.class);
        assertThat(treasury.balance()).isEqualTo(Amount.ofTokens(500));
        assertThat(treasury.locks()).isEmpty();
    }

    @Test
    void dao14NeitherTheProposerNorAnotherCircleCanCloseIt() {
        ProcessId project = adopt(circle, order(circle, 100)).created().orElseThrow();

        circle.refused(0, project, new ProjectCommand.Close(), Code.NOT_YOURS);
        Closed rival = adopt(new Assembly(circle, CHARTER, 0, 1), ProjectMeasures.close(project));

        assertThat(rival.ending()).isEqualTo(Ending.FAILED);
        assertThat(rival.note()).contains("the project belongs to");
        assertThat(state(project).stage()).isInstanceOf(Stage.Gathering.class);
    }

    @Test
    void dao14ARefusalEndsTheProposalWithItsCauseAndBlocksNoOther() {
        Closed refused = adopt(circle, ProjectMeasures.order(circle.dao, terms(1, 2), Amount.ofTokens(100)));
        assertThat(refused.ending()).isEqualTo(Ending.FAILED);
        assertThat(refused.note()).contains("2 coordinators cannot verify");
        assertThat(adopt(circle, ProjectMeasures.close(new ProcessId(Kind.PROJECT, Hash.digest("none"))))
                        .ending())
                .isEqualTo(Ending.FAILED);
        assertThat(circle.treasury()).isEqualTo(Amount.ofTokens(500));

        ProcessId project = adopt(circle, order(circle, 100)).created().orElseThrow();
        assertThat(adopt(circle, ProjectMeasures.resume(project)).note()).contains("the project is in stage");
    }

    /** The budget is less than the reward, so every attempt ends in a pause. */
    @Test
    void dao14TheMembersResumeAProjectThatPaused() {
        List<Role> roles = List.of(Role.SOLVER, Role.COORDINATOR, Role.COORDINATOR, Role.COORDINATOR, Role.AGGREGATOR);
        var group = new Assembly(CHARTER, roles.size(), KnownVersions.latest());
        BlobId blob = BlobId.of(new byte[1]);
        var data = new OwnerData(
                List.of(BlobId.of(new byte[2])),
                BlobId.of(new byte[3]),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                Optional.empty());
        ProjectTerms costly = ProjectTerms.withOwnerData(
                "digits",
                terms(1, 3).recipe(),
                blob,
                1,
                Amount.ofTokens(10),
                1,
                3,
                1,
                PhaseTimes.each(120_000),
                0,
                data);
        ProcessId project = adopt(group, ProjectMeasures.order(group.dao, costly, Amount.ofTokens(5)))
                .created()
                .orElseThrow();
        for (int person = 0; person < roles.size(); person++) {
            group.submit(
                    person,
                    group.account(person),
                    ProjectCommand.Join.stake(
                            project, roles.get(person), Amount.ofTokens(1_000), group.network.nowMillis));
        }
        group.network.elapse(DAY);
        ProjectState.Founded paused = group.network.state(project, ProjectState.Founded.class);
        assertThat(paused.stage()).isInstanceOf(Stage.Paused.class);

        assertThat(adopt(group, ProjectMeasures.resume(project)).ending()).isEqualTo(Ending.DONE);

        assertThat(group.network.state(project, ProjectState.Founded.class).attempt())
                .isEqualTo(paused.attempt() + 1);
    }

    @Test
    void dao14AnOrderThatWouldRefundItsProposerOrIsInvalidIsNotPut() {
        var own = new ProjectCommand.Found(circle.who(0), terms(1, 3));
        for (Measure measure : List.of(
                new Measure.Entrust(new AccountCommand.Lock(
                        circle.dao, "project", Asset.ATN, Amount.ofTokens(50), 0, Optional.of(own))),
                ProjectMeasures.order(circle.dao, terms(0, 3), Amount.ofTokens(50)),
                ProjectMeasures.close(circle.dao))) {
            circle.refused(0, circle.dao, Assembly.proposal(doing(measure)), Code.INVALID_ARGUMENT);
        }
    }

    @Test
    void dao14UnderEarlierRulesItIsALockThatFails() {
        Law fourth = KnownVersions.latest().with(Parameter.RULES_VERSION, 4);
        var old = new Assembly(CHARTER, 3, fourth);
        List<Alternative> alternatives = List.of(doing(order(old, 50)));

        assertThat(adopt(old, order(old, 50)).note()).startsWith("a lock of 50 ATN");
        assertThat(old.treasury()).isEqualTo(Amount.ofTokens(500));
        assertThat(MotionText.of(alternatives, "", fourth)).contains("lock 50 ATN for");
        assertThat(MotionText.of(alternatives, "", KnownVersions.latest()))
                .contains("pay 50 ATN to train the model 'digits'");
    }
}
