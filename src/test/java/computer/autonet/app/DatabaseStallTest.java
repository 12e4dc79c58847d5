package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.terminal.GatewayLogSource;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LEASE-09: a database that stands still for longer than any lease, under load, and then goes on, costs no node. */
@Tag("cassandra")
@Tag("alone")
class DatabaseStallTest {
    private static final long STALL_SECONDS = 15;
    static final Duration ANSWER_AGAIN = Duration.ofSeconds(30);

    /** The commits of a task are due two seconds after the stall that begins with it. */
    private static final PhaseTimes COMMITS_AFTER_THE_STALL =
            new PhaseTimes(40_000, (STALL_SECONDS + 2) * 1_000, 40_000, 40_000, 40_000, 40_000);

    @TempDir
    private Path folder;

    @Test
    void allProcessesAnswerAtAllGatewaysWithinHalfAMinuteAfterAStallOfTheDatabaseAndNothingIsLost() throws Exception {
        System.out.println(stall(folder, "stall", List.of(STALL_SECONDS)));
    }

    /** PROC-24: solvers have their task, and the database stands still until a moment before their commits are due. */
    @Test
    void nobodyIsChargedWhoWasToActWhileTheDatabaseStoodStill() throws Exception {
        CassandraServer cassandra = TestCassandra.shared();
        try (ThreeNodes cluster = ThreeNodes.lenient(folder, cassandra, "owed", true);
                var stranger = new Local()) {
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            SigningKey owner = TinyProject.owner(cluster.network(""));
            ProcessId project = new TinyProject(2, 6, 3, COMMITS_AFTER_THE_STALL).found(client, owner);
            try (var course = new Course(client, project)) {
                ProcessId task = course.await(course.training, 60, cluster::report);
                var opened = new CompletableFuture<Void>();
                var lost = new CompletableFuture<Long>();
                Consumer<SealedEntry> ofTask = losses(lost);
                // A quick task may be between two of its deadlines by then, and its project has one all the time.
                try (var watch = client.watch(task, 0, ofTask.andThen(entry -> opened.complete(null)));
                        var unused = client.watch(project, 0, losses(lost))) {
                    Local.await(opened, 60);
                    stop(cassandra, STALL_SECONDS);
                    assertThat(Local.await(lost, 60))
                            .as("what the host says was lost, of %s", watch)
                            .isLessThanOrEqualTo((STALL_SECONDS + 15) * 1_000);
                }
                assertThat(course.await(course.over, 240, cluster::report)).isEmpty();
                assertThat(course.published).extracting(RoundSummary::round).containsExactly(1, 2);
            }
            TinyProject.requireChargedNoneBut(client, project, Set.of());
        }
    }

    /** Adds up what the ticks of one log say was lost: a write that came early in the stall tells of its first part. */
    private static Consumer<SealedEntry> losses(CompletableFuture<Long> lost) {
        var sum = new AtomicLong();
        return entry -> {
            if (entry.draft().input() instanceof Input.Tick tick
                    && sum.addAndGet(tick.lostMillis()) >= (STALL_SECONDS - 3) * 1_000) {
                lost.complete(sum.get());
            }
        };
    }

    private static void stop(CassandraServer cassandra, long seconds) throws Exception {
        Forked.signal(cassandra.pid(), "STOP");
        try {
            new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
        } finally {
            Forked.signal(cassandra.pid(), "CONT");
        }
    }

    /**
     * @param lengths seconds, one stall after the other
     * @return what it measured
     */
    static String stall(Path folder, String keyspace, List<Long> lengths) throws Exception {
        return stall(folder, keyspace, lengths, seconds -> stop(TestCassandra.shared(), seconds));
    }

    /** What stands still for a while. */
    interface Stop {
        void stop(long seconds) throws Exception;
    }

    /** @param folder of the nodes' data and logs */
    static String stall(Path folder, String keyspace, List<Long> lengths, Stop stop) throws Exception {
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), keyspace, false);
                var stranger = new Local()) {
            List<Payments> payments = new ArrayList<>();
            for (int i = 0; i < ThreeNodes.NAMES.size(); i++) {
                var client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(i)));
                payments.add(new Payments(client, cluster.keys(i).signer("proposer")));
            }
            List<String> measured = new ArrayList<>();
            for (long seconds : lengths) {
                for (Payments each : payments) {
                    each.await(each.count() + 70, 60);
                }
                stop.stop(seconds);
                Duration answered = cluster.answerAgain(stranger, -1, System.nanoTime(), Payments::payees);
                measured.add(answered.toMillis() + " ms after " + seconds + " s");
                assertThat(answered).isLessThan(ANSWER_AGAIN);
            }
            for (Payments each : payments) {
                each.await(each.count() + 5, 60);
            }
            payments.forEach(Payments::stop);
            var gateway = stranger.gateway("127.0.0.1", cluster.gateways.get(0));
            Payments.check(
                    GatewayLogSource.of(new NodeGateway(gateway, stranger.materializer())),
                    folder.resolve("export"),
                    payments);
            for (Forked node : cluster.nodes) {
                assertThat(node.text()).doesNotContain("has left", "is gone", "CUT_OFF");
            }
            return "all answered " + String.join(", ", measured);
        }
    }
}
