package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet network renew}: extends the TLS certificates in a network's folder (NODE-24). */
@Command(
        name = "renew",
        mixinStandardHelpOptions = true,
        description =
                "Renew the TLS certificates of all nodes, with the same keys and host names. Running nodes reload them.",
        footer = "Example: autonet network renew --network deploy/local/network")
public final class RenewCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Option(
            names = "--network",
            required = true,
            paramLabel = "DIR",
            description = "Output folder of network create, which holds the certificate authority.")
    Path network = Path.of("");

    static TlsAuthority authority(Path network) {
        try {
            return TlsAuthority.open(network.resolve(TlsAuthority.FOLDER));
        } catch (IOException e) {
            throw new UserError(
                    "AUTHORITY_MISSING",
                    "no authority can be read: " + IoFailure.of(e).cause(),
                    "name the folder that " + Program.called() + " network create wrote, where the authority's key is",
                    e);
        }
    }

    @Override
    public Integer call() throws IOException {
        TlsAuthority authority = authority(network);
        List<Path> folders;
        try (Stream<Path> entries = Files.list(network)) {
            folders = entries.filter(entry -> entry.toString().endsWith(".tls"))
                    .sorted()
                    .toList();
        }
        if (folders.isEmpty()) {
            throw new UserError(
                    "CERTIFICATE_MISSING",
                    network + " has no folder NODE.tls",
                    "copy the nodes' TLS folders there, or use network certify");
        }
        List<Report> rows = new ArrayList<>();
        for (Path folder : folders) {
            rows.add(renew(authority, folder));
        }
        output.print(new Report()
                .with("authority expires", authority.end().toString())
                .with("certificates", rows));
        return 0;
    }

    private Report renew(TlsAuthority authority, Path folder) {
        try {
            boolean ours = authority.hasIssued(folder);
            if (ours) {
                authority.renew(folder, Instant.now());
            } else {
                output.progress("warning: " + folder + " is not renewed, because another authority issued it");
            }
            return new Report()
                    .with("folder", folder)
                    .with("renewed", ours)
                    .with("expires", TlsFolder.end(folder).toString());
        } catch (IOException e) {
            throw new UserError(
                    "CERTIFICATE_UNUSABLE",
                    folder + " cannot be renewed: " + IoFailure.of(e).cause(),
                    "check its permissions or replace it with network certify, then repeat this command",
                    e);
        }
    }
}
