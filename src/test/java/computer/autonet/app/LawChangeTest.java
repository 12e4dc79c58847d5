package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.NextBuild;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import computer.autonet.v1.GetNetworkRequest;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LAW-03 to LAW-05: three nodes change their law while they train, and an outsider finds each decision made by the right one. */
@Tag("cassandra")
@Tag("alone")
class LawChangeTest {
    private static final long SECONDS = 120;

    /** As many as the digits have held-out parts for. */
    private static final int ROUNDS = 10;

    private static final PhaseTimes PHASES = PhaseTimes.each(40_000);

    /** Above what the nodes' solvers lock by default, which is twice the minimum of before. */
    private static final Amount DEARER = Amount.ofTokens(150);

    /** So long before the change the project goes on after a pause: less than its rounds can take. */
    private static final long BEFORE_MILLIS = 5_000;

    @TempDir
    private Path folder;

    @Test
    void law05AStakeAndAShareOfPayChangeInMidProjectForTheAttemptsThatOpenAfterwards() throws Exception {
        try (ThreeNodes cluster =
                        ThreeNodes.lenient(folder, TestCassandra.shared(), "law", true, "enactment-notice=20s");
                var stranger = new Local()) {
            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get(1));
            NetworkClient client = stranger.client(gateway);
            SigningKey owner = TinyProject.owner(cluster.network(""));
            ProcessId project = new TinyProject(ROUNDS, 2, 3, PHASES).found(client, owner, 1);
            try (var attempts = new Attempts(client, project)) {
                Local.await(attempts.paused, SECONDS);
                long from = enact(client, owner, Map.of("solver-stake", 150_000_000L, "proposer-pay", 50_000L));
                resume(client, project, owner, from - BEFORE_MILLIS);

                // Every solver has staked too little for the new law: the project waits for some who stake more.
                Local.await(attempts.gathering, SECONDS);
                cluster.nodes.get(1).awaitWords("the minimum stake is 150 ATN", SECONDS);
                Set<Identity> richer = new TreeSet<>();
                for (String name : List.of("solver-1", "solver-2")) {
                    SigningKey solver = cluster.keys(0).signer(name);
                    stakeAnew(client, project, solver);
                    richer.add(solver.identity());
                }
                Local.await(attempts.publishedAfter(from), SECONDS);
                check(attempts.all(), from, richer);
                System.out.println("the law changed at " + from + " among attempts " + attempts.all());
            }
            new Exporter(GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())), note -> {})
                    .write(folder.resolve("export"));
            AuditReport verdict = new Verifier(new ExportFolder(folder.resolve("export"))).verify();
            assertThat(verdict.problem()).isEmpty();
            assertThat(verdict.held()).contains(verdict.issued());
        }
    }

    @Test
    void law07ANodeOfAnOldBuildSaysThatItIsNotReadyAndStopsBeforeTheDateAndTheNewOnesGoOn() throws Exception {
        Path next = NextBuild.compile(folder.resolve("next"));
        var newer = new ThreeNodes.Place("127.0.0.1", List.of(), List.of(next));
        var older = new ThreeNodes.Place("127.0.0.1", List.of());
        String cassandra = "127.0.0.1:" + TestCassandra.shared().port();
        try (ThreeNodes cluster = ThreeNodes.start(
                        folder, cassandra, "builds", List.of(newer, newer, older), false, "enactment-notice=45s");
                var stranger = new Local()) {
            cluster.whole();
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            long from =
                    enact(client, TinyProject.owner(cluster.network("")), Map.of("rules-version", NextBuild.VERSION));

            Forked old = cluster.nodes.get(2);
            old.awaitWords(
                    "this program cannot decide by: it names version " + NextBuild.VERSION + " of the rules", SECONDS);
            assertThat(cluster.metrics(2)).contains("autonet_law_ready 0.0");
            assertThat(cluster.metrics(0)).contains("autonet_law_ready 1.0");
            var told = stranger.gateway("127.0.0.1", cluster.gateways.get(2))
                    .getNetwork(GetNetworkRequest.getDefaultInstance());
            assertThat(Local.await(told, SECONDS).getEnacted(0).getLacking())
                    .contains("install a release of Autonet that has version " + NextBuild.VERSION);

            assertThat(old.status(SECONDS)).isEqualTo(2);
            long left = from - System.currentTimeMillis();
            System.out.println("the old build had ended " + left + " ms before the law was in force");
            assertThat(left).isPositive();
            assertThat(old.text()).contains("VERSION_UNKNOWN: ");

            // The constitution's own log goes on under the new version, which the old build cannot read.
            Local.await(
                    CompletableFuture.runAsync(
                            () -> {}, CompletableFuture.delayedExecutor(left, TimeUnit.MILLISECONDS)),
                    SECONDS);
            String gateway = "127.0.0.1:" + cluster.gateways.get(1);
            String keystore = "--keystore=" + cluster.network("owner.p12");
            String password = "--password-file=" + cluster.network("owner.password");
            run(
                    next,
                    "law",
                    "propose",
                    "--gateway",
                    gateway,
                    "--as=owner",
                    keystore,
                    password,
                    "--title=Few",
                    NextBuild.PARAMETER + "=5");
            // An old client still pays, and says what it lacks where it needs the law.
            String somebody = "ab".repeat(32);
            assertThat(Main.run(
                            "account",
                            "transfer",
                            "--gateway",
                            gateway,
                            "--as=owner",
                            keystore,
                            password,
                            "--to",
                            somebody,
                            "--new-account",
                            "1"))
                    .isZero();
            assertThat(SingleNode.refused("law", "show", "--gateway", gateway)).startsWith("VERSION_UNKNOWN: ");
            String export = folder.resolve("export") + "";
            run(next, "export", "--gateway", gateway, "--out", export);
            run(next, "verify", export);
            assertThat(new Verifier(new ExportFolder(Path.of(export))).verify().problem())
                    .get()
                    .asString()
                    .contains("version " + NextBuild.VERSION + " of the rules");

            Forked again = cluster.fork(2);
            assertThat(again.status(SECONDS)).isEqualTo(2);
            assertThat(again.text()).contains("VERSION_UNKNOWN: ");
        }
    }

    /** A command of another build. */
    private void run(Path build, String... arguments) throws Exception {
        try (Forked command = Forked.start(
                folder.resolve(arguments[0] + System.nanoTime() + ".txt"),
                List.of(),
                List.of(build),
                List.of(),
                arguments)) {
            assertThat(command.status(SECONDS)).as(command.text()).isZero();
        }
    }

    /**
     * The owner of a made network is its only guardian.
     *
     * @return from when on the change is in force
     */
    private static long enact(NetworkClient client, SigningKey guardian, Map<String, Long> changes) {
        NetworkInfo network = Local.await(client.network(), SECONDS);
        ProcessId constitution = network.owned(Kind.CONSTITUTION, network.id());
        var amendment = new ConstitutionCommand.ProposeAmendment(
                "Dearer work", "It is worth more.", "", new TreeMap<>(changes), Optional.empty(), Optional.empty());
        Local.await(client.submit(guardian, constitution, amendment), SECONDS);
        var opinion = new ConstitutionCommand.GiveOpinion(1, true, "So it is.");
        Receipt adopted = Local.await(client.submit(guardian, constitution, opinion), SECONDS);
        var found = new CompletableFuture<Long>();
        var read = client.entries(
                constitution,
                adopted::slot,
                entry -> entry.draft().events().stream()
                        .filter(ConstitutionEvent.Enacted.class::isInstance)
                        .forEach(event -> found.complete(((ConstitutionEvent.Enacted) event).fromMillis())));
        Local.await(read, SECONDS);
        return Local.await(found, 0);
    }

    /** Pays for the rounds that are left and has the project go on, at a time of the network's clock. */
    private static void resume(NetworkClient client, ProcessId project, SigningKey owner, long atMillis) {
        NetworkInfo network = Local.await(client.network(), SECONDS);
        ProcessId account = network.owned(Kind.ACCOUNT, owner.identity().address());
        var funds = new AccountCommand.Transfer(project.hash(), Amount.ofTokens(100L * ROUNDS));
        Local.await(client.submit(owner, account, funds), SECONDS);
        long now = Local.await(client.network(), SECONDS).nowMillis();
        var then = CompletableFuture.delayedExecutor(atMillis - now, TimeUnit.MILLISECONDS);
        var resumed = CompletableFuture.completedFuture(new ProjectCommand.Resume())
                .thenComposeAsync(resume -> client.submit(owner, project, resume), then);
        Local.await(resumed, SECONDS);
    }

    private static void stakeAnew(NetworkClient client, ProcessId project, SigningKey solver) {
        var before = (ProjectState.Founded)
                Local.await(client.project(project), SECONDS).state();
        Optional<Hash> data = Tables.at(before.roster(), new MemberKey(Role.SOLVER, solver.identity()))
                .pledge();
        Local.await(client.submit(solver, project, new ProjectCommand.Leave(Role.SOLVER)), SECONDS);
        NetworkInfo network = Local.await(client.network(), SECONDS);
        Local.await(
                client.submit(
                        solver,
                        network.owned(Kind.ACCOUNT, solver.identity().address()),
                        ProjectCommand.Join.stake(project, Role.SOLVER, data, DEARER, network.nowMillis())),
                SECONDS);
    }

    private static void check(List<Attempt> attempts, long from, Set<Identity> richer) {
        attempts.forEach(attempt -> {
            boolean later = attempt.openedMillis >= from;
            assertThat(attempt.law.minimumStake(Role.SOLVER)).isEqualTo(later ? DEARER : Amount.ofTokens(50));
            if (later) {
                assertThat(richer).containsAll(attempt.solvers);
            }
            if (attempt.published) {
                assertThat(new BigDecimal(attempt.paid(Role.PROPOSER).toString()))
                        .as("by three, each rounded down")
                        .isCloseTo(BigDecimal.valueOf(later ? 5 : 10), within(new BigDecimal("0.000001")));
            }
        });
        assertThat(attempts)
                .as("an attempt was under way when the law changed, and paid by the old one")
                .anyMatch(attempt -> attempt.openedMillis < from && attempt.endedMillis >= from && attempt.published);
        assertThat(attempts).anyMatch(attempt -> attempt.openedMillis >= from && attempt.published);
    }

    /** One attempt at a round, as the project's log tells it. */
    private static final class Attempt {
        final long openedMillis;
        final Law law;
        List<Identity> solvers = List.of();
        List<Earning> earnings = List.of();
        long endedMillis;
        boolean published;

        Attempt(long openedMillis, Law law) {
            this.openedMillis = openedMillis;
            this.law = law;
        }

        @Override
        public String toString() {
            return openedMillis + "-" + endedMillis;
        }

        Amount paid(Role role) {
            return earnings.stream()
                    .filter(earning -> earning.member().role() == role)
                    .map(Earning::amount)
                    .reduce(Amount.ZERO, Amount::plus);
        }
    }

    /** The attempts of a project, in order. */
    private static final class Attempts implements AutoCloseable {
        /** Completes when the project has to wait for participants after it had enough. */
        final CompletableFuture<Void> gathering = new CompletableFuture<>();

        /** Completes when the escrow cannot pay the next round. */
        final CompletableFuture<Void> paused = new CompletableFuture<>();

        private final List<Attempt> attempts = new ArrayList<>();
        private long awaitedMillis = Long.MAX_VALUE;
        private final CompletableFuture<Void> published = new CompletableFuture<>();
        private final Subscription watch;

        Attempts(NetworkClient client, ProcessId project) {
            watch = client.watch(project, 0, this::follow);
        }

        /** Completes when one that opened at this time or later has published a model. */
        synchronized CompletableFuture<Void> publishedAfter(long millis) {
            awaitedMillis = millis;
            return published;
        }

        synchronized List<Attempt> all() {
            return List.copyOf(attempts);
        }

        private synchronized void follow(SealedEntry entry) {
            long now = entry.draft().timestampMillis();
            List<Event> events = entry.draft().events();
            for (Event event : events) {
                if (event instanceof ProjectEvent.RoundOpened opened) {
                    attempts.add(new Attempt(now, opened.law()));
                } else if (event instanceof ProjectEvent.SolversDrawn drawn) {
                    last().solvers = drawn.candidates();
                } else if (event instanceof ProjectEvent.AttemptEnded ended) {
                    last().endedMillis = now;
                    last().earnings = ended.earnings();
                    last().published = ended.summary().voided().isEmpty();
                    if (last().published && last().openedMillis >= awaitedMillis) {
                        published.complete(null);
                    }
                } else if (event instanceof ProjectEvent.Gathering && event == events.get(events.size() - 1)) {
                    gathering.complete(null);
                } else if (event instanceof ProjectEvent.Paused) {
                    paused.complete(null);
                }
            }
        }

        private Attempt last() {
            return attempts.get(attempts.size() - 1);
        }

        @Override
        public void close() {
            watch.close();
        }
    }
}
