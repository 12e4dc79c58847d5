package computer.autonet.cli.node;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet cassandra}: the database of a cluster on one machine. */
@Command(
        name = "cassandra",
        mixinStandardHelpOptions = true,
        description = "Run a Cassandra node on 127.0.0.1 for the nodes of this machine, until Ctrl-C. The first time, "
                + "Maven downloads it.",
        footer = "Example: autonet cassandra --data-dir data/cassandra")
public final class CassandraCommand implements Callable<Integer> {
    private static final String LIBRARY = "target/cassandra-lib";
    private static final String LAUNCHER = "autonet-cassandra.jar";
    private static final String POM = "deploy/cassandra/pom.xml";
    private static final long FETCH_MINUTES = 15;
    private static final int MOST_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "9042",
            description = "Client port; 0 picks a free port (default: ${DEFAULT-VALUE}).")
    int port = 9042;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = "data/cassandra",
            description = "Data folder (default: ${DEFAULT-VALUE}).")
    Path dataDir = Path.of("data", "cassandra");

    @Option(
            names = "--library",
            paramLabel = "DIR",
            defaultValue = LIBRARY,
            description = "Location of the Cassandra libraries (default: ${DEFAULT-VALUE}).")
    Path library = Path.of(LIBRARY);

    @Option(
            names = "--pom",
            paramLabel = "FILE",
            defaultValue = POM,
            description = "Maven POM used to download the libraries (default: ${DEFAULT-VALUE}).")
    Path pom = Path.of(POM);

    @Mixin
    OutputOptions output = new OutputOptions();

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > MOST_PORT) {
            throw new UserError(
                    "FLAG_INVALID", "--port " + port, "give a port from 1 to " + MOST_PORT + ", or 0 for any free one");
        }
        OperatingSystem.CURRENT.requirePosix("Cassandra");
        fetch(library, pom);
        try (CassandraServer server = CassandraServer.start(library, dataDir, port)) {
            var stopping = new AtomicBoolean();
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(
                            () -> {
                                if (stopping.compareAndSet(false, true)) {
                                    end(server);
                                }
                            },
                            "cassandra-stop"));
            String address = "127.0.0.1:" + server.port();
            output.line(
                    "cassandra  " + address + ", data in " + dataDir,
                    new Report().with("cassandra", address).with("data", dataDir));
            int status = server.ended().join();
            if (stopping.compareAndSet(false, true)) {
                throw CliException.ours(
                        "CASSANDRA_ENDED",
                        "Cassandra ended with " + status,
                        "see " + server.log() + " and start it again");
            }
            return 0;
        } catch (IOException e) {
            throw new UserError("CASSANDRA_FAILED", String.valueOf(e.getMessage()), "fix that and start again", e);
        }
    }

    private static void end(CassandraServer server) {
        try {
            server.stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(0);
    }

    /** The library in the program's own folder, fetched if need be. */
    static Path installed() throws InterruptedException {
        Path home = Path.of(System.getProperty("autonet.home", ""));
        Path library = home.resolve(LIBRARY);
        Path pom = home.resolve(POM);
        if (!Files.exists(pom) && !isFetched(library, pom)) {
            throw new UserError(
                    "CASSANDRA_MISSING",
                    "this installation cannot fetch the Cassandra that several nodes need",
                    "leave out --nodes, or use a checkout or the release archive");
        }
        fetch(library, pom);
        return library;
    }

    private static boolean isFetched(Path library, Path pom) {
        Path sources = pom.toAbsolutePath().getParent();
        try {
            // Whoever has the library alone has nothing to make it from.
            return sources != null && Files.exists(pom)
                    ? CassandraServer.isCurrent(library, sources)
                    : Files.exists(library.resolve(LAUNCHER));
        } catch (IOException e) {
            throw new UserError(
                    "CASSANDRA_MISSING", sources + " cannot be read (" + e.getMessage() + ")", "fix that", e);
        }
    }

    private static void fetch(Path library, Path pom) throws InterruptedException {
        if (isFetched(library, pom)) {
            return;
        }
        if (!Files.exists(pom)) {
            throw new UserError(
                    "CASSANDRA_MISSING",
                    "there is neither " + library + " nor " + pom,
                    "start in the folder of the sources, or name --library");
        }
        System.err.println("fetching Cassandra (once)");
        try {
            Path log = Files.createTempFile("autonet-cassandra", ".log");
            Process maven = new ProcessBuilder(
                            "mvn", "-q", "-B", "-Dmaven.jar.forceCreation=true", "-f", pom.toString(), "package")
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            if (!succeeds(maven, library)) {
                throw new UserError(
                        "CASSANDRA_MISSING", "Maven could not fetch it", "see " + log + ", fix that and try again");
            }
            Files.delete(log);
        } catch (IOException e) {
            throw new UserError("MAVEN_MISSING", "mvn cannot be started", "install Maven 3.8 or newer", e);
        }
    }

    /** Maven packs the launcher before it copies the libraries, so after a failure that jar must not pass for a whole library. */
    private static boolean succeeds(Process maven, Path library) throws IOException, InterruptedException {
        boolean succeeded = false;
        try {
            succeeded = maven.waitFor(FETCH_MINUTES, TimeUnit.MINUTES) && maven.exitValue() == 0;
            return succeeded;
        } finally {
            if (!succeeded) {
                maven.destroyForcibly().onExit().join();
                Files.deleteIfExists(library.resolve(LAUNCHER));
            }
        }
    }
}
