package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Bytes;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.bridge.BridgeLoop;
import computer.autonet.engine.bridge.BridgeReferee;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.engine.bridge.BridgeWatcher;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet bridge watch}. */
@Command(
        name = "watch",
        mixinStandardHelpOptions = true,
        description =
                "Replay the logs behind each pending checkpoint, and challenge a false one. "
                        + "Without a wallet it only reports. Use a node and an RPC endpoint that you trust: a mistaken challenge costs its bond.",
        footer = "Example: autonet bridge watch --referee --wallet referee.json --rpc URL")
final class BridgeWatchCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    BridgeOptions common = new BridgeOptions();

    @Mixin
    ChainOptions chain = new ChainOptions();

    @Option(names = "--referee", description = "Judge challenges with the wallet's key, instead of making them.")
    boolean referee;

    @Option(
            names = "--ruling",
            paramLabel = "HEX",
            description = "Another referee's signature, if no node can pass it on; repeatable.")
    List<String> rulings = new ArrayList<>();

    @Option(names = "--export", paramLabel = "DIR", description = BridgeCommands.EXPORT + " Needs --once.")
    @Nullable
    Path export;

    @Option(names = "--once", description = "Check once; exit 1 unless all pending checkpoints are true.")
    boolean once;

    BridgeWatchCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        new GivenFlags(common.output.command).onlyWith("--referee", "--ruling").onlyWith("--once", "--export");
        if (!rulings.stream().allMatch(text -> text.matches("[0-9a-f]{130}"))) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "--ruling is not a signature",
                    "copy the 130 hex digits that the other referee's command printed");
        }
        if (export != null) {
            return watch(common.in(export), Optional.empty());
        }
        try (Session session = common.gateway.open(context.connector())) {
            return watch(common.bridge.find(session), Optional.of(session.client()));
        }
    }

    private int watch(BridgeLog log, Optional<NetworkClient> network) throws InterruptedException {
        boolean challenges = chain.wallet != null && !referee;
        try (BridgeConnection link = challenges || referee ? chain.connect(log) : chain.read(log);
                var loop = new BridgeLoop(common.output::progress)) {
            var contract =
                    new AnchorClient(link, log.last().terms().orElseThrow().confirmations());
            if (challenges && !new BridgeFunds(link).balance(link.address()).covers(contract.challengeBond())) {
                common.output.progress("FUNDS_TOO_LOW: the wallet cannot pay a challenge's bond of "
                        + contract.challengeBond() + " ATN; send it ATN");
            }
            var watcher = new BridgeWatcher(contract, new CheckpointAuditor(log, contract), challenges, this::say);
            Optional<BridgeReferee> judge = referee ? Optional.of(referee(log, contract, network)) : Optional.empty();
            BooleanSupplier turn = () -> {
                link.finishPending();
                List<BridgeWatcher.Assessment> results = watcher.turn();
                judge.ifPresent(seat -> seat.turn(results));
                return results.stream().allMatch(result -> result.verdict() == RefereeVerdict.TRUE);
            };
            common.output.progress("watching " + log.id()
                    + (referee ? " as a referee" : challenges ? "" : " without a wallet, so nothing is challenged"));
            if (once) {
                return turn.getAsBoolean() ? 0 : CliException.OURS;
            }
            loop.repeat(BridgeService.pause(log.last()), () -> {
                var unused = turn.getAsBoolean();
            });
            new CountDownLatch(1).await();
            return 0;
        }
    }

    private BridgeReferee referee(BridgeLog log, AnchorClient contract, Optional<NetworkClient> network) {
        Secp256k1Key key = chain.wallet().key();
        if (!contract.referees().addresses().contains(key.ethereumAddress())) {
            throw CliException.users(
                    "NOT_A_MEMBER",
                    EvmWords.hex(key.ethereumAddress()) + " is not a referee",
                    "use a referee's wallet, or leave out --referee");
        }
        // A chain key can also sign messages in the cluster, so a referee needs no keystore.
        return new BridgeReferee(
                log,
                contract,
                key,
                network.map(client -> new BridgeVoter(client, key, log.id(), key)),
                rulings.stream().map(Bytes::ofHex).toList(),
                this::say);
    }

    private void say(String news) {
        common.output.line(news, new Report().with("event", "bridge").with("what", news));
    }
}
