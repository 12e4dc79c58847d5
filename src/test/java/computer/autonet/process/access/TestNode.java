package computer.autonet.process.access;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.lease.Leases;
import computer.autonet.base.Bytes;
import computer.autonet.codec.MessageCodec;
import computer.autonet.entity.Entities;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.People;
import computer.autonet.testkit.TestSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;

/** One node as the product wires it: embedded journal, leases, all kinds; alone in its cluster. */
final class TestNode implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofSeconds(40);

    final ActorSystem<Void> system;
    final ProcessRegions regions;
    final Processes processes;

    /** A cluster of its own with all kinds. */
    TestNode(Path directory, InstantSource clock, String overrides) {
        this(directory, clock, overrides, Entities.ALL, Optional.empty());
    }

    /** @param seed whose cluster to join */
    TestNode(Path directory, InstantSource clock, String overrides, List<HostedKind> kinds, Optional<TestNode> seed) {
        this.system = TestSystems.typed(Behaviors.empty(), "autonet", config(directory, overrides));
        Cluster cluster = Cluster.get(system);
        cluster.manager()
                .tell(Join.create(seed.map(node -> Cluster.get(node.system))
                        .orElse(cluster)
                        .selfMember()
                        .address()));
        var blobs = new HeldBlobs();
        this.regions = ProcessRegions.start(
                system,
                kinds,
                People.GENESIS,
                () -> LawSchedule.unchanged(People.GENESIS.law()),
                () -> Horizon.OPEN,
                new ConstitutionGuard(),
                clock,
                Leases.get(system),
                () -> blobs);
        this.processes = new Processes(system, regions);
    }

    /** Hands in what somebody signed, as the gateway does. */
    CompletionStage<Reply> submit(Bytes raw) {
        return MessageCodec.parse(raw, People.GENESIS.networkId()) instanceof MessageCodec.Accepted message
                ? processes.submit(message)
                : CompletableFuture.failedFuture(new AssertionError("no message of this network"));
    }

    public static Config config(Path directory, String overrides) {
        return ConfigFactory.parseString(overrides)
                .withFallback(ConfigFactory.parseString("pekko.cluster.jmx.multi-mbeans-in-same-jvm = on"))
                .withFallback(ConfigFactory.parseMap(Map.of(
                        "autonet.data-dir",
                        directory.toString(),
                        // The first act also waits until the cluster stands: nearly as long as the test does.
                        "autonet.process.ask-deadline",
                        "35s")))
                .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster"))
                .withFallback(ConfigFactory.parseResourcesAnySyntax("journal-embedded"))
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
    }

    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("no result", e);
        }
    }

    @Override
    public void close() {
        system.terminate();
        await(system.getWhenTerminated());
    }
}
