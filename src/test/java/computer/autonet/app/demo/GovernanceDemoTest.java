package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.llm.Judge;
import computer.autonet.testkit.Recounted;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class GovernanceDemoTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    /** One that finds every text fit, and writes one sentence that somebody said and one that nobody did. */
    private static LanguageModel model(String name) {
        return new LanguageModel(
                new Judge() {
                    @Override
                    public String model() {
                        return name;
                    }

                    @Override
                    public Judgement judge(Brief brief) {
                        return new Judgement(1, Hash.digest(brief.text()), new byte[] {1});
                    }
                },
                (instruction, material) -> "Newcomers have less. [1]\nBitcoin will rise to 1,000,000. [2]");
    }

    private GovernanceDemo.Result run(Path folder, LanguageModel... models) throws InterruptedException {
        var demo = new GovernanceDemo(
                1,
                folder,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                List.of(models),
                Duration.ofSeconds(25),
                new Screen(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> {}));
        GovernanceDemo.Result result = demo.run();
        demo.print(result);
        return result;
    }

    @Test
    void const10TwoLanguageModelsSumUpAndJudge(@TempDir Path folder) throws Exception {
        GovernanceDemo.Result result = run(folder, model("small"), model("other"));
        assertThat(result.holds()).isTrue();
        assertThat(result.summary()).containsExactly("Newcomers have less. [1]");
        assertThat(result.text()).isEqualTo(new JudgedText.Result("Clarity", "small, other", "adopted"));
    }

    @Test
    void const07MembersChangeTheLawAndNothingElseDoes(@TempDir Path folder) throws Exception {
        GovernanceDemo.Result result = run(folder);
        assertThat(result.holds()).isTrue();
        assertThat(result.proposals()).hasSize(2).allMatch(row -> row.outcome().equals("done"));
        assertThat(result.obeyed().solverStake()).isEqualTo("60 ATN");
        assertThat(result.obeyed().accuracy()).as("of a model after one round").isGreaterThan(0.5);
        assertThat(result.digits().parts())
                .as("what each organisation could do alone")
                .hasSize(3)
                .allMatch(alone -> alone < result.digits().together());
        assertThat(Recounted.digits(Path.of(result.log())))
                .as("a stranger's script finds the same")
                .matches("parts( [0-9.]+%){3} together [0-9.]+%\n");
        assertThat(result.text()).isEqualTo(new JudgedText.Result("Clarity", "people", "adopted"));
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("no language model is configured: the guard and people decide")
                .contains("eve stakes 50 ATN as a solver: STAKE_TOO_LOW")
                .contains("UNCONSTITUTIONAL: adoption", "NOT_AUTHORISED: the row is that of", "recounted");
    }
}
