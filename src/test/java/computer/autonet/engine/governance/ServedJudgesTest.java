package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.base.ProcessId;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.service.serve.ServerUnderTest;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real language model behind {@code serve} judges a trial. It is too small for its verdict to be asserted. */
@Tag("models")
@Tag("computing")
class ServedJudgesTest extends Courtroom {
    private static final String MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";

    @Test
    void theJudgeVotesAndPublishesItsReasoning() {
        try (var server = ServerUnderTest.start(MODEL)) {
            var endpoint = new ChatEndpoint(server.url(), MODEL, Optional.empty(), Duration.ofMinutes(10));
            // The two stand-ins disagree, so the served model decides.
            Runnable judges = judges(new ChatJudge(endpoint), new Fixed("a", 1), new Fixed("b", 2));
            ProcessId trial = claim();
            act(1, trial, new TrialCommand.Submit("The buyer signed that the work is done.", Optional.empty(), false));

            run(trial, judges, Stage.OVER);

            JurySeat seat = trial(trial).panel().seats().stream()
                    .filter(each -> each.model().equals(MODEL))
                    .findFirst()
                    .orElseThrow();
            byte[] transcript =
                    network.blob(seat.reasoning().orElseThrow().transcript().hash());
            assertThat(JudgeTranscript.parse(transcript).orElseThrow().reason()).isNotBlank();
            assertThat(seat.choice())
                    .isNotEqualTo(JurySeat.SILENT)
                    .isEqualTo(trial(trial).ruling());
        }
    }
}
