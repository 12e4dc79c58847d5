package computer.autonet.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.FormatMethod;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.process.Draft;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.PeakMemory;
import computer.autonet.testkit.RandomWeights;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A provider that looks its vectors up in a table, as if it had a GPU, sells through a real node with default settings. The buyer, the node and
 * its jurors compute on the CPU. It needs 12 GB of disk, and waits a quarter of an hour for the market's challenge window.
 */
@Tag("models")
@Tag("computing")
@Tag("alone")
@Timeout(3_000)
class FastSellerNodeTest {
    private static final int ROWS = Integer.getInteger("autonet.rows", 2_000_000);
    private static final SigningKey SELLER = LocalMarket.key("fast seller");
    private static final String FALSE_ROW = "good false";

    @TempDir
    Path home;

    private final AtomicLong soldRows = new AtomicLong();

    @Test
    void retain14TwoMillionRowsAreSoldWithoutAPauseAndLeaveTheNodeAgain() throws Exception {
        int port = Local.freePort();
        String gateway = "127.0.0.1:" + port;
        String owner = " --keystore net/owner.p12 --password-file net/owner.password --as owner --gateway " + gateway;
        String infer = "autonet infer --model base --publish-model --budget 30 --provider " + SELLER.identity() + owner;
        writeModel(home.resolve("base"));
        try (var texts = Files.newBufferedWriter(home.resolve("texts.txt"))) {
            for (int row = 0; row < ROWS; row++) {
                texts.write(List.of("good ", "bad ", "good bad ").get(row % 3) + row + "\n");
            }
        }
        Files.write(home.resolve("few.txt"), List.of("bad one", FALSE_ROW, "bad two"));
        RemoteNetwork network = RemoteNetwork.at(gateway);
        try (var terminal = new GuideTerminal(
                home,
                List.of("AUTONET_GATEWAY_PORT=" + port, "XDG_CACHE_HOME=" + home.resolve("cache")),
                List.of("-Xmx512m", "-XX:TieredStopAtLevel=4"))) {
            terminal.type("autonet network create --out net --nodes a\nautonet node --config net/a.node.conf --auto");
            terminal.type("autonet account transfer --new-account --to " + SELLER.identity() + " 600" + owner);
            Forked buyer = terminal.start(infer + " --input texts.txt --out bought.npy");
            buyer.awaitWords("locked ", 300);
            long before = nodeBytes();
            RemoteGateway remote = network.connect();
            try (var session = new Session(remote, network.address(), network.timeout(), remote::close);
                    var models = new PublishedModels((definition, parameters, blobs) ->
                            table(ModelLoader.cpu(1).sold((ModelManifest) definition, parameters, blobs)))) {
                var market = new MarketClient(
                        session.client(),
                        session.await(session.client().processes(MarketRules.KIND))
                                .get(0));
                var listing = new InferenceProvider.Listing(SellerPolicy.BASE_PRICE, Amount.ofTokens(100), 16, 0);
                try (var provider = new InferenceProvider(
                                market, SELLER, listing, models, ForkJoinPool.commonPool(), System.out::println)
                        .start()) {
                    assertLevelMemory(buyer, terminal.service());
                    assertThat(buyer.status(600)).as(buyer.text()).isZero();
                    assertThat(buyer.text()).doesNotContain("with room", "waiting for disk");
                    assertThat(Files.size(home.resolve("bought.npy"))).isBetween(1_536L * ROWS, 1_536L * ROWS + 1_000);
                    assertSteady(session.entries(market.id(), 0).stream()
                            .map(entry -> entry.draft())
                            .toList());
                    long peak = nodeBytes();

                    Forked cheated = terminal.start(infer + " --input few.txt --out few.npy --piece-time 1s");
                    assertThat(cheated.status(600)).isNotZero();
                    assertThat(cheated.text()).contains("ANSWER_FALSE");
                    Patience.await(
                            "the conviction",
                            600,
                            () -> Tables.at(
                                                    market.observe(MarketRules.MAX_PROVIDERS)
                                                            .state()
                                                            .providers(),
                                                    SELLER.identity().address())
                                            .history()
                                            .convicted()
                                    == 1);
                    report("the false row was judged");

                    // No event marks the return of disk space, and each look walks the node's whole folder.
                    for (int look = 0; look < 100 && nodeBytes() - before > (peak - before) / 100 + (8 << 20); look++) {
                        Thread.sleep(Duration.ofSeconds(15).toMillis());
                    }
                    long after = nodeBytes();
                    report(
                            "the node's folder: %,d MB before, %,d after the job, %,d in the end",
                            before >> 20, peak >> 20, after >> 20);
                    assertThat(after - before).isLessThanOrEqualTo((peak - before) / 100 + (8 << 20));
                }
            }
        }
    }

