package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a task opens, solvers commit, and truths and solutions are revealed. */
class TaskRevealRulesTest extends TaskFixture {
    @Test
    void task01OnlyItsProjectOpensATaskAndOnce() {
        refused(task.ask(process(Kind.PROJECT, "other"), open()), Code.NOT_AUTHORISED);
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(PROJECT, open()), Code.ALREADY_DONE);
    }

    @Test
    void task02CommitmentsBindEachOfTheirFields() {
        Hash one = Commitments.update(task.id, BOB, blob("a"), blob("b"), SALT, TRACE);
        assertThat(List.of(
                        Commitments.update(PROJECT, BOB, blob("a"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, PROPOSER, blob("a"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("b"), blob("b"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("a"), SALT, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("b"), TRACE, TRACE),
                        Commitments.update(task.id, BOB, blob("a"), blob("b"), SALT, SALT)))
                .doesNotContain(one)
                .doesNotHaveDuplicates();
        // The layout of docs/spec/task.md, by hand: tag, project, round, attempt.
        byte[] number = new byte[32];
        number[31] = 1;
        assertThat(Commitments.reference(PROJECT, 1, 1))
                .isEqualTo(Hash.digest(
                        Hash.digest("autonet/attempt/1").toArray(),
                        PROJECT.hash().toArray(),
                        number,
                        number));
    }

    @Test
    void task03ACopierCommitsAndCannotOpen() {
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(BOB, new TaskCommand.Commit(SALT)), Code.NOT_AUTHORISED);
        Identity copier = SOLVERS.get(1);
        commit(SOLVERS.get(0));
        refused(task.ask(SOLVERS.get(0), new TaskCommand.Commit(SALT)), Code.ALREADY_DONE);
        Hash copied = Commitments.update(task.id, SOLVERS.get(0), blob("uc"), blob("u"), SALT, TRACE);
        accepted(task.ask(copier, new TaskCommand.Commit(copied)));
        accepted(task.ask(PROPOSER, truth()));
        refused(task.ask(copier, solution()), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(SOLVERS.get(0), solution()));
    }

    @Test
    void task04TheTruthIsOpenedByItsProposerAndNeverBeforeCommitsClose() {
        accepted(task.ask(PROJECT, open()));
        refused(task.ask(PROPOSER, truth()), Code.WRONG_PHASE);
        SOLVERS.forEach(this::commit);
        refused(task.ask(BOB, truth()), Code.NOT_AUTHORISED);
        refused(task.ask(PROPOSER, new TaskCommand.RevealTruth(blob("other"), SALT)), Code.COMMITMENT_MISMATCH);
        accepted(task.ask(PROPOSER, truth()));
        assertThat(task.sent())
                .containsExactly(new ProjectCommand.TruthRevealed(
                        Commitments.reference(PROJECT, 1, 1), PROPOSER, blob("truth")));
    }

    @Test
    void task05Task06SolutionsAreOpenedOnceAfterTheTruthAndTheLastOneEndsThePhase() {
        untilTruth();
        refused(task.ask(SOLVERS.get(0), solution()), Code.WRONG_PHASE);
        accepted(task.ask(PROPOSER, truth()));
        refused(task.ask(BOB, solution()), Code.NOT_AUTHORISED);
        accepted(task.ask(SOLVERS.get(0), solution()));
        refused(task.ask(SOLVERS.get(0), solution()), Code.ALREADY_DONE);
        accepted(task.ask(SOLVERS.get(1), solution()));
        assertThat(task.state).isInstanceOf(TaskState.Seating.class);
    }

    @Test
    void task06WithoutATruthInTimeThoseWhoCommittedAreCompensated() {
        accepted(task.ask(PROJECT, open()));
        commit(SOLVERS.get(0));
        task.deadline();
        assertThat(task.state).isInstanceOf(TaskState.AwaitingTruth.class);
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).containsExactly(SOLVERS.get(0));
        assertThat(voided().silent())
                .containsExactly(new MemberKey(Role.PROPOSER, PROPOSER), new MemberKey(Role.SOLVER, SOLVERS.get(1)));
    }

    @Test
    void task06WhereNobodyCommitsTheReasonSaysSo() {
        accepted(task.ask(PROJECT, open()));
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_COMMITMENT);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.SOLVER, SOLVERS));
    }

    @Test
    void task04OfThreeTruthsTwoSufficeAndWhoKeptTheThirdIsSilent() {
        untilTruths();
        accepted(task.ask(PROPOSERS.get(0), truth()));
        refused(task.ask(PROPOSERS.get(0), truth()), Code.ALREADY_DONE);
        refused(task.ask(SOLVERS.get(0), solution()), Code.WRONG_PHASE);
        accepted(task.ask(PROPOSERS.get(2), truth()));
        task.deadline();
        SOLVERS.forEach(solver -> accepted(task.ask(solver, solution())));
        assertThat(task.sent(ProjectCommand.DrawCommittee.class).get(0).excluded())
                .as("also who kept its truth has a part")
                .containsAll(PROPOSERS);
        seat();
        allVote(vote(10_000, 10_000));
        var result = task.sent(ProjectCommand.Decided.class).get(0).result();
        assertThat(result.truths()).containsExactly(PROPOSERS.get(0), PROPOSERS.get(2));
        assertThat(result.silent()).containsExactly(new MemberKey(Role.PROPOSER, PROPOSERS.get(1)));
    }

    @Test
    void task04OneTruthOfThreeNeverJudgesAlone() {
        untilTruths();
        accepted(task.ask(PROPOSERS.get(0), truth()));
        task.deadline();
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
        assertThat(voided().silent()).isEqualTo(MemberKey.all(Role.PROPOSER, PROPOSERS.subList(1, 3)));
    }

    @Test
    void task14ATruthThatTheProjectKnowsLeavesTheRoundWheneverThatIsHeard() {
        for (int revealed = 1; revealed <= 3; revealed++) {
            task.state = new TaskState.Unopened();
            untilTruths();
            accepted(task.ask(PROPOSERS.get(0), truth()));
            var told = task.sent().get(0);
            for (Identity proposer : PROPOSERS.subList(1, revealed)) {
                accepted(task.ask(proposer, truth()));
            }
            task.bounce(PROJECT, told);
            if (revealed < 3) {
                refused(task.ask(PROPOSERS.get(0), truth()), Code.ALREADY_DONE);
                PROPOSERS.subList(revealed, 3).forEach(proposer -> accepted(task.ask(proposer, truth())));
            }
            assertThat(task.state).isInstanceOf(TaskState.AwaitingSolutions.class);
            assertThat(((TaskState.AwaitingSolutions) task.state).evidence().truths())
                    .containsOnlyKeys(PROPOSERS.subList(1, 3));
        }
    }

    @Test
    void task14ATruthThatTheProjectKnowsAndADrawThatItRefusesEndTheAttempt() {
        untilTruth();
        accepted(task.ask(PROPOSER, truth()));
        var revealed = task.sent().get(0);
        task.bounce(PROJECT, revealed);
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_TRUTH);
        assertThat(voided().compensated()).isEqualTo(SOLVERS);
        task.bounce(PROJECT, revealed);
        assertThat(task.sent()).as("once is enough").isEmpty();

        task.state = new TaskState.Unopened();
        untilSeating();
        task.bounce(PROJECT, task.sent().get(0));
        assertThat(voided().reason()).isEqualTo(VoidReason.NO_COMMITTEE);
    }
}
