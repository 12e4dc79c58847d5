package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags of {@code project create} for forced errors, aggregation and challenges. */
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
    public @Nullable String court;

    @Option(
            names = "--challenge-window",
            paramLabel = "TIME",
            description = "With --court: how long a round can be challenged. Default: 1h.")
    @Nullable
    String window;

    /** Reads an aggregation rule's name. */
    public static final class RuleName implements ITypeConverter<Aggregation> {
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

    public Aggregation aggregation() {
        return aggregation;
    }

    /** FORCE-05: at a high reward, coordinators with the law's minimum stake cannot join. */
    static Optional<String> stakeWarning(ProjectTerms terms, Law law) {
        Amount usual = law.minimumStake(Role.COORDINATOR);
        Amount needed = terms.minimumStake(Role.COORDINATOR, law);
        return usual.covers(needed)
                ? Optional.empty()
                : Optional.of("coordinators must stake about " + needed.briefUp() + " ATN instead of " + usual
                        + ", to cover twice a seat's pay; to avoid that, lower --reward"
                        + (terms.challenges().isEmpty() ? " or pass --no-forced-errors" : ""));
    }

    public Optional<Duration> window() {
        return Optional.ofNullable(window).map(text -> Parse.time("--challenge-window", text));
    }

    Optional<ChallengeTerms> challenges(Session session, boolean openData, Consumer<String> warnings) {
        return new CourtChoice(Optional.ofNullable(court), window()).terms(session, openData, warnings);
    }
}
