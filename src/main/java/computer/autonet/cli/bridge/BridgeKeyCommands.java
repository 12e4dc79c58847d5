package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.LogCursor;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyHistory;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The bridge commands that manage chain keys and their seats. */
final class BridgeKeyCommands {
    private BridgeKeyCommands() {}

    @Command(
            name = "wallet",
            mixinStandardHelpOptions = true,
            description = "Create a wallet file, and print its address.",
            footer = "Example: autonet bridge wallet w.json --as alice")
    static final class Wallet implements Runnable {
        private final CliContext context;

        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Mixin
        KeystoreOptions keystore = new KeystoreOptions();

        @Parameters(paramLabel = "FILE", description = "The new wallet file.")
        Path file = Path.of("");

        @Option(
                names = "--as",
                paramLabel = "NAME",
                description =
                        "Save this identity's chain key instead of a random one, and register it if necessary. An exit pays the account to that key.")
        @Nullable
        String identity;

        @Option(names = "--export", paramLabel = "DIR", description = BridgeCommands.EXPORT)
        @Nullable
        Path export;

        @Option(
                names = "--wallet-password-file",
                paramLabel = "FILE",
                description = "File whose first line is the new password; else " + ChainOptions.PASSWORD
                        + ", else you are asked.")
        @Nullable
        Path passwordFile;

        Wallet(CliContext context) {
            this.context = context;
        }

        @Override
        public void run() {
            new GivenFlags(output.command).onlyWith("--as", "--export");
            String password = new String(Password.choose(
                    passwordFile,
                    "--wallet-password-file",
                    ChainOptions.PASSWORD,
                    "the wallet's",
                    "Password for " + file + ": "));
            Secp256k1Key key = identity == null
                    ? Secp256k1Key.ofSeed(SecureRandom.getSeed(Hash.SIZE))
                    : chainKey(keystore.signer(context.keyFiles(), identity));
            ChainWallet.save(key, file, password);
            output.print(new Report()
                    .with("address", EvmWords.hex(key.ethereumAddress()))
                    .with("file", file));
        }

