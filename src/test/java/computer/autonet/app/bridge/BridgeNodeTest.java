package computer.autonet.app.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.chain.BridgeDeployment;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.common.GatewayAddress;
import computer.autonet.cli.common.GatewayLogSource;
import computer.autonet.cli.common.GrpcConnector;
import computer.autonet.cli.common.Session;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.gateway.http.ConsoleTest;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node that hosts the bridge process and runs its signer and relayer. */
@Tag("contracts-long")
class BridgeNodeTest {
    private static final String SIGNER = "signer-1";

    private Path folder;
    private BridgeTerminal terminal;
    private Forked node;
    private int port;
    private int starts;

    private Session connect() {
        return new GrpcConnector().connect(GatewayAddress.of(new HostPort("127.0.0.1", port)), Duration.ofMinutes(2));
    }

    private void start(String... flags) throws Exception {
        node = Forked.start(
                folder.resolve("node-" + ++starts),
                List.of(),
                Stream.concat(
                                Stream.of(
                                        "node",
                                        "--genesis=" + folder.resolve("genesis.json"),
                                        "--data-dir=" + folder.resolve("node"),
                                        "--gateway-port=" + port,
                                        "--cluster-port=" + Local.freePort(),
                                        "--operator-port=-1",
                                        "--metrics-port=0",
                                        "--http-port=0"),
                                Stream.of(flags))
                        .toArray(String[]::new));
        node.awaitWords("joined", 120);
    }

    private void killAndRestart(ProcessId bridge) throws Exception {
        node.kill();
        terminal.restartChain();
        start(
                "--bridge=" + bridge.brief(),
                "--chain-rpc=" + terminal.local.anvil().rpc(),
                "--chain-wallet=" + terminal.walletFile(SIGNER),
                "--keystore-file=" + folder.resolve("keys.p12"),
                "--keystore-password-file=" + folder.resolve("password"),
                "--work={role=coordinator, identity=alice}, {role=coordinator, identity=bob}",
                "--sponsors=" + BridgeTerminal.ALICE.identity(),
                "--chain-password-file=" + folder.resolve("password"));
    }

    private void await(ProcessId bridge, Predicate<BridgeState> reached) throws IOException {
        try (Session session = connect()) {
            var log = new BridgeLog(new GatewayLogSource(session), bridge);
            long deadline = Patience.until(60);
            while (!reached.test(log.read())) {
                Patience.pauseBefore(deadline, log.last() + node.text());
            }
        }
    }

    @BeforeEach
    void open(@TempDir Path temporary) throws Exception {
        folder = temporary;
        port = Local.freePort();
        Files.writeString(folder.resolve("genesis.json"), GenesisCodec.toJson(BridgeTerminal.genesis()));
        terminal = new BridgeTerminal(folder, (place, timeout) -> connect());
        start();
    }

    @AfterEach
    void close() throws Exception {
        try (BridgeTerminal chain = terminal;
                Forked last = node) {
            // Either is null if the start was skipped.
        }
    }

    @Test
    void bridge12KillsOfTheNodeAndRestartsOfTheChainPayNothingTwice() throws Exception {
        ProcessId bridge = create();
        killAndRestart(bridge);
        await(bridge, BridgeState::isActive);
        terminal.ok("bridge deposit 100 --to bob");
        killAndRestart(bridge);
        await(bridge, state -> state.deposits().size() == 2);
        terminal.ok("bridge withdraw 40 --as bob --to " + BridgeTerminal.address("carol"));
        killAndRestart(bridge);
        await(bridge, state -> coversWithdrawal(state, AnchorStatus.PENDING));
        killAndRestart(bridge);
        terminal.passDays(8);
        await(bridge, state -> coversWithdrawal(state, AnchorStatus.FINAL));
        if (ConsoleTest.hasBrowser()) {
            assertThat(ConsoleTest.views(
                            "bridge",
                            node.await("http", 1).strip(),
                            "#/process/" + bridge,
                            "autonet bridge claim 0|credited|last final checkpoint"))
                    .startsWith("passed");
        } else {
            System.out.println("left out: the console's page, because there is no browser");
        }
        terminal.ok("bridge claim 0");
        killAndRestart(bridge);
        await(bridge, state -> Tables.at(state.withdrawals(), 0L).claimed());

        assertThat(terminal.error("bridge claim 0")).startsWith("ALREADY_DONE");
        assertThat(terminal.ok("bridge show").toString()).contains("\"sumsAgree\":true", "\"lockedOnChain\":\"34060\"");
        try (Session session = connect()) {
            assertThat(session.await(session.client()
                                    .account(BridgeTerminal.BOB.identity().address()))
                            .state()
                            .total())
                    .isEqualTo(Amount.ofTokens(20_060));
        }
        try (var scrape = URI.create(node.await("metrics", 1).strip()).toURL().openStream()) {
            String offered = new String(scrape.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(Pattern.compile("autonet_bridge_\\w+")
                            .matcher(Files.readString(Path.of("deploy/monitoring/alerts.yaml")))
                            .results())
                    .hasSize(4)
                    .allSatisfy(series -> assertThat(offered).containsPattern("\n" + series.group() + " \\d"));
        }
    }

    private static boolean coversWithdrawal(BridgeState state, AnchorStatus status) {
        return state.checkpoints().values().stream()
                .anyMatch(checkpoint -> checkpoint.leaves() > 0 && checkpoint.status() == status);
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
        try (Session session = connect()) {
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
