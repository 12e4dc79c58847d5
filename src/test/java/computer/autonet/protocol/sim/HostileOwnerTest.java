package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.ATTEMPTS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OWNER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An owner whose data is missing, malformed or makes training diverge. */
class HostileOwnerTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1);

    private void assertNobodyWorks(String reason) {
        workshop.pass(30_000);
        assertThat(workshop.state().roster().keySet())
                .extracting(MemberKey::role)
                .isSubsetOf(Role.AGGREGATOR);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains(reason));
    }

    @Test
    void owned13NobodyStakesUntilEveryShardIsThere() {
        workshop.shards.add(Town.stripes(4, 60));
        Examples last = workshop.shards.get(3);
        workshop.start().blobs.remove(last.id().hash());
        assertNobodyWorks("is missing");

        workshop.blobs.put(last.id().hash(), last.toBytes());
        assertThat(workshop.finish().state().models()).hasSize(1);
    }

    @Test
    void owned13NobodyStakesIfAShardDoesNotFitTheModel() {
        workshop.shards.add(GreyImages.of(5, 5, 4, 255, new byte[1], new byte[25]));
        workshop.start();
        assertNobodyWorks("does not fit the model");
    }

    @ParameterizedTest
    @ValueSource(classes = {TaskState.Committing.class, TaskState.Seating.class})
    void owned13WithholdingBeforeOrAfterTheRevealChangesNothing(Class<? extends TaskState> phase) {
        workshop.start().untilTaskIs(phase);
        workshop.withhold();
        workshop.machines.forEach(machine -> machine.crash(1_000));
        workshop.finish().assertChargedOnly();

        assertThat(workshop.state().models()).hasSize(1);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(7.0);
    }

    @ParameterizedTest
    @CsvSource({"false,0", "true,0", "true,2"})
    void owned09IfAllCopiesAreLostTheOwnerPaysForWhatWasRevealedAndTheProjectPauses(boolean revealed, int samples) {
        workshop.samples = samples;
        workshop.start().untilTaskIs(revealed ? TaskState.Seating.class : TaskState.Committing.class);
        Map<Hash, byte[]> uploaded = new HashMap<>(workshop.blobs);
        workshop.withhold();
        workshop.loseCopies();
        workshop.finish().assertChargedOnly();

        assertThat(workshop.state().summaries())
                .hasSize(ATTEMPTS)
                .allMatch(round -> round.voided().equals(Optional.of(VoidReason.NO_DATA)));
        assertThat(workshop.events)
                .filteredOn(WorkEvent.Committed.class::isInstance)
                .hasSize(revealed ? 3 : 0);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(revealed ? 7.0 : 0.0);

        workshop.blobs.putAll(uploaded);
        workshop.await(workshop.client().submit(Workshop.key(OWNER), workshop.project(), new ProjectCommand.Resume()));
        assertThat(workshop.finish().state().models()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void owned10ADivergenceThatReplaysIsPaidAndRepeatedOnesPauseTheProject(int samples) {
        workshop.samples = samples;
        workshop.rounds = 5;
        workshop.machines.forEach(machine -> machine.trainer().diverges = true);
        workshop.start().finish().assertChargedOnly();

        assertThat(workshop.state().stage()).isInstanceOf(Stage.Paused.class);
        assertThat(workshop.state().models())
                .hasSize(ATTEMPTS)
                .containsOnly(workshop.state().terms().initialModel());
        assertThat(SOLVERS).map(workshop::profit).containsOnly(14.0);
    }

    @Test
    void owned13NobodyStakesWithoutRoomForTheData() {
        workshop.machines.forEach(machine -> machine.folder.freeBytes = 1 << 20);
        workshop.start();
        assertNobodyWorks("less than 1 GiB free");
        assertThat(workshop.machines).allMatch(machine -> machine.folder.files.isEmpty());

        workshop.machines.forEach(machine -> machine.folder.freeBytes = Long.MAX_VALUE);
        assertThat(workshop.finish().state().models()).hasSize(1);
    }

    @Test
    void owned13NoCoordinatorStakesIfTheValidationShardIsTooLargeForTheDeadlines() {
        workshop.phases = PhaseTimes.each(500);
        workshop.validation = Town.stripes(4, 60_000);
        workshop.start().pass(30_000);

        assertThat(workshop.state().roster().keySet()).noneMatch(member -> member.role() == Role.COORDINATOR);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("more than half of the 500 ms"));
    }

    @Test
    void owned20NoSolverStakesWithoutTimeToShowItsRun() {
        workshop.samples = 2;
        workshop.phases = new PhaseTimes(60_000, 60_000, 1_000, 60_000, 60_000, 60_000);
        workshop.start().pass(30_000);

        assertThat(workshop.state().roster().keySet()).noneMatch(member -> member.role() == Role.SOLVER);
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("1 second to show sampled segments"));
    }

    @Test
    void owned13NobodyStakesUntilTheFrozenWeightsAreThere() {
        TinyEncoder.install(workshop);
        Hash id = Collections.min(workshop.blobs.keySet());
        byte[] weights = Objects.requireNonNull(workshop.blobs.remove(id));
        workshop.start();
        assertNobodyWorks("is missing");

        workshop.blobs.put(id, weights);
        assertThat(workshop.finish().state().models()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"false,false,7", "true,false,7", "false,true,0", "true,true,7"})
    void owned09WithholdingFrozenWeightsGetsNoFreeUpdateAndCostsNoStake(
            boolean revealed, boolean copiesLost, double pay) {
        TinyEncoder.install(workshop);
        Set<Hash> frozen = Set.copyOf(workshop.blobs.keySet());
        workshop.samples = 2;
        workshop.start().untilTaskIs(revealed ? TaskState.Seating.class : TaskState.Committing.class);
        workshop.blobs.keySet().removeAll(frozen);
        if (copiesLost) {
            workshop.loseCopies();
        } else {
            workshop.machines.forEach(machine -> machine.crash(1_000));
        }
        workshop.finish().assertChargedOnly();

        assertThat(workshop.state().models()).hasSize(copiesLost ? 0 : 1);
        assertThat(SOLVERS).map(workshop::profit).containsOnly(pay);
    }

    @Test
    void owned13NobodyStakesIfTextsAreTooLongForTheDeadlines() {
        TinyEncoder.install(workshop);
        workshop.shards.add(TinyEncoder.texts(TinyEncoder.MAX_LENGTH));
        workshop.start();
        assertNobodyWorks("more than half of the 5 minutes");
    }
}
