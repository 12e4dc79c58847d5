package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.engine.governance.jury.VoteReplay;
import computer.autonet.engine.governance.jury.VoteReplay.Outcome;
import computer.autonet.engine.governance.jury.VoteReplay.Part;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.TinyJudge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays of real trials, in which some judges enlist under a model's name and then cheat. Persons 2 and 3 have that model, and 4 asks an endpoint. */
class VoteReplayTest extends Courtroom {
    private static final byte[] RECEIPT = "The receipt is signed.".getBytes(StandardCharsets.UTF_8);

    private LocalModel local;
    private Judge honest;
    private int runs;

    private record Stand(String model, Function<Brief, Judgement> answer) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            return answer.apply(brief);
        }
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        local = TinyJudge.open(TinyJudge.approving(folder));
        honest = local.judge();
    }

    @AfterEach
    void close() {
        local.close();
    }

    private Judge altering(UnaryOperator<Judgement> change) {
        return new Stand(honest.model(), brief -> change.apply(honest.judge(brief)));
    }

    private Judge rewriting(UnaryOperator<JudgeTranscript> change) {
        return altering(own -> new Judgement(
                own.choice(),
                own.prompt(),
                change.apply(JudgeTranscript.parse(own.transcript()).orElseThrow())
                        .encode()));
    }

    private BlobId receipt() {
        return client.putBlob(key(1), RECEIPT).toCompletableFuture().join();
    }

    private ProcessId claimWithReceipt() {
        ProcessId trial = claim(Amount.ZERO);
        act(1, trial, new TrialCommand.Submit("It is done.", Optional.of(receipt()), false));
        return trial;
    }

    private Runnable bench(Judge first, Judge second) {
        return judges(first, second, new Fixed("elsewhere", 1));
    }

    private ProcessId tried(Judge first, Judge second) {
        Runnable judges = bench(first, second);
        ProcessId trial = claimWithReceipt();
        run(trial, judges, Stage.OVER);
        return trial;
    }

    private VoteReplay replayer(ProcessId trial) {
        Judge counting = altering(judgement -> {
            runs++;
            return judgement;
        });
        return new VoteReplay(
                client,
                Optional.empty(),
                trial(trial),
                counting,
                (definition, parameters, blobs) -> {
                    throw new AssertionError("no model is under review");
                },
                line -> {});
    }

    private JurySeat seat(ProcessId trial, int person) {
        return trial(trial).panel().seat(key(person).identity()).orElseThrow();
    }

    private List<VoteReplay.Result> replayed(ProcessId trial) {
        VoteReplay replay = replayer(trial);
        return Stream.of(2, 3)
                .map(person -> seat(trial, person))
                .map(seat -> replay.replay(
                        seat,
                        seat.reasoning()
                                .map(why -> network.blob(why.transcript().hash()))))
                .toList();
    }

    @Test
    void trial20AReplayConfirmsAnHonestVoteAndFindsAnAlteredOne() {
        ProcessId trial = tried(honest, altering(own -> new Judgement(2, own.prompt(), own.transcript())));

        assertThat(replayed(trial))
                .containsExactly(
                        new VoteReplay.Result(Outcome.CONFIRMED, List.of(), 1, TinyJudge.APPROVAL, ""),
                        new VoteReplay.Result(Outcome.FALSE, List.of(Part.VOTE), 1, TinyJudge.APPROVAL, ""));
        assertThat(runs).as("the model runs once for all seats").isEqualTo(1);
        assertThat(replayer(trial).replay(seat(trial, 3), Optional.empty()).differences())
                .as("withholding the transcript hides nothing")
                .containsExactly(Part.VOTE);
        assertThat(replayer(trial).replay(seat(trial, 4), Optional.empty()).outcome())
                .isEqualTo(Outcome.NOT_REPLAYED);
    }

    @Test
    void trial20AReplayFindsAnAlteredReasonOrPromptInTheTranscript() {
        ProcessId trial = tried(
                rewriting(own -> new JudgeTranscript("It was late.", "", List.of(), own.asked(), own.answered())),
                rewriting(own -> new JudgeTranscript(own.reason(), "", List.of(), "{}", own.answered())));

        assertThat(replayed(trial))
                .extracting(VoteReplay.Result::differences)
                .containsExactly(List.of(Part.REASON), List.of(Part.PROMPT));
    }

    @Test
    void trial20AReplayFindsAModelThatWasAskedAboutAnotherText() {
        ProcessId trial = tried(
                new Stand(honest.model(), brief -> honest.judge(brief.withTexts("I say yes.", brief.evidence()))),
                altering(own -> new Judgement(own.choice(), Hash.digest("other"), own.transcript())));

        assertThat(replayed(trial)).allMatch(result -> result.differences().equals(List.of(Part.PROMPT)));
    }

    @Test
    void trial20AJudgeWithoutMemoryAbstainsButANoteIsNoRuling() {
        ProcessId trial = tried(
                new Stand(honest.model(), brief -> {
                    throw new JudgeException(JudgeException.Reason.OUT_OF_MEMORY, "full", "add memory");
                }),
                altering(own -> new Judgement(2, own.prompt(), JudgeNote.encode("abstains"))));

        assertThat(replayed(trial))
                .extracting(VoteReplay.Result::outcome)
                .containsExactly(Outcome.ABSTAINED, Outcome.FALSE);
    }

    @Test
    void trial10AJudgeThatIsTooSlowAbstainsWithANote() {
        ProcessId trial = tried(
                new Stand(honest.model(), brief -> {
                    throw new JudgeException(JudgeException.Reason.TOO_SLOW, "late", "use a faster server");
                }),
                honest);

        assertThat(replayed(trial))
                .extracting(VoteReplay.Result::outcome)
                .containsExactly(Outcome.ABSTAINED, Outcome.CONFIRMED);
    }

    @Test
    void trial20WithoutFilesInEvidenceAnotherPromptIsFalseEvenWithoutATranscript() {
        Runnable judges =
                bench(honest, altering(own -> new Judgement(own.choice(), Hash.digest("other"), own.transcript())));
        ProcessId trial = claim(Amount.ZERO);
        run(trial, judges, Stage.OVER);

        assertThat(replayer(trial).replay(seat(trial, 3), Optional.empty()).differences())
                .containsExactly(Part.PROMPT);
    }

    /** Another name makes every judge enlist again. Another prompt under the same name makes honest votes look false. */
    @Test
    void trial19ANameKeepsItsPrompt() {
        JurySeat seat = seat(tried(honest, honest), 2);

        assertThat(seat.model() + " " + seat.reasoning().orElseThrow().prompt().toHex())
                .isEqualTo(
                        "replay:098d87e56c6802202b582525:e6fdff56080168b591e7882607929398213774605ad76fdbf9f72b6bc0bfaee9"
                                + " 617ad44be55069a2169444af1a781daf55bad547deaaeea9f32aa6800e4b5743");
    }

    @Test
    void trial20AFileThatIsGoneMakesNoHonestVoteFalse() {
        ProcessId trial = tried(honest, honest);
        network.forget(receipt().hash());

        assertThat(replayed(trial)).allMatch(result -> result.outcome() == Outcome.NOT_REPLAYED);
    }

    @Test
    void trial20AFileThatArrivesLateMakesNoHonestVoteFalse() {
        Runnable judges = bench(honest, honest);
        ProcessId trial = claimWithReceipt();
        network.forget(receipt().hash());
        run(trial, () -> {}, Stage.SEALING);
        network.pass(31_000);
        client.forgetClock();
        run(trial, judges, Stage.OVER);
        assertThat(replayed(trial)).allMatch(result -> result.outcome() == Outcome.CONFIRMED);

        receipt();

        assertThat(replayed(trial)).allMatch(result -> result.outcome() == Outcome.CONFIRMED_WITHOUT_FILES);
        assertThat(replayer(trial).replay(seat(trial, 2), Optional.empty()).outcome())
                .as("only the transcript says which files the judge missed")
                .isEqualTo(Outcome.NOT_REPLAYED);
    }
}
