package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on processors that others keep busy, one of which stands still for two seconds again and again. A project trains
 * meanwhile. No node is given up for that and nobody is charged, and one that is killed is taken over while the pauses go on.
 */
@Tag("soak")
class PausesSoak {
    private static final int ROUNDS = 2;
    private static final PhaseTimes PHASES = PhaseTimes.each(120_000);

    /** Ten minutes. */
    private static final int MOST_PAUSES = 200;

    private static final long PAUSE_MILLIS = 2_000;
    private static final Duration ANSWER_AGAIN = Duration.ofSeconds(20);

    /** What a node says that the others have given up. */
    private static final String GIVEN_UP = "the cluster could not reach this node";

    @TempDir
    private Path folder;

    @Test
    void nobodyIsGivenUpWhoOnlyWaitsForAProcessor() throws Exception {
        Campaign.run("pauses", seed -> run(folder.resolve(seed + ""), "pauses" + seed, new SplittableRandom(seed)));
    }

    /** Returns up to as long after the pause as it took. */
    private static void pause(Forked node, SplittableRandom random) throws Exception {
        var never = new CountDownLatch(1);
        Forked.signal(node.pid(), "STOP");
        never.await(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        Forked.signal(node.pid(), "CONT");
        never.await(random.nextLong(PAUSE_MILLIS), TimeUnit.MILLISECONDS);
    }

    private static String run(Path folder, String keyspace, SplittableRandom random) throws Exception {
        List<Process> busy = new ArrayList<>();
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), keyspace, true);
                var stranger = new Local()) {
            List<Payments> payments = new ArrayList<>();
            for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
                var client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(node)));
                payments.add(new Payments(client, cluster.keys(node).signer("proposer")));
            }
            int victim = random.nextInt(ThreeNodes.NAMES.size());
            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get((victim + 1) % ThreeNodes.NAMES.size()));
            NetworkClient asking = stranger.client(gateway);
            ProcessId project =
                    new TinyProject(ROUNDS, 4, 3, PHASES).found(asking, TinyProject.owner(cluster.network("")));
            for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
                busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            int pauses = 0;
            try (var course = new Course(asking, project)) {
                for (; !course.over.isDone(); pauses++) {
                    assertThat(pauses)
                            .as("pauses, with %s rounds published", course.published.size())
                            .isLessThan(MOST_PAUSES);
                    pause(cluster.nodes.get(random.nextInt(ThreeNodes.NAMES.size())), random);
                }
                assertThat(course.published).as(course.over.join()).hasSize(ROUNDS);
            }
            assertThat(cluster.said(GIVEN_UP)).as("nodes given up").isZero();
            TinyProject.requireChargedNoneBut(asking, project, Set.of());

            long killed = System.nanoTime();
            cluster.nodes.get(victim).kill();
            var takeover = new FutureTask<>(() -> cluster.answerAgain(stranger, victim, killed, Payments::payees));
            new Thread(takeover, "takeover").start();
            while (!takeover.isDone()) {
                int other = victim + random.nextInt(1, ThreeNodes.NAMES.size());
                pause(cluster.nodes.get(other % ThreeNodes.NAMES.size()), random);
            }
            Duration answered = takeover.get();
            assertThat(answered).isLessThan(ANSWER_AGAIN);
            busy.forEach(Process::destroyForcibly);
            cluster.again(victim);
            Payments.stop(payments);
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    payments);
            return ROUNDS + " rounds under " + pauses + " pauses, taken over after " + answered.toMillis() + " ms";
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
    }
}
