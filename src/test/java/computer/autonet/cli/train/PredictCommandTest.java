package computer.autonet.cli.train;

import static computer.autonet.testkit.LocalModels.PENGUINS;
import static computer.autonet.testkit.LocalModels.predict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PredictCommandTest {
    @TempDir
    Path temp;

    private Path train(Path data, ReadOptions options, Optional<Path> pretrained) {
        ModelFolder.write(temp.resolve("model"), LocalModels.train(data, options, pretrained), LocalModels.CARD);
        return temp.resolve("model");
    }

    @Test
    void aTableIsPredictedInOrderAcrossBatchesAndScored() throws IOException {
        Path model = train(PENGUINS, ReadOptions.labelled("species"), Optional.empty());
        JsonNode result = predict(
                model,
                Files.writeString(
                        temp.resolve("four.csv"), Files.readString(PENGUINS).repeat(4)));
        assertThat(result.get("accuracy").asDouble()).isGreaterThan(0.95);
        assertThat(result.get("predictions")).hasSize(4 * 344);
        assertThat(result.at("/predictions/1032/line").asInt()).isEqualTo(1037);
        assertThat(result.at("/predictions/1032/probabilities"))
                .hasSize(3)
                .isEqualTo(result.at("/predictions/0/probabilities"));
        assertThatThrownBy(() -> predict(model, temp)).hasMessageContainingAll("INPUT_INVALID", "'island'");
        assertThatThrownBy(() -> predict(model, temp.resolve("absent"))).hasMessageStartingWith("INPUT_MISSING");
    }

    @Test
    void regressionIsReportedInTheLabelsUnit() throws IOException {
        JsonNode result = predict(train(PENGUINS, ReadOptions.labelled("body_mass_g"), Optional.empty()), PENGUINS);
        assertThat(result.get("rmse").asDouble()).isBetween(200.0, 500.0);
        assertThat(result.at("/predictions/0/truth").asInt()).isEqualTo(3750);
        assertThat(result.at("/predictions/3").has("truth")).isFalse();
        assertThatThrownBy(() -> predict(temp.resolve("model"), PENGUINS, "--probabilities"))
                .hasMessageStartingWith("OPTIONS_INVALID: --probabilities");
    }

    @Test
    void theOutputFileQuotesLabelsAndSurvivesAFailedRun() throws IOException {
        Path data = Files.writeString(temp.resolve("t.csv"), "x,y\n" + "0,\"a, \"\"b\"\"\"\n1,=SUM(1)\n".repeat(8));
        Path model = train(data, ReadOptions.labelled("y"), Optional.empty());
        Path out = temp.resolve("out.csv");
        predict(model, Files.writeString(data, "x\n0\n1\n"), "--out", out);
        assertThatThrownBy(() -> predict(model, Files.writeString(data, "x\n0\none\n"), "--out", out))
                .hasMessageContaining("line 3");
        assertThatThrownBy(() -> predict(model, data, "--out", data)).hasMessageContaining("is the input");
        assertThat(Files.readString(out).replaceAll("\\d\\.\\d{4}", "P").lines())
                .containsExactly("input,line,class,probability,truth", "0,2,\"a, \"\"b\"\"\",P,", "1,3,'=SUM(1),P,");
    }

    @Test
    void theTrainingDatasEncodingIsNotAppliedToALaterFile() throws IOException {
        String rows = "city,y\n" + "Łódź,a\nPlzeň,b\n".repeat(8);
        Path data = Files.writeString(temp.resolve("t.csv"), rows, Charset.forName("windows-1250"));
        Path model = train(
                data,
                ReadOptions.labelled("y").withFileOptions(FileOptions.of(Optional.of("cp1250"), Optional.empty())),
                Optional.empty());
        assertThatThrownBy(() -> predict(model, data)).hasMessageContainingAll("line 2", "--encoding");
        assertThat(predict(model, data, "--encoding", "cp1250").get("right").asText())
                .isEqualTo("16 of 16");
        assertThat(predict(model, data, "--encoding", "cp1252").get("warnings").toString())
                .contains("unknown", "(16 rows)");
        assertThat(predict(model, Files.writeString(data, rows)).get("right").asText())
                .isEqualTo("16 of 16");
    }

    @Test
    void imagesArePredictedSinglyOrByFolder() throws IOException {
        Path images = LocalModels.images(temp.resolve("images"));
        Path model = train(images, ReadOptions.DEFAULTS, Optional.empty());
        assertThat(predict(model, images).get("right").asText()).isEqualTo("20 of 20");
        assertThatThrownBy(() -> predict(model, images, "--keep=id")).hasMessageStartingWith("OPTIONS_INVALID: --keep");
        JsonNode one = predict(model, images.resolve("red/1.png"));
        assertThat(one.findValuesAsText("class")).containsExactly("red");
        assertThat(one.has("accuracy")).isFalse();
    }

    @Test
    void aTextModelBringsItsTokenizerAndEncoder() throws IOException {
        Path encoder = LocalModels.tinyEncoder(temp.resolve("encoder"));
        Path data = Files.writeString(
                temp.resolve("t.csv"), "text,y\n" + "\"good, good\",up\n\"bad, bad\",down\n".repeat(8));
        Path model = train(data, LocalModels.TEXT, Optional.of(encoder));
        Files.move(encoder, temp.resolve("gone"));
        assertThat(predict(model, Files.writeString(data, "review\nbad, bad\ngood, good\n"), "--text", "review")
                        .findValuesAsText("class"))
                .containsExactly("down", "up");
        try (var tokenizer = new TextTokenizer(Files.readAllBytes(model.resolve("tokenizer.json")), 8)) {
            assertThat(tokenizer.encode("good 🐧 " + "bad ".repeat(20))).containsExactly(1, 3, 0, 4, 4, 4, 4, 2);
            assertThat(tokenizer.encode("")).containsExactly(1, 2);
        }
        assertThatThrownBy(() -> new TextTokenizer(new byte[] {'{', '}'}, 8)).hasMessageStartingWith("MODEL_MALFORMED");
    }
}
