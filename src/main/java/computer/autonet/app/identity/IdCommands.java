package computer.autonet.app.identity;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.common.CliContext;
import computer.autonet.cli.common.CliException;
import computer.autonet.cli.common.GatewayOptions;
import computer.autonet.cli.common.IdLookup;
import computer.autonet.cli.common.KeystoreOptions;
import computer.autonet.cli.common.OutputOptions;
import computer.autonet.cli.common.Parse;
import computer.autonet.cli.common.Report;
import computer.autonet.cli.common.Session;
import computer.autonet.cli.common.SignerOptions;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet id}: Auto IDs. */
@Command(
        name = "id",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Auto IDs: stable identities that say for whom an agent acts.")
public final class IdCommands implements Runnable {
    private static final String ID = "An Auto ID, such as autoid:1234abcd/buyer or acme/buyer.";
    private static final String NEW_KEY = "The new key: a keystore name, or the output of id request.";
    private static final String ALLOWANCE_TIME = "30d";
    private static final Pattern REQUEST = Pattern.compile("request:([0-9a-f]{64})([0-9a-f]{128})");

    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    /** The arguments of a signed command about one id. */
    static final class Target {
        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Mixin
        SignerOptions signer = new SignerOptions();

        @Parameters(index = "0", paramLabel = "ID", description = ID)
        String id = "";
    }

    private interface Change {
        void apply(IdOperations operations) throws IOException;
    }

    public IdCommands(CliContext context) {
        this.context = context;
    }

    /** With its subcommands; {@code next} as in {@link ClientCommands#line}. */
    public CommandLine line(String next) {
        return ClientCommands.line(this, next).addSubcommand(new IdVerifyCommand(context));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, issue, request, show, list, export, renew, rotate, revoke, recover, allow, authorize, pay or verify");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create a root id with your key.",
            footer = "Example: autonet id create acme --kind organisation --recovery safe --as alice")
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin IdCertificateOptions certificate,
            @Option(
                            names = "--kind",
                            defaultValue = "human",
                            paramLabel = "KIND",
                            description = "One of human (default), organisation and agent.")
                    String kind,
            @Option(
                            names = "--recovery",
                            paramLabel = "KEY",
                            description =
                                    "Address or keystore name that can replace the root's key. It cannot be changed later.")
                    @Nullable
                    String recovery,
            @Parameters(paramLabel = "LABEL", description = "The root's name, in lower case.") String label)
            throws IOException {
        HolderKind holder = kind(kind);
        var unused = certificate.lifetime(holder);
        SigningKey key = ed25519(signer.key(context.keyFiles()));
        Optional<Identity> recoveryKey = Optional.ofNullable(recovery).map(name -> address(signer, name));
        try (Session session = gateway.open(context.connector())) {
            session.requireRulesVersion2(AutoidRules.FEATURE);
            var ids = new IdLookup(session);
            List<ProcessId> same = ids.labelled(
                    label, tree -> ids.directory().byKey(tree, key.identity()).isPresent());
            if (!same.isEmpty()) {
                throw CliException.users(
                        "ALREADY_DONE",
                        "your tree " + same.get(0) + " has this label",
                        "use it, or choose another label");
            }
            Receipt receipt = session.submit(
                    key, new AccountCommand.Create(new AutoidCommand.Found(key.owner(), label, holder, recoveryKey)));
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

    @Command(
            name = "issue",
            mixinStandardHelpOptions = true,
            description = "Issue an id directly below yours.",
            footer = "Example: autonet id issue acme/buyer --key bot --spend 100 --as alice")
    int issue(
            @Mixin Target target,
            @Mixin IdCertificateOptions certificate,
            @Option(
                            names = "--kind",
                            defaultValue = "agent",
                            paramLabel = "KIND",
                            description = "One of agent (default), human and organisation.")
                    String kind,
            @Option(names = "--key", required = true, paramLabel = "KEY", description = NEW_KEY) String key,
            @Option(names = "--issuer", description = "Let an agent issue agents of its own.") boolean issuer,
            @Option(
                            names = "--spend",
                            paramLabel = "ATN",
                            description = "Allowance from your account for " + ALLOWANCE_TIME + "; see id allow.")
                    @Nullable
                    String spend)
            throws IOException {
        HolderKind holder = kind(kind);
        var unused = certificate.lifetime(holder);
        Optional<Amount> cap = Optional.ofNullable(spend).map(Parse::amount);
        return change(target, operations -> {
            AutoId id = operations.id();
            if (id.path().isEmpty()) {
                throw CliException.users("ID_INVALID", target.id + " is a root", "write PARENT/LABEL");
            }
            String parent = id.issuer().path();
            KeyConsent consent = consent(target, key, id);
            operations.submit(new AutoidCommand.Issue(
                    parent,
                    id.path().substring(parent.length() + 1),
                    holder,
                    issuer || holder != HolderKind.AGENT,
                    consent));
            operations.certify(consent.identity(), certificate);
            cap.ifPresent(amount ->
                    operations.allow(amount, IdCertificateOptions.duration(ALLOWANCE_TIME), "", Optional.empty()));
        });
    }

    @Command(
            name = "request",
            mixinStandardHelpOptions = true,
            description = "Agree to hold an id. Its issuer passes the output to --key.",
            footer = "Example: autonet id request autoid:1234abcd/bob --as bob")
    int request(@Mixin Target target) {
        SigningKey key = ed25519(target.signer.key(context.keyFiles()));
        try (Session session = target.gateway.open(context.connector())) {
            KeyConsent consent = KeyConsent.of(key, new IdLookup(session).exact(target.id));
            String request =
                    "request:" + consent.key().toHex() + consent.signature().toHex();
            target.output.line(request, new Report().with("request", request));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show an id, its allowance and authorisations, and the ids below it.",
            footer = "Example: autonet id show acme")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = ID) String text) {
        try (Session session = gateway.open(context.connector())) {
            var ids = new IdLookup(session);
            AutoId id = ids.resolve(text, tree -> true);
            Report report = IdReport.of(session, id);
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
                                                id.tree(), state.lineage(path).orElseThrow(), now))
                                        .toList());
            }
            output.print(report);
        }
        return 0;
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List all root ids.",
            footer = "Example: autonet id list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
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

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Write an id's files for TLS tools.",
            footer = "Example: autonet id export acme/buyer --out buyer --key bot")
    int export(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin KeystoreOptions keystore,
            @Option(
                            names = "--out",
                            required = true,
                            paramLabel = "DIR",
                            description = "Folder for the chain (tls.crt) and its root (ca.crt).")
                    Path out,
            @Option(
                            names = "--key",
                            paramLabel = "NAME",
                            description = "Also write this private key, unencrypted (tls.key).")
                    @Nullable
                    String name,
            @Parameters(paramLabel = "ID", description = ID) String text)
            throws IOException {
        Ed25519Key key = name == null ? null : ed25519(keystore.signer(context.keyFiles(), name));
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
            }
            output.print(IdReport.of(session, id).with("folder", out));
        }
        return 0;
    }

    @Command(
            name = "renew",
            mixinStandardHelpOptions = true,
            description = "As its issuer, give an id a new certificate.",
            footer = "Example: autonet id renew acme/buyer --out buyer --as alice")
    int renew(
            @Mixin Target target,
            @Mixin IdCertificateOptions certificate,
            @Option(
                            names = "--key",
                            paramLabel = "KEY",
                            description =
                                    "Address or keystore name of the id's key. Needed after a rotation or recovery.")
                    @Nullable
                    String key)
            throws IOException {
        return change(target, operations -> {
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
            operations.certify(key == null ? current : address(target.signer, key), certificate);
        });
    }

    @Command(
            name = "rotate",
            mixinStandardHelpOptions = true,
            description = "Replace an id's key. The id and its allowance stay.",
            footer = "Example: autonet id rotate acme/buyer --key bot2 --as alice")
    int rotate(
            @Mixin Target target,
            @Mixin IdCertificateOptions certificate,
            @Option(names = "--key", required = true, paramLabel = "KEY", description = NEW_KEY) String key)
            throws IOException {
        return replaceKey(target, certificate, key, AutoidCommand.Rotate::new);
    }

    @Command(
            name = "recover",
            mixinStandardHelpOptions = true,
            description = {
                "Replace a stolen key, as an ancestor or with the recovery key.",
                "The ids below are suspended until they are renewed, and authorisations end."
            },
            footer = "Example: autonet id recover autoid:1234abcd --key alice2 --as safe")
    int recover(
            @Mixin Target target,
            @Mixin IdCertificateOptions certificate,
            @Option(names = "--key", required = true, paramLabel = "KEY", description = NEW_KEY) String key)
            throws IOException {
        return replaceKey(target, certificate, key, AutoidCommand.Recover::new);
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Revoke an id and all ids below it.",
            footer = "Example: autonet id revoke acme/buyer --as alice")
    int revoke(@Mixin Target target) throws IOException {
        return change(
                target,
                operations -> operations.submit(
                        new AutoidCommand.Revoke(operations.id().path())));
    }

    @Command(
            name = "allow",
            mixinStandardHelpOptions = true,
            description = "Let an id below yours spend from your account. Replaces its allowance.",
            footer = "Example: autonet id allow acme/buyer 100 --scope orders --as alice")
    int allow(
            @Mixin Target target,
            @Parameters(index = "1", paramLabel = "ATN", description = "The most that it may spend in all.")
                    String amount,
            @Option(
                            names = "--time",
                            defaultValue = ALLOWANCE_TIME,
                            paramLabel = "TIME",
                            description = "Duration (default: ${DEFAULT-VALUE}).")
                    String time,
            @Option(
                            names = "--scope",
                            defaultValue = "",
                            paramLabel = "SCOPE",
                            description = "Allow only mutually authorised payments in this scope.")
                    String scope,
            @Option(
                            names = "--only-to",
                            paramLabel = "OWNER",
                            description = "The only address or process that it may pay.")
                    @Nullable
                    String receiver)
            throws IOException {
        return change(
                target,
                operations -> operations.allow(
                        Parse.amount(amount),
                        IdCertificateOptions.duration(time),
                        scope,
                        Optional.ofNullable(receiver).map(text -> payee(target, operations, text))));
    }

    @Command(
            name = "authorize",
            mixinStandardHelpOptions = true,
            description = "Record your side of a mutual authorisation.",
            footer = "Example: autonet id authorize acme/buyer --peer 5678abcd/seller --scope orders --as bot")
    int authorize(
            @Mixin Target target,
            @Option(
                            names = "--peer",
                            required = true,
                            paramLabel = "ID",
                            description = "The other side, starting with its tree's id.")
                    String peer,
            @Option(
                            names = "--scope",
                            required = true,
                            paramLabel = "SCOPE",
                            description = "A name that both sides use.")
                    String scope,
            @Option(
                            names = "--time",
                            defaultValue = "30d",
                            paramLabel = "TIME",
                            description = "Duration (default: ${DEFAULT-VALUE}).")
                    String time,
            @Option(names = "--withdraw", description = "End the authorisation now.") boolean withdraw)
            throws IOException {
        long millis = IdCertificateOptions.duration(time).toMillis();
        return change(target, operations -> {
            AutoId other = operations.ids().exact(peer);
            if (!withdraw) {
                var unused = operations.ids().active(other);
            }
            operations.submit(new AutoidCommand.Authorize(
                    operations.id().path(),
                    other,
                    scope,
                    withdraw ? 0 : operations.session().nowMillis() + millis));
        });
    }

    @Command(
            name = "pay",
            mixinStandardHelpOptions = true,
            description = "Pay from an id's allowance, and wait for the result.",
            footer = "Example: autonet id pay acme/buyer 5 --to 5678abcd/seller --scope orders --as bot")
    int pay(
            @Mixin Target target,
            @Parameters(index = "1", paramLabel = "ATN", description = "The amount.") String amount,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "PAYEE",
                            description = "An Auto ID; without --scope also an address or keystore name.")
                    String to,
            @Option(
                            names = "--scope",
                            paramLabel = "SCOPE",
                            description = "Pay only if both sides have authorised this scope.")
                    @Nullable
                    String scope)
            throws IOException {
        Amount value = Parse.amount(amount);
        return change(target, operations -> {
            String path = operations.id().path();
            Receipt receipt = operations.pay(
                    scope == null
                            ? new AutoidCommand.Pay(path, payee(target, operations, to), value)
                            : new AutoidCommand.PayPeer(path, operations.ids().exact(to), scope, value));
            target.output.progress("payment " + receipt.slot() + ": sent " + value + " ATN to " + to);
        });
    }

    /** Replaces the key, then signs every certificate for which this keystore has the issuer's key. */
    private int replaceKey(
            Target target,
            IdCertificateOptions certificate,
            String key,
            BiFunction<String, KeyConsent, AutoidCommand> command)
            throws IOException {
        return change(target, operations -> {
            AutoId id = operations.id();
            IdLineage before = operations.lineage();
            var unused = certificate.lifetime(before.row().kind());
            if (certificate.hosts.isEmpty()) {
                certificate.hosts = new ArrayList<>(IdOperations.hosts(before.row()));
            }
            KeyConsent consent = consent(target, key, id);
            Optional<IdOperations> successor = REQUEST.matcher(key).matches()
                    ? Optional.empty()
                    : Optional.of(operations.signedBy(target.signer.keystore.signer(context.keyFiles(), key)));
            Optional<IdOperations> issuer = id.path().isEmpty()
                    ? successor
                    : Optional.of(operations)
                            .filter(own -> own.signer()
                                    .identity()
                                    .equals(before.issuer().row().holder()));
            if (issuer.isEmpty() && (certificate.out != null || certificate.time != null)) {
                throw CliException.users(
                        "FLAG_INVALID",
                        "only the issuer can sign the new certificate",
                        "leave --out and --time to its id renew");
            }
            operations.submit(command.apply(id.path(), consent));
            if (issuer.isPresent()) {
                issuer.get().certify(consent.identity(), certificate);
            }
            if (before.row().issuer()) {
                successor.ifPresent(IdOperations::recertifyChildren);
            }
        });
    }

    private int change(Target target, Change change) throws IOException {
        SigningKey key = target.signer.key(context.keyFiles());
        try (Session session = target.gateway.open(context.connector())) {
            var ids = new IdLookup(session);
            AutoId id = ids.own(target.id, key.identity());
            change.apply(new IdOperations(session, ids, id, key));
            target.output.print(IdReport.of(session, id));
        }
        return 0;
    }

    private Hash payee(Target target, IdOperations operations, String text) {
        return IdLookup.isId(text)
                ? operations.ids().active(operations.ids().exact(text)).holder().address()
                : target.signer.owner(context, target.gateway, text);
    }

    private Identity address(SignerOptions signer, String text) {
        if (text.contains(":")) {
            throw CliException.users(
                    "FLAG_INVALID", "'" + text + "' is not a key", "give an address or a keystore name");
        }
        return new Identity(signer.owner(context.keyFiles(), text));
    }

    private KeyConsent consent(Target target, String key, AutoId id) {
        Matcher request = REQUEST.matcher(key);
        return request.matches()
                ? new KeyConsent(Bytes.ofHex(request.group(1)), Bytes.ofHex(request.group(2)))
                : KeyConsent.of(ed25519(target.signer.keystore.signer(context.keyFiles(), key)), id);
    }

    private static Ed25519Key ed25519(SigningKey key) {
        if (key instanceof Ed25519Key usable) {
            return usable;
        }
        throw CliException.users("KEY_INVALID", "an Auto ID needs an Ed25519 key", "make one with key create");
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
