package computer.autonet.engine.governance.jury;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.client.court.JudgeNote;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.engine.stake.JurorPosition;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A juror that commits and reveals its language model's vote, with the reason, the prompt and the answer. It abstains if the model
 * gives no usable answer, or cannot see in a trial that admits images.
 */
public final class MachineJudge {
    private static final int MAX_PAUSE_TURNS = 30;

    /** After a failure of the model, which an endpoint may bill, or of a download, a trial waits for twice as many turns as before. */
    private record Backoff(int turns, long until, boolean awaitsEvidence, OptionalInt missing) {}

    private final Map<ProcessId, Backoff> backoffs = new HashMap<>();
    private long turns;

    /** The turn in which a model last ran in this process. One runs each turn, so that a queue of cases cannot delay a reveal. */
    private long computed;

    /** Verified reviews that await the judge's model, which may fail many times. */
    private final Map<ProcessId, Briefing> verified = new HashMap<>();

    private final NetworkClient client;
    private final SigningKey key;
    private final ProcessId court;
    private final Judge judge;
    private final ReviewVerifier reviews;
    private final WorkStore work;
    private final Consumer<String> told;
    private final StakeRenewal renewal;

    /** A judge that runs no published model, and so gives no verdict on one. */
    public MachineJudge(
            NetworkClient client, SigningKey key, ProcessId court, Judge judge, WorkStore work, Consumer<String> told) {
        this(client, key, court, judge, MachineJudge::loadNothing, work, told);
    }

    /**
     * @param models opens the models under review
     * @param work keeps judgements until they are open
     */
    public MachineJudge(
            NetworkClient client,
            SigningKey key,
            ProcessId court,
            Judge judge,
            MarketModel.Loader models,
            WorkStore work,
            Consumer<String> told) {
        this.client = client.live().accept(Risk.ROUND_PHASE);
        this.key = key;
        this.court = court;
        this.judge = judge;
        this.reviews = new ReviewVerifier(client.at(Freshness.FIXED), models, told);
        this.work = work;
        this.told = told;
        this.renewal = new StakeRenewal(client, key, RenewalListener.printing(told), () -> {});
    }

