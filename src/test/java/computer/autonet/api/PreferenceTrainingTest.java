package computer.autonet.api;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-20, PROV-03 */
@Tag("faults")
class PreferenceTrainingTest {
    @TempDir
    Path folder;

    private Path write(String name, String fields) throws IOException {
        return Files.write(
                folder.resolve(name),
                IntStream.range(0, 30)
                        .mapToObj(i -> ("{'prompt': 'Parcel " + i + "?', " + fields + "}").replace('\'', '"'))
                        .toList());
    }

    private TrainOptions options(Path data, String out) {
        return TrainOptions.of(data)
                .solvers(2)
                .rounds(1)
                .steps(4)
                .out(folder.resolve(out))
                .dataDir(folder.resolve(out + "-run"));
    }

    @Test
    void pairsTrainABaseOrATunedModelAndVerifyRepeatsBoth() throws IOException {
        Path pairs = write("pairs.jsonl", "'chosen': 'At the depot.', 'rejected': 'Go away.'");
        Path chats = write("chats.jsonl", "'completion': 'Soon.'");
        Path both = write("both.jsonl", "'completion': 'Soon.', 'chosen': 'At the depot.', 'rejected': 'Go away.'");
        String base = TinyLlama.write(folder.resolve("base")).toString();

        JsonNode first = JSON.readTree(
                Autonet.train(options(both, "first").model(base).beta(0.3)).json());
        assertThat(first.requiredAt("/metrics/accuracy").asDouble()).isEqualTo(1);
        assertThat(first.requiredAt("/metrics/baselineAccuracy").asDouble()).isEqualTo(0.5);
        assertThat(folder.resolve("first/README.md"))
                .content()
                .contains("6 preference pairs; 95% interval 61.0% to 100.0%", "dpo_beta: " + Float.toHexString(0.3f));
        assertThat(Autonet.verify(folder.resolve("first"), both).json())
                .containsIgnoringWhitespaces("\"reproduced\":true");

        TrainOptions supervised = options(chats, "second").from(folder.resolve("first"));
        assertThatThrownBy(() -> Autonet.train(supervised.beta(0.3))).hasMessageContaining("only to preference pairs");
        assertThatThrownBy(() -> Autonet.train(supervised.test(pairs))).hasMessageContaining("has preference pairs");
        Autonet.train(supervised);

        JsonNode third = JSON.readTree(Autonet.train(options(pairs, "third").from(folder.resolve("second")))
                .json());
        assertThat(third.requiredAt("/metrics/baselineAccuracy").asDouble()).isEqualTo(0.5);
        assertThat(Autonet.verify(
                                folder.resolve("third"),
                                VerifyOptions.defaults().data(pairs).from(folder.resolve("second")),
                                event -> {})
                        .json())
                .containsIgnoringWhitespaces("\"reproduced\":true");
        try (Model model = Model.load(folder.resolve("third"))) {
            model.exportMerged(folder.resolve("merged"), event -> {});
        }
        assertThat(folder.resolve("merged/model.safetensors")).exists();
    }
}
