package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gemma 3, ModernBERT and Qwen3-Embedding from the command line. */
@Tag("models")
@Timeout(600)
class ArchitecturesTrainingTest {
    @TempDir
    Path folder;

    private JsonNode trainAndReproduce(Path data, Path base, String... flags) throws IOException {
        var runs = new TrainRuns(folder);
        JsonNode result = runs.train(
                "model", data, "--model", base, "--rounds=1", "--solvers=2", "--learning-rate=0.02", List.of(flags));
        assertThat(result.at("/rounds/0/accepted").asInt()).isEqualTo(2);
        assertThat(runs.assertReproduced("model", data, "--base", base)).doesNotContain("--base");
        return result;
    }

    @Test
    void gemmaLearnsAReplyAndStopsAtTheEndOfItsTurn() throws IOException {
        Path chats = Files.write(
                folder.resolve("chats.jsonl"),
                IntStream.range(0, 100).mapToObj(i -> """
                {"messages": [{"role": "user", "content": "%d"}, {"role": "assistant", "content": "y"}]}""".formatted(i)).toList());
        trainAndReproduce(
                chats,
                TinyCheckpoint.GEMMA3.write(folder.resolve("base")),
                "--steps=80",
                "--batch=1",
                "--lora-targets=all-linear");

        Path questions = Files.writeString(folder.resolve("questions.txt"), "77\n");
        JsonNode answers = LocalModels.predict(folder.resolve("model"), questions, "--chat", "--temperature=0");
        assertThat(answers.at("/predictions/0/text").asText()).isEqualTo("y");
        JsonNode quantized =
                LocalModels.predict(folder.resolve("model"), questions, "--chat", "--temperature=0", "--quantize=int8");
        assertThat(quantized.at("/predictions/0/text").asText()).isEqualTo("y");
    }

    @Test
    void gemmaLearnsPreferences() throws IOException {
        Path pairs = Files.writeString(
                folder.resolve("pairs.csv"),
                IntStream.range(0, 40)
                        .mapToObj(i -> i + ",yes,no")
                        .collect(Collectors.joining("\n", "prompt,chosen,rejected\n", "\n")));
        JsonNode result = trainAndReproduce(pairs, TinyCheckpoint.GEMMA3.write(folder.resolve("base")));
        assertThat(result.at("/metrics/accuracy").asDouble()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"MODERN_BERT, 2", "QWEN3_EMBEDDING, 2", "QWEN3_EMBEDDING, 0"})
    void anEncoderLearnsClassesAndEmbedsAFile(TinyCheckpoint tiny, int rank) throws IOException {
        Path data = Files.writeString(
                folder.resolve("reviews.csv"),
                IntStream.range(0, 100)
                        .mapToObj(i -> i + (i % 2 == 0 ? " good good,up" : " bad bad,down"))
                        .collect(Collectors.joining("\n", "text,y\n", "\n")));
        Path base = tiny.write(folder.resolve("base"));

        JsonNode result =
                trainAndReproduce(data, base, "--text=text", "--label=y", "--lora=" + rank, "--steps=40", "--batch=4");

        assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.85);
        assertThat(LocalModels.predict(base, data).at("/predictions/99/embedding"))
                .hasSize(TinyCheckpoint.WIDTH);
    }
}
