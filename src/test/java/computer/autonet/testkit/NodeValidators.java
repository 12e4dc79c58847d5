package computer.autonet.testkit;

import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.TrustedCheckpoint;
import computer.autonet.client.Verification;
import computer.autonet.client.Witness;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.node.Node;
import java.util.List;
import java.util.Optional;

/** Makes checkpoints on a real node for validators that have enrolled, and has its gateway serve proofs. */
public final class NodeValidators implements AutoCloseable {
    public static final String GATEWAY = "node.test:9090";

    private final Node node;
    private final Certifier certifier;

    public NodeValidators(Node node, List<SigningKey> keys) {
        this.node = node;
        var disk = new MemorySnapshot();
        certifier = new Certifier(node.client(), () -> keys, node.awareness()::fresh, disk);
        node.serveStates(disk, certifier.proofs());
        certifier.start();
    }

    /** Waits for the first checkpoint, and gives a client that verifies from it. */
    public NetworkClient client(GatewayApi gateway) throws InterruptedException {
        long deadline = Patience.until(90);
        while (certifier.last().isEmpty()) {
            Patience.pauseBefore(deadline, "a checkpoint");
        }
        TrustedCheckpoint trusted = node.client()
                .proofs()
                .checkpoint()
                .toCompletableFuture()
                .join()
                .orElseThrow()
                .trusted();
        return new NetworkClient(
                gateway,
                Witness.NONE,
                Timer.MACHINE,
                new Verification(GATEWAY, Optional.of(trusted), Verification.Listener.NONE));
    }

    @Override
    public void close() {
        certifier.close();
    }
}
