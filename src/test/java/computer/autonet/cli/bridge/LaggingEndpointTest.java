package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BlindEndpoint;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Hash;
import computer.autonet.cli.Shell;
import computer.autonet.engine.bridge.BridgeWatcher;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.service.bridge.WatcherDuty;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A watcher whose endpoint serves logs from a node that is three blocks behind. */
@Tag("contracts-long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LaggingEndpointTest {
    private static final long PUBLIC_CHAIN = 424_242;
    private static final int LAG = 3;

    private static BridgedNetwork network;
    private static URI anvil;

    @TempDir
    Path folder;

    private final List<String> news = new ArrayList<>();
    private BlindEndpoint endpoint;

    @BeforeAll
    static void anchorACheckpoint(@TempDir Path home) throws Exception {
        BridgeChainTools.anvilOrSkip();
        network = new BridgedNetwork(home);
        network.anchor();
        anvil = network.terminal.local.anvil().rpc();
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(network).ifPresent(BridgedNetwork::close);
    }

    @BeforeEach
    void lag() throws IOException {
        endpoint = new BlindEndpoint(anvil);
        endpoint.serveLogsUpTo(() -> height() - LAG, true);
        mine(20);
    }

    @AfterEach
    void closeEndpoint() {
        endpoint.close();
    }

    private static long height() {
        return BlindEndpoint.height(anvil);
    }

    private static void mine(int blocks) {
        BlindEndpoint.mine(anvil, blocks);
    }

    private BridgeConnection publicLink() {
        endpoint.asPublicChain(PUBLIC_CHAIN, height() - 20);
        return network.asChain(PUBLIC_CHAIN, endpoint.url());
    }

    private WatcherDuty duty(BridgeConnection link, Runnable afterTurn) {
        AnchorClient contract = AnchorClient.forWatcher(link, 2, folder);
        var watcher = new BridgeWatcher(contract, new CheckpointAuditor(network.log, contract), false, news::add);
        return new WatcherDuty(network.log, link, contract, Optional.empty(), () -> {
            List<BridgeWatcher.Assessment> results = watcher.turn();
            afterTurn.run();
            return results;
        });
    }

    private int requestsInTenBlocks(Runnable eachBlock) {
        eachBlock.run();
        int before = endpoint.requests();
        for (int i = 0; i < 10; i++) {
            mine(1);
            eachBlock.run();
        }
        return endpoint.requests() - before;
    }

    @Test
    void bridge21AnIdleWatcherSendsUnderATenthOfTheRequestsOfTwoReadsPerBlock() {
        try (BridgeConnection link = publicLink()) {
            WatcherDuty duty = duty(link, () -> {});
            int lagging = requestsInTenBlocks(duty::tick);
            endpoint.serveLogsUpTo(() -> Long.MAX_VALUE, true);
            int inSync = requestsInTenBlocks(duty::tick);
            AnchorClient contract = AnchorClient.forWatcher(link, 2, folder);
            int twoReads = 2 * requestsInTenBlocks(contract::events);

            System.out.println("requests in ten blocks: " + inSync + ", with lag " + lagging
                    + ", for two reads per block " + twoReads);
            assertThat(duty.isSound()).isTrue();
            assertThat(lagging).isBetween(inSync, twoReads / 10).isLessThan(20).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bridge20AWatcherWaitsForTheLogOfADepositThatTheContractShows(boolean refuses) {
        network.terminal.ok("bridge deposit 1 --to alice");
        var newest = new AtomicLong(height() - LAG);
        endpoint.serveLogsUpTo(newest::getAndIncrement, refuses);
        Shell.Ran ran = network.terminal.run("watcher", "bridge watch --once --rpc " + endpoint.url());
        assertThat(ran.exit()).as("%s", ran).isZero();
        assertThat(newest.get()).isGreaterThan(height());
    }

    @Test
    void bridge20ATurnIsRepeatedWhileTheEndpointIsBehindTheSigners() {
        endpoint.freezeAt(height());
        network.terminal.ok("bridge deposit 1 --to alice");
        network.until(state -> state.nextEvent() == network.chain.events().size());
        mine(1);
        try (var link = BridgeConnection.open(endpoint.url(), network.log.last().contracts(), Optional.empty())) {
            assertThat(duty(link, endpoint::heal).turn()).isOne();
        }
    }

    @Test
    void bridge21AFailedTurnIsRepeatedAtTheNextTick() {
        try (BridgeConnection link = publicLink()) {
            WatcherDuty duty = duty(link, () -> {});
            endpoint.pruneUpTo(Long.MAX_VALUE);
            assertThatThrownBy(duty::tick).hasMessageStartingWith("HISTORY_INCOMPLETE");
            endpoint.pruneUpTo(0);
            duty.tick();
            assertThat(duty.isSound()).isTrue();
        }
    }

    /** Last, because it leaves a false checkpoint. */
    @Test
    @Order(Integer.MAX_VALUE)
    void bridge21AFalseCheckpointEndsIdlingAndItsChallengeIsNotLost() throws IOException {
        try (BridgeConnection link = publicLink()) {
            var turns = new AtomicInteger();
            WatcherDuty duty = duty(link, turns::incrementAndGet);
            duty.tick();
            Hash parent = network.chain.checkpointAt(1);
            AnchorRoots truth = network.chain.roots(parent).orElseThrow();
            network.forge(new AnchorRoots(2, parent, truth.logRoot(), truth.stateRoot(), parent, truth.batchHash()));
            mine(LAG);
            IntStream.range(0, 10).forEach(tick -> duty.tick());
            assertThat(news).last().asString().startsWith("checkpoint 2 is false");
            duty.tick();
            assertThat(turns).hasValue(3);
        }
        assertThatAChallengeWhichNoCounterShowsArrivesLate();
    }

    private void assertThatAChallengeWhichNoCounterShowsArrivesLate() throws IOException {
        network.terminal.ok("bridge send --atn 200 --ether 1 " + BridgeTerminal.address("watcher"));
        try (var lagging = new BlindEndpoint(anvil);
                BridgeChain reader = BridgeCommands.readChain(
                        lagging.url(), network.log.last().contracts())) {
            lagging.serveLogsUpTo(() -> height() - LAG, false);
            assertThat(network.terminal
                            .run("watcher", "bridge watch --once --rpc " + lagging.url())
                            .out())
                    .contains("challenged checkpoint 2");
            var challenge = new ChainEvent.StatusChanged(2, AnchorStatus.CHALLENGED);
            assertThat(reader.events()).doesNotContain(challenge);
            mine(LAG);
            assertThat(reader.events()).contains(challenge).isEqualTo(network.chain.events());
        }
    }
}
