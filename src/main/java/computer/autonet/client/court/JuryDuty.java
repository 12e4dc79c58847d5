package computer.autonet.client.court;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the trials that await a person's vote, and builds the vote (TRIAL-04). Methods block. */
public record JuryDuty(NetworkClient client) {
    private static final int PAGE_ROWS = 1_000;

    /** A trial with its id. */
    public record Case(ProcessId id, TrialState.Opened trial) {}

    /** The trials of all courts in which this juror must now commit or reveal a vote. */
    public List<Case> waitingFor(Identity juror) {
        return await(client.processes(Kind.COURT)).stream()
                .sorted()
                .flatMap(court -> open(court, docket -> docket.involves(juror)).stream())
                .filter(found -> awaits(found.trial(), juror))
                .toList();
    }

    /** The unfinished trials of a court whose dockets match. */
    List<Case> open(ProcessId court, Predicate<Docket> wanted) {
        List<ProcessId> trials =
                await(ProvedFacts.current(client, view -> openTrials(view, court, wanted, 0), Function.identity()));
        return trials.stream().flatMap(id -> read(id).stream()).toList();
    }

    /** Reads every page, so that a flood of claims cannot hide a trial from its jurors. */
    private static CompletionStage<List<ProcessId>> openTrials(
            NetworkClient view, ProcessId court, Predicate<Docket> wanted, int fromRow) {
        return view.process(court, fromRow, PAGE_ROWS).thenCompose(seen -> {
            List<Docket> page = NetworkClient.decode(court, CourtState.Founded.class, seen.state()).stream()
                    .flatMap(state -> state.trials().values().stream())
                    .toList();
            Stream<ProcessId> found = page.stream()
                    .filter(docket -> !docket.over() && wanted.test(docket))
                    .map(Docket::trial);
            return page.size() < PAGE_ROWS
                    ? CompletableFuture.completedFuture(found.toList())
                    : openTrials(view, court, wanted, fromRow + page.size())
                            .thenApply(later ->
                                    Stream.concat(found, later.stream()).toList());
        });
    }

    /** A court lists a trial a moment before it exists. */
    private Optional<Case> read(ProcessId id) {
        try {
            return await(client.state(id, TrialState.Opened.class)).map(trial -> new Case(id, trial));
        } catch (CompletionException e) {
            if (Causes.of(e) instanceof RefusedException refused && refused.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean awaits(TrialState.Opened trial, Identity juror) {
        return seat(trial, juror)
                .filter(seat -> seat.model().isEmpty() && seat.choice() == JurySeat.SILENT)
                .filter(seat ->
                        trial.stage() == (seat.seal().isEmpty() ? TrialState.Stage.SEALING : TrialState.Stage.OPENING))
                .isPresent();
    }

    private static Optional<JurySeat> seat(TrialState.Opened trial, Identity juror) {
        return trial.round() < trial.panels().size() ? trial.panel().seat(juror) : Optional.empty();
    }

    /** @param choice a ruling, from 1; 0 if the juror cannot tell */
    public static TrialCommand.Seal commit(SigningKey key, ProcessId id, TrialState.Opened trial, int choice) {
        return new TrialCommand.Seal(Panel.seal(id, trial.round(), key.identity(), choice, salt(key, id, trial)));
    }

    /**
     * The reveal of this key's committed vote, if it has one. The key derives the salt again, so nothing is stored. Send it only
     * in the stage OPENING: even a refused reveal shows the vote to the gateway.
     */
    public static Optional<TrialCommand.Reveal> reveal(SigningKey key, ProcessId id, TrialState.Opened trial) {
        Optional<Hash> sealed = seat(trial, key.identity()).flatMap(JurySeat::seal);
        return IntStream.rangeClosed(0, trial.matter().rulings().size())
                .filter(choice ->
                        sealed.equals(Optional.of(commit(key, id, trial, choice).commitment())))
                .mapToObj(choice -> new TrialCommand.Reveal(choice, salt(key, id, trial), Optional.empty()))
                .findFirst();
    }

    private static Hash salt(SigningKey key, ProcessId id, TrialState.Opened trial) {
        return Hash.of(key.salt(id, trial.round(), "vote").toArray());
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
