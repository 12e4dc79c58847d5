package computer.autonet.app.bench;

import computer.autonet.base.Amount;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Measures durable submissions to the embedded journal, which another process sends over gRPC on loopback. */
final class SubmitBenchmark implements Benchmark {
    @Override
    public String name() {
        return "submit-grpc";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        List<Ed25519Key> keys = Senders.keys();
        SortedMap<Identity, Amount> allocations = new TreeMap<>();
        keys.forEach(key -> allocations.put(key.identity(), Amount.ofTokens(1)));
        Identity first = keys.get(0).identity();
        var genesis =
                new Genesis("bench", KnownVersions.latest(), 1, allocations, Tables.empty(), first, List.of(first));
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining())) {
            InetSocketAddress at = node.gateway().orElseThrow();
            return SendersProcess.measure(new HostPort(at.getHostString(), at.getPort()), genesis.networkId(), seconds);
        }
    }
}
