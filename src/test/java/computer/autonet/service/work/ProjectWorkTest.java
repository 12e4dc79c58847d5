package computer.autonet.service.work;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Witness;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.FastTimer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.keys.Keys;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TinyProject;
import computer.autonet.v1.GatewayService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node takes up, and lets go of, in a long life beside a network in memory. */
@Timeout(60)
class ProjectWorkTest {
    private static final SigningKey OWNER =
            Ed25519Key.ofSeed(Hash.digest("owner").toArray());
    private static final SigningKey ME = Ed25519Key.ofSeed(Hash.digest("me").toArray());
    private static final List<SigningKey> OTHERS = Stream.of("solver", "first", "second", "third")
            .<SigningKey>map(name -> Ed25519Key.ofSeed(Hash.digest(name).toArray()))
            .toList();
    private static final int THREADS = 2;
    private static final long SECONDS = 20;

    @TempDir
    private Path folder;

    private final Local local = new Local();
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final LinkedBlockingQueue<String> told = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<String> moved = new LinkedBlockingQueue<>();
    private InMemoryNetwork network;
    private NetworkClient client;
    private WorkEngine engine;
    private ProjectWork work;

    @BeforeEach
    void begin() {
        begin(KnownVersions.latest());
    }

    private void begin(Law law) {
        var allocations = new TreeMap<Identity, Amount>();
        allocations.put(OWNER.identity(), Amount.ofTokens(100_000));
        allocations.put(ME.identity(), Amount.ofTokens(100_000));
        OTHERS.forEach(other -> allocations.put(other.identity(), Amount.ofTokens(10_000)));
        Law dear = law.with(Parameter.AGGREGATOR_STAKE, 1_500_000_000);
        var genesis = new Genesis("work", dear, 1, allocations, Tables.empty(), OWNER.identity(), List.of());
        network = new InMemoryNetwork(genesis, local.materializer());
        client = new NetworkClient(new NodeGateway(network, local.materializer()));
        engine = new WorkEngine(
                client,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                new WorkFolder(folder),
                threads,
                () -> true,
                WorkListener.NONE);
        var job = ParticipantConfig.of(Role.AGGREGATOR, "me", Stake.USUAL, Optional.empty());
        work = new ProjectWork(client, engine, new Mine(), List.of(job), threads, new Told(told, moved), 2);
    }

    @AfterEach
    void end() {
        work.close();
        engine.close();
        threads.shutdownNow();
        local.close();
    }

    private ProcessId project() {
        var phases = PhaseTimes.each(60_000);
        return new TinyProject(1, 2, 3, phases).found(client, OWNER);
    }

    private void close(ProcessId project) {
        Local.await(client.submit(OWNER, project, new ProjectCommand.Close()), SECONDS);
    }

    private void await(String what) throws InterruptedException {
        String said = told.poll(SECONDS, TimeUnit.SECONDS);
        assertThat(said).isEqualTo(what);
    }

    private void beginWith(String project) {
        ProjectTargets.of(ConfigFactory.parseString("autonet { sponsors = [], project = \"" + project + "\" }"))
                .begin(work, told::add);
    }

    @Test
    void node05_aShortIdNamesTheOneProjectThatItMatches() throws Exception {
        ProcessId project = project();
        beginWith("00000000");
        assertThat(told.poll(SECONDS, TimeUnit.SECONDS)).startsWith("ID_INVALID: 0 projects");
        beginWith("project:" + project.hash().brief());
        assertThat(told.poll(SECONDS, TimeUnit.SECONDS))
                .startsWith("joined")
                .contains(project.hash().brief());
    }