    /** Compares the peak resident memory after half of the rows with that after all. */
    private void assertLevelMemory(Forked buyer, Forked node) throws InterruptedException, IOException {
        awaitSold(buyer, ROWS / 2);
        long buyerAtHalf = PeakMemory.of(buyer.pid());
        long nodeAtHalf = PeakMemory.of(node.pid());
        awaitSold(buyer, ROWS);
        long buyerAtEnd = PeakMemory.of(buyer.pid());
        long nodeAtEnd = PeakMemory.of(node.pid());
        report(
                "peak resident MB after half and all rows: buyer %d and %d, node %d and %d",
                buyerAtHalf >> 20, buyerAtEnd >> 20, nodeAtHalf >> 20, nodeAtEnd >> 20);
        // The second half of two million rows has 1,500 MB.
        assertThat(List.of(buyerAtEnd - buyerAtHalf, nodeAtEnd - nodeAtHalf)).allMatch(growth -> growth < 200 << 20);
    }

    private void awaitSold(Forked buyer, long rows) throws InterruptedException, IOException {
        while (soldRows.get() < rows) {
            assertThat(buyer.ends(100, TimeUnit.MILLISECONDS) && soldRows.get() < rows)
                    .as(buyer.text())
                    .isFalse();
        }
    }

    private static void assertSteady(List<Draft> log) {
        assertThat(log.stream().flatMap(entry -> entry.events().stream()))
                .noneMatch(event -> event instanceof MarketEvent.Declined || event instanceof MarketEvent.Missed);
        List<Draft> answers = log.stream()
                .filter(entry ->
                        MarketClient.event(entry, MarketEvent.Answered.class).isPresent())
                .toList();
        assertThat(answers.stream()
                        .mapToLong(entry -> MarketClient.event(entry, MarketEvent.Answered.class)
                                .orElseThrow()
                                .units())
                        .sum())
                .as("rows paid")
                .isEqualTo(ROWS);
        long millis = answers.get(answers.size() - 1).timestampMillis()
                - answers.get(0).timestampMillis();
        long gap = IntStream.range(1, answers.size())
                .mapToLong(i ->
                        answers.get(i).timestampMillis() - answers.get(i - 1).timestampMillis())
                .max()
                .orElseThrow();
        report(
                "%,d rows in %,d pieces and %.1f s, %,d a second; at most %,d ms between two answers",
                ROWS, answers.size(), millis / 1e3, 1_000L * ROWS / millis, gap);
        // A wait for a stake, a quota or the disk takes minutes.
        assertThat(gap).isLessThan(30_000);
    }

    /** The model reads a text's last word as an unknown token, so three vectors answer all rows. */
    private MarketModel table(MarketModel honest) {
        Map<String, Pieces.Row> vectors = new ConcurrentHashMap<>();
        return (request, units, cancelled) -> {
            List<Pieces.Row> rows = Pieces.rows(request, Pieces.MAX_ROWS).stream()
                    .map(row -> new String(row.toArray(), UTF_8))
                    .map(text -> text.equals(FALSE_ROW) ? "bad " : text.substring(0, text.lastIndexOf(' ') + 1))
                    .map(words -> vectors.computeIfAbsent(words, known -> {
                        Bytes one = Pieces.request(List.of(PieceRows.text(known + 0)));
                        return Pieces.results(honest.answer(one, 1, cancelled).bytes(), 1)
                                .orElseThrow()
                                .get(0);
                    }))
                    .toList();
            soldRows.addAndGet(rows.size());
            return new MarketModel.Output(Pieces.answer(rows), rows.size());
        };
    }

    /** The tiny encoder's tokenizer, with vectors of 384 numbers. */
    private static void writeModel(Path folder) throws IOException {
        Files.delete(LocalModels.tinyEncoder(folder).resolve("model.safetensors"));
        RandomWeights.write(folder, """
                {"model_type": "bert", "num_hidden_layers": 1, "hidden_size": 384, "num_attention_heads": 12,
                 "intermediate_size": 16, "vocab_size": 5, "max_position_embeddings": 8, "type_vocab_size": 2}
                """, 1, 1);
    }

    private long nodeBytes() {
        return bytes(home.resolve("net").toFile());
    }

    /** A file that the node deletes meanwhile counts as empty. */
    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(FastSellerNodeTest::bytes).sum();
    }

    @FormatMethod
    private static void report(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }
}
