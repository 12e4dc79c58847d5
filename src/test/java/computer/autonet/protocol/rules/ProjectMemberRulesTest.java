package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How members join a project with a stake, go away and leave. */
class ProjectMemberRulesTest extends ProjectFixture {
    @Test
    void proj03MembersAreBounded() {
        found(Bench.terms());
        var roster = new TreeMap<MemberKey, Member>();
        var member = new Member(
                BOB.address(),
                Optional.empty(),
                0,
                0,
                Amount.ofTokens(50),
                0,
                Long.MAX_VALUE,
                false,
                false,
                Amount.ZERO,
                Amount.ZERO,
                0,
                false);
        for (int i = 0; i < Law.FIRST.get(Parameter.MEMBERS); i++) {
            roster.put(new MemberKey(Role.SOLVER, identity("m" + i)), member);
        }
        var f = now();
        project.state = new ProjectState.Founded(
                f.owner(),
                f.terms(),
                f.escrow(),
                roster,
                roster,
                List.of(),
                1,
                0,
                0,
                f.stage(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.FULL);
    }

    @Test
    void proj04OneStakePerRoleFromItsOwnAccountAndOfItsMinimum() {
        found(Bench.terms());
        var join = Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis);
        refused(project.ask(account(ALICE), join), Code.NOT_AUTHORISED);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ofTokens(49), project.nowMillis)),
                Code.STAKE_TOO_LOW);
        accepted(project.ask(account(BOB), join));
        refused(project.ask(account(BOB), join), Code.ALREADY_JOINED);
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).containsOnlyKeys(BOB);
        project.ask(BOB, new ProjectCommand.Leave(Role.SOLVER));
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).isEmpty();
    }

    @Test
    void proj20WhoIsAwayIsNotDrawnAndKeepsItsStakeAndTheRoundOpensWhenItIsBack() {
        found(Bench.terms());
        join(Role.PROPOSER, PROPOSER);
        refused(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)), Code.ALREADY_DONE);
        refused(project.ask(BOB, new ProjectCommand.Attend(Role.PROPOSER, false)), Code.NOT_A_MEMBER);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)));
        refused(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)), Code.ALREADY_DONE);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        assertThat(now().eligible(Role.PROPOSER, Law.FIRST).places()).isEmpty();
        assertThat(project.sent(AccountCommand.Release.class)).isEmpty();
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        turns();
        assertThat(stage()).isInstanceOf(Stage.Proposing.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, false)));
        assertThat(stage()).as("it still owes its proposal").isInstanceOf(Stage.Proposing.class);
    }

    @Test
    void proj24ASolverJoinsWithDataOfItsOwnAndACoordinatorWithAKey() {
        found(Bench.terms());
        var unready = Bench.join(BOB, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)
                .backing()
                .orElseThrow();
        refused(
                project.ask(account(BOB), new ProjectCommand.Join(Optional.empty()).with(unready)),
                Code.INVALID_ARGUMENT);
        join(Role.SOLVER, SOLVER);
        var copied = new ProjectCommand.Join(Optional.of(SOLVER.address()));
        refused(project.ask(account(BOB), copied.with(unready)), Code.DATA_TAKEN);
        join(Role.SOLVER, BOB);
        var keyless = new Backing(
                PROPOSER.address(),
                0,
                "coordinator",
                Asset.ATN,
                Amount.ofTokens(500),
                unready.untilMillis(),
                Tables.empty());
        refused(
                project.ask(account(PROPOSER), new ProjectCommand.Join(Optional.empty()).with(keyless)),
                Code.INVALID_ARGUMENT);
    }

    @Test
    void stake03AStakeThatCouldBeGoneBeforeAnAttemptIsOverDoesNotServe() {
        found(Bench.terms());
        long attempt = 1_000 * (1 + 1 + 2 + 2 * 3 + 1 + 1 + 3 * 20);
        long free = project.nowMillis + Law.FIRST.lockMillis(Role.SOLVER);
        refused(project.ask(account(SOLVER), stake(free - 1)), Code.INVALID_ARGUMENT);
        accepted(project.ask(account(SOLVER), stake(free)));
        join(Role.PROPOSER, PROPOSER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        project.nowMillis = free - 2 * attempt + 1;
        join(Role.AGGREGATOR, AGGREGATOR);
        assertThat(stage()).as("the solver's stake is given back instead").isInstanceOf(Stage.Gathering.class);
        assertThat(project.sent()).containsExactly(new AccountCommand.Release(0, free));
        assertThat(now().eligible(Role.SOLVER, Law.FIRST).places()).isEmpty();
    }

    private static ProjectCommand.Join stake(long untilMillis) {
        return new ProjectCommand.Join(Optional.of(SOLVER.address()))
                .with(new Backing(
                        SOLVER.address(), 0, "solver", Asset.ATN, Amount.ofTokens(50), untilMillis, Tables.empty()));
    }

    @Test
    void proj05APublishedRoundIsNeverOpenedAgainByALaterJoin() {
        found(Bench.terms());
        gather();
        accepted(project.ask(PROPOSER, new ProjectCommand.Leave(Role.PROPOSER)));
        publish();
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        join(Role.PROPOSER, BOB);
        assertThat(now().round()).isEqualTo(2);
        assertThat(now().attempt()).isEqualTo(1);
        assertThat(now().models()).hasSize(1);
    }

    @Test
    void proj14WhoLeavesWhileDrawnIsReleasedHoweverTheAttemptEnds() {
        found(Bench.terms());
        gather();
        ProcessId task = run();
        refused(project.ask(BOB, new ProjectCommand.Leave(Role.SOLVER)), Code.NOT_A_MEMBER);
        accepted(project.ask(SOLVER, new ProjectCommand.Leave(Role.SOLVER)));
        refused(project.ask(SOLVER, new ProjectCommand.Leave(Role.SOLVER)), Code.ALREADY_DONE);
        refused(
                project.ask(account(SOLVER), Bench.join(SOLVER, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)),
                Code.ALREADY_JOINED);
        accepted(project.ask(task, voided(VoidReason.NO_SOLUTION)));
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        assertThat(project.sent(AccountCommand.Release.class))
                .as("the reward, and the stake")
                .hasSize(2);
        accepted(project.ask(account(SOLVER), Bench.join(SOLVER, Role.SOLVER, Amount.ofTokens(50), project.nowMillis)));
    }
}
