package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.EntryChain;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.Verification;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.testkit.VirtualValidators;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("faults")
class RoundProofsTest {
    private static VirtualValidators validators(Town town, int count) {
        return new VirtualValidators(
                town.network,
                IntStream.range(13, 13 + count).mapToObj(Town::key).toList());
    }

    private static WorkEngine verifying(Town town, VirtualValidators validators) {
        return town.engine(
                validators.client(town.network.gateway(), Verification.Listener.NONE), new Town.Folder(), town.trainer);
    }

    private static boolean isSharing(Town town) {
        return town.state().stage() instanceof Stage.Running running
                && town.network.state(running.task()) instanceof TaskState.Sharing;
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void work34SolversWaitForTheDrawOnlyIfItLeavesACoordinatorOutAndMissNoDeadline(int coordinators, boolean waits) {
        try (var town = new Town(2, 2, 3)) {
            VirtualValidators validators = validators(town, coordinators);
            WorkEngine engine = verifying(town, validators);
            IntStream.range(13, 13 + coordinators)
                    .forEach(person -> town.coordinator(engine, person, Behaviour.HONEST));
            town.run(state -> state.roster().size() == coordinators);
            validators.certify();
            town.staff(engine, 2, 0);
            town.run(state -> isSharing(town));
            var task = ((Stage.Running) town.state().stage()).task();
            validators.pause(true);

            town.network.elapse(30_000);

            assertThat(TaskState.evidenceOf((TaskState) town.network.state(task))
                            .orElseThrow()
                            .data())
                    .hasSize(waits ? 0 : 2);
            validators.pause(false);
            town.finishes();
            Stream.of(Role.values()).forEach(town::chargedNobody);
        }
    }

    @Test
    void work34NobodyStakesBeforeACheckpointShowsTheTerms() {
        try (var town = new Town(1, 2, 3)) {
            VirtualValidators validators = validators(town, 3);
            WorkEngine engine = verifying(town, validators);
            validators.pause(true);
            ProcessId project = town.found(Parameters.of(town.trainer.initial(Town.MODEL, 0)), 1, 2, 3, true, 1, 0);
            engine.aggregator(Town.key(2), project, Town.STAKE, Duties.OWED);

            town.network.elapse(30_000);
            assertThat(((ProjectState.Founded) town.network.state(project)).roster())
                    .isEmpty();

            validators.pause(false);
            town.network.elapse(30_000);
            assertThat(((ProjectState.Founded) town.network.state(project)).roster())
                    .hasSize(1);
            NetworkClient client = validators.client(town.network.gateway(), Verification.Listener.NONE);
            assertThatThrownBy(() -> town.network.clock.await(ProvedFacts.confirmTerms(client, project, town.state())
                            .toCompletableFuture()))
                    .hasMessageContaining("GATEWAY_LIED");
        }
    }

    @Test
    void work34APrivateSolverCommitsOnlyOnceItsBaseModelIsCertified() {
        try (var town = new Town(2, 2, 3, true)) {
            VirtualValidators validators = validators(town, 3);
            town.staff(verifying(town, validators), 2, 3);
            town.run(state -> state.models().size() == 1);
            validators.pause(true);
            town.run(state -> state.stage() instanceof Stage.Running);
            var task = ((Stage.Running) town.state().stage()).task();

            town.network.elapse(30_000);

            assertThat(((TaskState.Committing) town.network.state(task)).commitments())
                    .isEmpty();
            validators.pause(false);
            town.finishes();
            town.chargedNobody(Role.SOLVER);
        }
    }

    @Test
    void work34ASolverWarnsOfPhasesThatLeaveLittleTimeForAProof() {
        try (var town = new Town(1, 2, 3)) {
            town.phases = PhaseTimes.each(59_000);
            ProcessId project = town.found(Parameters.of(town.trainer.initial(Town.MODEL, 0)), 1, 2, 3, false, 1, 0);
            verifying(town, validators(town, 3))
                    .solver(Town.key(3), project, Town.STAKE, Town.stripes(3, 400), Duties.OWED);

            town.network.elapse(30_000);

            assertThat(town.events).anyMatch(event -> event.contains("PHASE_TOO_SHORT"));
            assertThat(((ProjectState.Founded) town.network.state(project)).roster())
                    .isNotEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"5000, false", "30000, false", "30000, true"})
    void work34LateCheckpointsCostASolverNothingInShortPhases(long phaseMillis, boolean privateData) {
        try (var town = new Town(2, 2, 3)) {
            town.phases = PhaseTimes.each(phaseMillis);
            town.project = town.found(Parameters.of(town.trainer.initial(Town.MODEL, 0)), 2, 2, 3, privateData, 1, 0);
            VirtualValidators validators = validators(town, 4);
            WorkEngine engine = verifying(town, validators);
            IntStream.range(13, 17).forEach(person -> town.coordinator(engine, person, Behaviour.HONEST));
            town.run(state -> state.roster().size() == 4);
            validators.certify();
            town.staff(engine, 2, 0);
            town.run(state -> state.stage() instanceof Stage.Running);
            validators.pause(true);

            town.network.elapse(90_000);

            town.chargedNobody(Role.SOLVER);
            assertThat(town.state().models()).hasSize(2);
        }
    }

    @Test
    void aForgedEntryBeforeACertifiedOneIsNotConfirmed() {
        try (var town = new Town(1, 2, 3)) {
            NetworkClient client = validators(town, 3).client(town.network.gateway(), Verification.Listener.NONE);
            List<SealedEntry> log = town.network.log(town.owned(Kind.ACCOUNT, 13));
            var honest = new EntryChain();
            log.forEach(honest::add);
            var forged = new EntryChain();
            forged.add(EntryCodec.seal(log.get(0).process(), log.get(0).draft(), Hash.digest("another")));
            log.stream().skip(1).forEach(forged::add);

            town.network.result(honest.confirm(client));
            assertThatThrownBy(
                            () -> forged.confirm(client).toCompletableFuture().join())
                    .hasMessageContaining("GATEWAY_LIED");
        }
    }
}
