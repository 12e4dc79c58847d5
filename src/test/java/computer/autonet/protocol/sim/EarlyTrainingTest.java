package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.HeadStart;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.ScalingState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real engines on virtual time, with 12 s of training and 6 s of validation per round. */
@Tag("faults")
@Tag("computing")
class EarlyTrainingTest {
    private static final int SLOTS = 3;
    private static final long VALIDATION_MILLIS = 6_000;

    /** Inverts the model in two slots of the second round; clipping would make a single one harmless. */
    private static final class Saboteur implements Duties {
        @Override
        public Duty solver(ParticipantContext participant) {
            return new SolverDuty(participant, Optional.empty()) {
                @Override
                protected byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
                    float[] sent = trained.parameters().clone();
                    if (terms.round() == 2 && terms.solvers().indexOf(context.me()) < 2) {
                        for (int i = 0; i < sent.length; i++) {
                            sent[i] *= -10;
                        }
                    }
                    return super.encode(terms, start, new Trainer.Trained(sent, trained.trace(), trained.losses()));
                }
            };
        }
    }

    private static CheckedWorkshop workshop(int rounds, boolean headStart) {
        var workshop = new CheckedWorkshop(1, 2 * SLOTS);
        workshop.slots = SLOTS;
        workshop.rounds = rounds;
        workshop.reproducible = true;
        workshop.validationMillis = VALIDATION_MILLIS;
        // The owner expects no training time, so only the elapsed time sets a quorum's deadline.
        workshop.scaling =
                Optional.of(new ScalingTerms(CheckedWorkshop.OPTIMIZATION, true, Optional.of(new Quorum(2_000, 0, 0)))
                        .withHeadStart(headStart));
        return workshop;
    }

    private static long roundMillis(CheckedWorkshop workshop, int round) {
        workshop.until(() -> workshop.state().round() == round);
        long start = workshop.world.nowMillis();
        workshop.until(() -> workshop.state().round() > round);
        return workshop.world.nowMillis() - start;
    }

    /** Runs until a solver has begun the second round's training, and returns that solver. */
    private static int awaitEarlySolver(CheckedWorkshop workshop) {
        workshop.untilTaskIs(TaskState.Sealing.class);
        workshop.pass(2_000);
        Identity first = workshop.state()
                .scaling()
                .flatMap(ScalingState::lineup)
                .orElseThrow()
                .solvers()
                .get(0);
        return person(workshop, first);
    }

    private static int person(CheckedWorkshop workshop, Identity solver) {
        return workshop.solvers.get(
                OwnerDataWorkshop.identities(workshop.solvers).indexOf(solver));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ahead05TheSameStepsGiveTheSameModelsWithoutWaitingForValidation(boolean confidential) {
        CheckedWorkshop waiting = workshop(3, false);
        CheckedWorkshop early = workshop(3, true);
        if (confidential) {
            early.members = early.workers;
            early.members.forEach(early::registerEncryptionKey);
            early.confidential = true;
        }
        waiting.start();
        early.start();

        assertThat(roundMillis(waiting, 3) - roundMillis(early, 3)).isGreaterThan(VALIDATION_MILLIS * 9 / 10);

        waiting.complete();
        early.complete().assertChargedOnly();
        // Steps would also count the replay of a slow checker's replacement, which depends on the draws.
        List<List<TrainingPlan>> begun = early.workers.stream()
                .map(person -> ((PacedTrainer) early.machine(person).trainer()).begun)
                .toList();
        assertThat(begun).allSatisfy(plans -> assertThat(plans).doesNotHaveDuplicates());
        assertThat(begun.stream().flatMap(List::stream).distinct()).hasSize(3 * SLOTS);
        assertThat(early.state().summaries())
                .map(RoundSummary::report)
                .isEqualTo(waiting.state().summaries().stream()
                        .map(RoundSummary::report)
                        .toList());
        if (!confidential) {
            assertThat(early.state().models()).isEqualTo(waiting.state().models());
        }
        assertThat(early.troubles()).isEmpty();
    }

    @Test
    void ahead05AfterARejectedAverageSolversStartAgainAndOnlyForgersAreCharged() {
        CheckedWorkshop workshop = workshop(3, true);
        workshop.scaling =
                Optional.of(new ScalingTerms(CheckedWorkshop.OPTIMIZATION, true, Optional.empty()).withHeadStart(true));
        workshop.solvers.forEach(person -> workshop.duties.put(person, new Saboteur()));
        workshop.solverStake = least -> least;
        workshop.start();

        List<Identity> forgers = workshop.complete()
                .task(workshop.attempt(1))
                .evidence()
                .terms()
                .solvers()
                .subList(0, 2);
        workshop.assertChargedOnly(forgers.stream()
                .map(forger -> person(workshop, forger))
                .sorted()
                .toArray(Integer[]::new));

        assertThat(workshop.attempt(1).unaveraged()).containsExactlyInAnyOrderElementsOf(forgers);
        assertThat(workshop.state().nonFinal().withdrawn()).isNotEmpty();
        assertThat(workshop.state().summaries())
                .allMatch(round -> round.accepted().size() == SLOTS);
    }

    @Test
    void ahead04ASolverThatLosesItsHeadStartInARestartIsNotLate() {
        CheckedWorkshop workshop = workshop(2, true);
        workshop.start();
        int solver = awaitEarlySolver(workshop);
        workshop.until(() -> workshop.state().round() == 2);
        workshop.machine(solver).crash(100);

        workshop.complete().assertChargedOnly();

        assertThat(workshop.attempt(1).accepted()).contains(OwnerDataWorkshop.identity(solver));
    }

    @Test
    void ahead06AnotherJobOfTheTrainerWaitsForAtMostASegment() {
        CheckedWorkshop workshop = workshop(2, true);
        Map<Identity, Trainer> trainers = new HashMap<>();
        workshop.solvers.forEach(person -> workshop.duties.put(person, new Duties() {
            @Override
            public Duty solver(ParticipantContext context) {
                trainers.put(context.me(), context.trainer());
                return Duties.super.solver(context);
            }
        }));
        workshop.start();
        Identity solver = OwnerDataWorkshop.identity(awaitEarlySolver(workshop));
        long asked = workshop.world.nowMillis();

        workshop.await(Tables.at(trainers, solver).warmUp(workshop.model));

        assertThat(workshop.world.nowMillis() - asked).isBetween(1L, CheckedWorkshop.SEGMENT_MILLIS);
        assertThat(workshop.complete().attempt(1).accepted()).contains(solver);
    }

    @Test
    void ahead06SolversThatShareATrainerWithTheSeatsComputeNothingTwice() {
        CheckedWorkshop workshop = workshop(2, true);
        workshop.runLocally(true);
        workshop.segmentMillis.clear();
        workshop.scaling = workshop.scaling.map(terms -> terms.withHeadStart(true));
        workshop.start();

        assertThat(workshop.complete().steps(1)).isEqualTo(2 * SLOTS * CheckedWorkshop.STEPS);
    }

    @Test
    void ahead05AProjectThatRunsOutOfFundsStopsTheEarlyTraining() {
        CheckedWorkshop workshop = workshop(2, true);
        workshop.funded = Optional.of(workshop.reward);
        workshop.start();
        Identity solver = OwnerDataWorkshop.identity(awaitEarlySolver(workshop));
        HeadStart start =
                HeadStart.of(workshop.project(), workshop.state(), solver).orElseThrow();

        workshop.until(() -> workshop.state().stage() instanceof Stage.Paused);

        assertThat(start.prospect(workshop.state(), workshop.state().base())).isEqualTo(HeadStart.Prospect.OBSOLETE);
        workshop.until(() -> workshop.state().settledRound() == 1);
        workshop.assertChargedOnly();
    }
}
