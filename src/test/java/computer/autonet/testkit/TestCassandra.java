package computer.autonet.testkit;

import com.datastax.oss.driver.api.core.CqlSession;
import computer.autonet.adapter.cassandra.CassandraServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Cassandra node that a JVM's tests share. It starts on first use, and ends with the JVM. Each test uses its own keyspaces, and
 * only the newest {@value #KEPT_KEYSPACES} are kept.
 */
public final class TestCassandra {
    /** A network's tables take over 10 MB of the node's heap even when idle, so about twenty keyspaces fill it. */
    static final int KEPT_KEYSPACES = 8;

    private static @Nullable CassandraServer shared;

    private TestCassandra() {}

    public static synchronized CassandraServer shared() throws IOException, InterruptedException {
        CassandraServer known = shared;
        if (known == null) {
            Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "cassandra-");
            CassandraServer started = CassandraServer.start(library(), directory, 0);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    started.kill();
                    delete(directory);
                } catch (IOException | InterruptedException e) {
                    System.err.println("left behind: " + directory + " (" + e + ")");
                }
            }));
            shared = started;
            known = started;
        }
        dropOldKeyspaces(known);
        return known;
    }

    /** Lists folders, because a test may have stopped the node. */
    private static void dropOldKeyspaces(CassandraServer server) throws IOException {
        List<Path> old;
        try (Stream<Path> keyspaces = Files.list(server.log().resolveSibling("data"))) {
            old = keyspaces
                    .filter(folder -> !folder.getFileName().toString().startsWith("system"))
                    .sorted(Comparator.comparingLong(folder -> -folder.toFile().lastModified()))
                    .skip(KEPT_KEYSPACES)
                    .toList();
        }
        if (old.isEmpty()) {
            return;
        }
        try (CqlSession session = server.session()) {
            for (Path folder : old) {
                session.execute("DROP KEYSPACE IF EXISTS \"" + folder.getFileName() + "\"");
                delete(folder);
            }
        }
    }

    /** A database of three nodes of its own, started one after the other; whoever asks for it ends them. */
    public static List<CassandraServer> ring(Path directory) throws IOException, InterruptedException {
        List<Integer> nodes = List.of(Local.freePort(), Local.freePort(), Local.freePort());
        List<CassandraServer> ring = new ArrayList<>();
        try {
            for (int i = 0; i < nodes.size(); i++) {
                List<Integer> ownFirst = new ArrayList<>(nodes);
                Collections.swap(ownFirst, 0, i);
                ring.add(CassandraServer.start(library(), directory.resolve("node-" + i), Local.freePort(), ownFirst));
            }
            return ring;
        } catch (IOException | InterruptedException e) {
            for (CassandraServer server : ring) {
                server.kill();
            }
            throw e;
        }
    }

    /** The folder with Cassandra, fetched by its own pom if nobody has done so since that changed. */
    public static synchronized Path library() throws IOException, InterruptedException {
        Path library = Path.of("target", "cassandra-lib");
        if (!CassandraServer.isCurrent(library, Path.of("deploy", "cassandra"))) {
            Process maven = new ProcessBuilder(
                            "mvn",
                            "-q",
                            "-B",
                            "-Dmaven.jar.forceCreation=true",
                            "-f",
                            "deploy/cassandra/pom.xml",
                            "package")
                    .inheritIO()
                    .start();
            if (!maven.waitFor(10, TimeUnit.MINUTES) || maven.exitValue() != 0) {
                maven.destroyForcibly();
                throw new IOException(
                        "fetching Cassandra failed; see above, or run mvn -f deploy/cassandra/pom.xml package");
            }
        }
        return library;
    }

    /** With all that it holds. */
    static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
