package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Proposal;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whole projects in which a model, an update, a truth or a data set is kept back or is too large: who pays for it. */
@Timeout(180)
class UnreadableBlobsTest {
    @Test
    void work09ANodeThatHasNoRoomToSendAnUpdateDoesNotMakeItUnreadable() {
        try (var town = new Town(1, 2, 3)) {
            Hash initial = town.state().terms().initialModel().hash();
            town.network.fullFor(blob -> !blob.equals(initial));
            town.staff(town.engine(), 2, 3);
            town.await(state -> town.event("coordinator", "Troubled", "FULL").isPresent());
            town.network.fullFor(blob -> false);
            town.finishes();
            assertThat(town.state().summaries())
                    .hasSize(1)
                    .allSatisfy(round -> assertThat(round.accepted()).hasSize(2));
        }
    }

    /** Attack: an owner keeps the initial model back, so that whoever is drawn can only be silent. */
    @Test
    void work21NobodyStakesForAModelThatItCannotFetch() {
        try (var town = new Town(1, 2, 3)) {
            Hash initial = town.state().terms().initialModel().hash();
            byte[] model = town.network.blob(initial);
            town.network.forget(initial);
            town.staff(town.engine(), 2, 3);
            town.await(state -> Stream.of(Role.values())
                    .allMatch(role ->
                            town.event(role.label(), "Troubled", "NO_SUCH_BLOB").isPresent()));
            town.network.runDue();
            assertThat(town.state().roster()).isEmpty();
            Town.get(town.client.putBlob(Town.key(0), model));
            town.finishes();
        }
    }

    /** Attack: a model that takes the memory of whoever wants to join. */
    @Test
    void work21AModelLargerThanItsTermsAskForIsNotFetchedAndNobodyStakes() {
        int parameters = 500_000;
        try (var town = new Town(1, 2, 3)) {
            ProcessId other = town.found(Parameters.of(new float[parameters]), 1, 2, 3, false, 1, 0);
            town.engine().solver(Town.key(3), other, Town.STAKE, Town.stripes(3, 400), Duties.OWED);
            town.await(state -> town.event("Troubled", "TOO_LARGE").isPresent());
            town.network.runDue();
            assertThat(town.network.sent()).isLessThan(parameters);
            assertThat(((ProjectState.Founded) town.network.state(other)).roster())
                    .isEmpty();
        }
    }

    @Test
    void work09ATruthThatNobodyCanFetchIsVotedUnreadable() {
        try (var town = new Town(1, 2, 3)) {
            town.listener = (who, role, event) -> {
                // Its proposer reveals it later, so that nobody can have fetched it.
                if (event instanceof WorkEvent.Proposed proposed && proposed.attempt() == 1) {
                    proposal(town.state().stage())
                            .truths()
                            .values()
                            .forEach(truth ->
                                    town.network.forget(truth.ciphertext().hash()));
                }
            };
            town.staff(town.engine(), 2, 3);
            town.finishes();
            assertThat(town.state().summaries().get(0).voided()).hasValue(VoidReason.NO_TRUTH);
            assertThat(town.state().models()).hasSize(1);
            assertThat(town.event("coordinator", "Unfetched", "NO_SUCH_BLOB")).isPresent();
        }
    }

