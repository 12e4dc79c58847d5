package computer.autonet.engine.governance.jury;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.PrivateEvidence;
import computer.autonet.client.Readers;
import computer.autonet.client.SealedContent;
import computer.autonet.engine.stake.JurorPosition;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.Exhibit;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A juror that commits and reveals its language model's vote, with the prompt and the answer. It abstains if the model
 * gives no usable answer.
 */
public final class MachineJudge {
    /** Of a text among the evidence that a model is given. */
    private static final int MOST_BYTES = 20_000;

    private static final String UNREAD = "(a file that cannot be read, or has more than " + MOST_BYTES + " bytes)";

    private static final int MAX_PAUSE_TURNS = 30;

    /** After a failure of the model, which a paid endpoint may bill, a trial waits for twice as many turns as before. */
    private record Backoff(int turns, long until) {}

    private final Map<ProcessId, Backoff> backoffs = new HashMap<>();
    private long turns;

    private final NetworkClient client;
    private final SigningKey key;
    private final ProcessId court;
    private final Judge judge;
    private final WorkStore work;
    private final Consumer<String> told;
    private final StakeRenewal renewal;

    /** @param work keeps judgements until they are open */
    public MachineJudge(
            NetworkClient client, SigningKey key, ProcessId court, Judge judge, WorkStore work, Consumer<String> told) {
        this.client = client;
        this.key = key;
        this.court = court;
        this.judge = judge;
        this.work = work;
        this.told = told;
        this.renewal = new StakeRenewal(client, key, RenewalListener.printing(told), () -> {});
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    /** Does what is due now at this court. */
    public void turn() {
        var founded = await(client.state(court, CourtState.Founded.class)).orElse(null);
        turns++;
        backoffs.values().removeIf(backoff -> backoff.until() + MAX_PAUSE_TURNS < turns);
        if (founded != null) {
            await(renewal.step(new JurorPosition(court, founded, key.identity(), judge.model())));
            founded.trials().values().stream()
                    .filter(docket -> !docket.over() && docket.seated().contains(key.identity()))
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
        if (seat.isEmpty()) {
            return;
        }
        if (trial.stage() == Stage.SEALING && seat.get().seal().isEmpty()) {
            seal(docket.trial(), trial);
        } else if (trial.stage() == Stage.OPENING
                && seat.get().seal().isPresent()
                && seat.get().choice() == JurySeat.SILENT) {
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
            Backoff last = backoffs.getOrDefault(trial, new Backoff(0, 0));
            if (turns < last.until()) {
                return;
            }
            List<String> evidence = evidence(state);
            if (evidence.contains(UNREAD) && isEarly(state)) {
                return;
            }
            int pause = Math.min(MAX_PAUSE_TURNS, Math.max(1, 2 * last.turns()));
            backoffs.put(trial, new Backoff(pause, turns + pause));
            judgement = judge(trial, state, evidence);
            backoffs.remove(trial);
            if (evidence.contains(UNREAD)) {
                told.accept("trial " + trial.brief() + ": warning: the model could not read "
                        + Collections.frequency(evidence, UNREAD) + " of the files in evidence");
            }
        }
        await(client.submit(
                key,
                trial,
                new TrialCommand.Seal(
                        Panel.seal(trial, state.round(), key.identity(), judgement.choice(), salt(trial, state)))));
        told.accept("trial " + trial.brief() + ": judged '" + state.matter().question() + "', sealed");
    }

    /** TRIAL-07: parties have half of the time to show jurors what is private. */
    private boolean isEarly(TrialState.Opened state) {
        return await(client.network()).nowMillis() < state.disclosedMillis();
    }

    private List<String> evidence(TrialState.Opened state) {
        List<String> evidence = new ArrayList<>();
        if (state.matter().confidential()) {
            List<Optional<PrivateEvidence.Shown>> contents =
                    await(PrivateEvidence.read(client, key, state, MOST_BYTES)).exhibits();
            for (int i = 0; i < contents.size(); i++) {
                Hash party = state.evidence().get(i).party();
                evidence.add(contents.get(i)
                        .map(exhibit -> party.brief()
                                + (exhibit.toAll() ? ": " : ", what another party cannot read: ")
                                + new String(exhibit.content(), StandardCharsets.UTF_8))
                        .orElse(UNREAD));
            }
            return evidence;
        }
        for (Exhibit exhibit : state.evidence()) {
            evidence.add(exhibit.party().brief() + ": " + exhibit.text());
            exhibit.blob().map(this::text).ifPresent(evidence::add);
        }
        return evidence;
    }

    /** The party of each text of {@link #evidence}, where a public exhibit with a blob has two. */
    private static List<Integer> authors(TrialState.Opened state) {
        List<Integer> authors = new ArrayList<>();
        for (Exhibit exhibit : state.evidence()) {
            int texts = exhibit.blob().isPresent() && !state.matter().confidential() ? 2 : 1;
            authors.addAll(Collections.nCopies(texts, state.matter().parties().indexOf(exhibit.party())));
        }
        return authors;
    }

    /** A party must not be able to silence jurors by evidence that nobody can read. */
    private String text(BlobId blob) {
        try {
            return new String(await(client.getBlob(blob, MOST_BYTES)), StandardCharsets.UTF_8);
        } catch (CompletionException e) {
            return UNREAD;
        }
    }

    private Judge.Judgement judge(ProcessId trial, TrialState.Opened state, List<String> evidence) {
        var judgement = judge.judge(new Judge.Brief(
                state.matter().question(),
                state.matter().text(),
                evidence,
                state.matter().rulings().stream().map(Ruling::text).toList(),
                authors(state)));
        byte[] transcript = judgement.transcript();
        work.save(
                place(trial, state),
                ByteBuffer.allocate(Integer.BYTES + Hash.SIZE + transcript.length)
                        .putInt(judgement.choice())
                        .put(judgement.prompt().toArray())
                        .put(transcript)
                        .array());
        return judgement;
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
