package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Hash;
import computer.autonet.service.log.LogFile;
import computer.autonet.service.log.LogOptions;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.testkit.TestSystems;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.remote.RemoteTransportException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slow machine does not end a start, and a start that fails names its true cause. */
class SlowStartTest {
    private static final String HOST = "127.0.0.1";

    private static final List<String> AT_THE_START = List.of(
            "pekko.logger-startup-timeout",
            "pekko.actor.creation-timeout",
            "pekko.remote.artery.bind.bind-timeout",
            "pekko.http.server.bind-timeout",
            "pekko.io.tcp.register-timeout",
            "pekko.stream.materializer.creation-timeout",
            "pekko.stream.materializer.subscription-timeout.timeout");

    @TempDir
    private Path folder;

    private Config settings(String journal, int clusterPort) {
        return Settings.load(
                null, Map.of("journal", journal, "data-dir", folder.toString(), "cluster.port", clusterPort), Map.of());
    }

    /** Node, provider and restore make their actor systems from these settings, and nothing else makes one. */
    @ParameterizedTest
    @ValueSource(strings = {"embedded", "cassandra"})
    void node18_theLibrariesHaveAMinuteToStart(String journal) {
        Config effective = settings(journal, 0);
        assertThat(AT_THE_START).allSatisfy(key -> {
            assertThat(ConfigFactory.defaultReference().hasPath(key))
                    .as("Pekko reads %s", key)
                    .isTrue();
            assertThat(effective.getDuration(key)).as(key).isGreaterThanOrEqualTo(Duration.ofMinutes(1));
        });
    }

    @Test
    void node18_theDatabaseHasLongerToLetANodeInThanToAnswerAHeartbeat() {
        Config effective = settings("cassandra", 0);
        assertThat(Database.once(effective).getDuration("advanced.connection.init-query-timeout"))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(30));
        assertThat(effective.getDuration("datastax-java-driver.advanced.heartbeat.timeout"))
                .isLessThanOrEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void node08_aPortThatIsTakenAfterItWasTriedIsInUse() throws Exception {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var metrics = new Metrics()) {
            int port = other.getLocalPort();
            Config config = settings("embedded", port);
            assertThatThrownBy(
                            () -> Node.system(config, Hash.digest("any"), LogFile.open(folder, LogOptions.of(config))))
                    .isInstanceOf(UserError.class)
                    .hasMessageStartingWith("PORT_IN_USE: the cluster cannot listen at 127.0.0.1:" + port);
            ActorSystem<Void> system = TestSystems.typed(
                    Behaviors.empty(),
                    "late",
                    config.withValue("pekko.actor.provider", ConfigValueFactory.fromAnyRef("local")));
            try {
                assertThatThrownBy(() -> Node.bound(
                                "metrics",
                                HOST,
                                port,
                                MetricsServer.bind(system, HOST, port, metrics, () -> true, List::of)))
                        .isInstanceOf(UserError.class)
                        .hasMessageStartingWith("PORT_IN_USE: the metrics cannot listen at 127.0.0.1:" + port);
            } finally {
                system.terminate();
            }
        }
    }

    @Test
    void node08_anyOtherFailureToListenIsNotCalledAPortInUse() {
        var late = new TimeoutException("no answer in 60 s");
        assertThatThrownBy(() -> Node.bound("gateway", HOST, 9090, CompletableFuture.failedFuture(late)))
                .isInstanceOf(CliException.class)
                .hasMessageStartingWith("LISTEN_FAILED: the gateway did not begin to listen at 127.0.0.1:9090")
                .hasMessageContaining("no answer in 60 s");
        assertThat(Ports.failed("cluster", HOST, 7355, new RemoteTransportException("Failed to bind TCP", late)))
                .hasMessageStartingWith("LISTEN_FAILED: the cluster ");
    }
}
