package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cassandra")
class TestCassandraTest {
    @Test
    void theSharedNodeKeepsOnlyItsNewestKeyspaces() throws Exception {
        List<String> names = IntStream.range(0, TestCassandra.KEPT_KEYSPACES + 2)
                .mapToObj(number -> "aging_" + number)
                .toList();
        try (CqlSession session = TestCassandra.shared().session()) {
            for (String name : names) {
                session.execute("CREATE KEYSPACE " + name
                        + " WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
                session.execute("CREATE TABLE " + name + ".rows (id int PRIMARY KEY)");
            }

            TestCassandra.shared();

            assertThat(session.execute("SELECT keyspace_name FROM system_schema.keyspaces")
                            .map(row -> row.getString(0)))
                    .filteredOn(name -> name.startsWith("aging_"))
                    .containsExactlyInAnyOrderElementsOf(names.subList(2, names.size()));
        }
    }
}
