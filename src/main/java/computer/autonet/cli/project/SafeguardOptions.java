package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags of {@code project create} and {@code train} for forced errors, aggregation and challenges. */
@Topic("Safeguards")
public final class SafeguardOptions {
    @Option(names = "--no-forced-errors", description = "Do not make coordinators prove their replay.")
    boolean noForcedErrors;

    @Option(
            names = "--aggregation",
            paramLabel = "RULE",
            converter = RuleName.class,
            description = "How updates are combined: fedavg (the default), median, trimmed-mean or multi-krum.")
    Aggregation aggregation = Aggregation.FEDAVG;

    @Option(
            names = "--court",
            paramLabel = "ID",
            description = "Let anyone challenge a published round at this court. Its pay is held meanwhile.")
    @Nullable
    String court;

    @Option(
            names = "--challenge-window",
            paramLabel = "TIME",
            description = "With --court: how long a round can be challenged. Default: 1h.")
    @Nullable
    String window;

    /** Reads an aggregation rule's name. */
    static final class RuleName implements ITypeConverter<Aggregation> {
        private static Stream<Aggregation> averagingRules() {
            return Arrays.stream(Aggregation.values()).filter(rule -> !rule.appendsTrees());
        }

        @Override
        public Aggregation convert(String text) {
            return averagingRules()
                    .filter(rule -> rule.label().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException("'" + text + "' is not one of "
                            + averagingRules().map(Aggregation::label).collect(Collectors.joining(", "))));
        }
    }

    public boolean forcedErrors() {
        return !noForcedErrors;
    }

    public boolean namesCourt() {
        return court != null;
    }

    public Aggregation aggregation() {
        return aggregation;
    }

    /** FORCE-05: at a high reward, coordinators with the law's minimum stake cannot join. */
    static Optional<String> stakeWarning(ProjectTerms terms, Law law) {
        Amount usual = law.minimumStake(Role.COORDINATOR);
        Amount needed = terms.minimumStake(Role.COORDINATOR, law);
        return usual.covers(needed)
                ? Optional.empty()
                : Optional.of("coordinators must stake about " + needed.toTokens(0) + " ATN instead of " + usual
                        + ", to cover twice a seat's pay; to avoid that, lower --reward"
                        + (terms.challenges().isEmpty() ? " or pass --no-forced-errors" : ""));
    }

    /** The challenge terms, after checking that the court can try challenges. */
    public Optional<ChallengeTerms> challenges(Session session, boolean openData, Consumer<String> warnings) {
        if (court == null) {
            if (window != null || openData) {
                throw CliException.users(
                        "OPTIONS_INVALID",
                        (openData ? "--open-data" : "--challenge-window") + " needs a court",
                        "add --court ID; see court list");
            }
            return Optional.empty();
        }
        long millis = Parse.time("--challenge-window", Objects.requireNonNullElse(window, "1h"))
                .toMillis();
        ProcessId id = session.process(Kind.COURT, court);
        CourtState.Founded state = session.created(id, CourtState.Founded.class)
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
