package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.engine.work.training.timing.SpeedCheck;
import computer.autonet.port.training.CpuReference;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-25: which roles stake in a project with checkers, by the time that their machines report for a training. */
class SpeedCheckTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);
    private final SoftmaxTrainer cpu = new SoftmaxTrainer(Runnable::run);
    private boolean hasDevice;
    private boolean deviceEnabled = true;
    private boolean deviceHasRoom = true;

    private final SoftmaxTrainer trainer = new SoftmaxTrainer(Runnable::run) {
        @Override
        public Optional<CpuReference> reference(ModelDefinition model) {
            return hasDevice
                    ? Optional.of(new CpuReference(
                            cpu, () -> deviceEnabled && deviceHasRoom, cause -> {}, () -> requireRoom()))
                    : Optional.empty();
        }
    };

    private void requireRoom() {
        if (!deviceHasRoom) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE, "the card is too small", "use another");
        }
    }

    private void start(long trainingSeconds, Optional<Quorum> quorum) {
        workshop.phases = new PhaseTimes(60_000, 485_000, 485_000, 3_600_000, 60_000, 60_000);
        workshop.scaling = Optional.of(new ScalingTerms(Optimization.PLAIN, true, quorum));
        report(trainingSeconds);
        for (Machine machine : workshop.machines) {
            machine.otherTrainer = Optional.of(trainer);
            machine.crash(0);
        }
        workshop.start().pass(5_000);
    }

    private void report(long trainingSeconds) {
        trainer.stepTime = Duration.ofSeconds(trainingSeconds).dividedBy(CheckedWorkshop.STEPS);
    }

    private List<Role> staked() {
        return workshop.state().roster().keySet().stream().map(MemberKey::role).toList();
    }

    @Test
    void aCoordinatorThatCouldVoteInTimeButNotCheckDoesNotStake() {
        start(400, Optional.empty());

        assertThat(staked()).containsOnly(Role.AGGREGATOR);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("gives to check an update"));
    }

    @Test
    void aMachineThatMeetsTheDeadlinesButNotTheQuorumDoesNotStake() {
        start(30, Optional.of(new Quorum(8_000, 800, 0)));

        assertThat(staked()).containsOnly(Role.AGGREGATOR);
        assertThat(workshop.troubles())
                .anyMatch(trouble -> trouble.contains("a quorum can end the time to commit after 8.8 seconds"));
    }

    @Test
    void aMachineThatWasBusyWhileItWasTimedIsTimedAgain() {
        start(120, Optional.of(new Quorum(8_000, 40_000, 0)));
        assertThat(staked()).containsOnly(Role.AGGREGATOR);

        report(40);
        workshop.pass(20_000);

        assertThat(staked()).contains(Role.SOLVER, Role.COORDINATOR);
    }

    @Test
    void aMachineThatWouldOnlyJustMissEveryQuorumDoesNotStake() {
        start(51, Optional.of(new Quorum(8_000, 40_000, 0)));

        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("examples/s (train --worker-speed)"));
        assertThat(staked()).containsOnly(Role.AGGREGATOR);
    }

    @Test
    void theThirdRefusalStandsForFiveMinutes() {
        start(120, Optional.of(new Quorum(8_000, 40_000, 0)));
        workshop.pass(60_000);

        report(40);
        workshop.pass(240_000);
        assertThat(staked()).containsOnly(Role.AGGREGATOR);

        workshop.pass(60_000);
        assertThat(staked()).contains(Role.SOLVER, Role.COORDINATOR);
    }

    @Test
    void anOldTimingOfTheSameMachineAdmitsNobody() {
        workshop.workers = List.of(1);
        start(1, Optional.empty());
        workshop.pass(SpeedCheck.TIMING_LIFETIME.toMillis());

        report(400);
        workshop.employ(1 + workshop.machines.size());
        workshop.pass(20_000);

        assertThat(staked()).containsOnly(Role.SOLVER);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("gives to check an update"));
    }

    @ParameterizedTest
    @CsvSource({"false, true, true, true", "true, true, true, false", "false, false, false, false"})
    void device05ARoleIsTimedOnTheProcessorThatDoesItsWork(
            boolean solverData, boolean enabled, boolean solves, boolean coordinates) {
        hasDevice = true;
        deviceEnabled = enabled;
        cpu.stepTime = Duration.ofHours(1);
        workshop.solverData = solverData;

        start(1, Optional.empty());

        assertThat(staked().contains(Role.SOLVER)).isEqualTo(solves);
        assertThat(staked().contains(Role.COORDINATOR)).isEqualTo(coordinates);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void device01ASmallCardRefusesOnlyTheRolesThatWouldUseIt(boolean solverData) {
        hasDevice = true;
        deviceHasRoom = false;
        workshop.solverData = solverData;

        start(1, Optional.empty());

        assertThat(staked()).contains(Role.AGGREGATOR).doesNotContain(Role.SOLVER);
        assertThat(staked().contains(Role.COORDINATOR)).isEqualTo(solverData);
    }

    @Test
    void device01AStakedWorkerThatRestartsOnASmallCardIsNotRefused() {
        workshop.workers = List.of(1, 2, 4, 5, 7);
        start(1, Optional.empty());
        hasDevice = true;
        deviceHasRoom = false;
        workshop.machine(3).otherTrainer = Optional.of(cpu);
        workshop.machines.forEach(machine -> machine.crash(0));
        workshop.pass(1_000);

        List.of(3, 6).forEach(workshop::employ);
        workshop.finish().assertChargedOnly();

        assertThat(workshop.attempt(0).accepted()).hasSize(3);
    }

    @Test
    void aJurorCountsTheRealLengthOfTheTextsThatItWouldReplay() {
        TinyEncoder.install(workshop);
        workshop.shards.replaceAll(shard -> TinyEncoder.texts(TinyEncoder.MAX_LENGTH));
        workshop.phases = PhaseTimes.each(Duration.ofHours(6).toMillis());
        workshop.start().finish();
        var auditor = new RoundAuditor(
                workshop.client(), workshop.machine(1).otherTrainer.orElseThrow(), Workshop.key(8));
        var challenge = auditor.contest(ContestedWork.update(
                workshop.attempt(0).task().orElseThrow(),
                workshop.attempt(0).accepted().get(0)));
        Duration twiceTheTimedSteps = Duration.ofSeconds(2L * CheckedWorkshop.STEPS);

        assertThat(auditor.examiner(twiceTheTimedSteps)
                        .examine(workshop.project(), challenge)
                        .orElseThrow()
                        .reason())
                .contains("too long for this court");
    }
}
