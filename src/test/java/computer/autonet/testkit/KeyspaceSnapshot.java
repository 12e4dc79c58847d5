package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.sun.tools.attach.VirtualMachine;
import computer.autonet.adapter.cassandra.CassandraServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Cassandra's own snapshot of a keyspace, through the management operations that {@code nodetool} calls. */
public record KeyspaceSnapshot(CassandraServer server, String keyspace, String tag) {
    private static final String BOOLEAN = boolean.class.getName();

    /** As {@code nodetool snapshot -t TAG KEYSPACE}. */
    public static KeyspaceSnapshot take(CassandraServer server, String keyspace) throws Exception {
        var snapshot = new KeyspaceSnapshot(server, keyspace, UUID.randomUUID().toString());
        try (JMXConnector connector = snapshot.connect()) {
            connector
                    .getMBeanServerConnection()
                    .invoke(
                            new ObjectName("org.apache.cassandra.db:type=StorageService"),
                            "takeSnapshot",
                            new Object[] {snapshot.tag, new HashMap<String, String>(), new String[] {keyspace}},
                            new String[] {String.class.getName(), Map.class.getName(), String[].class.getName()});
        }
        return snapshot;
    }

    @SuppressWarnings("BanJNDI") // the address comes from the database process that the test has started
    private JMXConnector connect() throws Exception {
        VirtualMachine database = VirtualMachine.attach(String.valueOf(server.pid()));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(database.startLocalManagementAgent()));
        } finally {
            database.detach();
        }
    }

    /** Puts every table back, as docs/operate/recovery.md says. */
    public void load() throws Exception {
        load(table -> true);
    }

    /** For each chosen table, {@code TRUNCATE} and then {@code nodetool import --copy-data}. */
    public void load(Predicate<String> chosen) throws Exception {
        try (CqlSession cql = server.session();
                JMXConnector connector = connect();
                Stream<Path> folders =
                        Files.list(server.log().resolveSibling("data").resolve(keyspace))) {
            for (Path folder : folders.sorted().toList()) {
                String table = folder.getFileName().toString().replaceFirst("-.*", "");
                if (chosen.test(table)) {
                    cql.execute("TRUNCATE " + keyspace + "." + table);
                    importFiles(connector, table, folder.resolve("snapshots").resolve(tag));
                }
            }
        }
    }

    private void importFiles(JMXConnector connector, String table, Path files) throws Exception {
        if (!Files.isDirectory(files)) {
            return;
        }
        Object failed = connector
                .getMBeanServerConnection()
                .invoke(
                        new ObjectName("org.apache.cassandra.db:type=Tables,keyspace=" + keyspace + ",table=" + table),
                        "importNewSSTables",
                        new Object[] {new HashSet<>(Set.of(files.toString())), true, true, true, true, true, false, true
                        },
                        Stream.concat(Stream.of(Set.class.getName()), Collections.nCopies(7, BOOLEAN).stream())
                                .toArray(String[]::new));
        assertThat((List<?>) failed).as("the folders that were not imported").isEmpty();
    }
}
