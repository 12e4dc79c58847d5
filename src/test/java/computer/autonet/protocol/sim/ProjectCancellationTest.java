package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Collusion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PROJ-34: cancelling changes nobody's pay or penalty for the open attempt. */
class ProjectCancellationTest {
    private static void cancel(OwnerDataWorkshop workshop) {
        workshop.await(workshop.client()
                .submit(Workshop.key(OwnerDataWorkshop.OWNER), workshop.project(), new ProjectCommand.Close()));
    }

    private static OwnerDataWorkshop workshop(long seed, boolean checkers) {
        var workshop = new OwnerDataWorkshop(seed);
        workshop.rounds = 8;
        workshop.scaling = Optional.of(
                        new ScalingTerms(0, 0, false, true, Optional.empty(), Optional.empty(), 0, false))
                .filter(terms -> checkers);
        return workshop;
    }

    @Tag("faults")
    @Tag("computing")
    @ParameterizedTest
    @EnumSource
    void inEveryPhaseTheOpenRoundIsPaidAndTheRestReturns(EndingSimulation.Mode mode) {
        EndingSimulation.inEveryPhase(
                mode, 1, scene -> project -> scene.owner().accept(project, new ProjectCommand.Close()));
    }

    @Tag("faults")
    @Tag("computing")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void underCrashesAndLostMessagesNoAttemptFollowsAndEveryLockEnds(long seed) {
        OwnerDataWorkshop workshop = workshop(seed, seed % 2 == 0).start();
        workshop.untilTaskIs(TaskState.Committing.class);
        workshop.world.disturb(World.Faults.MANY);
        workshop.pass(workshop.world.random.nextLong(10_000));
        cancel(workshop);
        EndingSimulation.settle(workshop);

        assertThat(workshop.logged(workshop.project(), ProjectEvent.class).stream()
                        .dropWhile(event -> !(event instanceof ProjectEvent.CloseRequested)))
                .isNotEmpty()
                .noneMatch(ProjectEvent.RoundOpened.class::isInstance);
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aForgerWhoseOwnerCancelsIsStillConvicted(boolean checkers) {
        OwnerDataWorkshop workshop = workshop(1, checkers);
        workshop.duties.put(1, Behaviour.RANDOM);
        workshop.start().untilTaskIs(TaskState.Committing.class);
        cancel(workshop);
        EndingSimulation.settle(workshop);

        assertThat(workshop.state().summaries()).hasSize(1);
        assertThat(workshop.state().isWithdrawn(1)).isEqualTo(checkers);
        assertThat(workshop.profit(1)).isNegative();
        assertThat(workshop.profit(1) + workshop.profit(OwnerDataWorkshop.OWNER))
                .isNegative();
        assertThat(List.of(2, 3, 4, 5, 6, 7)).allMatch(person -> workshop.profit(person) > 0);
    }

    @Tag("integration")
    @Test
    void cancellingDoesNotShortenAChallengeWindow() {
        var court = new ChallengeCourt(1);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.rounds = 8;
        court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start();
        workshop.untilTaskIs(TaskState.Committing.class);
        cancel(workshop);
        court.expose(ChallengeCourt.CHALLENGER, court.update(1, 1));
        court.finish();
        EndingSimulation.settle(workshop);

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        assertThat(workshop.state().summaries()).hasSize(1);
        assertThat(workshop.profit(1)).isEqualTo(-100);
        assertThat(List.of(2, 3)).map(workshop::profit).containsOnly(7.0);
    }

    @Tag("integration")
    @Test
    void anOwnerThatSeesTheUpdatesAndThenHidesItsDataAndCancelsStillPaysForThem() {
        OwnerDataWorkshop workshop = workshop(1, false).start();
        workshop.untilTaskIs(TaskState.AwaitingSolutions.class);
        workshop.withhold();
        workshop.loseCopies();
        cancel(workshop);
        EndingSimulation.settle(workshop);

        assertThat(workshop.state().summaries())
                .singleElement()
                .satisfies(attempt -> assertThat(attempt.voided()).contains(VoidReason.NO_DATA));
        assertThat(OwnerDataWorkshop.SOLVERS).map(workshop::profit).containsOnly(7.0);
    }

    @Test
    void aCancellationRightAfterTheOrderWaitsForTheBudgetAndReturnsAllOfIt() {
        OwnerDataWorkshop workshop = workshop(1, false);
        workshop.workers = List.of();
        World world = workshop.start().world;
        ProcessId owner = world.account(OwnerDataWorkshop.identity(OwnerDataWorkshop.OWNER));
        world.host(owner).downUntilMillis = world.nowMillis() + 1_000;
        var session = new Session(
                workshop.client().gateway(),
                Shell.NOWHERE,
                Duration.ofMinutes(1),
                workshop.client().timer(),
                () -> {});

        assertThat(ProjectClosing.close(
                                session,
                                Workshop.key(OwnerDataWorkshop.OWNER),
                                workshop.project().toString())
                        .effect())
                .doesNotContain("close again");

        EndingSimulation.settle(workshop);
        assertThat(workshop.profit(OwnerDataWorkshop.OWNER)).isZero();
    }
}
