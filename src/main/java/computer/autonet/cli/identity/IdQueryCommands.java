package computer.autonet.cli.identity;

import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that read Auto IDs. */
final class IdQueryCommands {
    private IdQueryCommands() {}

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show an id, its allowance, payments and authorisations, and the ids below it.",
            footer = "Example: autonet id show acme")
    static final class Show implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Parameters(paramLabel = "ID", description = IdTarget.DESCRIPTION)
        String text = "";

        Show(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            try (Session session = gateway.open(context.connector())) {
                var ids = new IdLookup(session);
                AutoId id = ids.resolve(text, tree -> true);
                Report report = IdReport.withSpending(session, id);
                if (ids.lineage(id).row().issuer()) {
                    AutoidState state = ids.wholeState(id.tree(), AutoidState.class);
                    long now = session.nowMillis();
                    report.with("recovery", state.recovery())
                            .with(
                                    "below",
                                    state.rows().values().stream()
                                            .map(IdRow::path)
                                            .filter(path -> path.startsWith(id.path() + "/"))
                                            .sorted()
                                            .map(path -> IdReport.line(
                                                    id.tree(),
                                                    state.lineage(path).orElseThrow(),
                                                    now))
                                            .toList());
                }
                output.print(report);
            }
            return 0;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List all root ids.",
            footer = "Example: autonet id list")
    static final class ListRoots implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        ListRoots(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            try (Session session = gateway.open(context.connector())) {
                var ids = new IdLookup(session);
                long now = session.nowMillis();
                output.print(new Report()
                        .with(
                                "roots",
                                ids.trees().stream()
                                        .flatMap(tree -> ids
                                                .directory()
                                                .lineage(new AutoId(tree, ""))
                                                .map(root -> IdReport.line(tree, root, now))
                                                .stream())
                                        .toList()));
            }
            return 0;
        }
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Write an id's files for TLS tools.",
            footer = "Example: autonet id export acme/buyer --out buyer --key bot")
    static final class Export implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Mixin
        KeystoreOptions keystore = new KeystoreOptions();

        @Option(
                names = "--out",
                required = true,
                paramLabel = "DIR",
                description = "Folder for the chain (tls.crt) and its root (ca.crt).")
        Path out = Path.of("");

        @Option(
                names = "--key",
                paramLabel = "NAME",
                description =
                        "Also write this private key, unencrypted (tls.key), and for an issuer a chain for SPIFFE peers (svid.crt).")
        @Nullable
        String name;

        @Parameters(paramLabel = "ID", description = IdTarget.DESCRIPTION)
        String text = "";

        Export(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            Ed25519Key key = name == null ? null : IdKeyArguments.ed25519(keystore.signer(context.keyFiles(), name));
            try (Session session = gateway.open(context.connector())) {
                var ids = new IdLookup(session);
                AutoId id = key == null ? ids.exact(text) : ids.own(text, key.identity());
                IdLineage lineage = IdOperations.exportable(session, id);
                if (key != null && !key.identity().equals(lineage.row().holder())) {
                    throw CliException.users(
                            "NOT_YOURS", name + " is not the current key of " + id, "compare id show with key list");
                }
                ChainFiles.write(out, lineage);
                if (key != null) {
                    ChainFiles.writeKey(out, key);
                    if (lineage.row().issuer()) {
                        ChainFiles.writeLeaf(out, new IdOperations(session, ids, id, key).leaf(lineage.row()), lineage);
                    }
                }
                output.print(IdReport.of(session, id).with("folder", out));
            }
            return 0;
        }
    }
}