    /** Attack: a node that is a member of the cluster answers nobody who asks for its solver's update. */
    @Test
    void work09AnUpdateThatANodeKeepsBackCostsItsSolverAlone() {
        try (var town = new Town(1, 3, 3)) {
            var folder = new Town.Folder();
            town.listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Committed
                        && who.equals(Town.key(8).identity())) {
                    ProcessId task = ((Stage.Running) town.state().stage()).task();
                    folder.files
                            .values()
                            .forEach(file -> town.network.keepBack(EncryptedUpdate.decode(task, file)
                                    .ciphertextId()
                                    .hash()));
                }
            };
            town.staff(town.engine(), 2, 0);
            town.solver(town.engine(folder), 8, Behaviour.HONEST);
            WorkEngine seats = town.engine();
            for (int i = 13; i < 16; i++) {
                town.coordinator(seats, i, Behaviour.HONEST);
            }
            town.finishes();
            RoundSummary round = town.state().summaries().get(0);
            assertThat(round.accepted())
                    .containsExactlyInAnyOrder(
                            Town.key(3).identity(), Town.key(4).identity());
            assertThat(round.silent()).containsExactly(Town.key(8).identity());
            town.chargedNobody(Role.COORDINATOR);
            town.chargedNobody(Role.PROPOSER);
        }
    }

    @Test
    void work09ATruthThatIsTooLargeIsNotFetchedAndItsProposerPays() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            town.proposer(engine, 10, Behaviour.HUGE);
            town.aggregator(engine, 2);
            for (int i = 0; i < 2; i++) {
                town.solver(engine, 3 + i, Behaviour.HONEST);
            }
            for (int i = 13; i < 16; i++) {
                town.coordinator(engine, i, Behaviour.HONEST);
            }
            town.run(state -> state.stage() instanceof Stage.Running);
            town.proposer(engine, 1, Behaviour.HONEST);
            town.finishes();
            assertThat(town.state().summaries().get(0).voided()).hasValue(VoidReason.NO_TRUTH);
            assertThat(town.member(Role.PROPOSER, 10).charged()).isGreaterThan(Amount.ZERO);
            assertThat(town.state().models()).hasSize(1);
            town.chargedNobody(Role.COORDINATOR);
        }
    }

    /** Attack: an update that takes the memory of whoever reads it. */
    @Test
    void work09AnUpdateLargerThanTheModelIsNotFetchedAndNobodyElsePays() {
        int parameters = 500_000;
        Duties bloating = new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new SolverDuty(context, data) {
                    @Override
                    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
                        return CompletableFuture.completedFuture(
                                new Trainer.Trained(new float[parameters], new Trace(List.of(task.hash()))));
                    }
                };
            }
        };
        try (var town = new Town(1, 3, 3)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            town.solver(engine, 10, bloating);
            town.finishes();
            assertThat(town.network.sent()).isLessThan(parameters);
            assertThat(town.state().summaries())
                    .singleElement()
                    .satisfies(round -> assertThat(round.accepted())
                            .containsExactlyInAnyOrder(
                                    Town.key(3).identity(), Town.key(4).identity()));
            town.chargedNobody(Role.COORDINATOR);
            town.chargedNobody(Role.AGGREGATOR);
        }
    }

    /** Attack: the same with the data that a committee is to train with again. */
    @Test
    void work09DataLargerThanAnySetIsNotFetchedAndNobodyElsePays() {
        int images = 4_000;
        Examples large = GreyImages.of(64, 64, 2, 1, new byte[images], new byte[images * 64 * 64]);
        Duties bloating = new Duties() {
            @Override
            public Duty solver(ParticipantContext context, Examples data) {
                return new SolverDuty(context, data) {
                    @Override
                    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                        TaskState.Evidence evidence = state.seating().evidence();
                        return Duty.done(new SharedData(context)
                                .store(large, evidence, Optional.empty())
                                .thenCompose(share -> context.submit(task, new TaskCommand.ShareData(share))));
                    }
                };
            }
        };
        try (var town = new Town(1, 3, 3)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            town.solver(engine, 10, bloating);
            town.finishes();
            assertThat(town.network.sent()).isLessThan(GreyImages.size(GreyImages.most(4, 4), 4, 4));
            assertThat(town.member(Role.SOLVER, 10).charged()).isGreaterThan(Amount.ZERO);
            assertThat(town.member(Role.SOLVER, 10).earned()).isEqualTo(Amount.ZERO);
            town.chargedNobody(Role.COORDINATOR);
        }
    }

    /** What is drawn for, or worked on. */
    private static Proposal proposal(Stage stage) {
        if (stage instanceof Stage.Funding funding) {
            return funding.proposal();
        }
        if (stage instanceof Stage.Seeding seeding) {
            return seeding.proposal();
        }
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.proposal();
        }
        return ((Stage.Running) stage).proposal();
    }
}
