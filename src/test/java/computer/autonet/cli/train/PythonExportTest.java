package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.compat.Released;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.folder.ModelFolder;
import computer.autonet.ml.data.hub.PretrainedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Python reads a model folder with the usual libraries, and gets the predictions of {@code predict}. */
@Tag("models")
class PythonExportTest {
    @TempDir
    Path temp;

    private void assertSamePredictions(Path data, ReadOptions options, Optional<Path> pretrained, String... loaders)
            throws Exception {
        Path model = temp.resolve("model");
        ModelFolder.write(model, LocalModels.train(data, options, pretrained), LocalModels.CARD);
        JsonNode ours = LocalModels.predict(model, data).get("predictions");
        for (Path script :
                List.of(Path.of("src/test/python/model_folder.py"), Released.AEA9C0EA.file("python/model_folder.py"))) {
            JsonNode python = new ObjectMapper()
                    .readTree(PythonPeer.run(
                            script,
                            Stream.concat(Stream.of(model, data), pretrained.stream())
                                    .map(Path::toString)
                                    .toArray(String[]::new)));
            for (String loader : loaders) {
                assertAgree(script + " with " + loader, ours, python.path(loader));
            }
        }
    }

    private static void assertAgree(String source, JsonNode ours, JsonNode python) {
        assertThat(python).as(source).hasSameSizeAs(ours);
        for (int i = 0; i < ours.size(); i++) {
            JsonNode row = ours.get(i);
            double[] expected =
                    row.has("value") ? new double[] {row.get("value").asDouble()} : numbers(row.get("probabilities"));
            assertThat(numbers(python.get(i)))
                    .as("%s, input %d", source, i)
                    .containsExactly(expected, within(row.has("value") ? 0.01 : 1e-4));
        }
    }

    private static double[] numbers(JsonNode array) {
        return array.valueStream().mapToDouble(JsonNode::asDouble).toArray();
    }

    @Test
    void tablesAgreeInClassificationAndRegression() throws Exception {
        for (String label : List.of("sex", "body_mass_g")) {
            assertSamePredictions(
                    LocalModels.PENGUINS, ReadOptions.labelled(label), Optional.empty(), "onnx", "safetensors");
        }
    }

    @Test
    void imagesAgree() throws Exception {
        assertSamePredictions(
                LocalModels.images(temp.resolve("images")), ReadOptions.DEFAULTS, Optional.empty(), "onnx");
    }

    @Test
    void textsAgreeWithMiniLmFetchedByName() throws Exception {
        PythonPeer.interpreter();
        // Each text has both labels, which keeps the probabilities away from 0 and 1.
        String rows = Stream.of("Where is my card?", "Café costs 3 € 🐧", "我的卡丢了", "a long complaint ".repeat(60))
                .map(text -> text + ",a\n" + text + ",b\n")
                .collect(Collectors.joining());
        Path pretrained = PretrainedModel.fetch(PretrainedModel.DEFAULT, System.out::println);
        assertSamePredictions(
                Files.writeString(temp.resolve("t.csv"), "text,y\n" + rows),
                LocalModels.TEXT,
                Optional.of(pretrained),
                "safetensors");
    }
}
