package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.codec.KnownVersions;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.plan.TinyOrders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One owner and changing {@code --auto} workers, with the real rules and engines on virtual time. Protocol parameters have their defaults
 * and lock times are undivided. A worker gets one grant when it arrives, and afterwards only what it earns.
 */
final class AgingNetwork implements AutoCloseable {
    static final SigningKey OWNER = Ed25519Key.ofSeed(Hash.digest("aging/owner").toArray());

    /** A second guardian, which decides reports of the owner's projects. */
    static final SigningKey JUROR = Ed25519Key.ofSeed(Hash.digest("aging/juror").toArray());

    static final SigningKey REPORTER =
            Ed25519Key.ofSeed(Hash.digest("aging/reporter").toArray());

    /** A solver gets an invitation's default. Without reuse, none of these covers the stakes of two days. */
    private static final Map<Role, Long> GRANTS =
            Map.of(Role.SOLVER, 600L, Role.COORDINATOR, 3_000L, Role.AGGREGATOR, 2_500L);

    /** Enough to lose any one of them: a round needs two solvers, their checkers, three coordinators and an aggregator. */
    private static final Map<Role, Integer> STAFF = Map.of(Role.SOLVER, 4, Role.COORDINATOR, 4, Role.AGGREGATOR, 2);

    static final List<Role> ROLES = List.of(Role.COORDINATOR, Role.SOLVER, Role.AGGREGATOR);

    /** So that the usual staff is awake at every hour. */
    private static final List<Role> NIGHT_SHIFT = List.of(Role.COORDINATOR, Role.COORDINATOR, Role.SOLVER);

    private static final int MAX_VIOLATIONS = 20;

    final AgingLedger ledger;
    final Path folder;

    /** In the order of their arrival. */
    final List<WorkerMachine> workers = new ArrayList<>();

    /** Solvers with data of their own, which run only for a bounty. */
    final List<WorkerMachine> holders = new ArrayList<>();

    final SleepSchedule sleep = new SleepSchedule(this);

    private final List<WorkerMachine> everybody = new ArrayList<>();

    private final DispatchingTrainer trainer = DispatchingTrainer.withLazyPyTorch(1);
    private final NetworkClient terminal;

    /** Empty if no worker sells computation. */
    private final Optional<ProcessId> court;

    private Duration stall = Duration.ofHours(6);
    private int finished;
    private int reported;

    AgingNetwork(long seed, Path parent) throws IOException {
        this(seed, parent, false);
    }

    /** @param selling whether solvers also serve markets, and are jurors of the network's court */
    AgingNetwork(long seed, Path parent, boolean selling) throws IOException {
        SignatureScheme.hasten();
        folder = Files.createTempDirectory(parent, "network");
        var genesis = new Genesis(
                "aging-" + seed,
                KnownVersions.latest(),
                1,
                new TreeMap<>(Map.of(
                        OWNER.identity(), Amount.ofTokens(100_000_000), REPORTER.identity(), Amount.ofTokens(100))),
                Tables.empty(),
                new Identity(Hash.digest("aging/treasury")),
                List.of(OWNER.identity(), JUROR.identity()));
        ledger = new AgingLedger(seed, genesis, folder.resolve("journal"));
        court = NetworkCourt.of(genesis).filter(id -> selling);
        ledger.host(ledger.account(REPORTER.identity()));
        ledger.income.add(REPORTER.identity(), "reporter");
        ledger.income.add(JUROR.identity(), "juror");
        var clock = new AgingClock(ledger);
        terminal = new NetworkClient(new InstantGateway(ledger, clock).api(), Witness.NONE, clock);
        for (Role role : ROLES) {
            for (int i = 0; i < Tables.at(STAFF, role); i++) {
                invite(role).start();
            }
        }
    }

