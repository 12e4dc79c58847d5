package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How a project's attempt ends when others do not act, and when the project pauses. */
class ProjectLapseRulesTest extends ProjectFixture {
    /** The stages in which a project waits for another process. */
    private enum Deaf {
        ESCROW,
        COMMITTEE,
        SOLVER,
        TASK,
        COMMITTEE_OF_THE_TASK,
        AGGREGATOR
    }

    @ParameterizedTest
    @EnumSource
    void proj25AProcessThatNeverAnswersEndsTheAttemptAndFreesAllThatWasHeldForIt(Deaf deaf) {
        found(Bench.terms("mlp", 2, 2, Amount.ofTokens(100)));
        gather();
        switch (deaf) {
            case ESCROW -> propose();
            case SOLVER -> {
                propose();
                project.done(escrow, REWARD, REWARD_LOCKED);
                project.beacon();
            }
            case COMMITTEE -> {
                propose();
                project.done(escrow, REWARD, REWARD_LOCKED);
            }
            case TASK -> run();
            case COMMITTEE_OF_THE_TASK ->
                accepted(project.ask(run(), new ProjectCommand.DrawCommittee(reference(), List.of(), List.of())));
            case AGGREGATOR -> average();
        }
        project.deadline();
        assertThat(now().summaries().get(0).voided()).hasValue(VoidReason.LAPSED);
        assertThat(stage()).as("the next attempt").isInstanceOf(Stage.Proposing.class);
        assertThat(now().attempt()).isEqualTo(2);
        assertThat(project.sent(AccountCommand.Pay.class))
                .as("nobody is charged")
                .isEmpty();
        if (deaf == Deaf.ESCROW) {
            project.done(escrow, REWARD, REWARD_LOCKED);
        } else {
            assertThat(project.sent(SolverCommand.Release.class))
                    .hasSize(deaf == Deaf.SOLVER || deaf == Deaf.COMMITTEE ? 0 : 1);
        }
        assertThat(project.sent()).contains(new AccountCommand.Release(3, 0));
    }

    @Test
    void proj06Proj15AttemptsEndInAPauseAndNumbersGoOnAfterIt() {
        found(Bench.terms("mlp", 1, 2, Amount.ofTokens(1)));
        gather();
        project.deadline();
        assertThat(stage()).as("its only proposer did not act").isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        assertThat(now().attempt()).isEqualTo(2);
        project.deadline();
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        accepted(project.ask(PROPOSER, new ProjectCommand.Attend(Role.PROPOSER, true)));
        refused(project.ask(BOB, new ProjectCommand.Resume()), Code.NOT_YOURS);
        accepted(project.ask(ALICE, new ProjectCommand.Resume()));
        assertThat(now().attempt()).as("no reference comes twice").isEqualTo(3);
        propose();
        project.bounce(escrow, REWARD);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
    }

    @Test
    void agg05Agg04AProjectWithoutAggregatorsDoesNotAverageForEver() {
        found(Bench.terms());
        gather();
        average();
        var job = project.sent(AggregatorCommand.Aggregate.class).get(0);
        assertThat(job.terms().aggregators()).containsExactly(AGGREGATOR);
        project.bounce(aggregation, job);
        assertThat(stage()).isInstanceOf(Stage.Paused.class);
        assertThat(project.sent()).contains(new AccountCommand.Release(3, 0));
    }
}
