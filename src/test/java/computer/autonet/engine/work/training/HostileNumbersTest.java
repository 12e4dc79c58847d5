package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskTerms;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Solvers and owners whose bytes are well-formed, and whose numbers no training has. */
@Timeout(180)
class HostileNumbersTest {
    private static final class ShowsNoNumbers extends SolverDuty {
        ShowsNoNumbers(ParticipantContext context, Examples data) {
            super(context, data);
        }

        @Override
        protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
            return CompletableFuture.completedFuture(
                    new Trainer.Trained(base.toArray(), new Trace(List.of(task.hash()))));
        }

        @Override
        protected CompletionStage<TrainingPoint> advance(TaskTerms terms, TrainingPoint from) {
            float[] parameters = from.parameters().clone();
            parameters[0] = Float.NaN;
            return CompletableFuture.completedFuture(new TrainingPoint(
                    from.step() + terms.recipe().segmentSteps(), parameters, from.first(), from.second()));
        }
    }

    /** Attack: every seat fails at reading what is shown, and is charged for silence. */
    @Test
    void train12WhoShowsPointsThatAreNoNumbersIsSilentAndNobodyElsePays() {
        try (var town = new Town(1, 3, 3, false, 1, 2)) {
            WorkEngine engine = town.engine();
            town.staff(engine, 2, 3);
            town.solver(engine, 8, new Duties() {
                @Override
                public Duty solver(ParticipantContext context, Examples data) {
                    return new ShowsNoNumbers(context, data);
                }
            });
            town.finishes();
            assertThat(town.state().summaries())
                    .singleElement()
                    .satisfies(round -> assertThat(round.silent())
                            .containsExactly(Town.key(8).identity()));
            town.chargedNobody(Role.COORDINATOR);
        }
    }

    /** All samples repeat, as they do for whoever forged one segment to get such moments and was not found. */
    @Test
    void train12ARunWithHugeMomentsEarnsNothingAndCostsNothing() {
        try (var town = new Town(1, 2, 3, false, 1, 2)) {
            town.trainer.moment = 3e38f;
            town.staff(town.engine(), 2, 3);
            town.run(state -> !state.summaries().isEmpty());
            RoundSummary round = town.state().summaries().get(0);
            assertThat(round.accepted()).isEmpty();
            assertThat(round.rejected()).hasSize(2);
            assertThat(town.member(Role.SOLVER, 3).earned()).isEqualTo(Amount.ZERO);
            town.chargedNobody(Role.SOLVER);
            town.chargedNobody(Role.COORDINATOR);
        }
    }

    /** Attack: the only update is clipped by no other, and every training from the published model overflows. */
    @Test
    void work21AnUpdateThatNobodyCouldTrainFromIsRejected() {
        try (var town = new Town(1, 1, 3, true)) {
            WorkEngine engine = town.engine();
            town.staff(engine, 0, 3);
            town.solver(engine, 8, new Duties() {
                @Override
                public Duty solver(ParticipantContext context, Examples data) {
                    return new SolverDuty(context, data) {
                        @Override
                        protected CompletionStage<Trainer.Trained> train(
                                ProcessId task, TaskTerms terms, Parameters base) {
                            return super.train(task, terms, base)
                                    .thenApply(trained ->
                                            new Trainer.Trained(magnified(trained.parameters()), trained.trace()));
                        }
                    };
                }
            });
            town.run(state -> !state.summaries().isEmpty());
            assertThat(town.state().summaries().get(0).rejected())
                    .containsExactly(Town.key(8).identity());
        }
    }

    /** It still predicts the same classes. */
    private static float[] magnified(float[] trained) {
        float[] scaled = trained.clone();
        for (int i = 0; i < scaled.length; i++) {
            scaled[i] *= 1e5f;
        }
        return scaled;
    }

    private static void nobodyStakes(Town town, ProcessId project, String why) {
        town.engine().solver(Town.key(3), project, Town.STAKE, Town.stripes(3, 400), Duties.OWED);
        town.awaitEvent(why);
        town.network.runDue();
        assertThat(((ProjectState.Founded) town.network.state(project)).roster())
                .isEmpty();
    }

    /** Attack: every training overflows, so that all solvers are charged for silence, and the owner nothing. */
    @Test
    void work21NobodyStakesForAModelThatOverflows() {
        try (var town = new Town(1, 2, 3)) {
            float[] huge = town.trainer.initial(Town.MODEL, 0);
            Arrays.fill(huge, 3e38f);
            nobodyStakes(town, town.found(Parameters.of(huge), 1, 2, 3, false, 1, 0), "may overflow");
        }
    }

    /** Attack: the owner has the updates when they are revealed, and nobody can show in time that it trained. */
    @Test
    void work21NobodyStakesWhoWouldHaveToTrainAgainInLessTime() {
        try (var town = new Town(1, 2, 3)) {
            town.phases = new PhaseTimes(60_000, 60_000, 5_000, 60_000, 60_000, 60_000);
            var plan = new TrainingPlan(Town.MODEL, 7, 30_000, 64, 500_000, 1);
            Parameters model = Parameters.of(town.trainer.initial(Town.MODEL, 0));
            nobodyStakes(town, town.found(plan, model, 1, 2, 3, false, 1, 1), "replay its training");
        }
    }

    /** Attack: terms that the law lets pass and no real machine meets, so that solvers are charged for silence, and the owner nothing. */
    @Test
    void work25NoSolverStakesThatCannotTrainInHalfOfTheTimeToCommit() {
        try (var town = new Town(1, 2, 3)) {
            town.trainer.stepTime = Duration.ofMillis(501);
            nobodyStakes(town, town.project, "needs 30.06 seconds for the 60 steps of a round");
        }
    }

    /** It would be found too slow if it timed the recipe. */
    @Test
    void work25WhoCannotPayItsStakeTimesNothing() {
        try (var town = new Town(1, 2, 3)) {
            town.trainer.stepTime = Duration.ofMillis(501);
            town.engine().solver(Town.key(99), town.project, Town.STAKE, Town.stripes(3, 400), Duties.OWED);
            town.awaitEvent("INSUFFICIENT_FUNDS: balance 0 ATN, needed 2000 ATN; add 2000 ATN and retry");
            town.network.runDue();
            assertThat(town.events).noneMatch(event -> event.contains("steps of a round"));
        }
    }

    /** Attack: the same against seats, which repeat what all solvers of a round have trained. */
    @Test
    void work25NoCoordinatorStakesThatCannotRepeatAllSolversInHalfOfTheTimeToSeal() {
        try (var town = new Town(1, 2, 3)) {
            town.trainer.stepTime = Duration.ofMillis(251);
            town.staff(town.engine(), 2, 3);
            town.awaitEvent("needs 30.12 seconds for the 120 steps of a round");
            town.await(state -> state.roster().size() == 4);
            town.network.runDue();
            assertThat(town.state().roster().keySet()).noneMatch(member -> member.role() == Role.COORDINATOR);
        }
    }

    @Test
    void work25WhereDataIsPrivateSeatsRepeatNothingAndNeedNoSpeed() {
        try (var town = new Town(1, 2, 3, true, 1, 0)) {
            town.trainer.stepTime = Duration.ofMillis(500);
            town.staff(town.engine(), 2, 3);
            town.finishes();
        }
    }

    /** Attack: solvers train, and cannot store what they have to show. */
    @Test
    void work21NobodyStakesWhereTheSamplesFitIntoNoBlob() {
        try (var town = new Town(1, 2, 3)) {
            var large = new ModelSpec(ModelSpec.Architecture.MLP, 64, 64, 256);
            var plan = new TrainingPlan(large, 7, 60, 64, 500_000, 1);
            ProcessId project = town.found(plan, Parameters.of(town.trainer.initial(large, 0)), 1, 2, 3, false, 1, 21);
            nobodyStakes(town, project, "and a blob at most");
        }
    }
}