    private static MarketModel loadNothing(ModelDefinition definition, Parameters parameters, BlobSource blobs) {
        throw new IllegalStateException("this judge runs no models");
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    /** Does what is due now at this court. */
    public void turn() {
        turn(docket -> true);
    }

    /** The same for the {@code wanted} trials alone. */
    public void turn(Predicate<Docket> wanted) {
        var founded = await(client.state(court, CourtState.Founded.class)).orElse(null);
        turns++;
        backoffs.values().removeIf(backoff -> backoff.until() + MAX_PAUSE_TURNS < turns);
        if (founded != null) {
            verified.keySet().retainAll(backoffs.keySet());
            await(renewal.step(new JurorPosition(
                    court, TrialProofs.confirmTerms(client, court, founded), key.identity(), judge.model())));
            founded.trials().values().stream()
                    .filter(docket -> !docket.over() && docket.seated().contains(key.identity()))
                    .filter(wanted)
                    .forEach(docket -> {
                        try {
                            attend(docket);
                        } catch (JudgeException | CompletionException e) {
                            // The other trials go on, and this one is looked at again.
                            told.accept("trial " + docket.trial().brief() + ": "
                                    + Causes.of(e).getMessage());
                        }
                    });
        }
    }

    private void attend(Docket docket) {
        var trial = await(client.state(docket.trial(), TrialState.Opened.class)).orElse(null);
        if (trial == null || trial.panels().isEmpty()) {
            return;
        }
        Optional<JurySeat> seat = trial.panel().seat(key.identity());
        if (seat.isEmpty()
                || seat.get().choice() != JurySeat.SILENT
                || !TrialProofs.supports(client, court, docket, trial)) {
            return;
        }
        if (trial.stage() == Stage.SEALING && seat.get().seal().isEmpty()) {
            seal(docket.trial(), trial);
        } else if (trial.stage() == Stage.OPENING && seat.get().seal().isPresent()) {
            open(docket.trial(), trial);
        }
    }

    private static String place(ProcessId trial, TrialState.Opened state) {
        return "judge-" + trial.hash().toHex() + "-" + state.round();
    }

    private Hash salt(ProcessId trial, TrialState.Opened state) {
        return Hash.of(key.salt(trial, state.round(), "vote").toArray());
    }

    private void seal(ProcessId trial, TrialState.Opened state) {
        Judge.Judgement judgement = load(trial, state).orElse(null);
        if (judgement == null) {
            Backoff last = backoffs.getOrDefault(trial, new Backoff(0, 0, false, OptionalInt.empty()));
            if (turns < last.until() && (!last.awaitsEvidence() || isEarly(state))) {
                return;
            }
            if ((state.matter().recomputed() || isLocal()) && computed == turns) {
                return;
            }
            int pause = Math.min(MAX_PAUSE_TURNS, Math.max(1, 2 * last.turns()));
            // Asking for the one file spares fetching and decoding all others again.
            if (last.missing().isPresent()
                    && isEarly(state)
                    && new ExhibitReader(client, key, state)
                            .lacks(last.missing().getAsInt())) {
                backoffs.put(trial, new Backoff(pause, turns + pause, true, last.missing()));
                return;
            }
            Briefing prepared = prepare(trial, state);
            boolean awaitsEvidence = isIncomplete(prepared) && isEarly(state);
            OptionalInt missing = prepared instanceof Briefing.Ready ready
                    ? ready.missing().stream().mapToInt(Integer::intValue).findFirst()
                    : OptionalInt.empty();
            backoffs.put(trial, new Backoff(pause, turns + pause, awaitsEvidence, missing));
            if (awaitsEvidence) {
                return;
            }
            judgement = judge(trial, state, prepared);
            save(trial, state, judgement);
            backoffs.remove(trial);
        }
        await(client.submit(
                key,
                trial,
                new TrialCommand.Seal(
                        Panel.seal(trial, state.round(), key.identity(), judgement.choice(), salt(trial, state)))));
        told.accept("trial " + trial.brief() + ": committed its vote");
    }

    private boolean isLocal() {
        return ReplayableModel.parse(judge.model()).isPresent();
    }

    /** TRIAL-07: parties have half of the time to show jurors what is private. */
    private boolean isEarly(TrialState.Opened state) {
        return await(client.network()).nowMillis() < state.disclosedMillis();
    }

    private Briefing prepare(ProcessId trial, TrialState.Opened state) {
        if (!state.matter().recomputed()) {
            return new ExhibitReader(client, key, state).read(state.matter().imageShare());
        }
        Briefing prepared = verified.get(trial);
        if (prepared == null || isIncomplete(prepared)) {
            computed = turns;
            prepared = reviews.verify(state.matter());
            verified.put(trial, prepared);
        }
        return prepared;
    }

    private static boolean isIncomplete(Briefing prepared) {
        return prepared instanceof Briefing.Ready ready
                ? !ready.missing().isEmpty()
                : prepared instanceof Briefing.Abstention abstention && abstention.provisional();
    }

    private Judge.Judgement judge(ProcessId trial, TrialState.Opened state, Briefing prepared) {
        if (prepared instanceof Briefing.Rejection rejection) {
            return noted(trial, ModelReview.REFUSED, "refuses the review: " + rejection.reason());
        }
        if (prepared instanceof Briefing.Abstention abstention) {
            return noted(trial, 0, "abstains: " + abstention.reason());
        }
        try {
            return askWithinLimits(trial, state, (Briefing.Ready) prepared);
        } catch (JudgeException e) {
            String cause = switch (e.reason()) {
                case CANNOT_SEE -> "its model cannot see the images that this court admits";
                case OUT_OF_MEMORY -> "it has too little memory for this case";
                case TOO_SLOW -> "its model gave no ruling in time"; // TRIAL-10
                default -> throw e;
            };
            // The failure names the endpoint, which is for the operator alone.
            told.accept("trial " + trial.brief() + ": " + e.getMessage());
            return noted(trial, 0, "abstains: " + cause);
        }
    }

    /** TRIAL-15: a party that brings more images than the endpoint takes must not make the judge abstain. */
    private Judge.Judgement askWithinLimits(ProcessId trial, TrialState.Opened state, Briefing.Ready all) {
        try {
            return ask(trial, state, all);
        } catch (JudgeException e) {
            if (e.reason() != JudgeException.Reason.CANNOT_SEE || all.images().size() < 2) {
                throw e;
            }
            Briefing.Ready first = new ExhibitReader(client, key, state).read(1);
            if (first.images().size() >= all.images().size()) {
                throw e;
            }
            return ask(trial, state, first);
        }
    }

    private Judge.Judgement ask(ProcessId trial, TrialState.Opened state, Briefing.Ready ready) {
        // Who can vote must not depend on what the parties bring.
        if (state.matter().admitsImages() && ready.images().isEmpty()) {
            judge.requireSight();
        }
        if (isLocal()) {
            computed = turns;
        }
        Duration left =
                Duration.ofMillis(state.dueMillis() - await(client.network()).nowMillis());
        Judge.Judgement judgement = judge.judge(ready.brief(), ready.images(), left);
        if (ready.unread() > 0) {
            told.accept("trial " + trial.brief() + ": warning: the model could not read " + ready.unread()
                    + " of the files in evidence");
        }
        return JudgeTranscript.parse(judgement.transcript())
                .map(written -> written.withUnread(ready.missing()).encode())
                .map(transcript -> new Judge.Judgement(judgement.choice(), judgement.prompt(), transcript))
                .orElse(judgement);
    }

    private Judge.Judgement noted(ProcessId trial, int choice, String note) {
        told.accept("trial " + trial.brief() + ": " + note);
        byte[] transcript = JudgeNote.encode(note);
        return new Judge.Judgement(choice, Hash.digest(transcript), transcript);
    }

    private void save(ProcessId trial, TrialState.Opened state, Judge.Judgement judgement) {
        byte[] transcript = judgement.transcript();
        work.save(
                place(trial, state),
                ByteBuffer.allocate(Integer.BYTES + Hash.SIZE + transcript.length)
                        .putInt(judgement.choice())
                        .put(judgement.prompt().toArray())
                        .put(transcript)
                        .array());
    }

    private Optional<Judge.Judgement> load(ProcessId trial, TrialState.Opened state) {
        return work.load(place(trial, state)).map(saved -> {
            ByteBuffer bytes = ByteBuffer.wrap(saved);
            int choice = bytes.getInt();
            var prompt = new byte[Hash.SIZE];
            bytes.get(prompt);
            var transcript = new byte[bytes.remaining()];
            bytes.get(transcript);
            return new Judge.Judgement(choice, Hash.of(prompt), transcript);
        });
    }

    /** TRIAL-07: of a private trial for its parties and the jurors of this round. */
    private byte[] transcript(TrialState.Opened state, Judge.Judgement judgement) {
        if (!state.matter().confidential()) {
            return judgement.transcript();
        }
        Stream<Hash> jurors =
                state.panel().seats().stream().map(seat -> seat.juror().address());
        List<Hash> readers =
                Stream.concat(state.matter().parties().stream(), jurors).toList();
        return SealedContent.seal(judgement.transcript(), await(Readers.keys(client, readers)));
    }

    private void open(ProcessId trial, TrialState.Opened state) {
        load(trial, state).ifPresent(judgement -> {
            BlobId transcript = await(client.putBlob(key, transcript(state, judgement)));
            await(client.submit(
                    key,
                    trial,
                    new TrialCommand.Reveal(
                            judgement.choice(),
                            salt(trial, state),
                            Optional.of(new Reasoning(judge.model(), judgement.prompt(), transcript)))));
            told.accept("trial " + trial.brief() + ": voted "
                    + (judgement.choice() == 0
                            ? "that it cannot tell"
                            : "'"
                                    + state.matter()
                                            .rulings()
                                            .get(judgement.choice() - 1)
                                            .text() + "'"));
        });
    }
}