    @Test
    void node05_projectsThatAreCompleteLeaveRoomForThoseThatComeLater() throws Exception {
        ProcessId first = project();
        ProcessId second = project();
        close(first);
        close(second);
        ProcessId third = project();
        ProcessId fourth = project();
        ProcessId fifth = project();

        work.sponsor(OWNER.identity().address());
        var said = List.of(
                String.valueOf(told.poll(SECONDS, TimeUnit.SECONDS)),
                String.valueOf(told.poll(SECONDS, TimeUnit.SECONDS)),
                String.valueOf(told.poll(SECONDS, TimeUnit.SECONDS)),
                String.valueOf(told.poll(SECONDS, TimeUnit.SECONDS)));
        assertThat(said)
                .containsExactlyInAnyOrder(
                        "complete " + first, "complete " + second, "joined " + third, "joined " + fourth);
        assertThat(told).as("two at once").isEmpty();

        close(third);
        await("complete " + third);
        await("joined " + fifth);
    }

    @Test
    void node05_ofACompleteProjectNothingIsWatchedAnyMore() throws Exception {
        work.sponsor(OWNER.identity().address());
        ProcessId project = project();
        await("joined " + project);
        awaitWatches(3);
        close(project);
        await("complete " + project);
        awaitWatches(1);
    }

