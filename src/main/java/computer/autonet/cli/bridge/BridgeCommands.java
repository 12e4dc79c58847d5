package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.cli.ClientCommands;
import computer.autonet.client.Risk;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.bridge.BridgeProofs;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.PayeeOptions;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.Report;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet bridge}, with the commands that move ATN. */
@Command(
        name = "bridge",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Move ATN to and from an EVM chain, anchor the logs there, and publish models.")
public final class BridgeCommands implements Runnable {
    static final String EXPORT = "Read the logs from this export instead of a node.";

    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public BridgeCommands(CliContext context) {
        this.context = context;
    }

    /** The topic with its commands; see {@link ClientCommands#line}. */
    public CommandLine line(String next) {
        CommandLine line = ClientCommands.line(this, next);
        List.of(
                        new BridgeCreateCommand(context),
                        new BridgeKeyCommands.Wallet(context),
                        new BridgeKeyCommands.SignerBond(context),
                        new BridgeKeyCommands.Reseat(context),
                        new BridgeRelayCommand(context),
                        new BridgeWatchCommand(context),
                        new BridgeProjectCommands.Offer(context),
                        new BridgeProjectCommands.Invest(context),
                        new BridgeProjectCommands.RecordRounds(context))
                .forEach(line::addSubcommand);
        return line;
    }

    /** Opens a read-only client that sees the newest block, which must be recent. */
    public static BridgeChain readChain(URI rpc, BridgeContracts contracts) {
        var chain = new AnchorClient(BridgeConnection.open(rpc, contracts, Optional.empty()), 1);
        try {
            chain.requireRecentBlock();
            return chain;
        } catch (RuntimeException e) {
            chain.close();
            throw e;
        }
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command, such as show, deposit or withdraw");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a bridge, and the status and next step of its deposits and withdrawals. "
                    + "With --rpc it adds bonds and uncredited deposits, and checks the sums.",
            footer = "Example: autonet bridge show --for alice")
    int show(
            @Mixin BridgeOptions common,
            @Mixin ChainOptions chain,
            @Mixin KeystoreOptions keystore,
            @Option(names = "--for", paramLabel = "OWNER", description = "List only this account's transfers.")
                    @Nullable
                    String owner) {
        Optional<Hash> only = Optional.ofNullable(owner).map(name -> keystore.owner(context, common.gateway, name));
        return common.run(context, (session, log) -> {
            try (BridgeConnection link = chain.rpc == null ? null : chain.read(log)) {
                return new BridgeReport(log, Optional.ofNullable(link)).report(only, session.nowMillis());
            }
        });
    }

    @Command(
            name = "deposit",
            mixinStandardHelpOptions = true,
            description = "Move ATN from a wallet to an account in the cluster.",
            footer = "Example: autonet bridge deposit 100 --to alice --wallet w.json")
    int deposit(
            @Mixin BridgeOptions common,
            @Mixin ChainOptions chain,
            @Mixin KeystoreOptions keystore,
            @Mixin PayeeOptions payee,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "OWNER",
                            description = "An address, a name in the keystore, or project:HEX.")
                    String to,
            @Parameters(paramLabel = "AMOUNT", description = "Amount in ATN.") String amount) {
        Amount sum = ChainOptions.positive(amount);
        Hash owner = keystore.owner(context, common.gateway, to);
        return common.run(
                context,
                (session, log) -> chain.transact(requireActive(log), link -> {
                    if (to.toLowerCase(Locale.ROOT).contains(owner.toHex())) {
                        payee.requireKnown(session, owner);
                    }
                    var funds = new BridgeFunds(link);
                    if (!sum.covers(funds.minimumDeposit())) {
                        throw CliException.users(
                                "AMOUNT_INVALID",
                                sum + " ATN is below the minimum deposit",
                                "deposit at least " + funds.minimumDeposit());
                    }
                    return new Report()
                            .with("deposit", funds.deposit(sum, owner))
                            .with("to", owner)
                            .with("amount", sum)
                            .with(
                                    "next",
                                    "it is credited when its block is final and the signers report it; follow it with bridge show --rpc URL");
                }));
    }

    @Command(
            name = "withdraw",
            mixinStandardHelpOptions = true,
            description = "Start moving ATN from an account to a chain address; bridge claim completes it.",
            footer = "Example: autonet bridge withdraw 40 --to 0xADDRESS --as alice")
    int withdraw(
            @Mixin BridgeOptions common,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "ADDRESS",
                            description = "The recipient on the chain.")
                    String to,
            @Parameters(paramLabel = "AMOUNT", description = "Amount in ATN.") String amount) {
        SigningKey key = signer.key(context.keyFiles());
        var wanted = new BridgeWithdrawal(
                key.identity().address(), ChainOptions.address(to), ChainOptions.positive(amount), false);
        return common.run(context, (session, log) -> {
            BridgeState before = requireActive(log).last();
            if (List.of(before.contracts().anchor(), before.contracts().token()).contains(wanted.recipient())) {
                throw CliException.users(
                        "ADDRESS_INVALID",
                        to + " is a contract of the bridge, where the ATN would be lost",
                        "give your wallet's address");
            }
            session.submit(key, BridgeCommand.Withdraw.transfer(log.id(), wanted.recipient(), wanted.amount()));
            BridgeLog live = session.client().verifies()
                    ? new BridgeLog(new GatewayLogSource(session.live().accept(Risk.RECEIPT)), log.id())
                    : log;
            long index = awaitLeaf(live, before.leafCount(), wanted, common.gateway.timeout());
            return new BridgeReport(live, Optional.empty()).withdrawal(index);
        });
    }

    private static long awaitLeaf(BridgeLog log, long from, BridgeWithdrawal wanted, Duration timeout) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < timeout.toNanos()) {
            BridgeState state = log.read();
            OptionalLong index = LongStream.range(from, state.leafCount())
                    .filter(leaf -> wanted.equals(state.withdrawals().get(leaf)))
                    .findFirst();
            if (index.isPresent()) {
                return index.getAsLong();
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        throw CliException.ours(
                "OUTCOME_UNKNOWN",
                "the ATN were sent, but the bridge has not listed the withdrawal yet",
                "check bridge show before retrying; a refused withdrawal returns to the account");
    }

    private static BridgeLog requireActive(BridgeLog log) {
        if (!log.last().isActive()) {
            throw CliException.users(
                    "BRIDGE_INACTIVE",
                    "nothing was sent",
                    "the bridge is " + new BridgeReport(log, Optional.empty()).status());
        }
        return log;
    }

    @Command(
            name = "claim",
            mixinStandardHelpOptions = true,
            description = "Prove a final withdrawal on the chain, which pays its recipient. Any wallet can do this.",
            footer = "Example: autonet bridge claim 9 --wallet w.json")
    int claim(
            @Mixin BridgeOptions common,
            @Mixin ChainOptions chain,
            @Option(names = "--export", paramLabel = "DIR", description = EXPORT) @Nullable Path export,
            @Parameters(paramLabel = "NUMBER", description = "The withdrawal's number.") long index) {
        return common.run(
                context,
                export,
                log -> chain.transact(log, link -> {
                    BridgeWithdrawal paid = new BridgeProofs(log, link).claim(index);
                    return new Report()
                            .with("withdrawal", index)
                            .with("to", EvmWords.hex(paid.recipient()))
                            .with("paid", paid.amount());
                }));
    }

    @Command(
            name = "exit",
            mixinStandardHelpOptions = true,
            description =
                    "Recover ATN from a dead network, 60 days after its last final checkpoint. "
                            + "Closes the bridge for good. Pays the accounts that registered the address as their chain key, its final withdrawals and its uncredited deposits.",
            footer = "Example: autonet bridge exit --export audit --wallet w.json")
    int exit(
            @Mixin BridgeOptions common,
            @Mixin ChainOptions chain,
            @Option(names = "--export", paramLabel = "DIR", description = EXPORT) @Nullable Path export,
            @Option(
                            names = "--address",
                            paramLabel = "ADDRESS",
                            description = "The address to exit for (default: the wallet's).")
                    @Nullable
                    String address) {
        Optional<Bytes> other = Optional.ofNullable(address).map(ChainOptions::address);
        return common.run(context, export, log -> {
            BridgeProofs.Exit paid =
                    chain.transact(log, link -> new BridgeProofs(log, link).exit(other.orElseGet(link::address)));
            return new Report()
                    .with("address", EvmWords.hex(paid.address()))
                    .with("accounts", paid.accounts())
                    .with("exited", paid.exited())
                    .with("claimed", paid.claimed())
                    .with("refunded", paid.refunded());
        });
    }

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = "Send ATN or gas money from a wallet to another chain address.",
            footer = "Example: autonet bridge send 0xADDRESS --atn 500 --ether 1 --wallet w.json")
    int send(
            @Mixin BridgeOptions common,
            @Mixin ChainOptions chain,
            @Option(names = "--atn", paramLabel = "AMOUNT", description = "ATN to send.") @Nullable String atn,
            @Option(names = "--ether", paramLabel = "AMOUNT", description = "Ether to send.") @Nullable String ether,
            @Parameters(paramLabel = "ADDRESS", description = "The recipient.") String address) {
        Bytes to = ChainOptions.address(address);
        Optional<Amount> tokens = Optional.ofNullable(atn).map(ChainOptions::positive);
        Optional<Amount> gas = Optional.ofNullable(ether).map(ChainOptions::positive);
        if (tokens.isEmpty() && gas.isEmpty()) {
            throw CliException.users("FLAG_INVALID", "there is nothing to send", "give --atn or --ether");
        }
        return common.run(
                context,
                (session, log) -> chain.transact(log, link -> {
                    tokens.ifPresent(amount -> {
                        new BridgeFunds(link).transfer(to, amount);
                        common.output.progress("sent " + amount + " ATN");
                    });
                    gas.ifPresent(amount -> link.sendEther(to, amount.units()));
                    return new Report()
                            .with("to", EvmWords.hex(to))
                            .with("atn", tokens)
                            .with("ether", gas.map(Amount::toString));
                }));
    }
}
