package computer.autonet.cli.identity;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Replica;
import computer.autonet.client.identity.IdChainVerifier;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet id verify}: checks a chain against the network or an export. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = "Check a certificate chain, and say whose it is and for whom it acts.",
        footer = "Example: autonet id verify buyer/tls.crt")
final class IdVerifyCommand implements Callable<Integer>, LocalByDefault {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Parameters(paramLabel = "CHAIN", description = "PEM or DER file, with the holder's certificate first.")
    Path file = Path.of("");

    @Option(names = "--export", paramLabel = "DIR", description = "Check against this export instead of a gateway.")
    @Nullable
    Path export;

    IdVerifyCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public boolean usesNetwork() {
        return export == null;
    }

    @Override
    public Integer call() throws IOException {
        List<X509Certificate> chain = ChainFiles.read(file);
        output.print((export == null ? online(chain) : offline(chain, new ExportFolder(export)))
                .with("note", "kinds and labels are only the issuer's word; compare the id with one that you trust"));
        return 0;
    }

    private Report online(List<X509Certificate> chain) {
        try (Session session = gateway.open(context.connector())) {
            return IdReport.verified(session, chain).with("checked against", "the network");
        }
    }

    private static Report offline(List<X509Certificate> chain, ExportFolder folder) {
        new Verifier(folder, Optional.empty(), true).verify().problem().ifPresent(problem -> {
            throw CliException.ours("DOES_NOT_HOLD", problem.toString(), "use an export from another node");
        });
        Genesis genesis = GenesisCodec.fromJson(new ExportSource(folder).genesisJson());
        long now = System.currentTimeMillis();
        var verified = new IdChainVerifier(
                        genesis.networkId(),
                        id -> replay(folder, genesis, id.tree()).lineage(id.path()))
                .verify(chain, now);
        return IdReport.summary(genesis.networkId(), verified.id(), verified.lineage(), now)
                .with("checked against", "an export, which lacks later revocations");
    }

    private static AutoidState replay(ExportFolder folder, Genesis genesis, ProcessId tree) {
        var source = new ExportSource(folder);
        Replica replica = Replica.of(tree, genesis);
        List<Bytes> part;
        do {
            part = source.entries(tree, replica.nextSlot());
            part.forEach(entry -> replica.take(EntryCodec.read(tree, entry)));
        } while (LogSource.isFull(part));
        return (AutoidState) replica.state();
    }
}
