package computer.autonet.cli.market;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.chain.InferenceCustomer;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.cli.bridge.BridgeSetup;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.bridge.BridgeRelayer;
import computer.autonet.engine.bridge.BridgeSigner;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestMarket;
import computer.autonet.testkit.TinyLlama;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A market on a real node, with a bridge to anvil. */
@Tag("contracts-long")
class MarketOnChainTest {
    private static final SigningKey OWNER = LocalMarket.key("owner");
    private static final byte[] REQUEST = "{\"prompt\":\"abc\",\"max_tokens\":2}".getBytes(UTF_8);

    @TempDir
    Path folder;

    private String wallet(LocalBridge local, String name) throws Exception {
        Path file = folder.resolve(name + ".json");
        BridgeChainTools.writeWallet(local.wallet(name).key(), file, Files.readString(folder.resolve("password")));
        return " --rpc " + local.anvil().rpc() + " --wallet " + file + " --wallet-password-file "
                + folder.resolve("password") + " --data-dir " + folder.resolve("pending");
    }

    @Test
    void market09Market14RoyaltiesAndChainRequestsPayHoldersByTheirTokens() throws Exception {
        SavedModel model =
                LanguageModels.load(TinyLlama.write(folder.resolve("llama")).toString(), line -> {});
        try (var local = new LocalBridge(folder, BridgeChainTools.anvilOrSkip());
                TestMarket network = TestMarket.start(folder.resolve("node"), model)) {
            var session = new Session(network.node().api(), Shell.NOWHERE, Duration.ofMinutes(5), () -> {});
            BridgeLog log = new BridgeSetup(
                            local.deployment(),
                            Amount.ofTokens(6_000),
                            Duration.ofSeconds(1),
                            OWNER.identity().address())
                    .run(session, OWNER, local.wallet(LocalBridge.FOUNDER), step -> {});
            local.bond(log.last().contracts(), LocalBridge.SIGNERS);
            try (BridgeConnection link = local.connect(log.last().contracts(), LocalBridge.FOUNDER);
                    BridgeConnection carol = local.connect(log.last().contracts(), "carol")) {
                var projects = new ProjectContracts(link);
                Bytes contract = projects.deploy(
                        network.project().hash(), "Text", "TXT", Amount.ofTokens(1_000), Amount.ofTokens(1));
                new BridgeFunds(link).transfer(carol.address(), Amount.ofTokens(100));
                projects.invest(contract, Amount.ofTokens(300));
                new ProjectContracts(carol).invest(contract, Amount.ofTokens(100));
                runBridge(network, log, local, BridgeState::isActive);

                var terminal = new MarketTerminal(folder, network.node());
                ProcessId court = network.local().market().terms().court();
                var market = new MarketClient(
                        network.client(),
                        ProcessId.parse(terminal.ok(
                                        "market create --as rival --royalty 20% --answer-time 20s --window 1s --project "
                                                + network.project() + " --court " + court + " --to "
                                                + EvmWords.hex(projects.token(contract)))
                                .get("market")
                                .asText()));
                String target = market.id() + " --contract " + EvmWords.hex(contract);
                terminal.ok("market contract " + target + " --price 10 --allow "
                        + EvmWords.hex(local.wallet("server").address()) + wallet(local, LocalBridge.FOUNDER));
                String serve = "market serve " + target + " --as rival --price 1 --accept-court " + court
                        + wallet(local, "server");
                var provider = new Thread(() -> System.out.println(terminal.run(serve)));
                provider.start();
                try (MarketBuyer buyer = MarketBuyer.open(market, network.buyer(), Amount.ofTokens(5))) {
                    Patience.await("an offer", 30, () -> !market.offers().isEmpty());
                    Bytes answer = buyer.ask(REQUEST, 5).output();
                    Patience.await(
                            "the royalty",
                            60,
                            () -> !market.forwardRoyalty(OWNER).isZero());
                    runBridge(
                            network,
                            log,
                            local,
                            state -> state.checkpoints().values().stream()
                                    .anyMatch(checkpoint -> checkpoint.leaves() == 2));
                    local.anvil().passTime(Duration.ofDays(8).toSeconds());
                    terminal.ok("bridge claim " + log.read().withdrawals().firstKey() + wallet(local, "relayer"));
                    terminal.ok("bridge record --project " + network.project() + " --contract " + EvmWords.hex(contract)
                            + wallet(local, LocalBridge.FOUNDER));

                    try (BridgeConnection payer = local.connect(log.last().contracts(), "signer-1")) {
                        terminal.ok("bridge send --atn 20 " + EvmWords.hex(payer.address())
                                + wallet(local, LocalBridge.FOUNDER));
                        var customer = new InferenceCustomer(payer, contract);
                        customer.request(
                                market.await(network.client().putBlob(OWNER, "{}".getBytes(UTF_8))),
                                Amount.ofTokens(10));
                        customer.request(market.await(network.client().putBlob(OWNER, REQUEST)), Amount.ofTokens(10));
                        Patience.await(
                                "an answer on the chain",
                                60,
                                () -> !customer.results().isEmpty());
                        assertThat(customer.results())
                                .map(id ->
                                        Bytes.of(market.await(network.client().getBlob(id))))
                                .containsExactly(answer);
                    }
                } finally {
                    market.submit(LocalMarket.key("rival"), new MarketCommand.Leave());
                    provider.join();
                }

                JsonNode earned = terminal.ok("market income " + target + wallet(local, "server"));
                assertThat(earned)
                        .map(JsonNode::asText)
                        .as("as holder, as provider, new royalties")
                        .containsExactly("0", "8", "0.98");
                local.anvil().passTime(Duration.ofDays(8).toSeconds());
                assertThat(terminal.ok("market income " + target + wallet(local, LocalBridge.FOUNDER))
                                .get("asHolder")
                                .asDouble())
                        .isBetween(2.234_999, 2.235);
                assertThat(terminal.ok("market income " + target + wallet(local, "carol"))
                                .get("asHolder")
                                .asDouble())
                        .isBetween(0.744_999, 0.745);
            }
        }
    }

    /** Lets validators, signers and the relayer work until the bridge is in a state. */
    private void runBridge(TestMarket network, BridgeLog log, LocalBridge local, Predicate<BridgeState> reached) {
        List<SigningKey> validators = IntStream.rangeClosed(1, 3)
                .<SigningKey>mapToObj(i -> LocalMarket.key("coordinator-" + i))
                .toList();
        try (var chain = new AnchorClient(local.connect(log.last().contracts(), "carrier"), 1);
                Certifier certifier =
                        new Certifier(network.client(), () -> validators, () -> true, new MemorySnapshot()).start()) {
            var auditor = new CheckpointAuditor(log, chain);
            List<BridgeSigner> signers = LocalBridge.SIGNERS.stream()
                    .map(name -> new BridgeSigner(
                            log,
                            chain,
                            auditor,
                            new BridgeVoter(network.client(), OWNER, log.id(), LocalBridge.key(name)),
                            new WorkFolder(folder.resolve("signed"))))
                    .toList();
            var relayer = new BridgeRelayer(log, chain, 0);
            Patience.await("the bridge", 60, () -> {
                signers.forEach(BridgeSigner::turn);
                relayer.turn();
                return reached.test(log.read());
            });
        }
    }
}
