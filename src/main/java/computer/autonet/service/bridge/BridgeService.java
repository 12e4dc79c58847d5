package computer.autonet.service.bridge;

import com.typesafe.config.Config;
import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.AnvilSettings;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.engine.bridge.BridgeLoop;
import computer.autonet.engine.bridge.BridgeRelayer;
import computer.autonet.engine.bridge.BridgeSigner;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.engine.bridge.ConfirmedEvents;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.support.UserError;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Parse;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A node's part in a bridge: metrics, and with a wallet a signer and a relayer. It runs on its own thread, so the node never waits for the chain. */
public final class BridgeService implements AutoCloseable {
    private static final double WEI_PER_ETHER = 1e18;

    /** Turns by which each relayer follows the one before it. */
    private static final int RELAY_STAGGER = 4;

    /** The node's settings, with the wallet opened. */
    public record BridgeSettings(String bridge, URI rpc, Optional<ChainWallet> wallet, Path folder) {
        /** Empty if the node has no bridge. */
        public static Optional<BridgeSettings> of(Config config) {
            String bridge = config.getString("autonet.bridge");
            if (bridge.isEmpty()) {
                return Optional.empty();
            }
            String rpc = config.getString("autonet.chain.rpc");
            if (rpc.isEmpty() || !bridge.matches("(bridge:)?\\p{XDigit}{8,64}")) {
                throw new UserError(
                        "CONFIG_INVALID",
                        rpc.isEmpty()
                                ? "autonet.bridge is set without autonet.chain.rpc"
                                : "autonet.bridge is '" + bridge + "'",
                        "give --bridge with the id that bridge create printed, and --chain-rpc URL");
            }
            String password = config.getString("autonet.chain.password-file");
            Path folder = Path.of(config.getString("autonet.data-dir"), "bridge");
            return Optional.of(new BridgeSettings(
                    bridge,
                    Parse.rpc(rpc),
                    Optional.of(config.getString("autonet.chain.wallet"))
                            .filter(file -> !file.isEmpty())
                            .map(file -> WalletOpener.open(
                                    Path.of(file),
                                    password.isEmpty() ? null : Path.of(password),
                                    "--chain-password-file",
                                    folder)),
                    folder));
        }
    }

    private final BridgeSettings settings;
    private final Node node;
    private final BiConsumer<String, String> news;
    private final BridgeLoop loop;
    private volatile @Nullable BridgeConnection link;
    private volatile BridgeState seen = BridgeState.NONE;
    private volatile double challenges = Double.NaN;
    private volatile double ether = Double.NaN;

    /** @param news gets the name and the text of each event for the node's output */
    public BridgeService(BridgeSettings settings, Node node, BiConsumer<String, String> news) {
        this.settings = settings;
        this.node = node;
        this.news = news;
        this.loop = new BridgeLoop(why -> news.accept("trouble", "bridge: " + why));
        Metrics metrics = node.metrics();
        metrics.gauge(
                "autonet.bridge.lag.seconds",
                "How long the next checkpoint has been due on the chain",
                () -> seen.terms().isEmpty() ? Double.NaN : lagSeconds(seen, System.currentTimeMillis()));
        metrics.gauge("autonet.bridge.open.challenges", "Challenged checkpoints without a ruling", () -> challenges);
        metrics.gauge("autonet.bridge.wallet.ether", "The wallet's gas money", () -> ether);
        exportHealth(metrics, () -> link != null && loop.isHealthy());
        loop.repeat(Duration.ofSeconds(2), this::connect);
    }

    /** Nodes and watchers have the same series, so that one alert covers both. */
    public static void exportHealth(Metrics metrics, BooleanSupplier healthy) {
        metrics.gauge(
                "autonet.bridge.healthy",
                "1 while the chain is seen whole and current, and all bridge duties succeed",
                () -> healthy.getAsBoolean() ? 1 : 0);
    }

    /** The time between turns: about a block. */
    public static Duration pause(BridgeState state) {
        return Duration.ofSeconds(state.contracts().chainId() == AnvilSettings.LOCAL_CHAIN ? 1 : 12);
    }

    /** Retried until the cluster and the chain both answer. */
    private void connect() {
        if (link != null || !node.awareness().fresh()) {
            return;
        }
        BridgeLog log = BridgeOption.find(GatewayLogSource.of(node.api()), settings.bridge());
        seen = log.last();
        Optional<WorkStore> signed =
                settings.wallet().map(wallet -> new WorkFolder(wallet.folder().resolve("signed")));
        BridgeConnection open = BridgeConnection.open(settings.rpc(), seen.contracts(), settings.wallet());
        link = open;
        var chain = AnchorClient.forSigner(open, seen.terms().orElseThrow().confirmations(), settings.folder());
        loop.repeat(pause(seen), () -> observe(log, chain, open));
        settings.wallet().ifPresent(wallet -> {
            var voter = new BridgeVoter(
                    node.client(), NodeKeystore.signer(node.keys(), NodeKeystore.OWN), log.id(), wallet.key());
            loop.repeat(
                    pause(seen),
                    new BridgeSigner(log, chain, new CheckpointAuditor(log, chain), voter, signed.orElseThrow())::turn);
            int rank = seen.members().candidates().indexOf(wallet.address());
            var relayer = new BridgeRelayer(log, chain, (rank + 1) * RELAY_STAGGER);
            loop.repeat(pause(seen), () -> {
                open.finishPending();
                relayer.turn();
            });
            news.accept(
                    "bridge",
                    EvmWords.hex(wallet.address())
                            + (rank < 0 ? " relays for " : " signs and relays for ")
                            + log.id().brief());
        });
    }

    private void observe(BridgeLog log, AnchorClient chain, BridgeConnection open) {
        try {
            long before = seen.lastEpoch();
            seen = log.read();
            if (seen.lastEpoch() != before) {
                news.accept("bridge", "the chain is at checkpoint " + seen.lastEpoch());
            }
            long count = chain.openChallenges();
            if (count > 0) {
                challenges = (double) count;
            }
            ether = settings.wallet().isPresent() ? open.etherWei().doubleValue() / WEI_PER_ETHER : Double.NaN;
            chain.requireRecentBlock();
            var unused = ConfirmedEvents.require(seen, chain);
            challenges = (double) count;
        } catch (RuntimeException e) {
            // A known challenge keeps its alert, but "none" is no longer known.
            challenges = challenges > 0 ? challenges : Double.NaN;
            throw e;
        }
    }

    @Override
    public void close() {
        loop.close();
        Optional.ofNullable(link).ifPresent(BridgeConnection::close);
    }

    /** How long the next checkpoint has been due. */
    public static long lagSeconds(BridgeState state, long nowMillis) {
        return state.closed() ? 0 : Math.max(0, nowMillis - state.dueMillis()) / 1_000;
    }
}
