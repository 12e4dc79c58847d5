package computer.autonet.cli.account;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyProof;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.HybridSigningKey;
import computer.autonet.protocol.crypto.RsaKey;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet key}: manages the identities in a keystore file. Private keys never leave the file. */
@Command(
        name = "key",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Create and show identities, and register additional keys.")
public final class KeyCommands implements Runnable {
    private static final int SEED_SIZE = 32;
    private static final String NEW_PASSWORD = "AUTONET_NEW_KEYSTORE_PASSWORD";

    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public KeyCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, list, show, export, password, register, revoke or registered");
    }

    /** The types of signing key. */
    enum Type {
        ED25519,
        SECP256K1,
        RSA,
        HYBRID
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create an identity, and the keystore if there is none.",
            footer = "Example: autonet key create alice --type secp256k1")
    int create(
            @Mixin OutputOptions output,
            @Mixin KeystoreOptions keystore,
            @Parameters(paramLabel = "NAME", description = "Lower-case letters, digits, dots, dashes.") String name,
            @Option(
                            names = "--type",
                            paramLabel = "TYPE",
                            defaultValue = "ed25519",
                            description =
                                    "ed25519, secp256k1 (Ethereum), rsa (Arweave) or hybrid (Ed25519 with ML-DSA-65); default: ${DEFAULT-VALUE}.")
                    Type type)
            throws IOException {
        KeyFiles.Store store = keystore.openOrCreate(equipment.keyFiles());
        if (type == Type.RSA) {
            output.progress("generating a 4,096-bit RSA key; this takes a few seconds");
        }
        SigningKey key = fresh(type);
        store.add(name, key);
        output.print(report(name, key).with("keystore", keystore.keystore));
        return 0;
    }

    private static SigningKey fresh(Type type) {
        byte[] seed = new byte[type == Type.HYBRID ? HybridSigningKey.SEED_SIZE : SEED_SIZE];
        new SecureRandom().nextBytes(seed);
        return switch (type) {
            case ED25519 -> Ed25519Key.ofSeed(seed);
            case SECP256K1 -> Secp256k1Key.ofSeed(seed);
            case RSA -> RsaKey.ofSeed(seed);
            case HYBRID -> HybridSigningKey.ofSeed(seed);
        };
    }

    private static Report report(String name, SigningKey key) {
        Report report =
                new Report().with("name", name).with("address", key.identity()).with("type", label(key.scheme()));
        return key instanceof Secp256k1Key secp
                ? report.with("ethereum", "0x" + secp.ethereumAddress().toHex())
                : report;
    }

    private static String label(SignatureScheme scheme) {
        return switch (scheme) {
            case ED25519 -> "ed25519";
            case ETHEREUM -> "secp256k1";
            case ARWEAVE -> "rsa";
            case HYBRID -> "hybrid";
        };
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the identities.",
            footer = "Example: autonet key list --json")
    int list(@Mixin OutputOptions output, @Mixin KeystoreOptions keystore) {
        KeyFiles.Store store = keystore.open(equipment.keyFiles());
        List<Report> rows = store.names().stream()
                .map(name -> report(name, store.signer(name)))
                .toList();
        output.print(new Report().with("keystore", keystore.keystore).with("identities", rows));
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show one identity.",
            footer = "Example: autonet key show alice")
    int show(
            @Mixin OutputOptions output,
            @Mixin KeystoreOptions keystore,
            @Parameters(paramLabel = "NAME", description = "Its name in the keystore.") String name) {
        SigningKey key = keystore.signer(equipment.keyFiles(), name);
        output.print(report(name, key)
                .with("in programs", ProgramState.text(key.identity().address()))
                .with("public key", key.owner().toHex()));
        return 0;
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = {
                "Write the public key as PEM.",
                "The private key stays in the file, which openssl pkcs12 and keytool read."
            },
            footer = "Example: autonet key export alice > alice.pem")
    int export(
            @Mixin OutputOptions output,
            @Mixin KeystoreOptions keystore,
            @Parameters(paramLabel = "NAME", description = "Its name in the keystore.") String name) {
        String pem = keystore.open(equipment.keyFiles()).publicPem(name);
        if (output.json) {
            output.print(new Report().with("name", name).with("pem", pem));
        } else {
            output.raw(pem);
        }
        return 0;
    }

    @Command(
            name = "password",
            mixinStandardHelpOptions = true,
            description = {
                "Change the keystore's password.",
                "The identities stay the same, and earlier copies of the file keep the old password.",
                "Run it as the user who owns the file: afterwards only the caller can read it."
            },
            footer = "Example: autonet key password --password-file old --new-password-file new")
    int password(
            @Mixin OutputOptions output,
            @Mixin KeystoreOptions keystore,
            @Option(
                            names = "--new-password-file",
                            paramLabel = "FILE",
                            description = "File whose first line is the new password; else " + NEW_PASSWORD
                                    + ", else you are asked.")
                    @Nullable
                    Path file) {
        KeyFiles.Store store = keystore.open(equipment.keyFiles());
        store.changePassword(Password.choose(file, "--new-password-file", NEW_PASSWORD, "the new", "New password: "));
        output.print(new Report().with("keystore", keystore.keystore).with("password", "changed"));
        output.progress("replace the old password wherever it is kept: a node needs the new one at its next start");
        return 0;
    }

    @Command(
            name = "register",
            mixinStandardHelpOptions = true,
            description = {
                "Register an additional key in an identity's account, replacing the previous key for that use.",
                "The key is derived from the identity's key, unless --with names another identity in the",
                "keystore, which co-signs: the root identity for owner, or a secp256k1 key for chain.",
                "A validator signs checkpoints with its derived chain key."
            },
            footer = {
                "Example: autonet key register --as alice --use encryption",
                "         autonet key register --as alice --use owner --with root"
            })
    int register(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--use",
                            required = true,
                            paramLabel = "USE",
                            description = "vrf, encryption, chain or owner.")
                    KeyUse use,
            @Option(names = "--with", paramLabel = "NAME", description = "The other identity; for owner and chain.")
                    @Nullable
                    String other) {
        SigningKey identity = signer.key(equipment.keyFiles());
        if (use == KeyUse.OWNER ? other == null : other != null && use != KeyUse.CHAIN) {
            throw CliException.users(
                    "USAGE",
                    "--with applies only to owner (the root identity) and chain (another key)",
                    other == null ? "add --with NAME" : "leave out --with");
        }
        try (Session session = gateway.open(equipment.connector())) {
            Hash owner = identity.identity().address();
            int changes = session.await(session.client().account(owner))
                    .state()
                    .keys(use)
                    .changes()
                    .size();
            Hash network = session.await(session.client().network()).id();
            AccountCommand.RegisterKey register;
            if (other == null) {
                register = AccountCommand.RegisterKey.derived(use, identity, network, changes);
            } else {
                SigningKey further = signer.keystore.signer(equipment.keyFiles(), other);
                Bytes key = registered(use, further);
                if (further.scheme() == SignatureScheme.HYBRID) {
                    session.require(RulesFeature.HYBRID_SIGNATURES);
                }
                Hash message = KeyProof.message(network, identity.identity(), use, key, changes);
                register = new AccountCommand.RegisterKey(use, key, Optional.of(KeyProof.by(further, message)));
            }
            output.print(Reports.applied(session.submit(identity, register))
                    .with("use", use.label())
                    .with("key", register.key().toHex()));
        }
        return 0;
    }

    /** What stands in the account of a key that signs. */
    private static Bytes registered(KeyUse use, SigningKey key) {
        if (use == KeyUse.OWNER) {
            return Bytes.of(key.identity().address().toArray());
        }
        if (key instanceof Secp256k1Key secp) {
            return secp.ethereumAddress();
        }
        throw CliException.users(
                "KEY_UNSUPPORTED",
                "a chain address belongs to a secp256k1 key, not to " + label(key.scheme()),
                "name one that key create --type secp256k1 made");
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Revoke a registered key without a replacement.",
            footer = "Example: autonet key revoke --as alice --use chain")
    int revoke(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--use",
                            required = true,
                            paramLabel = "USE",
                            description = "vrf, encryption, chain or owner.")
                    KeyUse use) {
        SigningKey identity = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(session.submit(identity, new AccountCommand.RevokeKey(use)))
                    .with("use", use.label()));
        }
        return 0;
    }

    @Command(
            name = "registered",
            mixinStandardHelpOptions = true,
            description = "List an identity's registered keys.",
            footer = "Example: autonet key registered alice --at 12")
    int registered(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin KeystoreOptions keystore,
            @Option(
                            names = "--at",
                            paramLabel = "SLOT",
                            description = "The keys that were valid at this entry of the account's log; default: now.")
                    @Nullable
                    Long slot,
            @Parameters(paramLabel = "OWNER", description = "A name in the keystore, or an address.") String owner) {
        Hash hash = keystore.owner(equipment.keyFiles(), owner);
        try (Session session = gateway.open(equipment.connector())) {
            List<Report> rows = new ArrayList<>();
            session.await(session.client().account(hash))
                    .state()
                    .keys()
                    .forEach((use, history) -> history.at(slot == null ? Long.MAX_VALUE : slot)
                            .ifPresent(key -> rows.add(
                                    new Report().with("use", use.label()).with("key", key.toHex()))));
            output.print(new Report().with("owner", hash).with("keys", rows));
        }
        return 0;
    }
}
