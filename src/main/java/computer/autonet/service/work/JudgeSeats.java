package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's keys as the judges of one single-model court (COURT-17). One thread calls {@link #attend} and another {@link #judge}, so
 * that a long case never delays a reveal. Both block.
 */
final class JudgeSeats implements AutoCloseable {
    /** A trial in which these keys have yet to commit. */
    private record Case(ProcessId trial, List<SigningKey> keys, TrialState.Opened state) {}

    private final NetworkClient client;
    private final ProcessId court;
    private final MachineStakes stakes;
    private final JurorKeys keys;
    private final JudgeModel model;
    private final Console console;

    /** All keys share it, so the first one's judgement serves the others, also after a restart. */
    private final WorkStore judgements;

    private final Map<Identity, MachineJudge> revealers = new HashMap<>();
    private final Map<Identity, MachineJudge> committers = new HashMap<>();

    /** Open trials whose judges have voted. They can wait for days for an appeal, and are not read again. */
    private final Set<ProcessId> voted = new HashSet<>();

    private volatile List<Case> waiting = List.of();
    private @Nullable ProcessId current;
    private Optional<String> knownModel = Optional.empty();
    private boolean announced;
    private long nextLookMillis;
    private long nextRenewalMillis;
    private long lastCaseMillis;

    JudgeSeats(
            ProcessId court,
            MachineStakes stakes,
            ProjectWork work,
            JudgeModel model,
            WorkStore judgements,
            Console console) {
        this.client = stakes.client().live().accept(Risk.ROUND_PHASE);
        this.court = court;
        this.stakes = stakes;
        this.keys = new JurorKeys(client, court, stakes, work, console);
        this.model = model;
        this.console = console;
        this.judgements = judgements;
    }

    /** Enlists, renews stakes, reveals votes, and finds the cases for {@link #judge}. Without a trial it only listens to the log. */
    void attend() {
        long now = client.timer().millis();
        if (keys.isClosed() || (!keys.takeChange() && model.enlistment().equals(knownModel) && now < nextLookMillis)) {
            return;
        }
        knownModel = model.enlistment();
        nextLookMillis = now + JurorKeys.RETRY_MILLIS;
        keys.watch();
        CourtState.Founded state = TrialProofs.confirmTerms(client, court, read());
        boolean sitting = follow(state);
        keys.prepareDraw(state);
        if (now >= nextRenewalMillis) {
            nextRenewalMillis = now + JurorKeys.RECHECK_MILLIS;
            stakes.keys().stream()
                    .filter(key -> state.jurors().containsKey(key.identity()))
                    .forEach(
                            key -> engine(revealers, key, state.terms().judge()).turn(docket -> false));
        }
        boolean incomplete = enlist(state, now);
        nextLookMillis = sitting ? now : incomplete ? keys.nextEnlistMillis() : nextRenewalMillis;
    }

    private CourtState.Founded read() {
        return await(client.state(court, CourtState.Founded.class))
                .filter(state -> state.terms().hasSingleModel())
                .orElseThrow(() -> new RefusedException(
                        "COURT_UNFIT",
                        court.brief() + " is not a court of one replayable model on this network",
                        "correct autonet.judge-courts"));
    }

    /** Returns whether a key should still enlist. */
    private boolean enlist(CourtState.Founded state, long now) {
        String wanted = state.terms().judge();
        if (knownModel.equals(Optional.of(wanted))) {
            boolean incomplete = keys.enlistMissing(state, now, "with " + model.name());
            if (stakes.keys().stream().anyMatch(key -> state.jurors().containsKey(key.identity()))) {
                announceOnce("ready, with " + model.name());
            }
            return incomplete;
        }
        if (model.name().isEmpty()) {
            keys.resign(state);
            announceOnce("none on this node, because autonet.judge-model is empty");
        } else if (knownModel.isPresent()) {
            announceOnce("OTHER_MODEL: its judges run " + wanted + ", and " + model.name() + " is " + knownModel.get()
                    + "; correct autonet.judge-model or judge-quantize, because this node's keys can only abstain");
        }
        return false;
    }

