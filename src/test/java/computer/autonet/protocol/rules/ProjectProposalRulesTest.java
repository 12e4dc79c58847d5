package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.Seeded;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who proposes a round of a project, in which turn, and with what recipe and truth. */
class ProjectProposalRulesTest extends ProjectFixture {
    /**
     * Attack: who knows a round's draw before it joins makes identities until three of them come first, and has all truths of that
     * round.
     */
    @Test
    void proj30NoProposerJoinsKnowingWhoseTurnItWillBe() {
        foundForThree(5);
        join(Role.SOLVER, SOLVER);
        COORDINATORS.forEach(c -> join(Role.COORDINATOR, c));
        join(Role.AGGREGATOR, AGGREGATOR);
        PROPOSERS.forEach(this::propose);
        var asked = (Seeded) project.sent(CommitteeCommand.Await.class).get(0).answer();
        propose(identity("second"));
        assertThat(project.sent(CommitteeCommand.Await.class)).as("asked once").isEmpty();
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);

        accepted(project.ask(COMMITTEE, (ProjectCommand) asked.with(new Beacon(1, Hash.digest("first")))));
        assertThat(now().turns()).containsExactlyInAnyOrderElementsOf(PROPOSERS);
        propose(identity("third"));
        publish();
        assertThat(now().turns())
                .as("the roster of the attempt to which the beacon belonged")
                .hasSize(4)
                .doesNotContain(identity("third"));
        publish();
        assertThat(now().turns()).hasSize(5);
    }

    @Test
    void proj16OnlyTheProposerInTurnProposesTheOpenRoundWithinTheRecipe() {
        found(Bench.terms());
        gather();
        refused(project.ask(BOB, proposal(1)), Code.NOT_AUTHORISED);
        refused(project.ask(PROPOSER, proposal(2)), Code.ROUND_MISMATCH);
        var greedy = Bench.terms("cnn", 1, 1, Amount.ZERO).recipe();
        refused(
                project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), greedy)),
                Code.INVALID_ARGUMENT);
        accepted(project.ask(PROPOSER, proposal(1)));
        refused(project.ask(PROPOSER, proposal(1)), Code.WRONG_PHASE);
    }

    /** Attack: a proposer asks for next to no training, for which its solvers get all the pay for work. */
    @Test
    void proj16AProposerCannotMakeTheWorkLess() {
        var owners = new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 32);
        found(Bench.terms(owners));
        gather();
        for (Recipe less : List.of(
                new Recipe("mlp", 8, 8, 10, 1, 99, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 1, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1, 32))) {
            refused(
                    project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), less)),
                    Code.INVALID_ARGUMENT);
        }
        accepted(project.ask(PROPOSER, new ProjectCommand.Propose(1, Hash.digest("t"), blob("c"), owners.withSeed(2))));
    }

    @Test
    void proj17ATruthThatWasRevealedBouncesWhenItComesAgain() {
        found(Bench.terms("mlp", 1, 5, Amount.ofTokens(1)));
        gather();
        ProcessId first = run();
        accepted(project.ask(first, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("truth"))));
        accepted(project.ask(first, voided(VoidReason.UNDECIDED)));
        ProcessId second = run();
        refused(
                project.ask(first, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("other"))),
                Code.WRONG_PHASE);
        refused(
                project.ask(second, new ProjectCommand.TruthRevealed(reference(), PROPOSER, blob("truth"))),
                Code.TRUTH_SPENT);
        accepted(project.ask(second, voided(VoidReason.NO_TRUTH)));
        assertThat(now().truths()).containsExactly(blob("truth"));
    }

    @Test
    void proj16TheRecipeIsThatOfTheFirstInTurnWhoeverComesFirst() {
        gatherThree(5);
        List<Identity> inTurn = ((Stage.Proposing) stage()).proposers();
        for (int i = 2; i >= 0; i--) {
            var recipe = now().terms().recipe().withSeed(100 + i);
            var proposal = new ProjectCommand.Propose(1, Hash.digest("t" + i), blob("c" + i), recipe);
            accepted(project.ask(inTurn.get(i), proposal));
            refused(project.ask(inTurn.get(i), proposal), i > 0 ? Code.ALREADY_DONE : Code.WRONG_PHASE);
        }
        Proposal agreed = ((Stage.Funding) stage()).proposal();
        assertThat(agreed.recipe().seed()).isEqualTo(100);
        assertThat(agreed.proposer()).isEqualTo(inTurn.get(0));
        assertThat(agreed.truths()).containsOnlyKeys(PROPOSERS);
    }

    @Test
    void proj05OneProposerOfThreeNeverJudgesAlone() {
        gatherThree(5);
        accepted(project.ask(PROPOSERS.get(0), proposal(1)));
        project.deadline();
        assertThat(charged()).containsExactly("10", "10");
        assertThat(stage()).isInstanceOf(Stage.Gathering.class);
        accepted(project.ask(PROPOSERS.get(1), new ProjectCommand.Attend(Role.PROPOSER, true)));
        assertThat(((Stage.Proposing) stage()).proposers())
                .containsExactlyInAnyOrderElementsOf(PROPOSERS.subList(0, 2));
    }

    @Test
    void proj26WhereOneTruthJudgesOnlyTheOwnerProposesOrWhomItNamed() {
        found(Bench.terms());
        Amount stake = Amount.ofTokens(200);
        refused(project.ask(account(SOLVER), Bench.join(SOLVER, Role.PROPOSER, stake, 1_000)), Code.NOT_AUTHORISED);
        accepted(project.ask(account(BOB), Bench.join(BOB, Role.PROPOSER, stake, 1_000)));
        ProjectTerms named = Bench.terms();
        var alone = new ProjectTerms(
                "alone",
                named.recipe(),
                named.initialModel(),
                1,
                named.reward(),
                1,
                3,
                1,
                List.of(),
                1,
                named.phases(),
                false);
        assertThat(alone.mayPropose(ALICE, ALICE, ALICE.address())).isTrue();
        assertThat(alone.mayPropose(ALICE, BOB, BOB.address())).isFalse();
        assertThat(alone.mayPropose(ALICE, BOB, ALICE.address()))
                .as("a key whose root is the owner")
                .isTrue();
    }
}
