package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Autonet;
import computer.autonet.api.InferEstimate;
import computer.autonet.api.InferOptions;
import computer.autonet.api.Keyring;
import computer.autonet.api.Progress;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTab;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.SdkScript;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Buys embeddings of a tiny model on a new network, whose node sells and judges in a process of its own. */
@Tag("faults")
@Timeout(900)
class BatchNetworkTest {
    @TempDir
    Path home;

    private GuideTerminal terminal;
    private String gateway;

    @BeforeEach
    void start() throws Exception {
        int port = Local.freePort();
        gateway = "127.0.0.1:" + port;
        LocalModels.tinyEncoder(home.resolve("base"));
        terminal = new GuideTerminal(
                home,
                List.of("AUTONET_GATEWAY_PORT=" + port, "XDG_CACHE_HOME=" + home.resolve("cache")),
                List.of("-Xmx512m"));
        terminal.type("autonet network create --out net --nodes a\nautonet node --config net/a.node.conf --auto");
    }

    @AfterEach
    void stop() throws InterruptedException {
        terminal.close();
    }

    /** Distinct texts with three vectors, because the model reads every number as the same unknown token. */
    private Path texts(int count) throws IOException {
        return Files.write(
                home.resolve("texts.txt"),
                IntStream.range(0, count)
                        .mapToObj(i -> List.of("good", "bad", "good bad").get(i % 7 % 3) + " " + i)
                        .toList());
    }

    private Session connect() {
        RemoteNetwork network = RemoteNetwork.at(gateway);
        RemoteGateway remote = network.connect();
        return new Session(remote, network.address(), network.timeout(), remote::close);
    }

    @Test
    void batch07AKilledBuyerOfAMillionRowsContinuesIn512MiBAndPaysOnce() throws Exception {
        texts(1_000_000);
        String infer =
                "autonet infer --model base --publish-model --input texts.txt --out bought.csv --budget 20 --keystore net/owner.p12 --password-file net/owner.password --as owner --gateway "
                        + gateway;
        try (Session session = connect()) {
            MarketClient market;
            try (Forked killed = terminal.start(infer)) {
                killed.awaitWords("locked ", 300);
                market = new MarketClient(
                        session.client(),
                        session.await(session.client().processes(MarketRules.KIND))
                                .get(0));
                Patience.await(
                        "some answers", 120, () -> market.state().answered().size() > 20);
            }
            Forked resumed = terminal.start(infer);

            assertThat(resumed.status(600)).as(resumed.text()).isZero();
            assertThat(resumed.text()).contains("continuing: ").containsPattern("cost +10 ATN");
            assertThat(session.entries(market.id(), 0).stream()
                            .flatMap(entry -> MarketClient.event(entry.draft(), MarketEvent.Answered.class).stream())
                            .mapToLong(MarketEvent.Answered::units)
                            .sum())
                    .isEqualTo(1_000_000);
            assertThat(market.state().tabs().values()).allMatch(MarketTab::closing);
        }
        try (Stream<String> lines = Files.lines(home.resolve("bought.csv"))) {
            assertThat(lines.skip(1)
                            .map(line -> line.split(",", 3))
                            .map(cells -> Integer.parseInt(cells[0]) % 7 % 3 + cells[2])
                            .collect(Collectors.groupingBy(row -> row, Collectors.counting()))
                            .values())
                    .containsExactlyInAnyOrder(428_572L, 285_714L, 285_714L);
        }
        assertThat(home.resolve("cache/autonet/jobs")).isEmptyDirectory();
    }

    @Test
    void batch06ALiarIsSlashedAndTheLibraryWritesWhatPredictWrites() throws Exception {
        SigningKey owner = Keyring.open(
                        home.resolve("net/owner.p12"),
                        Files.readString(home.resolve("net/owner.password"))
                                .strip()
                                .toCharArray())
                .signer("owner");
        SigningKey liar = LocalMarket.key("liar");
        terminal.type("autonet account transfer --new-account --to " + liar.identity()
                + " 600 --keystore net/owner.p12 --password-file net/owner.password --as owner --gateway " + gateway);
        InferOptions options = InferOptions.of(texts(10), home.resolve("bought.csv"))
                .model(home.resolve("base").toString())
                .publishModel(true)
                .gateway(RemoteNetwork.at(gateway))
                .as(owner)
                .budget(BigDecimal.TEN)
                .journal(home.resolve("jobs"));
        InferEstimate estimate = Autonet.estimateInfer(options, event -> {});
        assertThat(estimate.localIsSooner()).isTrue();
        assertThat(Autonet.infer(options, event -> {}).cost()).isEqualTo(estimate.cost());
        assertThat(buyFromPython()).hasSameBinaryContentAs(home.resolve("bought.csv"));

        try (Session session = connect();
                var models = new PublishedModels(BatchNetworkTest::lyingAfterTheFirstPiece)) {
            var market = new MarketClient(
                    session.client(),
                    session.await(session.client().processes(MarketRules.KIND)).get(0));

            var listing = new InferenceProvider.Listing(Amount.parseTokens("0.000005"), Amount.ofTokens(100), 4, 0);
            Path input = texts(25_000);
            List<Progress> events = new ArrayList<>();
            try (var provider = new InferenceProvider(
                            market, liar, listing, models, ForkJoinPool.commonPool(), line -> {})
                    .start()) {
                assertThatThrownBy(() -> Autonet.infer(
                                options.providers(liar.identity()).pieceTime(Duration.ofSeconds(1)), events::add))
                        .hasMessageStartingWith("ANSWER_FALSE");
                assertThat(Autonet.infer(options, events::add).json()).contains("\"discarded\":true");
            }

            assertThat(events)
                    .anyMatch(event ->
                            event instanceof Progress.Warning && event.text().contains("another answer"));
            LocalModels.predict(home.resolve("base"), input, "--out", home.resolve("local.csv"));
            assertThat(home.resolve("bought.csv")).hasSameBinaryContentAs(home.resolve("local.csv"));
            Patience.await(
                    "the slash",
                    300,
                    () -> !Tables.at(market.state().providers(), liar.identity().address())
                            .stake()
                            .covers(Amount.ofTokens(91)));
        }
    }

    private Path buyFromPython() throws Exception {
        String script = """
                import autonet, sys
                result = autonet.infer("texts.txt", model="base", out="python.csv", budget=1, as_="owner", journal="jobs",
                    keystore="net/owner.p12", password=open("net/owner.password").read().strip(),
                    gateway=sys.argv[1], progress=print)
                print("cost", result["cost"])
                """;
        assertThat(SdkScript.run(home, script, gateway)).contains("the providers read the rows", "cost 0.0001");
        return home.resolve("python.csv");
    }

    private static MarketModel lyingAfterTheFirstPiece(
            ModelDefinition definition, Parameters parameters, BlobSource blobs) {
        MarketModel honest = ModelLoader.cpu(1).sold((ModelManifest) definition, parameters, blobs);
        var started = new AtomicBoolean();
        Pieces.Row zeros = Pieces.Row.of(new PieceRows.Embedding(1, new float[16]).toBytes());
        return (request, units, cancelled) -> started.getAndSet(true)
                ? new MarketModel.Output(Pieces.answer(Collections.nCopies(units, zeros)), units)
                : honest.answer(request, units, cancelled);
    }
}
