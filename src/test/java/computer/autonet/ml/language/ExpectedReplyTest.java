package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.LogitAdjustments;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator.Prompt;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-22: the steps and the memory that checking a reply takes. A step is one pass over the weights. */
class ExpectedReplyTest {
    private static final int[] PROMPT = {5, 6, 7, 8};
    private static final GenerationSettings SAMPLED = new GenerationSettings(
            200,
            1,
            0.9,
            7,
            List.of(),
            2,
            new LogitAdjustments(0.5, 0.5, Map.of(TinyLlama.END, -100.0)),
            SamplingControls.NONE);

    private record Run(List<GeneratedToken> tokens, int steps) {}

    private final LlamaGenerator generator;
    private final List<GeneratedToken> reply;

    ExpectedReplyTest(@TempDir Path folder) throws IOException {
        generator = (LlamaGenerator) TinyLlama.open(folder);
        reply = generator.generate(PROMPT, SAMPLED).tokens();
    }

    @AfterEach
    void close() {
        generator.close();
    }

    private int[] ids() {
        return reply.stream().mapToInt(GeneratedToken::id).toArray();
    }

    private Run run(Optional<int[]> expected, int pages) {
        var scheduler = new BatchScheduler(generator.batch().decoder(), 1, () -> pages);
        CompletionTask task = generator.completion(new Prompt(PROMPT, SAMPLED, Optional.empty(), expected));
        scheduler.add(task);
        int steps = 0;
        for (; !task.hasEnded(); steps++) {
            scheduler.step();
        }
        task.throwIfFailed();
        List<GeneratedToken> tokens = new ArrayList<>();
        while (task.hasResult()) {
            tokens.add(task.takeResult());
        }
        return new Run(tokens, steps);
    }

    @Test
    void llama22ATrueReplyTakesOneStepFor64Tokens() {
        assertThat(run(Optional.empty(), 8)).isEqualTo(new Run(reply, 200));
        assertThat(run(Optional.of(ids()), 8)).isEqualTo(new Run(reply, 4));
    }

    @Test
    void llama22ALongFalseReplyEndsAtItsFirstFalseTokenAndNeedsNoMemoryForTheRest() {
        int[] claimed = ids();
        claimed[10] ^= 1;

        Run run = run(Optional.of(claimed), 3);

        assertThat(run.steps()).isEqualTo(1);
        assertThat(run.tokens())
                .map(GeneratedToken::id)
                .isEqualTo(Arrays.stream(ids(), 0, 11).boxed().toList());
    }

    @Test
    void llama22AReplyThatWasCutShortGetsItsNextToken() {
        for (int length : new int[] {0, 1, 63, 64, 199}) {
            assertThat(run(Optional.of(Arrays.copyOf(ids(), length)), 8).tokens())
                    .hasSize(length + 1);
        }
    }
}
