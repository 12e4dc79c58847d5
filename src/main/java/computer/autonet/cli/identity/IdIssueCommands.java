package computer.autonet.cli.identity;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that create Auto IDs and sign their certificates. */
final class IdIssueCommands {
    private IdIssueCommands() {}

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create a root id with your key.",
            footer = "Example: autonet id create acme --kind organisation --recovery safe --as alice")
    static final class Create implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Mixin
        SignerOptions signer = new SignerOptions();

        @Mixin
        IdCertificateOptions certificate = new IdCertificateOptions();

        @Option(
                names = "--kind",
                defaultValue = "human",
                paramLabel = "KIND",
                description = "One of human (default), organisation and agent.")
        String kind = "";

        @Option(
                names = "--recovery",
                paramLabel = "KEY",
                description = "Address or keystore name that can replace the root's key. It cannot be changed later.")
        @Nullable
        String recovery;

        @Parameters(paramLabel = "LABEL", description = "The root's name, in lower case.")
        String label = "";

        Create(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            HolderKind holder = kind(kind);
            var unused = certificate.lifetime(holder);
            SigningKey key = IdKeyArguments.ed25519(signer.key(context.keyFiles()));
            Optional<Identity> recoveryKey =
                    Optional.ofNullable(recovery).map(name -> IdKeyArguments.address(context, signer, name));
            try (Session session = gateway.open(context.connector())) {
                session.require(RulesFeature.AUTO_IDS);
                var ids = new IdLookup(session);
                List<ProcessId> same = ids.labelled(
                        label,
                        tree -> ids.directory().byKey(tree, key.identity()).isPresent());
                if (!same.isEmpty()) {
                    throw CliException.users(
                            "ALREADY_DONE",
                            "your tree " + same.get(0) + " has this label",
                            "use it, or choose another label");
                }
                Receipt receipt = session.submit(
                        key,
                        new AccountCommand.Create(new AutoidCommand.Found(key.owner(), label, holder, recoveryKey)));
                AutoId id = ids.exact(receipt.created().get(0).toString());
                new IdOperations(session, ids, id, key).certify(key.identity(), certificate);
                output.print(IdReport.of(session, id)
                        .with(
                                "recovery",
                                recoveryKey
                                        .map(Identity::toString)
                                        .orElse("none: a lost or stolen root key cannot be replaced")));
            }
            return 0;
        }
    }

    @Command(
            name = "issue",
            mixinStandardHelpOptions = true,
            description = "Issue an id directly below yours.",
            footer = "Example: autonet id issue acme/buyer --key bot --spend 100 --as alice")
    static final class Issue implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        @Mixin
        IdCertificateOptions certificate = new IdCertificateOptions();

        @Option(
                names = "--kind",
                defaultValue = "agent",
                paramLabel = "KIND",
                description = "One of agent (default), human and organisation.")
        String kind = "";

        @Option(names = "--key", required = true, paramLabel = "KEY", description = IdKeyArguments.NEW_KEY)
        String key = "";

        @Option(names = "--issuer", description = "Let an agent issue agents of its own.")
        boolean issuer;

        @Option(
                names = "--spend",
                paramLabel = "ATN",
                description = "Allowance from your account for " + IdPaymentCommands.ALLOWANCE_TIME + "; see id allow.")
        @Nullable
        String spend;

        Issue(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            HolderKind holder = kind(kind);
            var unused = certificate.lifetime(holder);
            Optional<Amount> cap = Optional.ofNullable(spend).map(Parse::amount);
            return target.change(context, operations -> {
                AutoId id = operations.id();
                if (id.path().isEmpty()) {
                    throw CliException.users("ID_INVALID", target.id + " is a root", "write PARENT/LABEL");
                }
                String parent = id.issuer().path();
                KeyConsent consent = IdKeyArguments.consent(context, target.signer, key, id);
                operations.submit(new AutoidCommand.Issue(
                        parent,
                        id.path().substring(parent.length() + 1),
                        holder,
                        issuer || holder != HolderKind.AGENT,
                        consent));
                operations.certify(consent.identity(), certificate);
                cap.ifPresent(amount -> operations.allow(
                        amount, IdCertificateOptions.duration(IdPaymentCommands.ALLOWANCE_TIME), "", Optional.empty()));
            });
        }
    }

    @Command(
            name = "request",
            mixinStandardHelpOptions = true,
            description = "Agree to hold an id. Its issuer passes the output to --key.",
            footer = "Example: autonet id request autoid:1234abcd/bob --as bob")
    static final class Request implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        Request(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            SigningKey key = IdKeyArguments.ed25519(target.signer.key(context.keyFiles()));
            try (Session session = target.gateway.open(context.connector())) {
                KeyConsent consent = KeyConsent.of(key, new IdLookup(session).exact(target.id));
                String request = IdKeyArguments.request(consent);
                target.output.line(request, new Report().with("request", request));
            }
            return 0;
        }
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            description = "As its issuer, give an id a new certificate.",
            footer = "Example: autonet id renew acme/buyer --out buyer --as alice")
    static final class Renew implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        IdTarget target = new IdTarget();

        @Mixin
        IdCertificateOptions certificate = new IdCertificateOptions();

        @Option(
                names = "--key",
                paramLabel = "KEY",
                description = "Address or keystore name of the id's key. Needed after a rotation or recovery.")
        @Nullable
        String key;

        Renew(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            return target.change(context, operations -> {
                IdLineage lineage = operations.lineage();
                Identity current = lineage.row().holder();
                if (key == null
                        && (lineage.row().credential().certificate().isEmpty()
                                || lineage.status(operations.session().nowMillis()) == IdStatus.SUSPENDED)) {
                    throw CliException.users(
                            "KEY_UNCONFIRMED",
                            "the key " + current + " of " + target.id + " may not be its holder's",
                            "confirm it with --key, or run id recover");
                }
                operations.certify(
                        key == null ? current : IdKeyArguments.address(context, target.signer, key), certificate);
            });
        }
    }

    private static HolderKind kind(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "human" -> HolderKind.HUMAN;
            case "organisation", "organization" -> HolderKind.ORGANISATION;
            case "agent" -> HolderKind.AGENT;
            default ->
                throw CliException.users(
                        "FLAG_INVALID", "--kind is '" + text + "'", "give human, organisation or agent");
        };
    }
}
