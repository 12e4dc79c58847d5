package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.chain.BlindEndpoint;
import computer.autonet.adapter.chain.BridgeDeployment;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.gateway.http.Browser;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Patience;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that hosts the bridge process and signs, a relayer and anvil, each in its own process. */
@Tag("contracts-long")
class BridgeNodeTest {
    private static final String SIGNER = "signer-1";

    private Path folder;
    private BridgeTerminal terminal;
    private BridgeHost host;
    private ProcessId bridge;
    private Path signerWallet;
    private BlindEndpoint endpoint;
    private Forked relayer;
    private int relayerStarts;

    private void restartHost() throws Exception {
        host.restart(
                List.of(),
                "--bridge=" + bridge.brief(),
                "--chain-rpc=" + endpoint.url(),
                "--chain-wallet=" + signerWallet,
                "--keystore-file=" + folder.resolve("keys.p12"),
                "--keystore-password-file=" + folder.resolve("password"),
                "--work={role=coordinator, identity=alice}, {role=coordinator, identity=bob}",
                "--sponsors=" + BridgeTerminal.ALICE.identity(),
                "--chain-password-file=" + folder.resolve("password"));
    }

    private void startRelayer() throws Exception {
        relayer = Forked.start(
                folder.resolve("relayer-" + ++relayerStarts),
                List.of(),
                "bridge",
                "relay",
                "--gateway=" + host.gateway,
                "--rpc=" + terminal.local.anvil().rpc(),
                "--wallet=" + terminal.walletFile("relayer"),
                "--wallet-password-file=" + folder.resolve("password"),
                "--data-dir=" + folder.resolve("relayer"));
        relayer.awaitWords("relays for", 60);
    }

    /** Each goes down while the other two keep running. */
    private void restartEachInTurn() throws Exception {
        assertThat(relayer.isAlive()).as(relayer.text()).isTrue();
        relayer.kill();
        startRelayer();
        restartHost();
        terminal.restartChain();
    }

    @BeforeEach
    void open(@TempDir Path temporary) throws Exception {
        folder = temporary;
        host = new BridgeHost(
                folder,
                Files.writeString(folder.resolve("genesis.json"), GenesisCodec.toJson(BridgeTerminal.genesis())));
        terminal = new BridgeTerminal(folder, (place, timeout) -> host.connect());
        endpoint = new BlindEndpoint(terminal.local.anvil().rpc());
        host.restart(List.of());
        bridge = create();
        signerWallet = terminal.walletFile(SIGNER);
        // Without gas money the node cannot relay, so all progress on the chain is the relayer's.
        terminal.local.anvil().setBalance(BridgeTerminal.address(SIGNER), BigInteger.ZERO);
        restartHost();
        startRelayer();
    }

    @AfterEach
    void close() throws Exception {
        try (BridgeTerminal chain = terminal;
                BlindEndpoint proxy = endpoint;
                BridgeHost node = host;
                Forked last = relayer) {
            // Each is null if its start was skipped.
        }
    }

    @Test
    void bridge12SeparateKillsOfRelayerAndHostAndRestartsOfTheChainPayNothingTwice() throws Exception {
        host.await(bridge, BridgeState::isActive);
        terminal.ok("bridge deposit 100 --to bob");
        restartEachInTurn();
        host.await(bridge, state -> state.deposits().size() == 2);
        restartEachInTurn();
        terminal.ok("bridge withdraw 40 --as bob --to " + BridgeTerminal.address("carol"));
        restartEachInTurn();
        host.awaitWithdrawal(bridge, AnchorStatus.PENDING);
        restartEachInTurn();
        terminal.passDays(8);
        host.awaitWithdrawal(bridge, AnchorStatus.FINAL);
        restartEachInTurn();
        if (Browser.isInstalled()) {
            assertThat(Browser.views(
                            "bridge",
                            host.node().await("http", 1).strip(),
                            "#/process/" + bridge,
                            "autonet bridge claim 0|credited|last final checkpoint"))
                    .startsWith("passed");
        } else {
            System.out.println("left out: the console's page, because there is no browser");
        }
        terminal.ok("bridge claim 0");
        restartEachInTurn();
        host.await(bridge, state -> Tables.at(state.withdrawals(), 0L).claimed());

        assertThat(terminal.error("bridge claim 0")).startsWith("ALREADY_DONE");
        assertThat(terminal.ok("bridge show").toString()).contains("\"sumsAgree\":true", "\"lockedOnChain\":\"34060\"");
        try (Session session = host.connect()) {
            assertThat(session.await(session.client()
                                    .account(BridgeTerminal.BOB.identity().address()))
                            .state()
                            .total())
                    .isEqualTo(Amount.ofTokens(20_060));
        }
        List<String> alerted = Pattern.compile("autonet_bridge_\\w+")
                .matcher(Files.readString(Path.of("deploy/monitoring/alerts.yaml")))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        assertThat(alerted).hasSize(4);
        // A restarted node reports NaN until it has read the chain.
        long deadline = Patience.until(60);
        for (String series : alerted) {
            while (!Pattern.compile("\n" + series + " \\d")
                    .matcher(scrapeMetrics())
                    .find()) {
                Patience.pauseBefore(deadline, series + " has no value");
            }
        }
        awaitMetric("autonet_bridge_healthy 1.0");
        endpoint.dateBlocks(1);
        awaitMetric("autonet_bridge_healthy 0.0");
        awaitMetric("autonet_bridge_open_challenges NaN");
        host.node().awaitWords("CHAIN_STALE", 30);
    }

    private void awaitMetric(String sample) throws Exception {
        long deadline = Patience.until(30);
        while (!scrapeMetrics().contains("\n" + sample)) {
            Patience.pauseBefore(deadline, sample);
        }
    }

    private String scrapeMetrics() throws Exception {
        try (var scrape =
                URI.create(host.node().await("metrics", 1).strip()).toURL().openStream()) {
            return new String(scrape.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private ProcessId create() {
        List<Bytes> keys = LocalBridge.addresses(Stream.of(SIGNER));
        var deployment = new BridgeDeployment(
                terminal.local.anvil().rpc(),
                new BridgeMembers(
                        SignerSet.of(0, keys, BridgeSetup.BOND),
                        keys,
                        LocalBridge.addresses(LocalBridge.REFEREES.stream())),
                1,
                1,
                false);
        try (Session session = host.connect()) {
            BridgeLog log = new BridgeSetup(
                            deployment,
                            Amount.ofTokens(6_000),
                            Duration.ofSeconds(1),
                            BridgeTerminal.ALICE.identity().address())
                    .run(session, BridgeTerminal.ALICE, terminal.local.wallet(LocalBridge.FOUNDER), step -> {});
            terminal.local.bond(log.last().contracts(), List.of(SIGNER));
            return log.id();
        }
    }
}
