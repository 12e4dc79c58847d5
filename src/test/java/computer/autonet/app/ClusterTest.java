package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * NODE-05: a cluster works for what its sponsor founds. One that loses a node in the middle of a round loses nothing else, and
 * has it back when it is started again.
 */
@Tag("alone")
class ClusterTest {
    private static final int ROUNDS = 5;
    private static final Duration ANSWER_AGAIN = Duration.ofSeconds(Patience.seconds(20));
    private static final long FINISH_SECONDS = 240;

    /** Longer than a cluster needs to answer again, so that only the silence of the killed node's participants is theirs. */
    private static final PhaseTimes PHASES = PhaseTimes.each(40_000);

    /**
     * Who is killed; {@code -Dautonet.victim=a}, b or c. By default not the first seed and oldest member, with whom {@link
     * TakeoverTest} begins: the places of a node that joined later are tested with a project under way here.
     */
    private static final int VICTIM = ThreeNodes.NAMES.indexOf(System.getProperty("autonet.victim", "b"));

    private static final int OTHER = (VICTIM + 1) % ThreeNodes.NAMES.size();

    /** What goes on when the node is killed; {@link MomentsSoak} has those of the committee. */
    enum Moment {
        TRAINING,
        BEACON,
        REPLAY,
        CERTIFICATE
    }

    @TempDir
    private Path folder;

    /** The smoke test of the CI gate. Failure detection and phases are lenient, so a slow machine only makes it slower. */
    @Test
    @Tag("integration")
    void aClusterTrainsThroughTheLossOfANodeAndItsExportVerifies() throws Exception {
        run(
                ThreeNodes.lenient(folder, TestCassandra.shared(), "smoke", true),
                folder,
                PhaseTimes.each(240_000),
                Moment.TRAINING);
    }

    @Test
    @Tag("cassandra")
    void aNodeKilledInTheMiddleOfARoundCostsNoAcknowledgedMessageAndNoRoundAndWorksAgainWhenItIsBack()
            throws Exception {
        run(folder, "kill", Moment.TRAINING);
    }

    /** @return how long after the kill all answered again */
    static Duration run(Path folder, String keyspace, Moment moment) throws Exception {
        assertThat(VICTIM).as("autonet.victim is one of %s", ThreeNodes.NAMES).isNotNegative();
        Duration answered =
                run(ThreeNodes.onLoopback(folder, TestCassandra.shared(), keyspace, true), folder, PHASES, moment);
        assertThat(answered).isLessThan(ANSWER_AGAIN);
        return answered;
    }

    private static Duration run(ThreeNodes cluster, Path folder, PhaseTimes phases, Moment moment) throws Exception {
        try (cluster;
                var stranger = new Local()) {
            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get(OTHER));
            NetworkClient client = stranger.client(gateway);
            SigningKey owner = TinyProject.owner(cluster.network(""));
            ProcessId project = new TinyProject(ROUNDS, 2, 3, phases).found(client, owner);

            var payments = new Payments(client, owner);
            long killedMillis;
            Duration answered;
            try (var course = new Course(client, project)) {
                Local.await(reached(moment, client, course), 60);
                killedMillis = Local.await(client.network(), 60).nowMillis();

                long killed = System.nanoTime();
                cluster.nodes.get(VICTIM).kill();
                Instant down = Instant.now();
                answered = cluster.answerAgain(
                        stranger, VICTIM, killed, node -> questions(node, project, owner.identity()));
                System.out.println("entities answered again after " + answered.toMillis() + " ms");

                // Before it is back: rounds of a whole cluster take a second.
                CompletableFuture<Identity> acted = course.actOf(identities(cluster.keys(VICTIM)), down);
                cluster.again(VICTIM);
                long back = System.nanoTime();
                assertThat(Local.await(CompletableFuture.anyOf(acted, course.over), FINISH_SECONDS))
                        .as("the first of the node's participants that acted")
                        .isInstanceOf(Identity.class);
                System.out.println("the node was back " + (back - killed) / 1_000_000 + " ms after the kill, and acted "
                        + (System.nanoTime() - back) / 1_000_000 + " ms later");

                assertThat(course.await(course.over, FINISH_SECONDS, cluster::report))
                        .isEmpty();
                payments.stop();
                System.out.println("finished " + (System.nanoTime() - killed) / 1_000_000 + " ms after the kill, "
                        + payments.count() + " payments acknowledged");
                assertThat(course.published).extracting(RoundSummary::round).containsExactly(1, 2, 3, 4, 5);
            }
            paidOnce(client, project);
            certifiedSince(client, killedMillis);
            Path snapshot = cluster.data(OTHER).resolve("certified");
            Patience.await("a member keeps what is certified (CERT-19)", 15, () -> Files.exists(snapshot));
            TinyProject.requireChargedNoneBut(client, project, identities(cluster.keys(VICTIM)));
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    List.of(payments));
            return answered;
        }
    }

    private static CompletableFuture<?> reached(Moment moment, NetworkClient client, Course course) {
        return switch (moment) {
            case TRAINING -> course.training;
            case BEACON -> course.beacon;
            case REPLAY -> course.replay;
            case CERTIFICATE -> {
                var proposed = new CompletableFuture<Void>();
                NetworkInfo network = Local.await(client.network(), 60);
                try (var unused = client.watch(ProcessId.committee(network.id()), 0, entry -> {
                    if (entry.draft().events().stream().anyMatch(CommitteeEvent.Proposed.class::isInstance)) {
                        proposed.complete(null);
                    }
                })) {
                    Local.await(proposed, 60);
                }
                yield proposed;
            }
        };
    }

    /** The committee goes on, too: a member that died is waited for once (CERT-06). */
    private static void certifiedSince(NetworkClient client, long killedMillis) {
        NetworkInfo network = Local.await(client.network(), 60);
        var certified = new CompletableFuture<SealedEntry>();
        try (var watch = client.watch(ProcessId.committee(network.id()), 0, entry -> {
            if (entry.draft().timestampMillis() > killedMillis
                    && entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                certified.complete(entry);
            }
        })) {
            Local.await(certified, FINISH_SECONDS);
        }
    }

    private static Set<Identity> identities(Pkcs12Keys keys) {
        return keys.names().stream().map(name -> keys.signer(name).identity()).collect(Collectors.toSet());
    }

    private static List<CompletionStage<?>> questions(NetworkClient client, ProcessId project, Identity owner) {
        List<CompletionStage<?>> answers = new ArrayList<>(
                List.of(client.project(project), client.account(owner.address()), client.aggregator(project)));
        answers.addAll(Payments.payees(client));
        return answers;
    }

    /** What members earned is what the rounds paid, and the log's check finds it credited once. */
    private static void paidOnce(NetworkClient client, ProcessId project) {
        var state =
                (ProjectState.Founded) Local.await(client.project(project), 60).state();
        assertThat(state.stage()).isInstanceOf(Stage.Complete.class);
        assertThat(state.models()).hasSize(ROUNDS);
        Amount earned = state.roster().values().stream().map(Member::earned).reduce(Amount.ZERO, Amount::plus);
        assertThat(earned).isGreaterThan(Amount.ZERO).isLessThanOrEqualTo(Amount.ofTokens(100 * ROUNDS));
    }
}