    private void announceOnce(String what) {
        if (!announced) {
            announced = true;
            announce(console, court.brief() + ": " + what);
        }
    }

    /** Prints whether the node judges. {@code network start} waits for this event. */
    static void announce(Console console, String what) {
        console.say("judges", what, event -> event.with("what", what));
    }

    /** Returns whether a key has yet to commit or reveal. */
    private boolean follow(CourtState.Founded state) {
        List<Docket> seated = state.trials().values().stream()
                .filter(docket ->
                        stakes.keys().stream().anyMatch(key -> docket.seated().contains(key.identity())))
                .toList();
        voted.retainAll(seated.stream().map(Docket::trial).collect(Collectors.toSet()));
        List<Case> cases = new ArrayList<>();
        for (Docket docket : seated) {
            if (!voted.contains(docket.trial())) {
                await(client.state(docket.trial(), TrialState.Opened.class))
                        .filter(trial -> !trial.panels().isEmpty())
                        .flatMap(trial -> follow(docket.trial(), trial))
                        .ifPresent(cases::add);
            }
        }
        waiting = cases;
        cancelUnlessAmong(cases);
        return voted.size() < seated.size();
    }

    private Optional<Case> follow(ProcessId id, TrialState.Opened trial) {
        boolean ours = trial.round() == 0 && !trial.matter().isNamedPanel(trial.panel());
        if (ours && trial.stage() == Stage.SEALING) {
            return Optional.of(new Case(id, silent(trial, false), trial))
                    .filter(found -> !found.keys().isEmpty());
        }
        if (ours && trial.stage() == Stage.OPENING) {
            for (SigningKey key : silent(trial, true)) {
                engine(revealers, key, trial.matter().terms().judge())
                        .turn(docket -> docket.trial().equals(id));
            }
        } else {
            voted.add(id);
        }
        return Optional.empty();
    }

    /** The keys on the panel that have not revealed a vote. */
    private List<SigningKey> silent(TrialState.Opened trial, boolean committed) {
        return stakes.keys().stream()
                .filter(key -> trial.panel()
                        .seat(key.identity())
                        .filter(seat ->
                                seat.choice() == JurySeat.SILENT && seat.seal().isPresent() == committed)
                        .isPresent())
                .toList();
    }

    /** COURT-18: judges the waiting cases, oldest first, and commits the votes. */
    void judge() {
        for (Case next : waiting) {
            // Under overload, starting each case just before its deadline would finish none.
            long needed = Math.min(lastCaseMillis, next.state().matter().terms().sealMillis() / 4);
            long start = client.timer().millis();
            if (!keys.isClosed() && start + needed < next.state().dueMillis()) {
                commit(next);
                lastCaseMillis = Math.max(client.timer().millis() - start, lastCaseMillis / 2);
            }
        }
    }

    private void commit(Case next) {
        setCurrent(next.trial());
        try {
            for (SigningKey key : next.keys()) {
                engine(committers, key, next.state().matter().terms().judge())
                        .turn(docket -> docket.trial().equals(next.trial()));
            }
        } catch (CancellationException e) {
            keys.say(next.trial().brief() + ": stopped before the model had answered, which costs nothing");
        } finally {
            setCurrent(null);
        }
    }

    private synchronized void setCurrent(@Nullable ProcessId trial) {
        current = trial;
    }

    private synchronized void cancelUnlessAmong(List<Case> cases) {
        if (current != null && cases.stream().noneMatch(each -> each.trial().equals(current))) {
            model.cancel();
        }
    }

    private MachineJudge engine(Map<Identity, MachineJudge> engines, SigningKey key, String enlisted) {
        return engines.computeIfAbsent(
                key.identity(),
                absent -> new MachineJudge(
                        client,
                        key,
                        court,
                        model.judge(
                                enlisted,
                                failure -> keys.say("the model failed: "
                                        + Causes.of(failure).getMessage())),
                        judgements,
                        keys::say));
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }

    @Override
    public void close() {
        keys.close();
    }
}
