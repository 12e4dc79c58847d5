package computer.autonet.gateway;

import static computer.autonet.gateway.Answers.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.lease.Leases;
import computer.autonet.base.Hash;
import computer.autonet.entity.Entities;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.process.access.Processes;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.testkit.LoneStorage;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayServiceClient;
import computer.autonet.v1.NodeMember;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.grpc.GrpcClientSettings;

/** One node with its journal, its blobs and its gateway on a free loopback port, and a client of that. */
public final class LiveNode implements AutoCloseable {
    /** The largest blob that it takes. */
    static final int MAX_BLOB = 1 << 20;

    public final ActorSystem<Void> system;
    public final InstantSource clock = InstantSource.system();
    public final LoneStorage storage;
    public final GatewayEndpoint endpoint;
    public final GrpcBinding binding;
    public final GatewayServiceClient client;
    final AtomicBoolean serving = new AtomicBoolean(true);
    final AtomicBoolean journalAnswers = new AtomicBoolean(true);
    private final DiskBlobs blobs;

    /** Where nodes run that have the keys of these addresses. */
    final Map<Hash, String> nodes = new ConcurrentHashMap<>();

    static final NodeMember.Disk DISK = NodeMember.Disk.newBuilder()
            .setBlobBytes(3_400_000)
            .setFreeBytes(52_000_000_000L)
            .build();

    public static final Supplier<LawSchedule> LAWS = () -> LawSchedule.unchanged(Settlers.GENESIS.law());

    public LiveNode(Path directory) throws IOException {
        this(directory, UnaryOperator.identity());
    }

    /** @param observer wraps the gateway's access to the processes */
    LiveNode(Path directory, UnaryOperator<ProcessAccess> observer) throws IOException {
        system = TestSystems.typed(Behaviors.empty(), "autonet", config(directory));
        Cluster cluster = Cluster.get(system);
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        blobs = DiskBlobs.open(directory.resolve("blobs"), MAX_BLOB, 2);
        var regions = ProcessRegions.start(
                system,
                Entities.ALL,
                Settlers.GENESIS,
                LAWS,
                () -> Horizon.OPEN,
                new ConstitutionGuard(),
                clock,
                Leases.get(system),
                () -> blobs);
        var processes = new ClusterProcesses(new Processes(system, regions), journalAnswers::get);
        storage = LoneStorage.start(system, directory, blobs, Settlers.GENESIS.networkId(), processes, clock);
        endpoint = new GatewayEndpoint(
                system,
                Settlers.GENESIS,
                LAWS,
                clock,
                observer.apply(processes),
                storage.access(),
                new PyTorchTrainer(directory.resolve("engine")),
                address -> CompletableFuture.completedFuture(Optional.ofNullable(nodes.get(address))),
                new ClusterMembers(system, regions, member -> "lone", () -> Optional.of(DISK))::list);
        binding = await(GrpcBinding.bind(system, "127.0.0.1", 0, endpoint, storage.overlay(), serving::get));
        client = GatewayServiceClient.create(settings(system, binding), system);
    }

    public static GrpcClientSettings settings(ActorSystem<?> system, GrpcBinding binding) {
        return GrpcClientSettings.connectToServiceAt(
                        "127.0.0.1", binding.address().getPort(), system)
                .withTls(false);
    }

    private static Config config(Path directory) {
        return ConfigFactory.parseMap(Map.of(
                        "autonet.data-dir",
                        directory.toString(),
                        // The first act also waits until the cluster stands: nearly as long as the test does.
                        "autonet.process.ask-deadline",
                        "35s"))
                .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster"))
                .withFallback(ConfigFactory.parseResourcesAnySyntax("journal-embedded"))
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
    }

    @Override
    public void close() {
        await(client.close());
        await(binding.unbind(Duration.ofSeconds(5)));
        system.terminate();
        await(system.getWhenTerminated());
        blobs.close();
    }
}
