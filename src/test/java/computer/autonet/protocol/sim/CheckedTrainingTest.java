package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.CheckedWorkshop.SLOTS;
import static computer.autonet.protocol.sim.CheckedWorkshop.STEPS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.QuantizedDelta;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.TaskTerms;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Honest workers in a project with checkers, with the real engines on virtual time. */
@Tag("integration")
class CheckedTrainingTest {
    @Test
    void work29SeatsFetchEachUpdateOnceAndReplayNothingWhileCheckersReplayEverything() {
        var workshop = new CheckedWorkshop(1, SLOTS);
        workshop.start();
        workshop.complete().assertChargedOnly();

        assertThat(workshop.troubles()).isEmpty();
        assertThat(COORDINATORS).map(workshop::steps).containsOnly(0);
        assertThat(COORDINATORS)
                .map(workshop::profit)
                .containsOnly(workshop.profit(4))
                .allMatch(pay -> pay > 0);
        for (RoundSummary round : workshop.state().summaries()) {
            assertThat(workshop.task(round).evidence().data()).as("traces").isEmpty();
            assertThat(workshop.task(round).result().accepted()).hasSize(SLOTS).allSatisfy(update -> {
                assertThat(workshop.lookups)
                        .as("three seats and the aggregator")
                        .containsEntry(update.ciphertext().hash(), 2 * 4);
                assertThat(workshop.events).contains(new WorkEvent.Checked(round.round(), update.solver(), true));
            });
        }
        workshop.assertLeavingReleasesEveryLock();
    }

    @ParameterizedTest
    @CsvSource({"true,0", "false,0", "false,2"})
    void work28ALocalRunTrainsNothingTwiceAndPublishesTheOuterOptimisersModels(boolean checkers, int samples) {
        var workshop = new CheckedWorkshop(2, SLOTS);
        workshop.runLocally(checkers);
        workshop.rounds = 3;
        workshop.samples = samples;

        workshop.start();
        workshop.complete().assertChargedOnly();

        assertThat(workshop.steps(1)).isEqualTo(3 * SLOTS * (STEPS + 2 * samples));
        Parameters base = Parameters.of(new SoftmaxTrainer().initial(Town.MODEL, 0));
        Parameters previous = base;
        for (RoundSummary round : workshop.state().summaries()) {
            Parameters start = OuterMomentum.start(base, previous, 600_000);
            TaskTerms terms = workshop.task(round).evidence().terms();
            previous = base;
            base = new FedAvg()
                    .aggregate(start, terms.solvers(), solver -> quantizedUpdate(workshop, terms, solver, start));
            assertThat(round.model()).contains(base.id());
        }
    }

    private static Parameters quantizedUpdate(
            CheckedWorkshop workshop, TaskTerms terms, Identity solver, Parameters start) {
        TrainingPlan plan = TrainingPlan.of(terms.recipe())
                .withSeed(
                        terms.assignment().orElseThrow().seedOf(terms.solvers().indexOf(solver)));
        Examples shard = workshop.shards.get(workshop.data().shards().indexOf(terms.shardOf(solver)));
        float[] trained = new SoftmaxTrainer()
                .train(plan, start.toArray(), shard)
                .toCompletableFuture()
                .join()
                .parameters();
        return QuantizedDelta.between(start, Parameters.of(trained)).applyTo(start);
    }

    @Test
    void work30ACheckOfEncryptedDataRunsBesideTheNextRoundAndSurvivesARestart() {
        var workshop = new CheckedWorkshop(3, SLOTS);
        workshop.rounds = 2;
        workshop.members = workshop.workers;
        workshop.members.forEach(workshop::registerEncryptionKey);
        workshop.start().until(() -> workshop.told(1, WorkEvent.Committed.class).size() == 2);
        WorkEvent.Checking begun = workshop.told(1, WorkEvent.Checking.class).get(0);
        assertThat(workshop.told(1, WorkEvent.Checked.class))
                .as("its own training came first")
                .isEmpty();

        workshop.machine(1).crash(500);
        workshop.complete().assertChargedOnly();

        assertThat(workshop.told(1, WorkEvent.Checked.class)).contains(new WorkEvent.Checked(1, begun.solver(), true));
    }

    @Test
    void work30ACoordinatorChecksALoneSolver() {
        var workshop = new CheckedWorkshop(4, 1);
        workshop.slots = 1;
        workshop.rounds = 1;
        workshop.start();
        workshop.complete().assertChargedOnly();

        assertThat(COORDINATORS)
                .flatMap(seat -> workshop.told(seat, WorkEvent.Checked.class))
                .contains(new WorkEvent.Checked(1, identity(1), true));
    }

