package computer.autonet.client.court;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Tells a juror that follows a trial live whether checkpoints support its next step (WORK-35). The juror asks again in its next
 * turn, so one trial's wait does not delay another's reveal. Methods block.
 */
public final class TrialProofs {
    private TrialProofs() {}

    /** Returns the court as it was shown, if a checkpoint has the same terms. */
    public static CourtState.Founded confirmTerms(NetworkClient client, ProcessId court, CourtState.Founded shown) {
        if (client.verifies()
                && certified(client, court, CourtState.Founded.class)
                        .filter(state -> state.terms().equals(shown.terms()))
                        .isEmpty()) {
            throw new CompletionException(client.lie("shows false terms for " + court.brief()));
        }
        return shown;
    }

    /** Present if a verifying juror could miss deadlines at this court. */
    public static Optional<RefusedException> lackOfTime(NetworkClient client, CourtTerms terms) {
        return ProvedFacts.lackOfTime(client, Math.min(terms.sealMillis(), terms.openMillis()));
    }

    /** Whether the juror may seal or reveal its vote, as the trial's stage asks. */
    public static boolean supports(NetworkClient client, ProcessId court, Docket docket, TrialState.Opened shown) {
        if (!client.verifies()) {
            return true;
        }
        boolean filed = certified(client, court, CourtState.Founded.class).stream()
                .flatMap(state -> state.trials().values().stream())
                .anyMatch(known -> known.trial().equals(docket.trial())
                        && known.challenge().equals(docket.challenge()));
        Optional<TrialState.Opened> trial =
                filed ? certified(client, docket.trial(), TrialState.Opened.class) : Optional.empty();
        if (trial.filter(known -> !known.matter().equals(shown.matter())).isPresent()) {
            throw new CompletionException(
                    client.lie("shows a false claim for " + docket.trial().brief()));
        }
        return trial.filter(known -> supports(known, shown, client.timer().millis()))
                .isPresent();
    }

    /** The juror's own clock also ends the sealing, so that a halt of checkpoints need not cost its bond. */
    private static boolean supports(TrialState.Opened certified, TrialState.Opened shown, long nowMillis) {
        if (certified.stage() == TrialState.Stage.HEARING
                || certified.round() != shown.round()
                || !certified.evidence().equals(shown.evidence())) {
            return false;
        }
        if (shown.stage() != TrialState.Stage.OPENING) {
            return true;
        }
        if (certified.matter().confidential() && !jurors(certified).equals(jurors(shown))) {
            return false;
        }
        return certified.stage() == TrialState.Stage.OPENING
                || (certified.stage() == TrialState.Stage.SEALING && nowMillis >= certified.dueMillis());
    }

    private static List<List<Identity>> jurors(TrialState.Opened trial) {
        return trial.panels().stream()
                .map(panel -> panel.seats().stream().map(JurySeat::juror).toList())
                .toList();
    }

    private static <S> Optional<S> certified(NetworkClient client, ProcessId id, Class<S> type) {
        return client.timer().await(client.at(Freshness.FIXED).state(id, type).toCompletableFuture());
    }
}
