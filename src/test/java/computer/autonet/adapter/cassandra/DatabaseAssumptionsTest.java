package computer.autonet.adapter.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestCassandra;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nodes assume of Cassandra and its driver, against a real server. */
@Tag("cassandra")
@Tag("alone")
class DatabaseAssumptionsTest {
    @Test
    void jrn21ANewKeyspaceIsReplicatedByDataCentreAndAnOldOneIsKept() throws Exception {
        try (CqlSession cql = TestCassandra.shared().session()) {
            cql.execute("CREATE KEYSPACE older WITH replication = {'class':'SimpleStrategy','replication_factor':1}");
            for (String keyspace : List.of("Newer", "older")) {
                Local.await(Keyspaces.createIfMissing(cql, keyspace, 1), 60);
                var expected = new DatabaseReport.Expected(keyspace, CassandraServer.DATACENTER, 1, "LOCAL_QUORUM");
                assertThat(Local.await(DatabaseReport.read(cql, expected), 60)).isEqualTo(DatabaseReport.SOUND);
            }
            assertThat(Local.await(Keyspaces.replication(cql, "Newer"), 60))
                    .isEqualTo(Map.of(
                            "class",
                            "org.apache.cassandra.locator.NetworkTopologyStrategy",
                            CassandraServer.DATACENTER,
                            "1"));
            assertThat(Local.await(Keyspaces.replication(cql, "older"), 60).get("class"))
                    .endsWith("SimpleStrategy");
        }
    }

    @Test
    void jrn22TheDatabaseIsFoundAgainWhenItsOnlyAddressChanges(@TempDir Path folder) throws Exception {
        Path hosts = Files.createFile(folder.resolve("hosts"));
        try (Forked client = Forked.start(
                folder.resolve("output"),
                List.of("env", "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + hosts),
                MovingDatabase.class,
                hosts.toString(),
                String.valueOf(TestCassandra.shared().port()))) {
            assertThat(client.status(240)).as(client.text()).isZero();
            assertThat(client.lines("found")).isEqualTo(2);
        }
    }
}
