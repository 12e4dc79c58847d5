package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.VALIDATION;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Bytes;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.replay.IndependentReplay;
import computer.autonet.engine.work.training.replay.RevealedWork;
import computer.autonet.engine.work.training.replay.TaskHistory;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Honest participants train on an owner's data. */
class OwnerDataTrainingTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void owned07Owned08RoundsPayInFullAndRecordTheMetricOfThePublishedModel(int samples) {
        workshop.samples = samples;
        workshop.rounds = 2;
        workshop.start().finish().assertChargedOnly();

        float[] model = Parameters.decode(workshop.await(
                        workshop.client().getBlob(workshop.state().base())))
                .toArray();
        Trainer.Measured measured =
                workshop.await(new SoftmaxTrainer(Runnable::run).measure(Town.MODEL, model, VALIDATION));
        assertThat(measured.accuracy()).isGreaterThan(0.95);
        assertThat(workshop.attempt(1).report())
                .contains(RoundReport.of("accuracy", measured.accuracy(), measured.loss(), List.of()));
        assertThat(SOLVERS).map(workshop::profit).containsOnly(14.0);
        assertThat(workshop.troubles()).isEmpty();
        workshop.pass(10_000);
        assertThat(workshop.machine(1).folder.files)
                .doesNotContainKey("blob-" + workshop.data().validation().hash());
    }

    @Test
    void owned04ReproducibleModelsDependNeitherOnTheNetworkNorOnCrashes() {
        var faulty = new OwnerDataWorkshop(2, World.Faults.MANY, 300);
        faulty.samples = 2;
        for (OwnerDataWorkshop each : List.of(workshop, faulty)) {
            each.reproducible = true;
            each.rounds = 2;
            each.start();
        }
        for (Class<? extends TaskState> phase :
                List.of(TaskState.Committing.class, TaskState.Sharing.class, TaskState.Opening.class)) {
            faulty.untilTaskIs(phase);
            faulty.machines.forEach(machine -> machine.crash(5_000));
        }

        assertThat(faulty.project()).isNotEqualTo(workshop.project());
        assertThat(faulty.finish().state().models())
                .hasSize(2)
                .isEqualTo(workshop.finish().state().models());
        faulty.assertChargedOnly();
    }

    @Test
    void owned15AHarmfulUpdateIsPaidAndNotAveraged() {
        workshop.rounds = 2;
        workshop.shards.addAll(List.of(
                Town.stripes(4, 60).mislabelled(),
                Town.stripes(5, 60),
                Town.stripes(6, 60).mislabelled()));
        RoundSummary round = workshop.start().finish().attempt(1);

        assertThat(round.unaveraged()).hasSize(2);
        assertThat(round.report().orElseThrow().value()).isGreaterThan(0.9);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(14.0);
    }

    @Test
    void owned16WorkHaltsWithoutCheckpointsAndNobodyIsCharged() {
        var slow = new OwnerDataWorkshop(1, World.Faults.NONE, 8_000);
        slow.rounds = 100;
        slow.machines.forEach(machine -> machine.certifies = true);
        slow.start()
                .until(() -> ((CommitteeState)
                                slow.world.host(slow.world.committee()).domain())
                        .certification()
                        .last()
                        .isPresent());
        slow.machines.forEach(machine -> machine.certifies = false);
        slow.until(() -> slow.events.stream().anyMatch(WorkEvent.Halted.class::isInstance));
        slow.pass(60_000);
        int published = slow.state().models().size();
        slow.pass(60_000);
        assertThat(slow.state().stage()).isInstanceOf(Stage.Gathering.class);
        assertThat(slow.state().models()).hasSize(published);

        slow.machines.forEach(machine -> machine.certifies = true);
        slow.until(() -> slow.state().models().size() > published);
        slow.assertChargedOnly();
    }

    @Test
    void owned17Owned18OnlyMembersJoinAndReadEncryptedData() {
        int outsider = OUTSIDERS.get(0);
        workshop.members = WORKERS;
        workshop.samples = 2;
        assertThatThrownBy(workshop::start).hasMessageContaining("KEY_MISSING");
        assertThat(workshop.blobs).isEmpty();
        WORKERS.forEach(workshop::registerEncryptionKey);
        workshop.registerEncryptionKey(outsider);
        workshop.start().employ(outsider);
        workshop.finish().assertChargedOnly();

        assertThat(workshop.attempt(0).accepted()).hasSize(3);
        assertThat(workshop.state().roster()).hasSize(WORKERS.size());
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("is not one of them"));
        for (Examples secret : List.of(workshop.shards.get(0), VALIDATION)) {
            String excerpt = Bytes.of(secret.toBytes()).toHex().substring(400, 464);
            assertThat(workshop.blobs.values())
                    .noneMatch(blob -> Bytes.of(blob).toHex().contains(excerpt));
        }
        assertThat(repeats(1, Optional.of(Workshop.key(4)))).isTrue();
        assertThatThrownBy(() -> repeats(1, Optional.of(Workshop.key(outsider))))
                .hasMessageContaining("DATA_ENCRYPTED");
        assertThatThrownBy(() -> repeats(1, Optional.empty())).hasMessageContaining("DATA_ENCRYPTED");
    }

    @Test
    void owned18AnybodyRepeatsATrainingOnPublishedData() {
        workshop.duties.put(2, ShardCheat.FORGED_SEGMENT);
        workshop.start().finish();

        assertThat(repeats(1, Optional.empty())).isTrue();
        assertThat(repeats(2, Optional.empty())).isFalse();
        workshop.withhold();
        assertThatThrownBy(() -> repeats(1, Optional.empty())).hasMessageContaining("NO_DATA");
    }

    private boolean repeats(int solver, Optional<SigningKey> member) {
        RevealedWork work = workshop.await(TaskHistory.read(
                        workshop.client(), workshop.attempt(0).task().orElseThrow()))
                .workOf(identity(solver));
        IndependentReplay.Result result = workshop.await(
                new IndependentReplay(workshop.client(), new SoftmaxTrainer(Runnable::run), Runnable::run)
                        .onOwnerData(work, member, Trainer.Watcher.NONE));
        assertThat(result.agreesWith(work)).contains(true);
        return result.repeats();
    }
}
