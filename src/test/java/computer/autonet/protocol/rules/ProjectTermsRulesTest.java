package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who founds a project, and which terms it may have. */
class ProjectTermsRulesTest extends ProjectFixture {
    @Test
    void proj01AProjectIsFoundedOnceByItsOwnersAccount() {
        refused(project.ask(account(BOB), new ProjectCommand.Found(ALICE, Bench.terms())), Code.NOT_AUTHORISED);
        refused(
                project.ask(account(BOB), Bench.join(BOB, Role.SOLVER, Amount.ZERO, project.nowMillis)),
                Code.WRONG_PHASE);
        found(Bench.terms());
        refused(project.ask(account(ALICE), new ProjectCommand.Found(ALICE, Bench.terms())), Code.ALREADY_DONE);
    }

    @Test
    void proj02TermsOutsideTheirBoundsAreUnfit() {
        assertThat(Bench.terms().unfit(Law.FIRST)).isEmpty();
        for (var terms : List.of(
                Bench.terms("x".repeat(33), 1, 1, Amount.ZERO),
                Bench.terms("mlp", 0, 1, Amount.ZERO),
                Bench.terms("mlp", 1_001, 1, Amount.ZERO),
                Bench.terms("mlp", 1, 101, Amount.ZERO))) {
            assertThat(terms.unfit(Law.FIRST)).isPresent();
        }
    }

    /** Attack: terms that nobody can meet, for which solvers would be charged. */
    @Test
    void proj27WhatNobodyCanTrainIsNotFounded() {
        for (Recipe impossible : List.of(
                new Recipe("transformer", 8, 8, 10, 1, 100, 32, 1_000, 32),
                new Recipe("cnn", 3, 8, 10, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 65, 10, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 257, 1, 100, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 0, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 200_001, 32, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 1_025, 1_000, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000_001, 32),
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 0),
                new Recipe("mlp", 8, 8, 10, 1, 20_001, 32, 1_000, 32))) {
            assertThat(Bench.terms(impossible).unfit(Law.FIRST))
                    .as(impossible.toString())
                    .isPresent();
        }
        assertThat(Bench.terms(new Recipe("mlp", 8, 8, 10, 1, 20_000, 32, 1_000, 32))
                        .unfit(Law.FIRST))
                .as("in a second")
                .isEmpty();
    }

    /** Attack: an owner shows a large reward, has all updates, and gets nearly all of the solvers' pay back. */
    @Test
    void proj32SharesByWhichSolversWouldWorkForNothingAreNotFounded() {
        for (long share : new long[] {Long.MIN_VALUE, 0, 249_999, 1_000_001}) {
            for (var terms : List.of(paying(false, share, 0), paying(true, 0, share))) {
                assertThat(terms.unfit(Law.FIRST).map(Refusal::code)).contains(Code.INVALID_ARGUMENT);
            }
        }
        assertThat(paying(false, 300_000, 0).unfit(Law.FIRST.with(Parameter.LEAST_OFFER, 400_000)))
                .isPresent();
        for (long share : new long[] {250_000, 1_000_000}) {
            assertThat(paying(false, share, 0).unfit(Law.FIRST)).isEmpty();
            assertThat(paying(true, 0, share).unfit(Law.FIRST)).isEmpty();
            assertThat(paying(true, share, share).unfit(Law.FIRST))
                    .as("work that is never paid")
                    .isPresent();
            assertThat(paying(false, share, share).unfit(Law.FIRST))
                    .as("a weight of nothing")
                    .isPresent();
        }
    }

    @Test
    void learn07ATaskIsToldTheWeightOfPrivateUpdates() {
        found(paying(true, 0, 300_000));
        gather();
        run();
        assertThat(project.sent(TaskCommand.Open.class).get(0).terms().weight()).isEqualTo(300_000);
    }

    /** Attack: coordinators are charged, since nobody can repeat and measure so much in time. */
    @Test
    void proj29WhatNoCommitteeCanJudgeInTimeIsNotFounded() {
        assertThat(judged(30, 1, 0, 1_000).unfit(Law.FIRST)).as("30,000 steps").isPresent();
        assertThat(judged(30, 1, 5, 1_000).unfit(Law.FIRST)).as("1,500 steps").isEmpty();
        assertThat(judged(30, 1, 0, 1_500).unfit(Law.FIRST)).isEmpty();
        assertThat(judged(64, 5, 5, 600).unfit(Law.FIRST)).as("seven examples").isPresent();
        assertThat(judged(64, 5, 5, 1_000).unfit(Law.FIRST)).isEmpty();
    }

    /** Attack: a truth too large to be measured in time. */
    @Test
    void proj29ATruthIsNoLargerThanASlowCoordinatorCanMeasureInTime() {
        var terms = judged(3, 3, 0, 2_000);
        int most = terms.phases().examples(Law.FIRST, terms.recipe(), 3, 3);
        assertThat(most * 64L * 3 * 10).as("pixels in a second").isBetween(990_000L, 1_000_000L);
        var patient = judged(3, 3, 0, 600_000);
        assertThat(patient.phases().examples(Law.FIRST, patient.recipe(), 3, 3))
                .isEqualTo(Law.FIRST.count(Parameter.TRUTH_EXAMPLES));
        var longest = judged(3, 3, 0, Parameter.LONGEST_PHASE.most());
        Law fastest = Law.FIRST.with(Parameter.MEASURING_SPEED, Parameter.MEASURING_SPEED.most());
        assertThat(longest.phases().examples(fastest, longest.recipe(), 3, 3))
                .isEqualTo(Law.FIRST.count(Parameter.TRUTH_EXAMPLES));
    }
}
