package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Bytes;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.bridge.BridgeLoop;
import computer.autonet.engine.bridge.BridgeReferee;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.engine.bridge.BridgeWatcher;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.service.bridge.BridgeService;
import computer.autonet.service.bridge.WatcherDuty;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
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

    @Option(
            names = "--once",
            description = "Check once; exit 1 unless the chain is seen whole and all pending checkpoints are true.")
    boolean once;

    @Option(
            names = "--max-block-age",
            paramLabel = "SECONDS",
            converter = TimeConverters.Seconds.class,
            description = "Fail while the newest block is older (default: 600; local chain: no limit).")
    @Nullable
    Long maxBlockAge;

    @Option(
            names = "--metrics-port",
            paramLabel = "PORT",
            description = "Serve autonet_bridge_healthy to Prometheus at /metrics (default: off).")
    @Nullable
    Integer metricsPort;

    @Option(
            names = "--metrics-host",
            paramLabel = "HOST",
            description = "Address on which the metrics are served (default: 127.0.0.1).")
    String metricsHost = "127.0.0.1";

    BridgeWatchCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        new GivenFlags(common.output.command)
                .onlyWith("--referee", "--ruling")
                .onlyWith("--once", "--export")
                .onlyWith("--metrics-port", "--metrics-host");
        if (once && metricsPort != null) {
            throw CliException.users("FLAG_INVALID", "--once ends before a scrape", "leave out --metrics-port");
        }
        if (maxBlockAge != null && maxBlockAge < 1) {
            throw CliException.users("FLAG_INVALID", "--max-block-age is " + maxBlockAge, "give 1 or more");
        }
        if (!rulings.stream().allMatch(text -> text.matches("[0-9a-f]{130}"))) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "--ruling is not a signature",
                    "copy the 130 hex digits that the other referee's command printed");
        }
        if (export != null) {
            return watch(common.in(export), Optional.empty());
        }
        try (Session session = common.gateway.open(context.connector()).at(Freshness.FIXED)) {
            return watch(common.bridge.find(session), Optional.of(session.client()));
        }
    }

    private int watch(BridgeLog log, Optional<NetworkClient> network) throws InterruptedException {
        boolean challenges = chain.wallet != null && !referee;
        try (BridgeConnection link = challenges || referee ? chain.connect(log) : chain.read(log);
                var loop = new BridgeLoop(common.output::progress)) {
            var contract = AnchorClient.forWatcher(
                    link, log.last().terms().orElseThrow().confirmations(), chain.dataDir);
            if (challenges && !new BridgeFunds(link).balance(link.address()).covers(contract.challengeBond())) {
                common.output.progress("FUNDS_TOO_LOW: the wallet cannot pay a challenge's bond of "
                        + contract.challengeBond().briefUp() + " ATN; send it ATN");
            }
            var watcher = new BridgeWatcher(contract, new CheckpointAuditor(log, contract), challenges, this::say);
            Optional<BridgeReferee> judge = referee ? Optional.of(referee(log, contract, network)) : Optional.empty();
            var duty = new WatcherDuty(
                    log, link, contract, Optional.ofNullable(maxBlockAge).map(Duration::ofSeconds), () -> {
                        List<BridgeWatcher.Assessment> results = watcher.turn();
                        judge.ifPresent(seat -> seat.turn(results));
                        return results;
                    });
            common.output.progress("watching " + log.id()
                    + (referee ? " as a referee" : challenges ? "" : " without a wallet, so nothing is challenged"));
            if (once) {
                common.output.progress("pending checkpoints checked: " + duty.turn());
                return duty.isSound() ? 0 : CliException.OURS;
            }
            try (WatcherMetrics unused = metricsPort == null
                    ? null
                    : WatcherMetrics.serve(metricsHost, metricsPort, () -> duty.isSound() && loop.isHealthy())) {
                loop.repeat(BridgeService.pause(log.last()), duty::tick);
                new CountDownLatch(1).await();
                return 0;
            }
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