    @Test
    void work31ASlowSolverAbandonsItsTrainingAnAbsentOneReturnsAndANewcomerJoins() {
        var workshop = new CheckedWorkshop(5, SLOTS);
        workshop.rounds = 6;
        workshop.segmentMillis.put(1, 3 * CheckedWorkshop.SEGMENT_MILLIS);
        workshop.start();
        workshop.untilRound(1);
        workshop.machine(2).crash(40_000);
        workshop.until(() -> !workshop.told(1, WorkEvent.Abandoned.class).isEmpty());
        assertThat(workshop.told(1, WorkEvent.Training.class)).allMatch(progress -> progress.step() < STEPS * 2 / 3);

        workshop.segmentMillis.clear();
        workshop.employ(CheckedWorkshop.NEWCOMER);
        workshop.complete().assertChargedOnly();

        assertThat(workshop.attempt(0).accepted()).hasSize(SLOTS - 2);
        assertThat(workshop.attempt(1).accepted()).doesNotContain(identity(2));
        assertThat(workshop.state().summaries())
                .flatMap(RoundSummary::accepted)
                .contains(identity(1), identity(2), identity(CheckedWorkshop.NEWCOMER));
        assertThat(workshop.troubles()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0", "2"})
    void work28AnAuditorReplaysFromTheExtrapolatedModel(int samples) {
        var workshop = new CheckedWorkshop(8, 2);
        workshop.runLocally(false);
        workshop.slots = 2;
        workshop.rounds = 2;
        workshop.samples = samples;
        workshop.start();
        ProcessId task = workshop.complete().attempt(1).task().orElseThrow();

        var auditor = new RoundAuditor(workshop.client(), new SoftmaxTrainer(Runnable::run), Workshop.key(0));
        ContestedWork update = ContestedWork.update(task, identity(1));
        assertThat(auditor.findFault(ContestedWork.average(task))).isEmpty();
        assertThat(auditor.findFault(update)).isEmpty();
        assertThat(auditor.examiner(Duration.ofHours(1))
                        .examine(workshop.project(), auditor.contest(update.atSegment(samples)))
                        .map(Examination::outcome))
                .contains(ChallengeOutcome.STANDS);
    }

    @Test
    void work30EquallyFastSolversAreNeverLateHoweverTrainingsAndChecksAreShared() {
        var workshop = new CheckedWorkshop(1, 11);
        workshop.rounds = 5;
        workshop.start();
        workshop.complete().assertChargedOnly();

        assertThat(workshop.events)
                .filteredOn(WorkEvent.Abandoned.class::isInstance)
                .isEmpty();
    }

    @Test
    void owned13WorkersServeTwoProjectsSideBySideFromOneCopyOfTheData() {
        var workshop = new CheckedWorkshop(10, 4);
        workshop.slots = 2;
        workshop.rounds = 1;
        ProcessId shorter = workshop.start().project();
        workshop.rounds = 4;
        workshop.start()
                .until(() -> workshop.world
                                .read(shorter, ProjectState.Founded.class)
                                .orElseThrow()
                                .stage()
                        instanceof Stage.Complete);
        assertThat(workshop.state().countedRounds()).isBetween(1, 3);

        workshop.withhold();
        workshop.pass(1_000);
        assertThat(workshop.machine(1).folder.files)
                .containsKey("blob-" + workshop.data().validation().hash());
        workshop.complete().assertChargedOnly();
        workshop.pass(5_000);

        assertThat(workshop.machine(1).folder.files)
                .doesNotContainKey("blob-" + workshop.data().validation().hash());
        assertThat(workshop.troubles()).isEmpty();
    }

    @Test
    void owned10CheckersConfirmATrueDivergence() {
        var workshop = new CheckedWorkshop(6, SLOTS);
        workshop.rounds = 1;
        workshop.workers.forEach(person -> workshop.machine(person).trainer().diverges = true);
        workshop.start();
        workshop.complete().assertChargedOnly();

        assertThat(workshop.attempt(0).report().orElseThrow().diverged()).hasSize(SLOTS);
        assertThat(workshop.state().settledModel())
                .contains(workshop.state().terms().initialModel());
    }

    @Test
    void work30LostMessagesAndCrashingHostsConvictNobody() {
        var workshop = new CheckedWorkshop(7, SLOTS + 2, World.Faults.MANY);
        workshop.rounds = 2;
        workshop.start();
        workshop.complete();

        assertThat(workshop.rulings()).isEmpty();
        workshop.assertLeavingReleasesEveryLock();
    }
}
