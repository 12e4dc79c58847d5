package computer.autonet.terminal;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.trial.CourtTerms;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A project's {@code --court} and {@code --challenge-window}. */
public record CourtChoice(Optional<String> court, Optional<Duration> window) {

    /** A court to trust with a stake, or {@code none}. Only a full id will do, because anyone can choose a new court's prefix. */
    public static Optional<ProcessId> trusted(String text) {
        return text.isEmpty() || text.equals("none") ? Optional.empty() : Optional.of(Parse.process(Kind.COURT, text));
    }

    /** The challenge terms, after checking that the court can try challenges. */
    public Optional<ChallengeTerms> terms(Session session, boolean openData, Consumer<String> warnings) {
        if (court.isEmpty()) {
            if (window.isPresent() || openData) {
                throw CliException.users(
                        "OPTIONS_INVALID",
                        (openData ? "--open-data" : "--challenge-window") + " needs a court",
                        "add --court ID; see court list");
            }
            return Optional.empty();
        }
        long millis = window.orElse(Duration.ofHours(1)).toMillis();
        ProcessId id = session.process(Kind.COURT, court.get());
        CourtState.Founded state = session.at(Freshness.RECENT)
                .created(id, CourtState.Founded.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "there is no " + id, "see court list"));
        CourtTerms terms = state.terms();
        if (terms.models() > 0) {
            throw CliException.users(
                    "COURT_UNFIT", "language models judge at " + id.brief(), "name a court created without --models");
        }
        if (terms.longestMillis() - terms.evidenceMillis() > ChallengeTerms.MAX_TRIAL_MILLIS) {
            throw CliException.users(
                    "COURT_UNFIT",
                    "a trial at " + id.brief() + " can outlast the stakes",
                    "name a court whose votes and appeals take at most "
                            + Unit.TIME.write(ChallengeTerms.MAX_TRIAL_MILLIS) + " in all");
        }
        if (state.jurors().size() < terms.seats()) {
            warnings.accept("the court has " + state.jurors().size() + " of the " + terms.seats()
                    + " jurors that a panel needs, and only those who enlist before a round is published can try it");
        }
        return Optional.of(new ChallengeTerms(id, millis, openData));
    }
}