        private Secp256k1Key chainKey(SigningKey owner) {
            Hash address = owner.identity().address();
            if (export != null) {
                var source = new ExportSource(new ExportFolder(export));
                Genesis genesis = GenesisCodec.fromJson(source.genesisJson());
                ProcessId account = ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), address);
                return derived(owner, account, (AccountState) new LogCursor(source, genesis, account)
                        .advance(Long.MAX_VALUE, (before, entry) -> {})
                        .domain());
            }
            try (Session session = gateway.open(context.connector())) {
                KeyHistory keys =
                        session.await(session.client().account(address)).state().keys(KeyUse.CHAIN);
                if (keys.now().isEmpty()) {
                    session.submit(
                            owner,
                            AccountCommand.RegisterKey.derived(
                                    KeyUse.CHAIN,
                                    owner,
                                    session.await(session.client().network()).id(),
                                    keys.changes().size()));
                }
                return derived(
                        owner,
                        session.account(address),
                        session.await(session.client().account(address)).state());
            }
        }

        private static Secp256k1Key derived(SigningKey owner, ProcessId id, AccountState account) {
            KeyHistory keys = account.keys(KeyUse.CHAIN);
            return IntStream.range(0, keys.changes().size())
                    .mapToObj(change -> DerivedKeys.chain(owner, id, change))
                    .filter(key -> keys.now().equals(Optional.of(key.ethereumAddress())))
                    .findFirst()
                    .orElseThrow(() -> CliException.users(
                            "KEY_MISSING",
                            "the account has no chain key that derives from this identity",
                            "use the wallet whose key it registered, if any"));
        }
    }

    @Command(
            name = "bond",
            mixinStandardHelpOptions = true,
            description = "Stake a signer's bond from its wallet, or take it back.",
            footer = "Example: autonet bridge bond --wallet signer.json")
    static final class SignerBond implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        BridgeOptions common = new BridgeOptions();

        @Mixin
        ChainOptions chain = new ChainOptions();

        @Option(
                names = "--release",
                description = "Give up the seat and start unbonding. Run it again after 21 days to withdraw the bond.")
        boolean release;

        @Option(names = "--export", paramLabel = "DIR", description = BridgeCommands.EXPORT)
        @Nullable
        Path export;

        SignerBond(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            Function<BridgeLog, Report> action = log -> chain.transact(log, link -> change(log.last(), link));
            // A bond must come back even if checkpoints have stopped. Staking one needs a recent checkpoint, like a
            // deposit.
            return release || export != null
                    ? common.run(context, export, action)
                    : common.run(context, (session, log) -> action.apply(log));
        }

        private Report change(BridgeState state, BridgeConnection link) {
            var funds = new BridgeFunds(link);
            if (!release) {
                funds.bond(state.terms().orElseThrow().bond());
            } else if (funds.bondOf(link.address()).isZero()) {
                funds.withdrawBond();
            } else {
                funds.unbond();
            }
            return new Report()
                    .with("address", EvmWords.hex(link.address()))
                    .with("bond", funds.bondOf(link.address()))
                    .with("balance", funds.balance(link.address()))
                    .with("candidate", state.members().candidates().contains(link.address()));
        }
    }

    @Command(
            name = "reseat",
            mixinStandardHelpOptions = true,
            description =
                    "As the steward, copy the contract's signers and referees to the bridge process, and set the standby keys. "
                            + "If the steward is a circle, this opens a proposal.",
            footer = "Example: autonet bridge reseat --standby 0xADDRESS --rpc URL --as alice")
    static final class Reseat implements Callable<Integer> {
        private final CliContext context;

        @Mixin
        BridgeOptions common = new BridgeOptions();

        @Mixin
        ChainOptions chain = new ChainOptions();

        @Mixin
        SignerOptions signer = new SignerOptions();

        @Option(
                names = "--standby",
                split = ",",
                paramLabel = "ADDRESS",
                description = "Keys that get a seat when they bond (default: none).")
        List<String> standby = new ArrayList<>();

        Reseat(CliContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            return common.run(context, this::reseat);
        }

        private Report reseat(Session session, BridgeLog log) {
            SigningKey key = signer.key(context.keyFiles());
            AccountCommand.Lock lock;
            try (var contract = new AnchorClient(chain.read(log), 1)) {
                SignerSet seats = contract.signers();
                lock = BridgeCommand.Reseat.lock(
                        log.id(),
                        new BridgeMembers(
                                seats,
                                ChainOptions.addresses(
                                        Stream.concat(seats.addresses().stream().map(EvmWords::hex), standby.stream())),
                                contract.referees().addresses()));
            }
            Hash steward = log.last().terms().orElseThrow().steward();
            if (steward.equals(key.identity().address())) {
                return Reports.applied(session.submit(key, lock)).with("next", "check the members with bridge show");
            }
            var circle = new ProcessId(Kind.DAO, steward);
            if (!log.source().processes(circle.kind()).contains(circle)) {
                throw CliException.users(
                        "NOT_AUTHORISED", "the bridge's steward is " + steward, "sign with that identity");
            }
            if (!session.await(session.client().account(steward))
                    .state()
                    .balance()
                    .covers(lock.amount())) {
                throw CliException.users(
                        "INSUFFICIENT_FUNDS",
                        "the circle's treasury is empty, and its decision reaches the bridge with a lock of ATN",
                        "send it some with account transfer --to " + circle + " 1");
            }
            Receipt receipt = session.submit(
                    key,
                    circle,
                    new DaoCommand.Propose(
                            "Reseat " + log.id().brief(),
                            "",
                            "",
                            List.of(new Alternative("", List.of(new Measure.Entrust(lock))))));
            return Reports.applied(receipt)
                    .with("proposal", receipt.created().stream().findFirst())
                    .with("next", "have the circle approve it, then check bridge show");
        }
    }
}
