package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.testkit.Course;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** WORK-15 with real nodes: SIGTERM in the middle of a round costs nobody's stake. */
@Tag("cassandra")
@Tag("alone")
class HonestStopTest {
    private static final PhaseTimes PHASES = PhaseTimes.each(120_000);

    /** Longer than a node goes on with what it owes, and leaves its cluster. */
    private static final long STOP_SECONDS = 100;

    @TempDir
    private Path folder;

    @Test
    void theNodeOfTheRoundsProposerIsStoppedInMidRoundAndStartedAgainAndNobodyIsCharged() throws Exception {
        try (ThreeNodes cluster = ThreeNodes.lenient(folder, TestCassandra.shared(), "honest_stop", true);
                var stranger = new Local()) {
            NetworkClient first = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
            ProcessId project = new TinyProject(4, 4, 3, PHASES).found(first, TinyProject.owner(cluster.network("")));
            Identity proposer;
            try (var course = new Course(first, project)) {
                proposer = proposer(first, course.await(course.training, 60, cluster::report));
            }
            int stopped = IntStream.range(0, ThreeNodes.NAMES.size())
                    .filter(i -> cluster.keys(i).signer("proposer").identity().equals(proposer))
                    .findFirst()
                    .orElseThrow();
            Forked node = cluster.nodes.get(stopped);
            node.terminate();
            int other = (stopped + 1) % ThreeNodes.NAMES.size();
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(other)));
            try (var course = new Course(client, project)) {
                assertThat(node.status(STOP_SECONDS)).as(node.text()).isZero();
                // It says what it waits for only after a second, which a round need not last: WorkerTest holds it up.
                assertThat(node.text()).contains("stopped");
                cluster.again(stopped);
                assertThat(course.await(course.over, 300, cluster::report)).isEmpty();
                assertThat(course.published).extracting(RoundSummary::round).containsExactly(1, 2, 3, 4);
            }
            TinyProject.requireChargedNoneBut(client, project, Set.of());
        }
    }

    /** Of a task that is under way. */
    private static Identity proposer(NetworkClient client, ProcessId task) {
        var proposer = new CompletableFuture<Identity>();
        try (var watch = client.watch(task, 0, entry -> {
            for (Event event : entry.draft().events()) {
                if (event instanceof TaskEvent.Opened opened) {
                    proposer.complete(opened.terms().truths().firstKey());
                }
            }
        })) {
            assertThat(watch).isNotNull();
            return Local.await(proposer, 60);
        }
    }
}