    /** The sponsor's account, and of a project one for people and one that its participants share. */
    private void awaitWatches(int count) throws InterruptedException {
        long deadline = Patience.until(SECONDS);
        var never = new CountDownLatch(1);
        while (network.watches() != count) {
            assertThat(System.nanoTime())
                    .as("%s watches, not %s", network.watches(), count)
                    .isLessThan(deadline);
            never.await(10, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void work11AStakeThatNobodySetIsTwiceTheMinimumOfTheLawInForce() throws Exception {
        ProcessId project = project();
        var staked = new CompletableFuture<Amount>();
        try (var watch = client.watch(
                project,
                0,
                entry -> entry.draft().events().stream()
                        .filter(ProjectEvent.Joined.class::isInstance)
                        .forEach(event -> staked.complete(((ProjectEvent.Joined) event).stake())))) {
            work.project(project);
            assertThat(Local.await(staked, SECONDS)).isEqualTo(Amount.ofTokens(3_000));
            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("AGGREGATOR STAKED 3000");
        }
    }

    @Test
    void aProjectThatNobodyFoundedIsWaitedForAndThatIsTold() throws Exception {
        ProcessId nobodys = new ProcessId(Kind.PROJECT, Hash.digest("nobody's"));
        work.project(nobodys);
        await("waits for " + nobodys + ": it has not been created");
    }

    @Test
    void aProjectThatIsPausedAndResumedIsSaidToContinue() throws Exception {
        var phases = PhaseTimes.each(60_000);
        ProcessId project = new TinyProject(1, 1, 3, phases, Optional.of(OWNER.identity())).found(client, OWNER);
        work.project(project);
        await("joined " + project);
        assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("AGGREGATOR STAKED 3000");
        openARound(project, OWNER);
        // The proposer says that it is there, and never proposes.
        for (int attempt = 1; attempt < TinyProject.ATTEMPTS; attempt++) {
            assertThat(network.tickNext()).isTrue();
            Local.await(client.submit(OWNER, project, new ProjectCommand.Attend(Role.PROPOSER, true)), SECONDS);
        }
        assertThat(network.tickNext()).isTrue();
        await("paused round 1 failed 10 times, last: too few proposed " + project);
        Local.await(client.submit(OWNER, project, new ProjectCommand.Resume()), SECONDS);
        await("continues " + project);
    }

    @Test
    void node15_whatAParticipantOfThisNodeIsChargedShowsInItsSeries() throws Exception {
        var phases = PhaseTimes.each(60_000);
        ProcessId project = new TinyProject(1, 1, 3, phases, Optional.of(ME.identity())).found(client, OWNER);
        var proposer = ParticipantConfig.of(
                Role.PROPOSER,
                "me",
                Stake.USUAL,
                Optional.of(new ParticipantConfig.Data("digits", 1, 0, 1, "iid", false, false)));
        // An engine without a majority in reach takes no step, so its proposer is silent.
        try (var metrics = new Metrics();
                var cutOff = new WorkEngine(
                        client,
                        new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                        new WorkFolder(folder),
                        threads,
                        () -> false,
                        WorkListener.NONE);
                var silent = new ProjectWork(
                        client,
                        cutOff,
                        new Mine(),
                        List.of(proposer),
                        threads,
                        new CountingListener(metrics, new Told(told, moved)))) {
            silent.project(project);
            await("joined " + project);
            engine.aggregator(OWNER, project, Stake.USUAL, Duties.OWED);
            openARound(project, ME);
            assertThat(network.tickNext()).isTrue();

            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("PROPOSER STAKED 3000");
            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("PROPOSER CHARGED 30");
            assertThat(metrics.scrape())
                    .contains("autonet_atn_total{flow=\"staked\"} 3000.0")
                    .contains("autonet_atn_total{flow=\"charged\"} 30.0");
        }
    }

    @Test
    void node15_aChargeForSilenceOnTheNetworksCommitteeIsToldToo() throws Exception {
        // Later rules fine a validator only after a payout.
        work.close();
        engine.close();
        begin(KnownVersions.latest().with(Parameter.RULES_VERSION, 5));
        ProcessId project =
                new TinyProject(1, 1, 3, PhaseTimes.each(60_000), Optional.of(OWNER.identity())).found(client, OWNER);
        var coordinator = ParticipantConfig.of(Role.COORDINATOR, "me", Stake.USUAL, Optional.empty());
        var inReach = new AtomicBoolean(true);
        try (var own = new WorkEngine(
                        client,
                        new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                        new WorkFolder(folder),
                        threads,
                        inReach::get,
                        WorkListener.NONE);
                var silent = new ProjectWork(
                        client, own, new Mine(), List.of(coordinator), threads, new Told(told, moved))) {
            silent.project(project);
            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).startsWith("COORDINATOR STAKED");
            inReach.set(false);
            engine.aggregator(OWNER, project, Stake.USUAL, Duties.OWED);
            gather(project, OWNER);
            Patience.await(
                    "a beacon waits for it alone",
                    SECONDS,
                    () -> Local.await(client.committee(), SECONDS)
                            .state()
                            .awaited()
                            .equals(List.of(ME.identity())));
            assertThat(network.tickNext()).isTrue();

            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("COORDINATOR CHARGED 5");
        }
    }

    /** Work whose own calls of one method get {@code answer} while {@code broken} is set. Its engine is not affected. */
    private ProjectWork disturbed(ParticipantConfig job, String call, AtomicBoolean broken, Object answer) {
        var gateway = (GatewayService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GatewayService.class},
                (proxy, method, arguments) ->
                        broken.get() && method.getName().equals(call) ? answer : method.invoke(network, arguments));
        var own = new NetworkClient(new NodeGateway(gateway, local.materializer()), Witness.NONE, new FastTimer(20));
        return new ProjectWork(own, engine, new Mine(), List.of(job), threads, new Told(told, moved));
    }

    @Test
    void work32AStartThatGetsNoAnswerIsRepeatedAndStakesOnce() throws Exception {
        ProcessId project =
                new TinyProject(1, 1, 3, PhaseTimes.each(60_000), Optional.of(ME.identity())).found(client, OWNER);
        var proposer = ParticipantConfig.of(
                Role.PROPOSER,
                "me",
                Stake.USUAL,
                Optional.of(new ParticipantConfig.Data("digits", 1, 0, 1, "iid", false, false)));
        var broken = new AtomicBoolean(true);
        try (var own =
                disturbed(proposer, "getNetwork", broken, CompletableFuture.failedFuture(new IOException("down")))) {
            own.project(project);
            await("joined " + project);
            assertThat(told.poll(SECONDS, TimeUnit.SECONDS))
                    .startsWith("waits for")
                    .contains("me cannot start yet");
            broken.set(false);
            assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).startsWith("PROPOSER STAKED");
            assertThat(Local.await(client.account(ME.identity().address()), SECONDS)
                            .state()
                            .locks())
                    .hasSize(1);
        }
    }

