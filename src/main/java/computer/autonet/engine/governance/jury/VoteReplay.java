package computer.autonet.engine.governance.jury;

import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.client.court.ModelReview;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Rebuilds the votes of one trial's replayable judges from its evidence, and compares them bit for bit (TRIAL-20). The prompt comes
 * from the trial, never from a transcript. The model runs once for all seats that read the same evidence. Methods block.
 */
public final class VoteReplay {
    /** What a replay has shown. */
    public enum Outcome {
        /** The vote, the prompt and the reason are the model's. */
        CONFIRMED,
        /** They are the model's, but only without files that the judge says it could not fetch, and that can be fetched now. */
        CONFIRMED_WITHOUT_FILES,
        /** The vote, the prompt or the reason is not the model's. This is grounds for an appeal. */
        FALSE,
        /** The judge abstained without asking its model, as it may if it lacks memory. */
        ABSTAINED,
        /** Nothing is shown, for or against the judge. */
        NOT_REPLAYED
    }

    /** A part of a vote that can be false. */
    public enum Part {
        VOTE,
        REASON,
        PROMPT
    }

    /**
     * @param differences not empty exactly if the outcome is FALSE
     * @param choice the model's ruling, from 1; 0 if it cannot tell, or was not asked
     * @param reason the model's reason; empty if it was not asked
     * @param remark why nothing was replayed, or what the replay could not compare; may be empty
     */
    public record Result(Outcome outcome, List<Part> differences, int choice, String reason, String remark) {}

    private final NetworkClient client;
    private final Optional<SigningKey> reader;
    private final TrialState.Opened trial;
    private final Judge judge;
    private final ReviewVerifier reviews;
    private final Map<List<Integer>, Briefing> briefings = new HashMap<>();
    private final Map<Judge.Brief, Judge.Judgement> judgements = new HashMap<>();

    /**
     * @param reader a party's or juror's key, needed only for private evidence
     * @param judge of a {@code LocalModel}
     * @param models opens the model under review, if the trial is a model review
     */
    public VoteReplay(
            NetworkClient client,
            Optional<SigningKey> reader,
            TrialState.Opened trial,
            Judge judge,
            MarketModel.Loader models,
            Consumer<String> warnings) {
        this.client = client;
        this.reader = reader;
        this.trial = trial;
        this.judge = judge;
        this.reviews = new ReviewVerifier(client.at(Freshness.FIXED), models, warnings);
    }

    /**
     * @param seat of any panel of the trial
     * @param transcript the seat's, decrypted if the trial is private; empty if it cannot be fetched
     * @throws computer.autonet.port.llm.JudgeException OUT_OF_MEMORY
     */
    public Result replay(JurySeat seat, Optional<byte[]> transcript) {
        if (seat.reasoning().isEmpty()) {
            return unasked(Outcome.NOT_REPLAYED, "the seat has revealed no vote of a language model");
        }
        if (ReplayableModel.parse(seat.model()).isEmpty()) {
            return unasked(Outcome.NOT_REPLAYED, "the judge asked an endpoint, whose answers cannot be reproduced");
        }
        if (!seat.model().equals(judge.model())) {
            return unasked(Outcome.NOT_REPLAYED, "the judge has another model, or the prompts of another release");
        }
        Optional<String> note = transcript.flatMap(JudgeNote::decode);
        if (seat.choice() == 0 && (note.isPresent() || transcript.isEmpty())) {
            return unasked(Outcome.ABSTAINED, "");
        }
        if (trial.matter().admitsImages()) {
            return compared(List.of(Part.VOTE), 0, "", "the model cannot see, so it abstains at this court");
        }
        Optional<JudgeTranscript> written = transcript.flatMap(JudgeTranscript::parse);
        List<Integer> unread = written.map(JudgeTranscript::unread).orElse(List.of());
        Briefing briefing = briefing(unread);
        if (briefing instanceof Briefing.Abstention abstention) {
            return unasked(Outcome.NOT_REPLAYED, "the review cannot be checked here: " + abstention.reason());
        }
        if (briefing instanceof Briefing.Rejection rejection) {
            List<Part> differences = seat.choice() == ModelReview.REFUSED ? List.of() : List.of(Part.VOTE);
            return compared(differences, ModelReview.REFUSED, rejection.reason(), "");
        }
        var ready = (Briefing.Ready) briefing;
        if (!unread.containsAll(ready.missing()) && (written.isPresent() || transcript.isEmpty())) {
            return unasked(Outcome.NOT_REPLAYED, "a file in evidence cannot be read here");
        }
        return compare(seat, transcript.isPresent(), written, ready);
    }

    private Briefing briefing(List<Integer> unread) {
        return trial.matter().recomputed()
                ? briefings.computeIfAbsent(List.of(), none -> reviews.verify(trial.matter()))
                : briefings.computeIfAbsent(
                        unread, skipped -> new ExhibitReader(client, reader, trial).read(0, skipped));
    }

    private Result compare(JurySeat seat, boolean fetched, Optional<JudgeTranscript> written, Briefing.Ready ready) {
        Judge.Judgement judgement = judgements.computeIfAbsent(ready.brief(), judge::judge);
        boolean samePrompt = seat.reasoning().orElseThrow().prompt().equals(judgement.prompt());
        if (!fetched
                && !samePrompt
                && trial.evidence().stream().anyMatch(exhibit -> exhibit.blob().isPresent())) {
            return unasked(
                    Outcome.NOT_REPLAYED,
                    "its prompt differs, and without its transcript it is unknown which files it could not fetch");
        }
        JudgeTranscript own = JudgeTranscript.parse(judgement.transcript()).orElseThrow();
        List<Part> differences = new ArrayList<>();
        if (seat.choice() != judgement.choice()) {
            differences.add(Part.VOTE);
        }
        if (fetched
                && written.filter(its -> its.reason().equals(own.reason())
                                && its.answered().equals(own.answered()))
                        .isEmpty()) {
            differences.add(Part.REASON);
        }
        if (!samePrompt
                || written.filter(its -> !its.asked().equals(own.asked())).isPresent()) {
            differences.add(Part.PROMPT);
        }
        if (differences.isEmpty() && !ready.missing().isEmpty()) {
            int available = ready.missing().size()
                    - ((Briefing.Ready) briefing(List.of())).missing().size();
            if (available > 0) {
                String remark =
                        "the judge ruled without " + available + " of the files in evidence, which can be read now";
                return new Result(Outcome.CONFIRMED_WITHOUT_FILES, List.of(), judgement.choice(), own.reason(), remark);
            }
        }
        String remark = fetched ? "" : "its transcript is missing, so its reason was not compared";
        return compared(differences, judgement.choice(), own.reason(), remark);
    }

    private static Result compared(List<Part> differences, int choice, String reason, String remark) {
        Outcome outcome = differences.isEmpty() ? Outcome.CONFIRMED : Outcome.FALSE;
        return new Result(outcome, List.copyOf(differences), choice, reason, remark);
    }

    private static Result unasked(Outcome outcome, String remark) {
        return new Result(outcome, List.of(), 0, "", remark);
    }
}
