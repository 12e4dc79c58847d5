package computer.autonet.app.bench;

import computer.autonet.app.bench.sim.ProtocolCosts;
import computer.autonet.app.bench.sim.SimulatedMachine;
import computer.autonet.app.bench.sim.SimulatedNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs a job on virtual time with the real rules and engines, and the terms that {@code train} computes. The clock starts before the
 * upload. Every participant has its own machine, which starts with empty caches.
 */
final class SimulatedTraining {
    /** About a megabyte of text. */
    static final int TOKENS = 327_680;

    private static final int COORDINATORS = 3;
    private static final long REWARD_ATN = 10;
    private static final long PATIENCE_MILLIS = Duration.ofHours(12).toMillis();
    private static final SigningKey OWNER = key(0);

    private final SimulatedJob job;
    private final SimulatedNode node;
    private final SimulatedMachine owner;
    private final ImportedData data;
    private final Parameters initial;
    private final long startMillis;
    private final ProjectTimeline timeline;
    private final Map<Identity, SimulatedMachine> workers = new LinkedHashMap<>();
    private final List<ProcessId> projects = new ArrayList<>();
    private final Set<String> troubles = new LinkedHashSet<>();

    /** @param trials how many projects of this job it can staff */
    SimulatedTraining(SimulatedJob job, int trials, ProtocolCosts costs, long seed) {
        this.job = job;
        this.node = new SimulatedNode(seed, genesis(trials * roles().size(), seed), costs, this::observe);
        this.owner = new SimulatedMachine(node);
        this.data = job.costs().corpus(TOKENS / job.costs().window() / costs.blobScale(), job.solvers());
        this.initial = Parameters.of(
                Arrays.copyOf(job.proxy().initial(), job.costs().manifest().parameterCount() / costs.blobScale()));
        this.startMillis = node.nowMillis();
        this.timeline = new ProjectTimeline(node);
    }

    /** Uploads the job and starts one fully funded project. */
    static SimulatedTraining start(SimulatedJob job, ProtocolCosts costs, long seed) {
        var training = new SimulatedTraining(job, 1, costs, seed);
        training.launch(training.upload(), job.recipe().rounds());
        return training;
    }

    private static SigningKey key(int index) {
        return Ed25519Key.ofSeed(Hash.digest("autonet/bench/" + index).toArray());
    }

    private static Genesis genesis(int workers, long seed) {
        var funds = new TreeMap<Identity, Amount>();
        IntStream.rangeClosed(0, workers).forEach(index -> funds.put(key(index).identity(), Amount.ofTokens(100_000)));
        return new Genesis(
                "bench-" + seed,
                KnownVersions.latest(),
                1,
                funds,
                Tables.empty(),
                key(-1).identity(),
                List.of(OWNER.identity()));
    }

    private List<Role> roles() {
        List<Role> roles = new ArrayList<>(Collections.nCopies(job.solverMachines(), Role.SOLVER));
        roles.addAll(Collections.nCopies(COORDINATORS, Role.COORDINATOR));
        roles.add(Role.AGGREGATOR);
        return roles;
    }

    private void observe() {
        projects.stream().findFirst().map(this::state).ifPresent(timeline::observe);
    }

    ProjectTerms upload() {
        OwnerData uploaded = await(new DatasetUpload(owner.client(), OWNER, owner.executor())
                .upload(data.shards().size(), data.shards()::get, data.validation(), List.of()));
        await(CompletableFuture.runAsync(
                () -> {}, done -> owner.upload(job.costs().frozenBytes(), done)));
        await(owner.client().putBlob(OWNER, initial.encode()));
        return job.project(initial, data)
                .terms(uploaded, job.costs().timing(), reward(job.recipe().rounds()), node.genesis.law());
    }

    private static Amount reward(int rounds) {
        return Amount.ofTokens(REWARD_ATN * rounds);
    }

    /** Creates a project, and new workers for it. */
    void launch(ProjectTerms terms, int fundedRounds) {
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(OWNER.identity(), terms), reward(fundedRounds), Asset.ATN);
        ProcessId project = await(owner.client().submit(OWNER, node.account(OWNER.identity()), create))
                .created()
                .get(0);
        until(() -> node.read(project, ProjectState.Founded.class).isPresent());
        projects.add(project);
        List<BlobId> shards = data.shards().stream().map(EncodedExamples::id).toList();
        roles().forEach(role -> employ(project, role, shards));
    }

    private void employ(ProcessId project, Role role, List<BlobId> shards) {
        SigningKey key = key(workers.size() + 1);
        var machine = new SimulatedMachine(node);
        workers.put(key.identity(), machine);
        WorkEngine engine = machine.engine(
                new ProjectedTrainer(machine, job.costs(), job.proxy(), initial.count(), shards), (who, as, event) -> {
                    if (event instanceof WorkEvent.Troubled trouble) {
                        troubles.add(trouble.what());
                    } else if (event instanceof WorkEvent.Failed failed) {
                        troubles.add(failed.what());
                    }
                });
        var unused = switch (role) {
            case SOLVER -> engine.solver(key, project, Stake.USUAL, Duties.OWED);
            case COORDINATOR -> engine.coordinator(key, project, Stake.USUAL, Duties.OWED);
            default -> engine.aggregator(key, project, Stake.USUAL, Duties.OWED);
        };
    }

    /** Funds more rounds of a paused project. */
    void resume(ProcessId project, int rounds) {
        await(owner.client()
                .submit(
                        OWNER,
                        node.account(OWNER.identity()),
                        new AccountCommand.Transfer(project.hash(), reward(rounds))));
        await(owner.client().submit(OWNER, project, new ProjectCommand.Resume()));
    }

    void close(ProcessId project) {
        await(owner.client().submit(OWNER, project, new ProjectCommand.Close()));
    }

    /** Runs until every project is complete, which includes its last check, and downloads the first project's model. */
    Parameters finish() {
        projects.forEach(project -> until(() -> state(project).stage() instanceof Stage.Complete));
        return await(owner.client()
                .readBlob(
                        state(projects.get(0)).base(),
                        Parameters.size(initial.count()),
                        owner.executor(),
                        Parameters::decode));
    }

    void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (!node.step(startMillis + PATIENCE_MILLIS)) {
                throw new IllegalStateException("the simulated training is stuck after " + timeline.phaseSeconds()
                        + ": " + troubles.stream().limit(5).toList());
            }
        }
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture();
        until(result::isDone);
        return result.join();
    }

    List<ProcessId> projects() {
        return List.copyOf(projects);
    }

    ProjectState.Founded state(ProcessId project) {
        return node.read(project, ProjectState.Founded.class).orElseThrow();
    }

    /** For each project its solvers, its coordinators and its aggregator. */
    List<Identity> workers() {
        return List.copyOf(workers.keySet());
    }

    SimulatedMachine machine(Identity worker) {
        return Objects.requireNonNull(workers.get(worker));
    }

    /** That of the first project. */
    ProjectTimeline timeline() {
        return timeline;
    }

    /** The failures that engines have reported. */
    Set<String> troubles() {
        return troubles;
    }

    double seconds() {
        return (node.nowMillis() - startMillis) / 1e3;
    }

    /** The workers and the node. */
    int machines() {
        return workers.size() + 1;
    }

    double cpuSeconds() {
        return node.cpuSeconds()
                + owner.cpuSeconds()
                + workers.values().stream()
                        .mapToDouble(SimulatedMachine::cpuSeconds)
                        .sum();
    }
}
