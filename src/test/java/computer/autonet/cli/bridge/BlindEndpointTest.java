package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BlindEndpoint;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.cli.Shell;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.support.DaemonThreads;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Promtool;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A bridge with one true pending checkpoint, seen through a chain node that is pruned or behind. */
@Tag("integration")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlindEndpointTest {
    private static final long PUBLIC_CHAIN = 424_242;

    private static BridgedNetwork network;
    private static long beforeCheckpoint;

    private BlindEndpoint endpoint;

    @BeforeAll
    static void anchorACheckpoint(@TempDir Path folder) throws Exception {
        BridgeChainTools.anvilOrSkip();
        network = new BridgedNetwork(folder);
        beforeCheckpoint = height();
        network.terminal.passDays(1);
        network.anchor();
    }

    @AfterAll
    static void stop() {
        if (network != null) {
            network.close();
        }
    }

    @BeforeEach
    void openEndpoint() throws IOException {
        endpoint = new BlindEndpoint(network.terminal.local.anvil().rpc());
    }

    @AfterEach
    void closeEndpoint() {
        endpoint.close();
    }

    private static long height() {
        return BlindEndpoint.height(network.terminal.local.anvil().rpc());
    }

    private Shell.Ran watch(String flags) {
        return network.terminal.run("watcher", "bridge watch --rpc " + endpoint.url() + " " + flags);
    }

    private void assertWatcherAndSignerFail(String code) {
        Shell.Ran ran = watch("--once");
        assertThat(ran.exit()).as("%s", ran).isOne();
        assertThat(ran.err()).contains(code + ": ");
        assertThat(ran.out()).doesNotContain("is false", "challenged");
        try (BridgeChain chain =
                BridgeCommands.readChain(endpoint.url(), network.log.last().contracts())) {
            assertThatThrownBy(network.signer("signer-1", chain)::turn).hasMessageStartingWith(code);
        }
    }

    @Test
    void bridge17EmptyLogsAreNotAnEmptyQueue() {
        endpoint.pruneUpTo(Long.MAX_VALUE);
        assertWatcherAndSignerFail("HISTORY_INCOMPLETE");
    }

    @Test
    void bridge17APrunedDepositDoesNotMakeATrueCheckpointFalse() {
        endpoint.pruneUpTo(beforeCheckpoint);
        assertWatcherAndSignerFail("HISTORY_INCOMPLETE");
    }

    @Test
    void bridge18AHeadThatIsOlderThanTheContractsStateIsRefused() {
        endpoint.serveHead(beforeCheckpoint);
        assertWatcherAndSignerFail("HISTORY_INCOMPLETE");
        endpoint.heal();
        endpoint.dateBlocks(Instant.now().getEpochSecond() - 3_600);
        assertWatcherAndSignerFail("CHAIN_STALE");
    }

    /** Last, because anvil then has no older states. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aLocalChainWhoseClockWentBackAtARestartIsNotStale() {
        network.restart();
        network.terminal.local.anvil().passTime(1);
        assertThat(network.chain.nowSeconds()).isLessThan(Instant.now().getEpochSecond() + 3_600);
        Shell.Ran ran = watch("--once");
        assertThat(ran.exit()).as("%s", ran).isZero();
    }

    @Test
    void bridge18ANodeThatLacksWhatTheSignersConfirmedIsRefused() {
        endpoint.freezeAt(beforeCheckpoint);
        assertWatcherAndSignerFail("CHAIN_STALE");
    }

    @Test
    void aSoundEndpointPassesAndTheWatcherSaysHowMuchItChecked() {
        Shell.Ran ran = watch("--once");
        assertThat(ran.exit()).as("%s", ran).isZero();
        assertThat(ran.out() + ran.err()).contains("checkpoint 1 is true", "pending checkpoints checked: 1");
    }

    @Test
    void bridge17AHoleInTheHistoryIsNamedAndALaterReadFillsIt() {
        try (BridgeChain chain =
                BridgeCommands.readChain(endpoint.url(), network.log.last().contracts())) {
            endpoint.drop(AnchorBridge.DEPOSITED_EVENT);
            assertThatThrownBy(chain::events).hasMessageContaining("has deposit 0");
            endpoint.drop(AnchorBridge.COMMITTEESEATED_EVENT);
            assertThatThrownBy(chain::events).hasMessageContaining("has signer set 0");
            endpoint.drop(AnchorBridge.CHECKPOINTACCEPTED_EVENT, AnchorBridge.CHECKPOINTROOTS_EVENT);
            assertThatThrownBy(chain::events).hasMessageContaining("has checkpoint 1");
            endpoint.heal();
            assertThat(chain.events()).isEqualTo(network.chain.events());
        }
    }

    @Test
    void bridge18AnOldBlockIsRefusedOnAPublicChainAndLocallyOnlyOnRequest(@TempDir Path folder) {
        long now = Instant.now().getEpochSecond();
        endpoint.dateBlocks(now - 3_600);
        try (var local = new AnchorClient(
                BridgeConnection.open(endpoint.url(), network.log.last().contracts(), Optional.empty()), 1)) {
            local.requireRecentBlock();
            assertThatThrownBy(() -> local.requireRecentBlock(Duration.ofMinutes(59)))
                    .hasMessageStartingWith("CHAIN_STALE");
        }
        endpoint.asPublicChain(PUBLIC_CHAIN, beforeCheckpoint);
        try (AnchorClient chain = AnchorClient.forSigner(publicLink(), 2, folder)) {
            endpoint.dateBlocks(now - 60);
            chain.requireRecentBlock();
            endpoint.dateBlocks(now - 3_600);
            assertThatThrownBy(chain::requireRecentBlock).hasMessageContaining("over 600 s ago");
        }
    }

    @Test
    void bridge13AWatcherSeesACheckpointWhileFinalityStallsAndASignerDoesNot(@TempDir Path folder) {
        endpoint.asPublicChain(PUBLIC_CHAIN, beforeCheckpoint);
        network.terminal.local.anvil().passTime(1);
        try (AnchorClient signer = AnchorClient.forSigner(publicLink(), 2, folder);
                AnchorClient watcher = AnchorClient.forWatcher(publicLink(), 2, folder)) {
            assertThat(signer.events()).isNotEmpty().noneMatch(ChainEvent.Anchored.class::isInstance);
            assertThat(watcher.events()).isEqualTo(network.chain.events());
        }
    }

    @Test
    void bridge17SavedEventsOutliveTheirPruningAndADamagedFileIsNotBelieved(@TempDir Path folder) throws IOException {
        long finalized = height();
        BlindEndpoint.mine(network.terminal.local.anvil().rpc(), 16);
        endpoint.asPublicChain(PUBLIC_CHAIN, finalized);
        try (AnchorClient first = AnchorClient.forSigner(publicLink(), 2, folder)) {
            assertThat(first.events()).isEqualTo(network.chain.events());
        }
        endpoint.pruneUpTo(finalized);
        try (AnchorClient restarted = AnchorClient.forSigner(publicLink(), 2, folder)) {
            assertThat(restarted.events()).isEqualTo(network.chain.events());
            assertThat(restarted.roots(network.chain.checkpointAt(1))).isPresent();
        }
        try (Stream<Path> files = Files.list(folder)) {
            Files.writeString(files.findFirst().orElseThrow(), "{\"nextBlock\": 9");
        }
        try (AnchorClient damaged = AnchorClient.forSigner(publicLink(), 2, folder)) {
            assertThatThrownBy(damaged::events).hasMessageStartingWith("HISTORY_INCOMPLETE");
        }
    }

    @Test
    void bridge17EventsThatWereSavedBeforeAChainWasResetAreNotBelieved(@TempDir Path folder) throws IOException {
        long finalized = height();
        BlindEndpoint.mine(network.terminal.local.anvil().rpc(), 16);
        endpoint.asPublicChain(PUBLIC_CHAIN, finalized);
        try (AnchorClient first = AnchorClient.forSigner(publicLink(), 2, folder)) {
            assertThat(first.events()).isNotEmpty();
        }
        try (Stream<Path> files = Files.list(folder)) {
            Path file = files.findFirst().orElseThrow();
            Files.writeString(file, Files.readString(file).replaceFirst("(deployedSeconds\\D+)\\d+", "$1 7"));
        }
        endpoint.pruneUpTo(finalized);
        try (AnchorClient restarted = AnchorClient.forSigner(publicLink(), 2, folder)) {
            assertThatThrownBy(restarted::events).hasMessageStartingWith("HISTORY_INCOMPLETE");
        }
    }

    private BridgeConnection publicLink() {
        return network.asChain(PUBLIC_CHAIN, endpoint.url());
    }

    @Test
    void chain15APublicChainTakesNoWindowUnderSixHours() {
        endpoint.asPublicChain(PUBLIC_CHAIN, beforeCheckpoint);
        assertThat(network.terminal.error("bridge create --as alice --outside 6000 --test-keys --time-scale 29 --rpc "
                        + endpoint.url() + " --signer " + BridgeTerminal.address("signer-1") + " --referee "
                        + BridgeTerminal.address("referee-1")))
                .contains("WINDOW_TOO_SHORT", "--time-scale 28 or less");
    }

    @Test
    void theAlertFiresWhileAWatcherIsBlindAndOnlyThen(@TempDir Path folder) throws Exception {
        int port = Local.freePort();
        endpoint.pruneUpTo(Long.MAX_VALUE);
        var running = new FutureTask<>(() -> watch("--metrics-port " + port));
        Thread watcher = DaemonThreads.start("watcher", running);
        List<String> samples = new ArrayList<>();
        try {
            samples.add(awaitHealth(port, "0.0"));
            endpoint.heal();
            samples.add(awaitHealth(port, "1.0"));
            endpoint.freezeAt(beforeCheckpoint);
            samples.add(awaitHealth(port, "0.0"));
        } finally {
            watcher.interrupt();
            watcher.join();
        }
        String fires = "[{exp_labels: {severity: critical, instance: w}, exp_annotations: "
                + "{summary: 'w cannot see the chain or do its bridge duties'}}]";
        Promtool.assertPasses(Files.writeString(folder.resolve("test.yaml"), """
                rule_files: ['%s']
                tests:
                  - interval: 1m
                    input_series:
                      - {series: 'autonet_bridge_healthy{instance="w"}', values: '%sx14 %sx14 %sx14'}
                    alert_rule_test:
                      - {eval_time: 14m, alertname: AutonetBridgeFails, exp_alerts: %s}
                      - {eval_time: 29m, alertname: AutonetBridgeFails}
                      - {eval_time: 44m, alertname: AutonetBridgeFails, exp_alerts: %s}
                """.formatted(
                        Path.of("deploy/monitoring/alerts.yaml").toAbsolutePath(),
                        samples.get(0),
                        samples.get(1),
                        samples.get(2),
                        fires,
                        fires)));
    }

    private static String awaitHealth(int port, String value) {
        long deadline = Patience.until(30);
        while (true) {
            Optional<String> sample = health(port).filter(value::equals);
            if (sample.isPresent()) {
                return sample.get();
            }
            Patience.pauseBefore(deadline, "autonet_bridge_healthy is " + value);
        }
    }

    private static Optional<String> health(int port) {
        try (var scrape =
                URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
            return new String(scrape.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("autonet_bridge_healthy "))
                    .map(line -> line.substring(line.indexOf(' ') + 1))
                    .findFirst();
        } catch (IOException notListeningYet) {
            return Optional.empty();
        }
    }
}
