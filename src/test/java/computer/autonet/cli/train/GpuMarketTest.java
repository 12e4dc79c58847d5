package computer.autonet.cli.train;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.Main;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.engine.market.JavaKernelModel;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.PackedFunctions;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.node.Node;
import computer.autonet.support.DaemonThreads;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.OpenClDriver;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code market serve} and {@code worker} with {@code --engine gpu} on PoCL and a real node, judged on the Java kernels. */
@Tag("devices")
class GpuMarketTest {
    private static final long SECONDS = 900;
    private static final SigningKey BUYER = Town.key(StaffedNode.OWNER);
    private static final Bytes TEXTS =
            Pieces.request(Stream.of("good", "very bad").map(PieceRows::text).toList());
    private static final String WRONG_BIT = "wrong-bit";
    private static final String FLIPPING = "the device now flips a bit";

    @Test
    void device07JurorsConfirmVectorsAndTextsAlsoAfterAWrongBitHasDisabledTheDevice(@TempDir Path folder)
            throws Exception {
        ProcessBuilder jvm = OpenClDriver.POCL.java(GpuMarketTest.class, folder.toString(), "provider");
        jvm.command().add(1, "-Dautonet.device.wrong-bit=" + folder.resolve(WRONG_BIT));
        try (var child = Forked.of(jvm, folder.resolve("output"))) {
            assertThat(child.status(SECONDS)).as(child.text()).isZero();
            String[] halves = child.text().split(FLIPPING, -1);

            assertThat(halves[0]).contains("is exact").doesNotContain("disabled");
            assertThat(halves[1]).contains("the device is disabled: an answer differs");
        }
    }

    @Test
    void aWorkerSellsWithItsDevice(@TempDir Path folder) throws Exception {
        ProcessBuilder jvm = OpenClDriver.POCL.java(GpuMarketTest.class, folder.toString(), "worker");
        jvm.command().add(1, "-Dautonet.device.wrong-bit=" + folder.resolve(WRONG_BIT));
        try (var child = Forked.of(jvm, folder.resolve("output"))) {
            assertThat(child.status(SECONDS)).as(child.text()).isZero();
            assertThat(child.text()).containsSubsequence("is exact", FLIPPING, "an answer differs");
        }
    }

    /** It halts, because the providers serve until the program ends. */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]);
        try {
            new StaffedNode(folder, "", Optional.empty()).run(KnownVersions.latest(), node -> {
                Path encoder = ByteLevelBert.write(folder.resolve("bert"), 1);
                if (arguments[1].equals("worker")) {
                    sellAsWorker(folder, node, published(node, encoder, Quantization.NONE));
                } else {
                    sellAsProvider(folder, node, encoder);
                }
                Runtime.getRuntime().halt(0);
            });
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void sellAsProvider(Path folder, Node node, Path encoder) throws IOException {
        Path decoder = TinyLlama.write(folder.resolve("llama"));
        Bytes prompt = Bytes.of("{\"prompt\":\"Hi\",\"max_tokens\":6,\"temperature\":0}".getBytes(UTF_8));
        buyAndJudge(folder, served(folder, node, encoder, Quantization.NONE), TEXTS, 2);
        buyAndJudge(folder, served(folder, node, decoder, Quantization.INT4), Pieces.request(List.of(prompt)), 1);
        buyFromFaultyDevice(folder, served(folder, node, encoder, Quantization.INT8));
    }

    /** A worker joins only a market that has a budget. */
    private static void sellAsWorker(Path folder, Node node, MarketClient market) throws IOException {
        try (var unused = MarketBuyer.open(market, BUYER, Amount.ofTokens(1))) {
            awaitStake(
                    folder,
                    node,
                    market,
                    List.of(
                            "worker",
                            "--auto",
                            "--court=" + market.terms().court(),
                            "--work-dir=" + folder.resolve("w")));
            buyFromFaultyDevice(folder, market);
        }
    }

    /** The first answer of a function is always checked. */
    private static void buyFromFaultyDevice(Path folder, MarketClient market) throws IOException {
        System.err.println(FLIPPING);
        Files.createFile(folder.resolve(WRONG_BIT));
        buyAndJudge(folder, market, TEXTS, 2);
    }

    private static MarketClient published(Node node, Path model, Quantization quantization) {
        LocalFunction sold = PackedFunctions.sold(BaseFunctions.of(model.toString(), quantization, note -> {}), 1);
        for (BlobRef blob : sold.function().blobs()) {
            Town.get(node.client().putBlob(BUYER, Town.get(sold.blobs().read(blob))));
        }
        return FunctionMarketNodeTest.market(node.client(), sold.function());
    }

    private static MarketClient served(Path folder, Node node, Path model, Quantization quantization) {
        MarketClient market = published(node, model, quantization);
        awaitStake(
                folder,
                node,
                market,
                List.of(
                        "market",
                        "serve",
                        market.id(),
                        "--price=0.001",
                        "--accept-court=" + market.terms().court()));
        return market;
    }

    private static void awaitStake(Path folder, Node node, MarketClient market, List<Object> words) {
        String[] command = TrainRuns.words(
                words,
                "--engine=gpu",
                StaffedNode.gateway(node),
                TrainRuns.identity(folder, "keys", "p" + StaffedNode.STRANGER));
        Thread provider = DaemonThreads.start("provider", () -> Main.run(command));
        Patience.await(
                "the provider's stake",
                SECONDS,
                () -> !provider.isAlive() || !market.state().providers().isEmpty());
        assertThat(provider.isAlive()).isTrue();
    }

    private static void buyAndJudge(Path folder, MarketClient market, Bytes piece, int rows) throws IOException {
        Path files = Files.createTempDirectory(folder, "juror");
        try (var buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));
                var juror = new PublishedModels((definition, parameters, blobs) ->
                        new JavaKernelModel(files, (ModelManifest) definition, blobs))) {
            PaidAnswer answer = buyer.ask(piece.toArray(), 16);

            assertThat(Pieces.results(answer.output(), rows).orElseThrow()).noneMatch(Pieces.Row::failed);
            assertThat(new AnswerExaminer(market.client(), juror, Duration.ofSeconds(SECONDS))
                            .examine(market.id(), buyer.challenge(answer.request()))
                            .orElseThrow()
                            .reason())
                    .isEqualTo("the model gives the same answer");
        }
    }
}
