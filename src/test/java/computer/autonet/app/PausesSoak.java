package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.GatewayLogSource;
import computer.autonet.client.NodeGateway;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on processors that others keep busy, one of which stands still for two seconds again and again. None is given
 * up for that, and one that is killed is taken over while the pauses go on.
 */
@Tag("soak")
class PausesSoak {
    private static final int PAUSES = 10;
    private static final long PAUSE_MILLIS = 2_000;
    private static final Duration ANSWER_AGAIN = Duration.ofSeconds(20);

    /** What a node says that the others have given up. */
    private static final String GIVEN_UP = "the other nodes could not reach this one";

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
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), keyspace, false);
                var stranger = new Local()) {
            List<Payments> payments = new ArrayList<>();
            for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
                var client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(node)));
                payments.add(new Payments(client, cluster.keys(node).signer("proposer")));
            }
            for (int core = 0; core < Runtime.getRuntime().availableProcessors(); core++) {
                busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            for (int pause = 0; pause < PAUSES; pause++) {
                pause(cluster.nodes.get(random.nextInt(ThreeNodes.NAMES.size())), random);
            }
            assertThat(cluster.said(GIVEN_UP)).as("nodes given up").isZero();

            int victim = random.nextInt(ThreeNodes.NAMES.size());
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
            cluster.again(victim);
            busy.forEach(Process::destroyForcibly);
            Payments.stop(payments);
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(
                            stranger.gateway("127.0.0.1", cluster.gateways.get(0)), stranger.materializer())),
                    folder.resolve("export"),
                    payments);
            return PAUSES + " pauses, taken over after " + answered.toMillis() + " ms";
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
    }
}
