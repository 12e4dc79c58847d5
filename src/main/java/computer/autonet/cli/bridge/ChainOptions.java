package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.service.bridge.WalletOpener;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Topic;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that name the chain's endpoint and the wallet. */
@Topic("Chain")
public final class ChainOptions {
    static final String PASSWORD = WalletOpener.PASSWORD;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            defaultValue = "${env:AUTONET_CHAIN_RPC}",
            description = "HTTP JSON-RPC URL of a chain node (AUTONET_CHAIN_RPC).")
    @Nullable
    String rpc;

    @Option(
            names = "--wallet",
            paramLabel = "FILE",
            defaultValue = "${env:AUTONET_CHAIN_WALLET}",
            description = "Wallet file of the key that sends transactions (AUTONET_CHAIN_WALLET).")
    @Nullable
    Path wallet;

    @Option(
            names = "--wallet-password-file",
            paramLabel = "FILE",
            description = "File whose first line is the wallet's password; else " + PASSWORD + ", else you are asked.")
    @Nullable
    Path passwordFile;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = ".autonet/bridge",
            description = "Folder for pending transactions, deployed addresses and events (default: ${DEFAULT-VALUE}).")
    Path dataDir = Path.of("");

    private @Nullable ChainWallet opened;

    URI url() {
        if (rpc == null) {
            throw CliException.users(
                    "RPC_MISSING", "this command needs the chain", "give --rpc URL, or set AUTONET_CHAIN_RPC");
        }
        return Parse.rpc(rpc);
    }

    public ChainWallet wallet() {
        if (wallet == null) {
            throw CliException.users(
                    "WALLET_MISSING",
                    "this command sends a transaction",
                    "give --wallet FILE; bridge wallet creates one");
        }
        if (opened == null) {
            opened = WalletOpener.open(wallet, passwordFile, "--wallet-password-file", dataDir);
        }
        return opened;
    }

    BridgeConnection read(BridgeLog log) {
        return BridgeConnection.open(url(), log.last().contracts(), Optional.empty());
    }

    public BridgeConnection connect(BridgeLog log) {
        return BridgeConnection.open(url(), log.last().contracts(), Optional.of(wallet()));
    }

    /** Runs an action with the wallet, unless an interrupted command left a transaction that this one might repeat. */
    <T> T transact(BridgeLog log, Function<BridgeConnection, T> action) {
        try (BridgeConnection link = connect(log)) {
            if (link.finishPending()) {
                throw CliException.users(
                        "EARLIER_TRANSACTION",
                        "a transaction of an interrupted command has now completed, and nothing new was sent",
                        "check bridge show --rpc URL, and repeat this command if it is still needed");
            }
            return action.apply(link);
        }
    }

    public static Bytes address(String text) {
        return ChainWallet.parseAddress(text.strip())
                .orElseThrow(() -> CliException.users(
                        "ADDRESS_INVALID",
                        "'" + text + "' is not a chain address, is zero, or has a wrong checksum",
                        "copy it again: 0x and 40 hex digits"));
    }

    /** In ascending order. */
    static List<Bytes> addresses(Stream<String> texts) {
        List<Bytes> sorted = texts.map(ChainOptions::address).sorted().toList();
        if (sorted.size() > SignerSet.MAX_SEATS || Set.copyOf(sorted).size() < sorted.size()) {
            throw CliException.users(
                    "SEATS_INVALID",
                    "an address is repeated, or there are more than " + SignerSet.MAX_SEATS,
                    "name each key once");
        }
        return sorted;
    }

    static Amount positive(String text) {
        Amount amount = Parse.amount(text);
        if (amount.isZero()) {
            throw CliException.users("AMOUNT_INVALID", "the amount is zero", "give more");
        }
        return amount;
    }
}
