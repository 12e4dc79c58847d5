package computer.autonet.cli.market;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.client.market.MarketClient;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TestMarket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Model families at a market on a real node, compared with their model folders. */
@Tag("models")
class MarketFamiliesTest {
    @TempDir
    Path folder;

    @Test
    void anOnnxGraphIsSold() throws IOException {
        var graph = new OnnxGraphBuilder();
        String x = graph.node("Conv", graph.input("x", 1, 6, 4), graph.weight("conv.weight", 2, 1, 3, 3));
        x = graph.node("Gemm", graph.node("Flatten", x), graph.weight("fc.weight", 16, 2), graph.weight("fc.bias", 2));
        Path file = Files.write(folder.resolve("net.onnx"), graph.finish(x, 2));
        assertPaidEqualsLocal("probabilities", "--model=" + file, "--train=fc.*");
    }

    @Test
    void aJepaEncoderIsSold() throws IOException {
        assertPaidEqualsLocal("embedding", "--model=jepa", "--image-size=10");
    }

    @Test
    void everyCommandAgreesOnTrees() throws IOException {
        assertEveryCommandAgrees(
                LocalModels.trees(LocalModels.PENGUINS, "species"), LocalModels.PENGUINS, " --keep=island");
    }

    @Test
    void everyCommandAgreesOnATextWithColumns() throws IOException {
        Path table = Files.writeString(
                folder.resolve("t.csv"),
                "text,x,kind,y\n" + "good,1.5,a,up\nbad bad,1.5,a,down\ngood,,b,down\n,2.5,b,up\n".repeat(10));
        SavedModel model = LocalModels.textAndColumns(table, LocalModels.tinyEncoder(folder.resolve("encoder")));
        assertEveryCommandAgrees(model, table, " --keep=text,x");
    }

    @Test
    void everyCommandAgreesOnAPretrainedImageModel() throws IOException {
        Path images = LocalModels.images(folder.resolve("images"));
        new TrainRuns(folder)
                .train(
                        "model",
                        images,
                        "--model",
                        TinyBackbone.write(folder.resolve("backbone")),
                        "--rounds=1",
                        "--steps=2");
        assertEveryCommandAgrees(ModelFolder.read(folder.resolve("model")), images.resolve("red/1.png"), "");
    }

    private void assertEveryCommandAgrees(SavedModel model, Path input, String flags) throws IOException {
        try (TestMarket network = TestMarket.start(folder.resolve("node"), model)) {
            Path published = folder.resolve("published");
            ModelFolder.write(
                    published, withPublishedParameters(model, network.local().market()), LocalModels.CARD);
            JsonNode local = LocalModels.predict((Object[]) (published + " " + input + flags).split(" ", -1))
                    .get("predictions");
            var terminal = new MarketTerminal(folder, network.node());
            for (String source : List.of(
                    " --project " + network.project(),
                    " --as buyer --budget 1 --check 100% --market " + network.market())) {
                assertThat(terminal.ok("infer --input " + input + flags + source)
                                .get("predictions"))
                        .isNotEmpty()
                        .isEqualTo(local);
            }
            Path fetched = folder.resolve("fetched.safetensors");
            terminal.ok("model get " + network.project() + " --out " + fetched);
            assertThat(fetched).hasSameBinaryContentAs(published.resolve("model.safetensors"));
            try (var server = ServerUnderTest.start(published)) {
                assertThat(server.predictFile(input).findValues("probabilities"))
                        .isEqualTo(local.findValues("probabilities"));
            }
        }
    }

    /** The market's project has trained one more step. */
    private static SavedModel withPublishedParameters(SavedModel model, MarketClient market) {
        byte[] parameters = market.await(
                market.client().getBlob(market.project().models().get(0), Parameters.size(Parameters.MAX_COUNT)));
        return new SavedModel(model.manifest(), model.frozen(), model.preprocessing(), Parameters.decode(parameters));
    }

    private void assertPaidEqualsLocal(String output, String... flags) throws IOException {
        Path images = LocalModels.images(folder.resolve("images"));
        new TrainRuns(folder).train("model", images, List.of(flags), "--rounds=1", "--steps=2", "--batch=2");
        SavedModel model = ModelFolder.read(folder.resolve("model"));
        try (TestMarket network = TestMarket.start(folder.resolve("node"), model)) {
            var terminal = new MarketTerminal(folder, network.node());
            JsonNode paid = terminal.ok(
                    "infer --input " + images + " --as buyer --budget 1 --check 100% --market " + network.market());
            Path published = folder.resolve("published");
            ModelFolder.write(
                    published, withPublishedParameters(model, network.local().market()), LocalModels.CARD);
            assertThat(paid.findValues(output))
                    .hasSize(20)
                    .isEqualTo(LocalModels.predict(published, images).findValues(output));
        }
    }
}
