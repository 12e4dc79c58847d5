package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.base.CodedException;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code train --environment} and {@code train --reward}, as a user runs them. */
@Tag("models")
@Timeout(300)
class TrainEnvironmentTest {
    private static final List<String> SHORT = List.of("--rounds=1", "--steps=2", "--batch=2", "--solvers=1");

    @TempDir
    Path folder;

    private List<Object> environment(String changes) throws IOException {
        return List.of(
                "--environment",
                Files.writeString(folder.resolve("my.lua"), changes.replace("TINY", TinyGrpo.LARGEST_DIGIT)),
                "--tasks=24",
                "--model",
                TinyTask.writeModel(folder.resolve("base")));
    }

    private void assertRefused(List<Object> arguments, String... message) {
        var command = new TrainCommand();
        String[] words = new TrainRuns(folder).command("model", arguments);
        new CommandLine(command)
                .parseArgs(List.of(words).subList(1, words.length).toArray(String[]::new));
        assertThatThrownBy(command::call).isInstanceOf(CodedException.class).hasMessageContainingAll(message);
        assertThat(folder.resolve("model-run")).doesNotExist();
    }

    @Test
    @Tag("computing")
    void theDemosTasksGetHarderAndItsAdapterPredictsWithoutTheEnvironment() throws IOException {
        String printed = Printed.by("demo", "--self-play", "--rounds=4", "--data-dir", folder.toString());

        List<Double> levels = Pattern.compile("mean level (\\S+)")
                .matcher(printed)
                .results()
                .map(match -> Double.valueOf(match.group(1)))
                .toList();
        assertThat(levels).hasSize(5);
        assertThat(levels.get(4)).isGreaterThan(levels.get(0) + 0.5);
        Path model = folder.resolve("trained");
        assertThat(ModelFolder.read(model).manifest().family()).isEqualTo("llama");
        assertThat(Safetensors.open(model.resolve("adapter_model.safetensors")).names())
                .allMatch(name -> name.contains(".lora_"));
        assertThat(model.resolve("README.md")).content().contains("Validation reward", "--prompt TEXT");
        assertThat(Printed.by("predict", model.toString(), "--prompt", "2713", "--max-tokens", "1"))
                .isEqualToIgnoringWhitespace("4");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'levels = 1\n\nfunction task(' | my.lua, line 3:",
                "function task() end | no global function score",
                "function score() end | no global function task",
                "while true do end | does not start: it ran out of gas",
                "TINY levels = 0.5 | levels is 0.5",
                "TINY function task() while true do end end | task failed at level 1: it ran out of gas",
                "'function score() end\nfunction task() return nil + 1 end' | my.lua, line 2: attempt to perform arithmetic",
                "TINY function task() return '1=', '1' end | only one prompt",
                "TINY function task() return ('1'):rep(31) .. math.random(9), '1' end | exceed the context of 32",
                "TINY function score() while true do end end | needs more than 2000000 gas",
                "TINY function score() return 1 end | scores true and wrong answers alike",
                "TINY function score(a) return #a > 0 end | scores true and wrong answers alike",
                "TINY function score(a, t) return a == t and 100 or 0 end | gave 100 instead of a number from 0 to 1"
            })
    void grpo10ABrokenEnvironmentIsRefusedBeforeANetworkStarts(String source, String message) throws IOException {
        assertRefused(environment(source), message);
    }

    @Test
    void optionsThatContradictEachOtherAreRefused() throws IOException {
        assertRefused(List.of(environment("TINY"), "data.csv"), "reads no data");
        assertRefused(List.of(environment("TINY"), "--search=4"), "--search does not apply");
        assertRefused(List.of(environment("TINY"), "--kl=2"), "--kl 2.0 is out of range");
        assertRefused(List.of(environment("TINY levels = 1"), "--curriculum"), "set levels in");
        assertRefused(List.of("--environment=examples/minimum.lua"), "needs a pretrained language model");
        assertRefused(List.of(TrainRuns.PENGUINS, "--curriculum"), "add --environment or --reward");
        assertRefused(List.of(TrainRuns.PENGUINS, "--reward=exakt", "--model", folder), "give exact, number");
    }

    @Test
    void grpo10QuestionsThatTheModelCannotAnswerGetAWarningAndNoTextControlsTheTerminal() throws IOException {
        Path questions = Files.write(
                folder.resolve("questions.jsonl"),
                IntStream.range(0, 20)
                        .mapToObj(i -> "{\"prompt\": \"\\u001b[2J" + i + "?\", \"answer\": \"word" + i + "\"}")
                        .toList());
        var runs = new TrainRuns(folder);

        String printed = Printed.by(runs.command(
                "model",
                questions,
                "--reward=exact",
                "--kl=0.04",
                SHORT,
                "--model",
                TinyLlama.write(folder.resolve("b"))));

        assertThat(printed)
                .contains(
                        "in the chat template", "earned no reward at any level", "\\u001b[2J", "0.000 before training")
                .doesNotContainPattern("[\\p{Cc}&&[^\\n\\t]]");
        assertThat(printed.split("sampled answers earn", -1)).hasSize(3);
        Path scorer = Files.writeString(folder.resolve("half.lua"), """
                answer_tokens = 2
                function score(answer, truth) return answer == truth and 1 or answer:byte(1) % 2 / 2 end""");
        JsonNode again = runs.train("again", questions, "--reward", scorer, SHORT, "--from", folder.resolve("model"));
        assertThat(again.get("notes").toString()).contains("half.lua, line 2", "raise --answer-tokens");
        assertThat(again.at("/metrics/baselineReward").asDouble()).isPositive();
        assertThat(again.at("/metrics/reward")).isEqualTo(again.at("/rounds/0/reward"));
        assertThat(Main.run("verify", again.get("export").asText())).isZero();
    }
}
