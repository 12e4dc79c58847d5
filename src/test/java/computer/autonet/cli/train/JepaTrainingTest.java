package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.data.image.ImageFolder;
import computer.autonet.service.serve.ServerUnderTest;
import computer.autonet.testkit.FloatAssertions;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Tag("integration")
class JepaTrainingTest {
    @TempDir
    Path folder;

    /** The classes differ mainly in their mean colour, which conv-jepa removes. */
    @ParameterizedTest
    @CsvSource({"jepa, e63, 0.9", "conv-jepa, e511, 0.5"})
    void aFlatFolderOfImagesGivesAnEncoderThatPredictsEmbeddings(
            String family, String lastColumn, double untrainedFloor) throws IOException {
        Path labelled = LocalModels.images(folder.resolve("labelled"));
        Path flat = Files.createDirectory(folder.resolve("flat"));
        List<Path> images = ImageFolder.list(labelled).images();
        for (int i = 0; i < images.size(); i++) {
            Files.copy(images.get(i), flat.resolve(i + ".png"));
        }

        JsonNode result = new TrainRuns(folder)
                .train(
                        "encoder",
                        flat,
                        "--model=" + family,
                        "--probe",
                        labelled,
                        "--image-size=10",
                        "--rounds=1",
                        "--steps=2",
                        "--batch=2");

        assertThat(result.get("task").asText()).isEqualTo("embedding");
        assertThat(result.at("/metrics/baselineAccuracy").asDouble()).isGreaterThan(untrainedFloor);
        assertThat(result.at("/metrics/pixelAccuracy").asDouble()).isGreaterThan(0.9);
        for (String figure : List.of("prediction", "loss", "spread", "effectiveRank", "accuracy")) {
            assertThat(result.at("/rounds/0/" + figure).asDouble()).as(figure).isPositive();
        }
        FloatAssertions.assertClose("an embedding", embedding(flat, "djl"), embedding(flat, "cpu"));
        JsonNode served = ServerUnderTest.predict(folder.resolve("encoder"), flat.resolve("0.png"));
        assertThat(new ObjectMapper().treeToValue(served.get("embedding"), float[].class))
                .containsExactly(embedding(flat, "cpu"));
        Path csv = folder.resolve("embeddings.csv");
        Printed.by(TrainRuns.words("predict", folder.resolve("encoder"), labelled, "--out", csv));
        assertThat(Files.readAllLines(csv))
                .hasSize(images.size() + 1)
                .first()
                .asString()
                .startsWith("input,file,e0,")
                .endsWith("," + lastColumn);
    }

    private float[] embedding(Path images, String engine) throws IOException {
        var json = new ObjectMapper();
        String printed =
                Printed.by(TrainRuns.words("predict", folder.resolve("encoder"), images, "--engine", engine, "--json"));
        return json.treeToValue(json.readTree(printed).at("/predictions/0/embedding"), float[].class);
    }

    @ParameterizedTest
    @CsvSource({
        "examples/penguins.csv --model=jepa, not a folder of images",
        "digits --model=jepa --probe=examples/penguins.csv, not a folder of images",
        "digits --probe=digits, --probe tests the embeddings",
        "digits --task=embedding, --model conv-jepa",
        "digits --model=conv-jepa --search=2, --search",
        "digits --model=conv-jepa --batch=1, learns nothing with --batch 1",
        "digits --model=jepa --lora=4, --lora"
    })
    void unsuitableDataOrFlagsAreRefusedBeforeANetworkStarts(String arguments, String message) {
        String[] words = new TrainRuns(folder).command("encoder", List.of(arguments.split(" ", -1)));
        var command = CommandLine.populateCommand(new TrainCommand(), Arrays.copyOfRange(words, 1, words.length));

        assertThatThrownBy(command::call).hasMessageContaining(message);
        assertThat(folder).isEmptyDirectory();
    }
}
