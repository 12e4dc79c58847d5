package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.codec.Ids;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.IdxFiles;
import computer.autonet.v1.Model;
import computer.autonet.v1.Recipe;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

/** Published models from the command line: listed, fetched and asked. */
public class ModelCommandsTest extends AtAShell {
    private byte[] publish(String project) {
        return publish(shell, project);
    }

    public static byte[] publish(Shell shell, String project) {
        return publish(shell, project, Parameters.of(1, 2, 3));
    }

    public static byte[] publish(Shell shell, String project, Parameters model) {
        byte[] parameters = model.encode();
        shell.network.publish(describe(project, parameters).build(), parameters);
        return parameters;
    }

    private static Model.Builder describe(String project, byte[] parameters) {
        return Model.newBuilder()
                .setProject(Ids.toProto(ProcessId.parse(project)))
                .setRound(1)
                .setId(ByteString.copyFrom(BlobId.of(parameters).hash().toArray()))
                .setRecipe(Recipe.newBuilder()
                        .setModel("mlp")
                        .setRows(8)
                        .setCols(8)
                        .setClasses(10));
    }

    @Test
    void best04CommandsTakeTheBestRoundWhileTheGatewayReturnsTheLatest() throws IOException {
        String project = project();
        for (int round = 1; round <= 2; round++) {
            byte[] parameters = Parameters.of(round).encode();
            shell.network.publish(
                    describe(project, parameters).setRound(round).setRank(round).build(), parameters);
        }
        Path file = temp.resolve("model.bin");

        assertThat(ok("model", "list", project, "--json")
                        .json()
                        .get("resultRound")
                        .asInt())
                .isOne();
        ok("model", "get", project, "--out", file.toString());
        assertThat(file).hasBinaryContent(Parameters.of(1).encode());
        ok("model", "get", project, "--round=2", "--out", file.toString());
        assertThat(file).hasBinaryContent(Parameters.of(2).encode());
    }

    @Test
    void modelsAreListedFetchedAndAsked() throws IOException {
        String project = project();
        assertThat(ok("model", "list", project).out()).contains("models: none");
        assertThat(shell.run("model", "get", project, "--out", "x").exit()).isEqualTo(2);
        byte[] parameters = publish(project);
        assertThat(ok("model", "list", project).out())
                .contains(BlobId.of(parameters).hash().brief());
        Path file = temp.resolve("model.bin");
        ok("model", "get", project, "--round", "1", "--out", file.toString());
        assertThat(file).hasBinaryContent(parameters);

        var predictions = ok("infer", "--project", project, "--input", "digits:0,3-5", "--json")
                .json();
        assertThat(predictions.get("predictions")).hasSize(4);
        assertThat(predictions.get("predictions").get(0).get("truth").asInt()).isBetween(0, 9);
        assertThat(predictions.get("right").asText()).endsWith(" of 4");

        String row = "0,0,1" + ",0".repeat(61);
        Path csv = Files.writeString(temp.resolve("in.csv"), row + "\n" + row + "\n");
        assertThat(ok("infer", "--project", project, "--input", csv.toString()).out())
                .containsPattern("1 +2 +0.9100");
        Path json = Files.writeString(temp.resolve("in.json"), "[[" + row + "]]");
        assertThat(ok("infer", "--project", project, "--input", json.toString()).out())
                .containsPattern("0 +2 +0.9100");
        Files.writeString(csv, "0,1\n");
        assertThat(shell.run("infer", "--project", project, "--input", csv.toString())
                        .err())
                .startsWith("INPUT_INVALID: input 0 has 2 values; the model reads 64");
        Files.writeString(csv, row.replace("1", "7") + "\n");
        assertThat(shell.run("infer", "--project", project, "--input", csv.toString())
                        .err())
                .contains("holds 7.0");
        assertThat(shell.run("infer", "--project", project, "--input", "digits:1797")
                        .exit())
                .isEqualTo(2);
    }

    @Test
    void inferTakesNothingButNumbersInOneDocumentAndNamesTheLine() throws IOException {
        String project = project();
        publish(project);
        String rest = ",0".repeat(63) + "]]";
        Map<String, String> errors = Map.of(
                "[[\nnull" + rest, "line 2 has 'null' where a number belongs",
                "[\n[\n\"\"" + rest, "line 3 has '' where a number belongs",
                "[[0" + rest + "\n[[0" + rest, "line 2 has '[' where the input has ended");
        for (var error : errors.entrySet()) {
            Path json = Files.writeString(temp.resolve("in.json"), error.getKey());
            Shell.Ran ran = shell.run("infer", "--project", project, "--input", json.toString());
            assertThat(ran.exit()).isEqualTo(2);
            assertThat(ran.err()).startsWith("INPUT_INVALID: " + error.getValue());
        }
    }