    /** Adds workers, and lets all but one of each role sleep from now on. The first validator stakes twice the minimum. */
    void beginNights() {
        NIGHT_SHIFT.forEach(role -> invite(role).start());
        SigningKey large = workers.get(0).key;
        ProcessId account = ledger.account(large.identity());
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            if (ledger.accountOf(large.identity()).keys(use).now().isEmpty()) {
                submit(large, account, AccountCommand.RegisterKey.derived(use, large, ledger.genesis.networkId(), 0));
            }
        }
        submit(
                large,
                account,
                CommitteeCommand.Enrol.stake(ledger.committee(), Amount.ofTokens(1_000), ledger.nowMillis()));
        // Work may have to wait for several mornings.
        stall = Duration.ofDays(3);
        ledger.nights = true;
        sleep.begin();
    }

    /** Funds a new worker, which is not started yet. */
    WorkerMachine invite(Role role) {
        return fund(role, workers, role.label());
    }

    void inviteHolder() {
        fund(Role.SOLVER, holders, "data holder");
    }

    /** Reads its blobs directly from the node. */
    Trainer trainer() {
        BlobSource blobs = blob -> CompletableFuture.completedFuture(
                Tables.at(ledger.blobs, blob.id().hash()));
        return trainer.withBlobs(blobs);
    }

    private WorkerMachine fund(Role role, List<WorkerMachine> group, String title) {
        var worker =
                new WorkerMachine(ledger, role, everybody.size(), trainer(), court.filter(id -> role == Role.SOLVER));
        Identity identity = worker.key.identity();
        group.add(worker);
        everybody.add(worker);
        ledger.audit.addWorker(identity);
        ledger.income.add(identity, title);
        submit(
                OWNER,
                ledger.account(OWNER.identity()),
                new AccountCommand.Transfer(identity.address(), Amount.ofTokens(Tables.at(GRANTS, role))));
        until("a grant", () -> !ledger.accountOf(identity).balance().isZero());
        return worker;
    }

    /** Stops a worker for good, and sends the commands that it prints for getting its stakes back. */
    void retire(WorkerMachine worker) {
        until(worker.name + " to finish its duties", worker.program().leave()::isDone);
        worker.stop();
        pass(Duration.ofSeconds(1));
        var member = new MemberKey(worker.role, worker.key.identity());
        for (Lock lock : ledger.accountOf(member.identity()).locks().values()) {
            ledger.read(lock.holder(), ProjectState.Founded.class)
                    .map(project -> project.roster().get(member))
                    .filter(standing -> !standing.leaving())
                    .ifPresent(standing -> submit(worker.key, lock.holder(), new ProjectCommand.Leave(worker.role)));
        }
        if (ledger.validators().members().containsKey(member.identity())) {
            submit(worker.key, ledger.committee(), new CommitteeCommand.Leave());
        }
        worker.court
                .filter(id -> ledger.read(id, CourtState.Founded.class)
                        .filter(state -> state.jurors().containsKey(member.identity()))
                        .isPresent())
                .ifPresent(id -> submit(worker.key, id, new CourtCommand.Resign()));
        workers.remove(worker);
        worker.replaceDisk();
    }

    void submit(SigningKey key, ProcessId target, Command command) {
        terminal.timer().await(terminal.submit(key, target, command).toCompletableFuture());
    }

    /** Withdraws every lock of an account, which fails unless all are free. */
    void withdrawAll(SigningKey key) {
        Identity identity = key.identity();
        ledger.accountOf(identity)
                .locks()
                .keySet()
                .forEach(lock -> submit(key, ledger.account(identity), new AccountCommand.Withdraw(lock)));
        assertThat(ledger.accountOf(identity).locks())
                .as("locks of %s", identity)
                .isEmpty();
    }

    ProcessId launch(int rounds) throws IOException {
        return TinyOrders.launch(
                TinyOrders.settings(folder, ledger.random.nextLong(), rounds), terminal, OWNER, trainer);
    }

    /** Runs until every open project has published and settled all its rounds, and has returned the rest of its budget. */
    void finishProjects() {
        for (ProcessId project : List.copyOf(ledger.openProjects)) {
            long start = ledger.nowMillis();
            ProjectState.Founded state = finish(project);
            if (ledger.nowMillis() - start > Duration.ofHours(1).toMillis()) {
                ledger.audit.count("projects that waited over an hour");
            }
            assertThat(state.countedRounds())
                    .as("rounds of %s", project)
                    .isEqualTo(state.terms().rounds());
            finished++;
        }
    }

    /** Runs until a project is complete, and has returned the rest of its budget. */
    ProjectState.Founded finish(ProcessId project) {
        until("the end of " + project, project, state -> state.stage() instanceof Stage.Complete);
        until(
                "the refund of " + project,
                () -> ledger.accountOf(new Identity(project.hash())).total().isZero());
        ledger.openProjects.remove(project);
        return project(project);
    }

    /** Runs until a new entry is certified. A job needs proofs, and too many validators may be asleep. */
    void awaitCheckpoints() {
        if (ledger.nights) {
            until("a quorum of validators", this::hasQuorum);
            submit(OWNER, ledger.account(OWNER.identity()), new AccountCommand.Accept(List.of()));
            settle();
        }
    }

    /** Whether the validators that are awake can make checkpoints and beacons. */
    private boolean hasQuorum() {
        CommitteeState validators = ledger.validators();
        List<Identity> awake = workers.stream()
                .filter(WorkerMachine::isAwake)
                .map(worker -> worker.key.identity())
                .filter(validators.electorate()::contains)
                .toList();
        return validators.isQuorum(awake)
                && 3 * awake.size() >= 2 * validators.electorate().size();
    }

    ProjectState.Founded project(ProcessId id) {
        return ledger.read(id, ProjectState.Founded.class).orElseThrow();
    }

    /** Runs until workers have left their projects and a checkpoint covers that. */
    void settle() {
        pass(Duration.ofMinutes(1));
        until("a checkpoint of all logs", ledger.audit::isSettled);
    }

    void pass(Duration time) {
        long end = ledger.nowMillis() + time.toMillis();
        while (step(end)) {
            reportViolations();
        }
        ledger.skip(Math.max(0, end - ledger.nowMillis()));
    }

    /** Runs the next event, bedtime or morning; false if none is due by {@code untilMillis}. */
    private boolean step(long untilMillis) {
        sleep.turn();
        long change = sleep.nextMillis();
        if (ledger.step(Math.min(untilMillis, change))) {
            return true;
        }
        if (change > untilMillis) {
            return false;
        }
        ledger.skip(Math.max(0, change - ledger.nowMillis()));
        return true;
    }

    void until(String what, ProcessId project, Predicate<ProjectState.Founded> reached) {
        until(
                what,
                () -> ledger.read(project, ProjectState.Founded.class)
                        .filter(reached)
                        .isPresent());
    }

    void until(String what, BooleanSupplier reached) {
        long end = ledger.nowMillis() + stall.toMillis();
        while (!reached.getAsBoolean()) {
            if (!step(end)) {
                throw new AssertionError(report("stalled: waited " + stall.toHours() + " hours for " + what));
            }
            reportViolations();
        }
    }

    /** A long run goes on after a few violations, so that it finds the others too. {@link #close} then fails. */
    private void reportViolations() {
        List<String> violations = ledger.audit.violations();
        if (violations.size() > reported) {
            String text = report(violations.get(reported));
            reported = violations.size();
            if (reported >= MAX_VIOLATIONS) {
                throw new AssertionError(text);
            }
        }
    }

    String report(String problem) {
        String text =
                "after " + finished + " projects, at " + Instant.ofEpochMilli(ledger.nowMillis()) + ": " + problem;
        ("FAILED " + text + "\n" + diagnosis()).lines().forEach(line -> System.out.println("autonet.soak " + line));
        return text;
    }

    String diagnosis() {
        return new NetworkDiagnosis(ledger).describe(ledger.openProjects, machines());
    }

    /** The present workers and the holders. */
    List<WorkerMachine> machines() {
        return Stream.concat(workers.stream(), holders.stream()).toList();
    }

    int finished() {
        return finished;
    }

    /** The traffic of all workers, past and present, in this role. */
    long bytes(Role role) {
        return everybody.stream()
                .filter(worker -> worker.role == role)
                .mapToLong(WorkerMachine::bytes)
                .sum();
    }

    @Override
    public void close() {
        trainer.shutDown();
        assertThat(ledger.audit.violations()).as("violations").isEmpty();
    }
}
