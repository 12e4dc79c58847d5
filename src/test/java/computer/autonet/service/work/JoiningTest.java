package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.ml.data.DataSets;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.TinyProject;
import computer.autonet.testkit.VirtualNetwork;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** JOIN-01, JOIN-02, JOIN-03, JOIN-04: when a solver stakes, on virtual time. */
@Timeout(120)
class JoiningTest {
    private static final SigningKey OWNER =
            Ed25519Key.ofSeed(Hash.digest("owner").toArray());
    private static final SigningKey ME = Ed25519Key.ofSeed(Hash.digest("me").toArray());
    private static final List<SigningKey> SEATS = Stream.of("a", "b", "c")
            .<SigningKey>map(name -> Ed25519Key.ofSeed(Hash.digest(name).toArray()))
            .toList();
    private static final List<SigningKey> CROWD = IntStream.range(0, 17)
            .<SigningKey>mapToObj(
                    i -> Ed25519Key.ofSeed(Hash.digest("crowd " + i).toArray()))
            .toList();
    private static final long MINUTE = 60_000;
    private static final Keys KEYS = new Keys() {
        @Override
        public List<String> names() {
            return List.of("me");
        }

        @Override
        public SigningKey signer(String name) {
            return name.equals("second") ? SEATS.get(0) : ME;
        }
    };
    private static final ModelSpec DIGITS = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10);

    @TempDir
    Path folder;

    private final StringWriter printed = new StringWriter();
    private final List<WorkEvent> events = new ArrayList<>();
    private VirtualNetwork network;
    private SoftmaxTrainer trainer;
    private NetworkClient client;
    private Console console;
    private WorkEngine engine;
    private ProjectWork work;

    private static final class Host {
        @Mixin
        OutputOptions output = new OutputOptions();
    }

    @BeforeEach
    void start() {
        start(1_000_000_000);
    }

    private void useRealLockTimes() {
        work.close();
        start(1);
    }

    private void start(long timeDivisor) {
        var funds =
                new TreeMap<>(Map.of(OWNER.identity(), Amount.ofTokens(10_000), ME.identity(), Amount.ofTokens(1_000)));
        CROWD.forEach(other -> funds.putIfAbsent(other.identity(), Amount.ofTokens(1_000)));
        SEATS.forEach(seat -> funds.put(seat.identity(), Amount.ofTokens(1_000)));
        network = new VirtualNetwork(new Genesis(
                "auto", KnownVersions.latest(), timeDivisor, funds, Tables.empty(), OWNER.identity(), List.of()));
        client = network.client();
        trainer = new SoftmaxTrainer(network.clock);
        var host = new Host();
        new CommandLine(host).setOut(new PrintWriter(printed));
        console = new Console(new EventPrinter(host.output));
        engine = engine();
        work = new ProjectWork(client, engine, KEYS, List.of(), network.clock, console);
    }

    private WorkEngine engine() {
        return new WorkEngine(
                client,
                trainer,
                new WorkFolder(folder),
                network.clock,
                () -> true,
                (who, role, event) -> events.add(event));
    }

    @AfterEach
    void stop() {
        work.close();
    }

    private AutoJoiner joiner(String minPay, String maxStake) {
        return new AutoJoiner(
                client,
                work,
                KEYS,
                List.of(new ParticipantConfig(Role.SOLVER, "me", Stake.USUAL, Optional.empty())),
                JoinPolicy.parse(minPay, maxStake),
                console);
    }

    /** Scans with all participants up to date, and lets them act on the result. */
    private void scan(AutoJoiner joiner, long nowMillis) {
        network.runDue();
        joiner.scan(nowMillis);
        network.runDue();
    }

    private ProcessId project(long reward, long funds) {
        return project(reward, funds, 0);
    }

    private ProcessId project(long reward, long funds, int firstExample) {
        return project(reward, funds, firstExample, UnaryOperator.identity());
    }

    private ProcessId project(long reward, long funds, int firstExample, UnaryOperator<OwnerData> options) {
        BlobId shard = network.result(client.putBlob(
                OWNER,
                DataSets.digits()
                        .examples()
                        .select(new int[] {firstExample, 1, 2})
                        .toBytes()));
        BlobId initial = network.result(
                client.putBlob(OWNER, Parameters.of(trainer.initial(DIGITS, 1)).encode()));
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "p",
                TrainingPlan.standard(DIGITS, 1).toRecipe(),
                initial,
                1,
                Amount.ofTokens(reward),
                2,
                3,
                3,
                PhaseTimes.each(MINUTE),
                0,
                options.apply(new OwnerData(
                        List.of(shard), shard, Optional.empty(), false, false, Optional.empty(), Optional.empty())));
        ProcessId account = network.result(client.network())
                .owned(Kind.ACCOUNT, OWNER.identity().address());
        return network.result(client.submit(
                        OWNER,
                        account,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(OWNER.identity(), terms), Amount.ofTokens(funds), Asset.ATN)))
                .created()
                .get(0);
    }

    private ProjectState.Founded state(ProcessId project) {
        return (ProjectState.Founded) network.state(project);
    }

    private void awaitBalance(long atn) {
        network.await(
                "a balance of " + atn,
                () -> network.result(client.account(ME.identity().address()))
                        .state()
                        .balance()
                        .equals(Amount.ofTokens(atn)));
    }

    @Test
    void onlyAFundedProjectThatPaysEnoughIsJoined() {
        ProcessId unfunded = project(100, 99);
        ProcessId cheap = project(10, 100);
        ProcessId good = project(100, 100);

        scan(joiner("5", ""), 0);

        network.await("a stake", () -> !state(good).roster().isEmpty());
        assertThat(printed.toString())
                .contains(unfunded.hash().brief() + ": its escrow", cheap.hash().brief() + ": it pays 3.5");
        awaitBalance(900);
    }

    /** A project whose participant has been refused and suspended in the first minute. The machine has since recovered. */
    private ProcessId refusedProject(AutoJoiner joiner, boolean forMemory) {
        trainer.lacksMemory = forMemory;
        trainer.stepTime = Duration.ofMinutes(1);
        ProcessId project = project(100, 100);
        scan(joiner, 0);
        network.await("a refusal", () -> events.toString().contains(forMemory ? "more memory" : "this machine needs"));
        scan(joiner, MINUTE);
        trainer.lacksMemory = false;
        trainer.stepTime = Duration.ZERO;
        return project;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void work25ARefusedProjectLeavesItsStakeForAnotherAndDoesNotTakeItBack(boolean forMemory) {
        AutoJoiner joiner = joiner("0", "100");
        ProcessId refused = refusedProject(joiner, forMemory);
        ProcessId other = project(100, 100, 3);

        scan(joiner, 2 * MINUTE);
        network.await("a stake", () -> !state(other).roster().isEmpty());
        scan(joiner, 7 * MINUTE);

        assertThat(printed.toString())
                .contains(refused.hash().brief() + ": --max-stake or the balance leaves no stake");
        assertThat(state(refused).roster()).isEmpty();
    }

    @Test
    void work25ARefusedProjectIsJoinedOnceTheRefusalHasExpired() {
        AutoJoiner joiner = joiner("0", "100");
        ProcessId refused = refusedProject(joiner, false);

        scan(joiner, 7 * MINUTE);

        awaitBalance(900);
        network.await("a stake", () -> !state(refused).roster().isEmpty());
    }

    @Test
    void join05AProjectWithoutApprovalIsSkipped() {
        ProcessId project = project(100, 100);
        JoinPolicy policy =
                JoinPolicy.parse("0", "").withApproval(Hash.digest("court").toHex());
        scan(
                new AutoJoiner(
                        client,
                        work,
                        KEYS,
                        List.of(new ParticipantConfig(Role.SOLVER, "me", Stake.USUAL, Optional.empty())),
                        policy,
                        console),
                0);
        assertThat(printed.toString()).contains(project.hash().brief() + ": its owner has not asked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void work16AValidatorReturnsAfterARestartWithoutAProject(boolean auto) {
        ProcessId committee =
                ProcessId.committee(network.result(client.network()).id());
        BooleanSupplier present = () -> network.result(client.committee()).state().members().values().stream()
                .anyMatch(CommitteeState.Member::present);
        try (WorkEngine before = engine()) {
            before.validator(ME, committee);
            network.await("a seat", present);
            network.result(before.leaveCommittee());
        }
        assertThat(present.getAsBoolean()).isFalse();

        var jobs = List.of(new ParticipantConfig(Role.COORDINATOR, "me", Stake.USUAL, Optional.empty()));
        try (var after = new ProjectWork(client, engine(), KEYS, auto ? List.of() : jobs, network.clock, console)) {
            if (auto) {
                scan(new AutoJoiner(client, after, KEYS, jobs, JoinPolicy.parse("0", ""), console), 0);
            } else {
                new ProjectTargets(Optional.empty(), List.of()).begin(after, error -> {});
            }
            network.await("its return", present);
        }
    }

    @Test
    void aBridgeNodeSeatsItsCoordinatorsWithinTheStakeLimit() {
        Keys keys = new Keys() {
            @Override
            public List<String> names() {
                return List.of("coordinator-1", "coordinator-2", "coordinator-3", "solver-1");
            }

            @Override
            public SigningKey signer(String name) {
                return OWNER;
            }
        };
        assertThat(JoinPolicy.parse("0", "").validators(List.of(), keys, Law.FIRST))
                .hasSize(3);
        assertThat(JoinPolicy.parse("0", "1499").validators(List.of(), keys, Law.FIRST))
                .map(ParticipantConfig::identity)
                .containsExactly("coordinator-1", "coordinator-2");
    }

    @Test
    void theStakeLimitHoldsOverAllProjects() {
        List<ProcessId> projects = List.of(project(100, 100), project(100, 100), project(100, 100));
        AutoJoiner joiner = joiner("0", "160");

        scan(joiner, 0);
        awaitBalance(850);
        scan(joiner, MINUTE);

        assertThat(projects)
                .filteredOn(project -> state(project).roster().isEmpty())
                .singleElement()
                .satisfies(skipped ->
                        assertThat(printed.toString()).contains(skipped.hash().brief() + ": --max-stake"));
    }

    @Test
    void stakesReturnFromFinishedAndIdleProjects() {
        ProcessId finished = project(100, 100);
        ProcessId idle = project(100, 100);
        AutoJoiner joiner = joiner("0", "");
        scan(joiner, 0);
        awaitBalance(800);

        network.result(client.submit(OWNER, finished, new ProjectCommand.Close()));
        scan(joiner, MINUTE);
        assertThat(state(finished).roster()).isEmpty();
        assertThat(state(idle).roster()).hasSize(1);
        assertThat(engine.owed()).hasSize(1);

        for (int minutes = 0; minutes < 4; minutes++) {
            network.pass(1_000);
            client.forgetClock();
            scan(joiner, AutoJoiner.IDLE.toMillis() + minutes * MINUTE);
        }
        assertThat(state(idle).roster()).isEmpty();
        awaitBalance(1_000);
        network.await(
                "an empty declaration",
                () -> network.result(client.solver(ME.identity()))
                        .state()
                        .projects()
                        .isEmpty());
    }

    @Test
    void join03AReusedStakeCountsOnceTowardsTheLimit() {
        useRealLockTimes();
        AutoJoiner joiner = joiner("0", "100");
        for (int i = 0; i < 3; i++) {
            ProcessId project = project(100, 100);
            scan(joiner, 2L * i * MINUTE);
            awaitMember(project);
            network.result(client.submit(OWNER, project, new ProjectCommand.Close()));
            scan(joiner, (2L * i + 1) * MINUTE);
        }
        awaitBalance(900);
    }

    @Test
    void join13AParticipantTakesItsStakeFromACompleteProjectToTheNext() {
        useRealLockTimes();
        var job = new ParticipantConfig(Role.SOLVER, "me", Stake.fixed(Amount.ofTokens(1_000)), Optional.empty());
        for (int i = 0; i < 2; i++) {
            ProcessId project = project(100, 100);
            var participant = work.join(project, state(project).terms(), job).orElseThrow();
            awaitMember(project);
            network.result(client.submit(OWNER, project, new ProjectCommand.Close()));
            network.result(participant.finished());
        }
        awaitBalance(0);
    }

    @Test
    void join04AStakeThatTwoWaitingProjectsNeedGoesToTheFirstAndThenToTheOther() {
        useRealLockTimes();
        List<ProcessId> projects =
                Stream.of(project(100, 100), project(100, 100, 3)).sorted().toList();
        AutoJoiner joiner = joiner("0", "100");
        long now = 0;
        scan(joiner, now);
        for (int wait = 0; wait < 2; wait++) {
            awaitMember(projects.get(0));
            now += AutoJoiner.IDLE.toMillis() + MINUTE;
            scan(joiner, now);
            assertThat(state(projects.get(0)).roster()).isEmpty();
            scan(joiner, now + MINUTE);
            now += 2 * MINUTE;
            scan(joiner, now);
        }
        awaitMember(projects.get(1));
    }

    @Test
    void join14AWorkerReadsOnlyOpenProjectsItsOwnAndWhatChanges() {
        ProcessId past = project(100, 100);
        ProcessId holding = project(100, 100);
        ProcessId open = project(100, 100);
        stake(ME, holding, Role.SOLVER);
        Stream.of(past, holding)
                .forEach(project -> network.result(client.submit(OWNER, project, new ProjectCommand.Close())));
        var feed = new ProjectFeed(client, List.of(ME.identity()));

        assertThat(feed.poll()).containsExactlyInAnyOrder(holding, open);
        feed.markRead(open);
        ProcessId created = project(100, 100);
        assertThat(feed.poll()).containsExactlyInAnyOrder(holding, created);
    }

    @Test
    void join14AProjectThatIsFundedAfterALongSilenceIsJoined() {
        ProcessId project = project(100, 99);
        AutoJoiner joiner = joiner("0", "");
        scan(joiner, 0);
        scan(joiner, 100 * MINUTE);
        network.result(client.submit(
                OWNER,
                network.result(client.network())
                        .owned(Kind.ACCOUNT, OWNER.identity().address()),
                new AccountCommand.Transfer(project.hash(), Amount.ofTokens(1))));
        scan(joiner, 110 * MINUTE);
        awaitMember(project);
    }

    @Test
    void join12ACrowdedProjectIsJoinedOnlyWithAWinningTicket() {
        List<ProcessId> projects = new ArrayList<>();
        List<ProcessId> won = new ArrayList<>();
        // Tickets follow from the network's id, which each rules version changes.
        while (won.isEmpty() || won.size() == projects.size()) {
            ProcessId project = project(100, 100);
            CROWD.forEach(other -> stake(other, project, Role.SOLVER));
            projects.add(project);
            if (RosterTicket.of(ME, project, Role.SOLVER).value() < 1.0 / 3) {
                won.add(project);
            }
        }

        scan(joiner("0", ""), 0);

        network.await(
                "its stakes",
                () -> won.stream().allMatch(project -> state(project).roster().size() == CROWD.size() + 1));
        assertThat(projects)
                .filteredOn(
                        project -> !printed.toString().contains(project.hash().brief() + ": enough others"))
                .isEqualTo(won);
    }

    @Test
    void join12AMachineWithSeveralSolversSendsOneEvenIfAllTicketsLose() {
        ProcessId project = Stream.generate(() -> project(100, 100))
                .filter(id -> Stream.of(ME, SEATS.get(0))
                        .allMatch(key -> RosterTicket.of(key, id, Role.SOLVER).value() > 1.0 / 3))
                .findFirst()
                .orElseThrow();
        CROWD.forEach(other -> stake(other, project, Role.SOLVER));
        List<ParticipantConfig> jobs = Stream.of("me", "second")
                .map(name -> new ParticipantConfig(Role.SOLVER, name, Stake.USUAL, Optional.empty()))
                .toList();

        scan(new AutoJoiner(client, work, KEYS, jobs, JoinPolicy.parse("0", ""), console), 0);

        network.await("one stake", () -> state(project).roster().size() == CROWD.size() + 1);
        assertThat(printed.toString()).contains("does not need second");
    }

    @Test
    void join12LosingTicketsTakeTurnsDuringTheJoiningTime() {
        useRealLockTimes();
        ProjectState.Founded project =
                state(project(100, 100, 0, data -> data.with(ScalingTerms.NONE.withJoiningTime(10 * MINUTE))));
        long created = project.stage().deadlineMillis() - 10 * MINUTE;
        List<RosterTicket> tickets = Stream.of(0.3, 0.5, 0.99)
                .map(value -> new RosterTicket(Role.SOLVER, value))
                .toList();

        assertThat(List.of(0, 3, 5))
                .map(minutes -> tickets.stream()
                        .filter(ticket -> ticket.isDue(project, created + minutes * MINUTE, 1))
                        .count())
                .containsExactly(1L, 2L, 3L);
    }

    private void awaitMember(ProcessId project) {
        network.await("a stake", () -> !state(project).roster().isEmpty());
    }

    @Test
    void join03ABondIsNotDoubledUnderAStakeLimit() {
        var job = new ParticipantConfig(Role.SOLVER, "me", Stake.USUAL, Optional.empty());
        Amount bond = Amount.ofTokens(240);
        assertThat(JoinPolicy.parse("1", "500").stake(job, bond, Law.FIRST)).isEqualTo(bond);
        assertThat(JoinPolicy.parse("1", "").stake(job, bond, Law.FIRST)).isEqualTo(Amount.ofTokens(480));
    }

    @Test
    void join04AWaitingTrialKeepsItsWorkersWhileAnotherOnTheSameDataRuns() {
        ProcessId waiting = project(100, 100);
        ProcessId unrelated = project(100, 100, 3);
        ProcessId running = project(100, 100);
        AutoJoiner joiner = joiner("0", "");
        scan(joiner, 0);
        awaitBalance(700);
        stake(OWNER, running, Role.SOLVER);
        stake(OWNER, running, Role.AGGREGATOR);
        SEATS.forEach(seat -> stake(seat, running, Role.COORDINATOR));
        network.await("an attempt", () -> OpenProjects.isRunning(state(running)));

        scan(joiner, AutoJoiner.IDLE.toMillis() - MINUTE);
        scan(joiner, AutoJoiner.IDLE.toMillis() + MINUTE);

        assertThat(state(waiting).roster()).hasSize(1);
        assertThat(state(unrelated).roster()).isEmpty();
    }

    private void stake(SigningKey key, ProcessId project, Role role) {
        NetworkInfo info = network.result(client.network());
        network.result(client.submit(
                key,
                info.owned(Kind.ACCOUNT, key.identity().address()),
                ProjectCommand.Join.stake(project, role, Law.FIRST.minimumStake(role), info.nowMillis())));
    }

    @Test
    void privateDataIsNotOfferedToAProjectThatSharesIt() {
        ProcessId project = new TinyProject(1, 2, 3, PhaseTimes.each(MINUTE)).found(client, OWNER);
        for (Role role : List.of(Role.SOLVER, Role.PROPOSER)) {
            var job = new ParticipantConfig(
                    role,
                    "me",
                    Stake.USUAL,
                    Optional.of(new ParticipantConfig.Data("digits", 1, 0, 1, "iid", false, true)));
            assertThatThrownBy(() -> work.join(project, state(project).terms(), job))
                    .hasMessageStartingWith("DATA_WOULD_BE_SHARED");
        }
    }

    @Test
    void dataMustHaveTheModelsShapeButNotAllItsClasses() {
        assertThat(digits(DIGITS, false).count()).isEqualTo(900);
        assertThat(digits(DIGITS, true).count()).isEqualTo(1_797);
        var wider = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 12);
        assertThat(digits(wider, false).schema()).isEqualTo(wider.schema());
        assertThatThrownBy(() -> digits(new ModelSpec(ModelSpec.Architecture.MLP, 12, 12, 10), false))
                .hasMessageContainingAll("EXAMPLES_MISMATCH", "8x8", "12x12");
    }

    private static Examples digits(ModelSpec model, boolean whole) {
        return new LocalData(
                        new ParticipantConfig.Data("digits", 1, 0, 1, "iid", whole, false),
                        model,
                        BlobSource.of(List.of()))
                .training();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stak = 5", "data.shard = 1", "data.share = 0.5"})
    void aMistypedParticipantSettingIsRefused(String setting) {
        Config config = ConfigFactory.parseString(
                "autonet.work = [{ role = solver, identity = me, data.set = digits, " + setting + " }]");
        assertThatThrownBy(() -> ParticipantConfig.all(config)).hasMessageStartingWith("CONFIG_INVALID");
    }
}
