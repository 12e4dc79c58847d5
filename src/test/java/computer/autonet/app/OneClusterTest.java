package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.service.node.Node;
import computer.autonet.support.DaemonThreads;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may join a cluster, and who may form one on a keyspace. */
@Tag("cassandra")
@Tag("alone")
class OneClusterTest {
    @TempDir
    private Path folder;

    @Test
    void node26ANodeWithAnotherJournalIsRefusedAndJoinsOnceItIsCorrected() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "joined");
                CqlSession cql = TestCassandra.shared().session()) {
            Node first = members.join("a");
            LocalMembers.pay(first, 1);
            String seed = LocalMembers.seeds(LocalMembers.port(first));

            assertThat(members.refusal("b", seed, "journal = embedded"))
                    .startsWith("SETTINGS_DIFFER: autonet.journal is embedded");
            assertThat(members.refusal("b", seed, "cassandra.keyspace = not_joined"))
                    .startsWith(
                            "SETTINGS_DIFFER: autonet.cassandra.keyspace is not_joined on this node, and joined in");
            assertThat(members.refusal("b", seed, "process.shards = 61"))
                    .startsWith("SETTINGS_DIFFER: autonet.process.shards");
            assertThat(cql.execute("SELECT id FROM joined.network WHERE key = 'shards'")
                            .map(row -> row.getString(0)))
                    .containsExactly("16");

            Node second = members.join("b");
            assertThat(second.awareness().surroundings().members())
                    .as("without seeds")
                    .isEqualTo(2);
            LocalMembers.pay(second, 2);
        }
    }

    @Test
    void node26ANodeOnAnotherDatabaseWithTheSameKeyspaceIsRefused() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "twice");
                CassandraServer other = CassandraServer.start(TestCassandra.library(), folder.resolve("other"), 0)) {
            Node first = members.join("a");
            int own = Local.freePort();
            assertThat(members.refusal(
                            "b",
                            "cluster.port = " + own,
                            LocalMembers.seeds(own, LocalMembers.port(first)),
                            "cassandra.contact-points = [\"127.0.0.1:" + other.port() + "\"]"))
                    .startsWith("SETTINGS_DIFFER: the cluster writes no heartbeats to this node's database");
            assertThat(first.awareness().surroundings().members()).isOne();
        }
    }

    @Test
    void lease08TwoFirstSeedsFormOneClusterAndItReturnsWithoutEitherOfThem() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "formed")) {
            int a = Local.freePort();
            int b = Local.freePort();
            var starting = new FutureTask<>(() -> members.join("a", "cluster.port = " + a, LocalMembers.seeds(a, b)));
            DaemonThreads.start("starting", starting);
            Node second = members.join("b", "cluster.port = " + b, LocalMembers.seeds(b, a));
            Node first = starting.get(Patience.seconds(60), TimeUnit.SECONDS);
            Patience.await(
                    "one cluster", 30, () -> first.awareness().surroundings().up() == 2);
            LocalMembers.pay(second, 1);
            members.stop(first);
            members.stop(second);
            try (CqlSession cql = TestCassandra.shared().session()) {
                assertThat(cql.execute("SELECT name, holder FROM formed.leases"))
                        .filteredOn(row -> String.valueOf(row.getString(0)).matches("formation|member-.*"))
                        .as("leases that would delay the next start")
                        .isNotEmpty()
                        .allMatch(row -> row.isNull(1));
            }

            Node alone = members.start("b", LocalMembers.seeds(a));
            LocalMembers.awaitPage(alone, "/ready", "not ready\nbecause this node has not joined its cluster");
            Local.await(alone.joined(), 60);
            LocalMembers.pay(alone, 2);
        }
    }

    @Test
    void node26ANodeTriesAgainIfItsDatabaseShowsOnlyOldHeartbeatsOfTheMember() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "silent");
                CqlSession cql = TestCassandra.shared().session()) {
            Node first = members.join("a");
            // A deletion that is newer than any write hides the member's signs of life.
            cql.execute(
                    "DELETE alive FROM silent.runs USING TIMESTAMP ? WHERE id = ?",
                    Long.MAX_VALUE,
                    first.system().settings().config().getString("autonet.run"));
            assertThat(members.refusal("b")).as("no error that keeps it down").isEmpty();
            assertThat(members.data("b").resolve("node.log")).content().contains("MEMBER_SILENT: ");
        }
    }

    @Test
    void lease08ANodeFormsNoClusterWhileATwinWithItsAddressRuns() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "twins");
                CqlSession cql = TestCassandra.shared().session()) {
            members.stop(members.join("a"));
            int port = Local.freePort();
            cql.execute("INSERT INTO twins.leases (name, alive) VALUES ('twin', true)");
            cql.execute(
                    "INSERT INTO twins.leases (name, epoch, holder, session) VALUES (?, 1, ?, 'twin')",
                    "member-127.0.0.1:" + port,
                    "autonet@127.0.0.1:" + port + "/1");
            Node node = members.start("a", "cluster.port = " + port);
            long deadline = Patience.until(30);
            while (!Files.readString(members.data("a").resolve("node.log")).contains("ADDRESS_TAKEN: ")) {
                Patience.pauseBefore(deadline, "the warning");
            }
            assertThat(node.isUp()).isFalse();

            cql.execute("DELETE FROM twins.leases WHERE name = 'twin'");
            Local.await(node.joined(), 30);
        }
    }

    @Test
    void lease14ANodeLeavesItsClusterForALargerOneOnItsKeyspace() throws Exception {
        try (var members = LocalMembers.onCassandra(folder, "split")) {
            Node node = members.join("a");
            for (int i = 0; i < 2; i++) {
                String stranger = "127.0.0.1:" + Local.freePort();
                Lease lease = LeaseProvider.get(node.system())
                        .getLease("member-" + stranger, "autonet.lease", "autonet@" + stranger);
                Patience.await(
                        "a stranger's lease",
                        30,
                        () -> Local.await(lease.acquire().exceptionally(late -> false), 30));
            }
            assertThat(members.end(node))
                    .as("the node command then joins again")
                    .isEmpty();
            assertThat(members.data("a").resolve("node.log")).content().contains("CLUSTER_SPLIT: ");
        }
    }
}
