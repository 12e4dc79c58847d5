package computer.autonet.service.local;

import computer.autonet.client.GatewayApi;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/** Holds the processes and blobs of a private network in a folder. */
public interface EmbeddedHost extends AutoCloseable {
    /** A folder in which a full node has started a journal stays with a full node. */
    static EmbeddedHost open(Path folder, Genesis genesis) {
        if (!Files.isDirectory(folder.resolve("journal"))) {
            return LightHost.open(folder, genesis, InstantSource.system());
        }
        OptionalLibrary.require(
                "resuming the full node's journal in " + folder,
                OptionalLibrary.ROCKSDB,
                OptionalLibrary.CASSANDRA_DRIVER,
                OptionalLibrary.MICROMETER);
        return new NodeHost(folder, genesis);
    }

    GatewayApi api();

    /** Starts making checkpoints with these validators' keys, if this host needs them. */
    void certifyWith(Supplier<List<SigningKey>> validators);

    @Override
    void close();
}
