package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.RoundAuditor;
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

/** WORK-25: which roles stake in a project with checkers, by the time that their machines report for a training. */
class SpeedCheckTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);
    private final SoftmaxTrainer trainer = new SoftmaxTrainer();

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
        start(30, Optional.of(new Quorum(8_000, 800)));

        assertThat(staked()).containsOnly(Role.AGGREGATOR);
        assertThat(workshop.troubles())
                .anyMatch(trouble -> trouble.contains("a quorum can end the time to commit after 8.8 seconds"));
    }

    @Test
    void aMachineThatWasBusyWhileItWasTimedIsTimedAgain() {
        start(120, Optional.of(new Quorum(8_000, 40_000)));
        assertThat(staked()).containsOnly(Role.AGGREGATOR);

        report(40);
        workshop.pass(20_000);

        assertThat(staked()).contains(Role.SOLVER, Role.COORDINATOR);
    }

    @Test
    void theThirdRefusalIsFinal() {
        start(120, Optional.of(new Quorum(8_000, 40_000)));
        workshop.pass(60_000);

        report(40);
        workshop.pass(60_000);

        assertThat(staked()).containsOnly(Role.AGGREGATOR);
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
