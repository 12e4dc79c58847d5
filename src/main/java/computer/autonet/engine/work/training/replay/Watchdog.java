package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.PendingRound;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundChallenges;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.trial.TrialState;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recomputes every pending average and a secret share of the accepted updates, and challenges what fails (CHAL-08). */
public final class Watchdog {
    private static final long RETRY_MILLIS = 30_000;

    /** Gets one word for what happened to a piece of work, and the details. */
    @FunctionalInterface
    public interface Listener {
        void on(String event, ContestedWork work, String detail);
    }

    private final NetworkClient client;
    private final SigningKey key;
    private final ProcessId project;
    private final long share;
    private final RoundAuditor auditor;
    private final Listener listener;
    private final Map<ContestedWork, Long> nextCheckMillis = new HashMap<>();
    private final Map<ContestedWork, ProcessId> trials = new LinkedHashMap<>();
    private final Map<ContestedWork, String> lastReport = new HashMap<>();

    /** The rounds of the chosen work that has not been checked yet. */
    private final Map<ContestedWork, Integer> unchecked = new HashMap<>();

    private final Set<Integer> missedRounds = new TreeSet<>();

    /** Rounds up to this one were published before the last turn. Those that were final before the first are not owed a check. */
    private int seenRounds = Integer.MAX_VALUE;

    /** Replays {@code share} millionths of the updates. */
    public Watchdog(
            NetworkClient client, Trainer trainer, SigningKey key, ProcessId project, long share, Listener listener) {
        this.client = client.at(Freshness.RECENT);
        this.key = key;
        this.project = project;
        this.share = share;
        this.listener = listener;
        this.auditor = new RoundAuditor(this.client, trainer, key);
    }

    /** Checks what is new, blocking while it computes. Returns false once the project is complete and all rounds are settled. */
    public boolean turn() {
        ProjectState.Founded state =
                await(client.state(project, ProjectState.Founded.class)).orElseThrow();
        new LinkedHashMap<>(trials).forEach(this::follow);
        noteMissed(state);
        Map<ContestedWork, Integer> chosen = new LinkedHashMap<>();
        state.nonFinal().pending().forEach(round -> choose(round).forEach(work -> chosen.put(work, round.round())));
        nextCheckMillis.keySet().retainAll(chosen.keySet());
        lastReport.keySet().retainAll(chosen.keySet());
        unchecked.keySet().retainAll(chosen.keySet());
        chosen.forEach((work, round) -> {
            if (nextCheckMillis.putIfAbsent(work, Long.MIN_VALUE) == null) {
                unchecked.put(work, round);
            }
        });
        for (ContestedWork work : chosen.keySet()) {
            if (client.timer().millis() >= nextCheckMillis.getOrDefault(work, Long.MIN_VALUE)) {
                attempt(state, work);
            }
        }
        return !(state.stage() instanceof Stage.Complete) || !chosen.isEmpty();
    }

    /** The rounds that became final during this run although chosen work in them was not checked. */
    public List<Integer> missedRounds() {
        return List.copyOf(missedRounds);
    }

    /** A whole window can pass between two turns, during a long replay or while the gateway is down. */
    private void noteMissed(ProjectState.Founded state) {
        unchecked.values().stream().filter(state::isFinal).forEach(missedRounds::add);
        int published = state.models().size();
        IntStream.rangeClosed(Math.min(seenRounds, published) + 1, published)
                .filter(state::isFinal)
                .forEach(missedRounds::add);
        seenRounds = published;
    }

    private void attempt(ProjectState.Founded state, ContestedWork work) {
        Optional<Refusal> unfit =
                RoundChallenges.unfit(state, work, await(client.network()).nowMillis());
        if (unfit.isPresent()) {
            // A closed window may be extended, but work that the terms exempt can be challenged by nobody.
            if (unfit.get().code() != Code.WRONG_PHASE) {
                unchecked.remove(work);
                report("skipped", work, "the project's terms allow no challenge of it");
            }
            return;
        }
        try {
            check(RoundPolicies.settlement(state.terms()).court().orElseThrow(), work);
            nextCheckMillis.put(work, Long.MAX_VALUE);
            unchecked.remove(work);
        } catch (CompletionException | RefusedException | TrainingException e) {
            nextCheckMillis.put(work, client.timer().millis() + RETRY_MILLIS);
            report("unchecked", work, String.valueOf(Causes.of(e).getMessage()));
        }
    }

    /** The coins follow from the key, so a forger cannot predict them and a restart repeats them. */
    private Stream<ContestedWork> choose(PendingRound round) {
        Salt coins = key.salt(project, round.round(), "watchdog");
        return Stream.concat(
                Stream.of(ContestedWork.average(round.task())),
                round.liability().solvers().stream()
                        .filter(solver -> Math.floorMod(
                                        ByteBuffer.wrap(coins.bound(solver.address())
                                                        .toArray())
                                                .getLong(),
                                        (long) Law.WHOLE)
                                < share)
                        .map(solver -> ContestedWork.update(round.task(), solver)));
    }

    private void check(ProcessId court, ContestedWork work) {
        Optional<ProcessId> trial = ownTrial(court, work)
                .or(() -> auditor.findFault(work)
                        .map(challenge -> new ChallengeFiler(client, key)
                                .file(court, project, challenge)
                                .trial()));
        trial.ifPresent(id -> trials.put(work, id));
        report(
                trial.isPresent() ? "challenged" : "checked",
                work,
                trial.map(ProcessId::toString).orElse("correct"));
    }

    /** After a restart. Somebody else's challenge does not count: it may be meant to lose. */
    private Optional<ProcessId> ownTrial(ProcessId court, ContestedWork work) {
        return await(client.at(Freshness.NEXT).state(court, CourtState.Founded.class)).stream()
                .flatMap(state -> state.trials().values().stream())
                .filter(docket -> docket.challenge()
                        .filter(referred -> referred.reply() instanceof ProjectCommand.Adjudge reply
                                && reply.challenger().equals(key.identity())
                                && reply.work().atSegment(0).equals(work))
                        .isPresent())
                .map(Docket::trial)
                .findFirst();
    }

    private void follow(ContestedWork work, ProcessId id) {
        await(client.state(id, TrialState.Opened.class)).ifPresent(trial -> {
            ChallengeOutcome outcome = ChallengeOutcome.ofRuling(trial.ruling());
            if (trial.stage() == TrialState.Stage.OVER) {
                trials.remove(work);
                report("verdict", work, outcome.label() + " in " + id.brief());
                // Without a panel the bond was returned, so filing again costs nothing.
                if (trial.panels().isEmpty()) {
                    nextCheckMillis.put(work, client.timer().millis() + RETRY_MILLIS);
                }
            } else if (trial.stage() == TrialState.Stage.RULED && !outcome.upholds()) {
                report("appealable", work, "the panel found '" + outcome.label() + "'; see jury appeal " + id.brief());
            }
        });
    }

    private void report(String event, ContestedWork work, String detail) {
        if (!detail.equals(lastReport.put(work, detail))) {
            listener.on(event, work, detail);
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
