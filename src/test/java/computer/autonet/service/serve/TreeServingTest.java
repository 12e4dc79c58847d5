package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trees in a model folder, behind {@code serve} and at a market's provider. */
class TreeServingTest {
    private static SavedModel trees;

    @TempDir
    Path folder;

    @BeforeAll
    static void train(@TempDir Path data) throws IOException {
        String rows = "1.5,a,low\n2.5,a,high\n,a,gap\n1.5,b,high\n2.5,b,high\n";
        trees = LocalModels.trees(Files.writeString(data.resolve("t.csv"), "x,kind,y\n" + rows.repeat(12)), "y");
    }

    @BeforeEach
    void save() {
        ModelFolder.write(folder, trees, LocalModels.CARD);
    }

    private static MarketModel provide(SavedModel model) {
        return new MarketModelLoader(DispatchingTrainer.withThreads(1), 1)
                .load(model.manifest(), model.parameters(), BlobSource.of(model.blobs()));
    }

    @Test
    void predictServeAndMarketsGiveTheSameAnswers() throws IOException {
        String rows = "[{'x':1.5,'kind':'a'},{'x':null,'kind':'a'},{'x':9,'kind':'new'}]".replace('\'', '"');
        JsonNode local = LocalModels.predict(folder, Files.writeString(folder.resolve("new.json"), rows));
        assertThat(local.findValuesAsText("class")).containsExactly("low", "gap", "high");
        assertThat(folder.resolve("model.onnx")).isNotEmptyFile();
        try (var server = ServerUnderTest.start(folder);
                MarketModel provider = provide(trees)) {
            assertThat(server.answer("/predict", "{'input':" + rows + "}").findValues("probabilities"))
                    .isEqualTo(local.findValues("probabilities"));
            Bytes paid = provider.answer(Bytes.of(("{\"rows\":" + rows + "}").getBytes(UTF_8)), 3, () -> false)
                    .bytes();
            assertThat(ServerUnderTest.JSON.readTree(paid.toArray()).findValues("probabilities"))
                    .isEqualTo(local.findValues("probabilities"));
        }
    }

    /** TREE-02. The config gets the new hash, so only the structure shows the damage. */
    @ParameterizedTest
    @CsvSource({"6, 0, a cycle", "7, 99, child index out of range", "4, 99, input index out of range", "2, 99, header"})
    void damagedTreesAreRefusedOnLoading(int position, float value, String defect) throws IOException {
        float[] vector = trees.parameters().toArray();
        vector[position] = value;
        var damaged = new SavedModel(trees.manifest(), trees.frozen(), trees.preprocessing(), Parameters.of(vector));
        Path weights = folder.resolve("model.safetensors");
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(weights)).order(ByteOrder.LITTLE_ENDIAN);
        Files.write(
                weights,
                bytes.putFloat(bytes.limit() - Float.BYTES * (vector.length - position), value)
                        .array());
        Path config = folder.resolve("config.json");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace(trees.id().hash().toHex(), damaged.id().hash().toHex()));

        assertThatThrownBy(() -> ModelFolder.read(folder))
                .hasMessageContainingAll("MODEL_MALFORMED", "model.safetensors", defect);
        assertThatThrownBy(
                        () -> new ServedModels(ModelLoader.cpu(1), Quantization.NONE, ServedTexts.DEFAULTS, line -> {})
                                .open("trees", damaged))
                .hasMessageContaining(defect);
        assertThatThrownBy(() -> provide(damaged)).hasMessageContaining(defect);
        assertThatThrownBy(() -> ModelFiles.installed().safetensors(damaged)).hasMessageContaining(defect);
    }
}
