package computer.autonet.service.local;

import computer.autonet.client.GatewayApi;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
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

    /** The terms of the first project in the folder's journal. Empty without one, and for a full node's journal, which only a node reads. */
    static Optional<ProjectTerms> firstProject(Path folder) throws IOException {
        Path journal = folder.resolve(LightHost.JOURNAL);
        if (!Files.exists(journal)) {
            return Optional.empty();
        }
        try (var file = new EntryFile(journal)) {
            return file.first(stored -> EntryCodec.read(stored).draft().input() instanceof Input.Signed signed
                            && signed.command() instanceof AccountCommand.Create create
                            && create.founding() instanceof ProjectCommand.Found found
                    ? Optional.of(found.terms())
                    : Optional.empty());
        }
    }

    GatewayApi api();

    /** Starts making checkpoints with these validators' keys, if this host needs them. */
    void certifyWith(Supplier<List<SigningKey>> validators);

    @Override
    void close();
}
