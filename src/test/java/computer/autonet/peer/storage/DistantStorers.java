package computer.autonet.peer.storage;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.RecordFolder;
import computer.autonet.adapter.blob.ShardFolder;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.ScriptedLog;
import computer.autonet.gateway.Settlers;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.peer.overlay.GrpcWire;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.overlay.PeerAdmission;
import computer.autonet.peer.overlay.Self;
import computer.autonet.port.storage.BlobAccess;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.testkit.HeldBlobs;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.ListMembersResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Some of the nodes that keep shards for one another over gRPC; the others are in other JVMs. */
final class DistantStorers implements AutoCloseable {
    private static final Duration UNBINDING = Duration.ofSeconds(1);

    /** One of them. */
    record Storer(Overlay overlay, PeerStorage peer, GrpcBinding binding) {
        /** Answers nobody any more. */
        void cut() {
            binding.unbind(UNBINDING).toCompletableFuture().join();
        }
    }

    private final ActorSystem<Void> system = TestSystems.typed(
            Behaviors.empty(),
            "storers",
            ConfigFactory.parseString("pekko.loglevel = ERROR").withFallback(ConfigFactory.defaultReference()));

    final List<Storer> here = new ArrayList<>();

    /**
     * @param folder with a disk for each port
     * @param own ports of those that start here
     * @param ports of all
     */
    DistantStorers(Path folder, List<Integer> own, List<Integer> ports) throws IOException {
        SignatureScheme.hasten();
        Set<HostPort> all = ports.stream().map(DistantStorers::at).collect(Collectors.toSet());
        for (int port : own) {
            var key = Ed25519Key.ofSeed(Hash.digest("storer at " + port).toArray());
            Overlay overlay = Overlay.start(
                    system,
                    "node-" + port,
                    new Self(key, Storers.NETWORK, at(port), "", Optional.empty()),
                    new GrpcWire(system, Optional.empty()),
                    PeerAdmission.open(),
                    InstantSource.system(),
                    Duration.ofMillis(500));
            Path disk = folder.resolve("node-" + port);
            var offer = new PeerStorage.Offer(
                    new ShardFolder(disk.resolve("shards")),
                    new RecordFolder(disk.resolve("records")),
                    (claim, bytes) -> CompletableFuture.completedFuture(null),
                    1L << 30,
                    Amount.ZERO,
                    Long.MAX_VALUE,
                    Duration.ofHours(1));
            PeerStorage peer =
                    PeerStorage.start(system, overlay, Storers.NETWORK, offer, new Zstandard(), InstantSource.system());
            GrpcBinding binding = GrpcBinding.bindNodes(system, "127.0.0.1", port, TransportSettings.open(), overlay)
                    .toCompletableFuture()
                    .join();
            overlay.contacts(
                    all.stream().filter(other -> !other.equals(at(port))).collect(Collectors.toSet()));
            here.add(new Storer(overlay, peer, binding));
        }
    }

    private static HostPort at(int port) {
        return new HostPort("127.0.0.1", port);
    }

    /** A gateway beside one of them, as in a node: {@code autonet blob stat} can ask there. */
    GrpcBinding gateway(Storer storer) throws IOException {
        var blobs = new HeldBlobs();
        var access = new BlobAccess(
                blobs,
                storer.peer().storage(),
                storer.overlay(),
                (claim, bytes) -> CompletableFuture.completedFuture(null));
        var endpoint = new GatewayEndpoint(
                system,
                Settlers.GENESIS,
                LiveNode.LAWS,
                InstantSource.system(),
                new ScriptedLog(),
                access,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                address -> CompletableFuture.completedFuture(Optional.empty()),
                () -> CompletableFuture.completedFuture(ListMembersResponse.getDefaultInstance()));
        return GrpcBinding.bind(system, "127.0.0.1", 0, endpoint, storer.overlay(), () -> true)
                .toCompletableFuture()
                .join();
    }

    /** In a JVM of its own: a folder, its own ports, and all ports, each list with commas. */
    public static void main(String[] arguments) throws IOException {
        var storers = new DistantStorers(Path.of(arguments[0]), ports(arguments[1]), ports(arguments[2]));
        System.out.println("storers " + storers.here.size());
    }

    static String text(List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Integer> ports(String text) {
        return Stream.of(text.split(",", -1)).map(Integer::valueOf).toList();
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
