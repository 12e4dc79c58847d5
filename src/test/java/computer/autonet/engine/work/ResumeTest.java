package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.audit.Backup;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.protocol.task.Vote;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Participants that are killed between any two steps, and go on when they are started again. */
@Timeout(180)
class ResumeTest {
    private static final Duties NEVER_OPENS = new Duties() {
        @Override
        public Duty coordinator(ParticipantContext context) {
            return new CoordinatorDuty(context) {
                @Override
                protected CompletionStage<Void> open(ProcessId task, TaskState.Opening state) {
                    return NOTHING;
                }
            };
        }
    };

    private static void all(Town town, WorkEngine engine) {
        town.proposer(engine, 1, Behaviour.HONEST);
        town.aggregator(engine, 2);
        town.solver(engine, 3, Behaviour.HONEST);
        town.solver(engine, 4, Behaviour.HONEST);
        for (int i = 13; i < 16; i++) {
            town.coordinator(engine, i, Behaviour.HONEST);
        }
    }

    /** Everybody is killed whenever anything was logged, and begins anew, with or without the work folder. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void work05Work06EverybodyMayBeKilledAfterEveryStep(boolean keepsFolder) {
        try (var town = new Town(1, 2, 3)) {
            var folder = new Town.Folder();
            int lives = 0;
            while (!(town.state().stage() instanceof Stage.Complete)) {
                assertThat(++lives).as(String.join("\n", town.events)).isLessThan(200);
                try (WorkEngine engine = town.engine(keepsFolder ? folder : new Town.Folder())) {
                    long before = town.network.entries();
                    town.network.onEntry(engine::close);
                    all(town, engine);
                    town.run(state -> town.network.entries() > before || state.stage() instanceof Stage.Complete);
                }
            }
            assertThat(lives).isGreaterThan(5);
            assertThat(town.state().summaries().get(0).voided()).isEmpty();
            assertThat(town.state().summaries()).hasSize(1);
            for (int person : List.of(3, 4)) {
                assertThat(town.member(Role.SOLVER, person).earned())
                        .as(() -> String.join("\n", town.events))
                        .isGreaterThan(Amount.ZERO);
                assertThat(town.member(Role.SOLVER, person).charged()).isEqualTo(Amount.ZERO);
            }
        }
    }

    /** After every act all machines and disks are lost, and what a backup has is left. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void audit11ARoundGoesOnFromABackupOfAnyMomentAndNobodyIsCharged(int samples, @TempDir Path backups) {
        try (var town = new Town(1, 2, 3, false, 1, samples)) {
            Set<Hash> uploaded = new HashSet<>();
            town.network.onUpload(uploaded::add);
            LogSource logs = GatewayLogSource.of(town.network.gateway());
            for (int life = 0; !(town.state().stage() instanceof Stage.Complete); life++) {
                assertThat(life).as(String.join("\n", town.events)).isLessThan(200);
                // Before all seven have joined, nobody stores anything.
                var wire = new OneAct(town.network, () -> town.state().roster().size() == 7);
                try (WorkEngine engine = town.engine(wire.gateway())) {
                    all(town, engine);
                    town.run(state -> wire.isCut() || state.stage() instanceof Stage.Complete);
                }
                Path backup = backups.resolve("backup-" + life);
                new Exporter(logs, line -> {}).write(backup);
                Set<Hash> lost = new HashSet<>(uploaded);
                Backup.open(backup).forEachBlob(kept -> lost.remove(Hash.digest(kept)));
                lost.forEach(town.network::forget);
            }
            assertThat(town.state().summaries()).hasSize(1);
            assertThat(town.state().roster().values())
                    .allSatisfy(member -> assertThat(member.charged()).isEqualTo(Amount.ZERO));
            assertThat(logs.blob(town.state().base())).isPresent();
        }
    }

    /** A way to the network that takes no act any more after the first one that counts. */
    private static final class OneAct implements InvocationHandler {
        private final VirtualNetwork network;
        private final BooleanSupplier counts;
        private boolean cut;

