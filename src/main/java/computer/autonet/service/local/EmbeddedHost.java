package computer.autonet.service.local;

import computer.autonet.client.GatewayApi;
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
        return Files.isDirectory(folder.resolve("journal"))
                ? new NodeHost(folder, genesis)
                : LightHost.open(folder, genesis, InstantSource.system());
    }

    GatewayApi api();

    /** Starts making checkpoints with these validators' keys, if this host needs them. */
    void certifyWith(Supplier<List<SigningKey>> validators);

    @Override
    void close();
}