    @Test
    void inferReadsPixelsAsPeopleSaveThem() throws IOException {
        String project = project();
        publish(project);
        String row = "0.25,0.0,0.75" + ",0.0".repeat(61) + "\n";
        String numbers = IntStream.range(0, 64).mapToObj(Integer::toString).collect(Collectors.joining(",", "", "\n"));
        Path file = temp.resolve("input");
        String[] infer = {"infer", "--project", project, "--input", file.toString(), "--json"};
        for (String form : List.of(
                row.replace(',', ' '),
                row.replace(',', '\t'),
                row.replace(',', ';').replace('.', ','),
                row.replaceAll("[\\d.]+", "\"$0\""),
                "," + numbers + "0," + row,
                "Digits\n\nlabel," + numbers.replaceAll("\\d+", "pixel$0") + "7," + row,
                "{\"pixels\": [" + row + "]}")) {
            Files.writeString(file, form);
            assertThat(ok(infer).json().findValuesAsText("class")).as(form).containsExactly("2");
        }
        Files.writeString(
                file,
                "note," + IntStream.range(0, 64).mapToObj(i -> "p" + (63 - i)).collect(Collectors.joining(",")) + "\nok"
                        + ",0".repeat(60) + ",1,0,0,0");
        assertThat(ok(infer).json().findValuesAsText("class")).containsExactly("3");
        var image = new BufferedImage(16, 16, BufferedImage.TYPE_INT_RGB);
        image.setRGB(10, 0, 0xFFFFFF);
        ImageIO.write(image, "png", file.toFile());
        assertThat(ok(infer).json().findValuesAsText("class")).containsExactly("5");
        Files.writeString(file, row.repeat(1_025));
        assertThat(shell.run(infer).err()).startsWith("INPUT_INVALID: there are more than 1024 inputs");
    }

    @Test
    void aFileNamedSafetensorsGetsNamedTensors() throws IOException {
        String project = project();
        float[] values = new float[256 * 65 + 10 * 257];
        values[256 * 65] = 7;
        publish(shell, project, Parameters.of(values));
        Path file = temp.resolve("model.safetensors");
        ok("model", "get", project, "--out", file.toString());
        Safetensors tensors = Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(file)));
        assertThat(tensors.names())
                .containsExactlyInAnyOrder("hidden.weight", "hidden.bias", "output.weight", "output.bias");
        assertThat(tensors.tensor("output.weight", 10, 256).values()).startsWith(7, 0);
        ok("model", "get", project, "--layer", "output", "--out", file.toString());
        assertThat(Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(file))).names())
                .containsExactlyInAnyOrder("output.weight", "output.bias");
    }

    /** As the demo suggests it after training on such a folder. */
    @Test
    void inferTakesTheTestImagesOfAFolderByTheirNumbers() throws IOException {
        String project = project();
        publish(project);
        Path images = temp.resolve("my images");
        IdxFiles.write(images, "train", 3, 1);
        IdxFiles.write(images, "t10k", 12, 2);
        assertThat(ok("infer", "--project", project, "--input", images + ":0-9", "--json")
                        .json()
                        .get("predictions"))
                .extracting(prediction -> prediction.get("truth").asInt())
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }

    @Test
    void stor15WhoHasAnEarlierModelFetchesOnlyWhatHasChanged() throws IOException {
        String project = project();
        float[] values = new float[250_000];
        Path file = temp.resolve("model.bin");
        publish(shell, project, Parameters.of(values));
        ok("model", "get", project, "--out", file.toString());
        Arrays.fill(values, 200_000, values.length, 1);
        byte[] latest = publish(shell, project, Parameters.of(values));
        var got = ok("model", "get", project, "--base", file.toString(), "--out", file.toString(), "--json")
                .json();
        assertThat(file).hasBinaryContent(latest);
        assertThat(got.get("fetchedBytes").asInt())
                .as("the last of four parts of 256 KiB")
                .isEqualTo(latest.length - 3 * 256 * 1024);
    }

    @Test
    void train01OneLayerOfAModelIsFetchedWithoutTheOthers() {
        String project = project();
        var shape = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10);
        var values = new float
                [shape.layers().stream().mapToInt(ModelSpec.Layer::parameters).sum()];
        for (int i = 0; i < values.length; i++) {
            values[i] = i;
        }
        publish(shell, project, Parameters.of(values));
        Path file = temp.resolve("output.bin");
        ok("model", "get", project, "--layer", "output", "--out", file.toString());
        assertThat(file)
                .hasBinaryContent(Parameters.of(Arrays.copyOfRange(values, 65 * 256, values.length))
                        .encode());
        assertThat(shell.run("model", "get", project, "--layer", "filters-1", "--out", file.toString())
                        .err())
                .startsWith("LAYER_UNKNOWN")
                .contains("hidden, output");
    }
}
