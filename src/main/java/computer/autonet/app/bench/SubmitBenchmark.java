package computer.autonet.app.bench;

import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.GatewayLogSource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures durable submissions through the gateway to the embedded journal, then exports and verifies their log to
 * measure replay. Senders on the node's own channel run in the same JVM.
 */
final class SubmitBenchmark implements Benchmark {
    private final boolean remote;

    /** @param remote over gRPC on loopback from another process, else by the node's own channel */
    SubmitBenchmark(boolean remote) {
        this.remote = remote;
    }

    @Override
    public String name() {
        return remote ? "submit-grpc" : "submit";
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
            if (remote) {
                InetSocketAddress at = node.gateway().orElseThrow();
                return SendersProcess.measure(
                        new HostPort(at.getHostString(), at.getPort()), genesis.networkId(), seconds);
            }
            SortedMap<String, Object> figures =
                    Senders.measure(node.api(), genesis.networkId(), seconds, SubmitBenchmark::cpuNanos);
            verify(node, scratch.resolve("export"), figures);
            return figures;
        }
    }

    private static long cpuNanos() {
        return Senders.cpuNanos(ProcessHandle.current());
    }

    private void verify(Node node, Path folder, SortedMap<String, Object> figures) {
        new Exporter(GatewayLogSource.of(node.api()), note -> {}).write(folder);
        long from = System.nanoTime();
        long cpuFrom = cpuNanos();
        AuditReport verdict = new Verifier(new ExportFolder(folder)).verify();
        double seconds = (System.nanoTime() - from) / 1e9;
        if (!verdict.holds()) {
            throw new IllegalStateException("the exported log is invalid: " + verdict.problem());
        }
        figures.put("verifiedEntries", verdict.entries());
        figures.put("cpuMicrosPerVerifiedEntry", (cpuNanos() - cpuFrom) / 1e3 / verdict.entries());
        figures.put("verifiedEntriesPerSecond", verdict.entries() / seconds);
    }
}
