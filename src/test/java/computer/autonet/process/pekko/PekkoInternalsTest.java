package computer.autonet.process.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails when an upgrade of Pekko removes a path, message or text that {@link PekkoInternals} relies on. */
class PekkoInternalsTest {
    @Test
    void everyPathLeadsToAnActor() {
        ActorSystem<Void> system = TestSystems.typed(
                Behaviors.empty(),
                "internals",
                ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                pekko.cluster { roles = [host], jmx.enabled = off }
                pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                pekko.coordinated-shutdown.run-by-actor-system-terminate = off
                pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                """).withFallback(ConfigFactory.defaultReference()));
        try {
            Cluster cluster = Cluster.get(system);
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            ClusterSharding.get(system)
                    .init(Entity.of(EntityTypeKey.create(String.class, "account"), entity -> Behaviors.<String>ignore())
                            .withRole("host"));
            for (String path : List.of(
                    PekkoInternals.REMOTING_TERMINATOR,
                    PekkoInternals.DOWNING_PROVIDER,
                    PekkoInternals.replicator("host"),
                    PekkoInternals.coordinator("account"))) {
                Patience.await(
                        path + " exists",
                        60,
                        () -> Local.await(
                                system.classicSystem()
                                        .actorSelection(path)
                                        .resolveOne(Duration.ofSeconds(5))
                                        .handle((actor, absent) -> absent == null),
                                60));
            }
        } finally {
            system.terminate();
        }
    }

    /** A text search, because these actors live only for moments. It detects a renamed or removed message, not a changed reaction. */
    @ParameterizedTest
    @CsvSource({
        "cluster/ddata/Replicator, WriteAggregator",
        "cluster/ddata/WriteAggregator$$anonfun$receive$, actor/ReceiveTimeout$",
        "cluster/ddata/ReadAggregator$$anonfun$receive$, actor/ReceiveTimeout$",
        "cluster/sbr/SplitBrainResolverBase$$anonfun$receive$, ClusterEvent$MemberUp",
        "cluster/sharding/ShardCoordinator, rebalanceWorkerProps",
        "cluster/sharding/ShardCoordinator$RebalanceWorker$$anonfun$stoppingShard$, RebalanceWorker$ShardRegionTerminated",
        "remote/RemoteActorRefProvider$RemotingTerminator$$anonfun$, pekko/Done$"
    })
    void theClassFileOfEachHandlerStillNamesItsMessage(String handler, String message) throws IOException {
        assertThat(mentions(handler, message)).isTrue();
    }

    @Test
    void everyFilteredTextIsStillLogged() throws IOException {
        assertThat(mentions("cluster/JoinSeedNodeProcess", PekkoInternals.JOIN_ADVICE)
                        || mentions("cluster/SeedNodeProcess", PekkoInternals.JOIN_ADVICE))
                .isTrue();
        for (String text : PekkoInternals.ENTITY_STORE_FAILURES) {
            assertThat(mentions("cluster/sharding/Shard", text)
                            || mentions("cluster/sharding/Shard$$anonfun$waitingForRememberEntitiesStore$", text))
                    .as(text)
                    .isTrue();
        }
    }

    @Test
    void noOtherPackageNamesASystemActorOrAScalaInternal() throws IOException {
        var internal =
                Pattern.compile("\"/system/|import org\\.apache\\.pekko\\.\\S*(\\$\\w|\\.internal\\.|\\.impl\\.)");
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(internal.matcher(Files.readString(file)).find())
                        .as("%s: Pekko's internals belong in PekkoInternals", file)
                        .isEqualTo(file.endsWith("PekkoInternals.java"));
            }
        }
    }

    /** Whether that class, with or without the digit that Scala appends to closures, has the text among its constants. */
    private static boolean mentions(String name, String text) throws IOException {
        for (int closure = 0; closure < 10; closure++) {
            try (InputStream in = PekkoInternals.class.getResourceAsStream(
                    "/org/apache/pekko/" + name + (closure == 0 ? "" : closure) + ".class")) {
                if (in != null && new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }
}