    @Test
    void work32ARefusedWatchOfASponsorIsReportedAndReopened() throws Exception {
        var aggregator = ParticipantConfig.of(Role.AGGREGATOR, "me", Stake.USUAL, Optional.empty());
        var broken = new AtomicBoolean(true);
        try (var own = disturbed(
                aggregator,
                "watch",
                broken,
                Source.failed(new RefusedException("NOT_AUTHORISED", "not now", "wait")))) {
            own.sponsor(OWNER.identity().address());
            assertThat(told.poll(SECONDS, TimeUnit.SECONDS)).contains("not now");
            broken.set(false);
            await("joined " + project());
        }
    }

    private void gather(ProcessId project, SigningKey proposer) {
        join(project, proposer, Role.PROPOSER);
        join(project, OTHERS.get(0), Role.SOLVER);
        // They also give the beacon that says who proposes.
        OTHERS.subList(1, OTHERS.size())
                .forEach(coordinator -> engine.coordinator(coordinator, project, Stake.USUAL, Duties.OWED));
    }

    private void openARound(ProcessId project, SigningKey proposer) {
        gather(project, proposer);
        var opened = new CompletableFuture<Boolean>();
        try (var watch = client.watch(project, 0, entry -> {
            if (entry.draft().events().stream().anyMatch(ProjectEvent.RoundOpened.class::isInstance)) {
                opened.complete(true);
            }
        })) {
            assertThat(Local.await(opened, SECONDS)).isTrue();
        }
    }

    private void join(ProcessId project, SigningKey member, Role role) {
        var info = Local.await(client.network(), SECONDS);
        Optional<Hash> data = role == Role.SOLVER ? Optional.of(Hash.digest("data")) : Optional.empty();
        var stake = ProjectCommand.Join.stake(project, role, data, Amount.ofTokens(3_000), info.nowMillis());
        ProcessId account = info.owned(Kind.ACCOUNT, member.identity().address());
        Local.await(
                client.submit(
                        member, account, AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, member, info.id(), 0)),
                SECONDS);
        Local.await(client.submit(member, account, stake), SECONDS);
    }

    @Test
    void work15WhatIsLeftUndoneWhenTheTimeIsOverIsNamed() throws Exception {
        ProcessId project = project();
        work.project(project);
        assertThat(moved.poll(SECONDS, TimeUnit.SECONDS)).isEqualTo("AGGREGATOR STAKED 3000");
        var busy = new CountDownLatch(1);
        try {
            for (int i = 0; i < THREADS; i++) {
                var unused = threads.submit(() -> busy.await(SECONDS, TimeUnit.SECONDS));
            }
            assertThat(work.leave(Duration.ofMillis(1), owed -> {}))
                    .containsExactly("aggregator " + ME.identity().brief() + ": an answer of the network");
        } finally {
            busy.countDown();
        }
    }

    private record Mine() implements Keys {
        @Override
        public List<String> names() {
            return List.of("me");
        }

        @Override
        public SigningKey signer(String name) {
            return ME;
        }
    }

    private record Told(LinkedBlockingQueue<String> told, LinkedBlockingQueue<String> moved)
            implements ProjectWork.Listener {
        @Override
        public void joined(ProcessId project, String name) {
            told.add("joined " + project);
        }

        @Override
        public void ended(ProcessId project, RoundSummary round) {
            told.add("ended " + project);
        }

        @Override
        public void stopped(ProcessId project, String why) {
            told.add((why.isEmpty() ? "complete " : "paused " + why + " ") + project);
        }

        @Override
        public void resumed(ProcessId project) {
            told.add("continues " + project);
        }

        @Override
        public void failed(ProcessId project, Throwable cause) {
            told.add("failed " + project + " " + cause);
        }

        @Override
        public void moved(ProcessId project, MemberKey member, ProjectWork.Flow flow, Amount amount) {
            moved.add(member.role() + " " + flow + " " + amount);
        }

        @Override
        public void waiting(ProcessId project, String why) {
            told.add("waits for " + project + ": " + why);
        }
    }
}