        OneAct(VirtualNetwork network, BooleanSupplier counts) {
            this.network = network;
            this.counts = counts;
        }

        GatewayApi gateway() {
            return (GatewayApi)
                    Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, this);
        }

        boolean isCut() {
            return cut;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws ReflectiveOperationException {
            return arguments[0] instanceof SubmitRequest act
                    ? submit(act)
                    : method.invoke(network.gateway(), arguments);
        }

        private CompletionStage<SubmitResponse> submit(SubmitRequest act) {
            if (cut) {
                return new CompletableFuture<>();
            }
            long before = network.entries();
            CompletionStage<SubmitResponse> answer = network.gateway().submit(act);
            cut = network.entries() > before && counts.getAsBoolean();
            return answer;
        }
    }

    private static Predicate<ProjectState.Founded> taskIs(Town town, Class<? extends TaskState> phase) {
        return state ->
                state.stage() instanceof Stage.Running running && phase.isInstance(town.network.state(running.task()));
    }

    @Test
    void work07WithItsFolderASolverRevealsWhatItCommittedToWithoutTrainingAgain() {
        try (var town = new Town(1, 2, 3)) {
            var folder = new Town.Folder();
            var first = town.engine(folder);
            town.solver(first, 3, Behaviour.HONEST);
            town.solver(first, 4, Behaviour.HONEST);
            var others = town.engine();
            town.aggregator(others, 2);
            for (int i = 13; i < 16; i++) {
                town.coordinator(others, i, Behaviour.HONEST);
            }
            // The proposer is away once it has proposed, so that commits close and nothing follows.
            var proposing = town.engine();
            town.listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Proposed) {
                    proposing.close();
                }
            };
            town.proposer(proposing, 1, Behaviour.HONEST);
            town.run(taskIs(town, TaskState.AwaitingTruth.class));
            first.close();
            town.listener = WorkListener.NONE;
            town.proposer(town.engine(), 1, Behaviour.HONEST);
            town.run(taskIs(town, TaskState.AwaitingSolutions.class));
            int trainings = town.trainer.trainings.get();
            var second = town.engine(folder);
            town.solver(second, 3, Behaviour.HONEST);
            town.solver(second, 4, Behaviour.HONEST);
            town.run();
            assertThat(town.state().models()).hasSize(1);
            assertThat(trainings).isEqualTo(2);
            assertThat(town.trainer.trainings.get())
                    .as("the machine of all seats repeats two trainings once, and nobody trains anew")
                    .isEqualTo(2 + 2);
        }
    }

    @Test
    void work07WithItsFolderASeatOpensWhatItSealedWithoutMeasuringAgain() {
        try (var town = new Town(1, 2, 3)) {
            var others = town.engine();
            town.proposer(others, 1, Behaviour.HONEST);
            town.aggregator(others, 2);
            town.solver(others, 3, Behaviour.HONEST);
            town.solver(others, 4, Behaviour.HONEST);
            town.coordinator(others, 13, Behaviour.HONEST);
            town.coordinator(others, 14, Behaviour.HONEST);
            var folder = new Town.Folder();
            var first = town.engine(folder);
            first.coordinator(Town.key(15), town.project, Town.STAKE, NEVER_OPENS);
            town.run(taskIs(town, TaskState.Opening.class));
            first.close();

            var machine = new SoftmaxTrainer();
            town.coordinator(town.engine(folder, machine), 15, Behaviour.HONEST);
            town.await(state -> state.stage() instanceof Stage.Complete);
            assertThat(town.member(Role.COORDINATOR, 15).earned()).isGreaterThan(Amount.ZERO);
            assertThat(machine.trainings).hasValue(0);
            assertThat(machine.measurements).hasValue(0);
        }
    }

    @Test
    void work07WithoutItsFolderASeatMeasuresAgainUntilItHasWhatItSealed() {
        try (var town = new Town(1, 2, 3)) {
            var others = town.engine();
            town.proposer(others, 1, Behaviour.HONEST);
            town.aggregator(others, 2);
            town.solver(others, 3, Behaviour.HONEST);
            town.solver(others, 4, Behaviour.HONEST);
            town.coordinator(others, 13, Behaviour.HONEST);
            town.coordinator(others, 14, Behaviour.HONEST);
            var first = town.engine();
            first.coordinator(Town.key(15), town.project, Town.STAKE, NEVER_OPENS);
            town.run(taskIs(town, TaskState.Opening.class));
            first.close();

            var measured = new AtomicInteger();
            Duties missesOnce = new Duties() {
                @Override
                public Duty coordinator(ParticipantContext context) {
                    return new CoordinatorDuty(context) {
                        @Override
                        protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence all) {
                            var noUpdates = new TaskState.Evidence(
                                    all.terms(),
                                    all.commitments(),
                                    all.truths(),
                                    Tables.empty(),
                                    all.keys(),
                                    Tables.empty(),
                                    all.beacon(),
                                    List.of(),
                                    List.of());
                            return super.vote(task, measured.incrementAndGet() == 1 ? noUpdates : all);
                        }
                    };
                }
            };
            town.engine().coordinator(Town.key(15), town.project, Town.STAKE, missesOnce);
            town.await(state -> state.stage() instanceof Stage.Complete);
            assertThat(town.event("differ from the committed vote")).isPresent();
            assertThat(town.member(Role.COORDINATOR, 15).earned()).isGreaterThan(Amount.ZERO);
        }
    }

    /** The data that a proposer draws from change while it is away: it keeps to what it had sealed. */
    @Test
    void work07WithItsFolderAProposerRevealsWhatItCommittedToAlthoughItsDataAreOthersNow() {
        try (var town = new Town(1, 2, 3)) {
            var folder = new Town.Folder();
            var first = town.engine(folder);
            town.proposer(first, 1, Behaviour.HONEST);
            var others = town.engine();
            town.aggregator(others, 2);
            town.solver(others, 3, Behaviour.HONEST);
            town.solver(others, 4, Behaviour.HONEST);
            for (int i = 13; i < 16; i++) {
                town.coordinator(others, i, Behaviour.HONEST);
            }
            town.run(state -> state.stage() instanceof Stage.Running);
            first.close();
            var second = town.engine(folder);
            second.proposer(
                    Town.key(1),
                    town.project,
                    Town.STAKE,
                    (round, attempt, revealed) -> Town.stripes(4_242, 64),
                    Behaviour.HONEST);
            town.run();
            assertThat(town.state().models()).hasSize(1);
            assertThat(town.member(Role.PROPOSER, 1).charged()).isEqualTo(Amount.ZERO);
        }
    }

    @Test
    void work07AnUpdateThatDoesNotOpenTheCommitmentIsNotRevealed() {
        try (var town = new Town(1, 2, 3)) {
            var first = town.engine();
            town.solver(first, 3, Behaviour.SILENT);
            town.solver(first, 4, Behaviour.SILENT);
            var others = town.engine();
            town.proposer(others, 1, Behaviour.HONEST);
            town.aggregator(others, 2);
            for (int i = 13; i < 16; i++) {
                town.coordinator(others, i, Behaviour.HONEST);
            }
            town.run(taskIs(town, TaskState.AwaitingSolutions.class));
            first.close();
            // Without its folder and with other data, it can only make another update.
            var second = town.engine();
            second.solver(Town.key(3), town.project, Town.STAKE, Town.stripes(777, 50), Behaviour.HONEST);
            town.run(state -> town.event("is not the one that was committed to").isPresent());
            assertThat(town.event(" Revealed[")).isEmpty();
            second.close();
            town.run(state -> !state.summaries().isEmpty());
            assertThat(town.state().summaries().get(0).voided()).hasValue(VoidReason.NO_SOLUTION);
        }
    }
}
