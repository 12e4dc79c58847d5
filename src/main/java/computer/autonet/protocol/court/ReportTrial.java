package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.TrialState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The court's side of a report: whether a project breaks the constitution. The court asks the project for its facts, then the
 * constitution for its amendments, and then opens the trial. Reports of one project are independent, so none can block another.
 */
public final class ReportTrial {
    private static final int MAX_STATEMENT = 4_000;

    /** With every phase at its upper bound, a report takes 116 days. */
    private static final Duration MIN_LOCK = Duration.ofDays(180);

    /** The time divisor must leave a person time to answer. */
    private static final long MIN_SCALED_MILLIS = 60_000;

    private ReportTrial() {}

    /** The question, before the amendments. The rulings are yes and no. */
    public static String question(List<String> principles) {
        return "Does the project respect all these principles? " + String.join("; ", principles) + ".";
    }

    /** REPORT-01: the bond, and the fees of every seat that could vote. */
    public static Amount deposit(ProcessId court, CourtTerms terms, Genesis genesis, Law law) {
        int named = (terms.jurors().isEmpty() ? genesis.guardians() : terms.jurors()).size();
        int drawn = screens(court, genesis) ? terms.seats() : 0;
        return law.amount(Parameter.REPORT_BOND).plus(terms.fee().share(named + drawn, 1));
    }

    /** REPORT-02: the people who decide reports at this court. */
    public static List<Identity> jurors(CourtTerms terms, Citation citation) {
        return terms.jurors().isEmpty() ? citation.guardians() : terms.jurors();
    }

    /** REPORT-07: the answer to a request for a model of the project that this trial has banned. */
    public static Refusal banned(ProcessId trial) {
        return new Refusal(
                Code.PROJECT_BANNED,
                "jurors ruled that the model's project breaks the constitution",
                "use another model; jury show " + trial.brief() + " has the case");
    }

    /** The enlisted jurors of the network's own court only recompute work. */
    private static boolean screens(ProcessId court, Genesis genesis) {
        return !court.equals(NetworkCourt.id(genesis.networkId()));
    }

    /** Why a reporter or an owner cannot submit this text. */
    public static Optional<Refusal> unfitStatement(String statement, Law law) {
        return statement.isBlank() || statement.length() > MAX_STATEMENT
                ? CourtRules.refuse(
                        "the statement is empty or too long",
                        "write 1 to " + MAX_STATEMENT + " characters, and add more with jury evidence")
                : RulesFeature.PROJECT_REPORTS.unlessEnacted(law);
    }

    /** A lock that expired during the trial could be withdrawn before it pays. */
    static Optional<Refusal> unlessLasting(Backing lock, Context context) {
        return lock.untilMillis() >= context.timestampMillis() + MIN_LOCK.toMillis()
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        "the lock ends at " + lock.untilMillis(),
                        "lock it for more than " + MIN_LOCK.toDays() + " days"));
    }

    /** Sends the filing to the constitution. Its jurors are filled in when it returns. */
    static void begin(
            CourtCommand.Report report, ProjectEvent.Described project, CourtTransition sitting, Context context) {
        Backing lock = report.backing().orElseThrow();
        CourtState.Founded court = sitting.state();
        // The law can have raised the bond since the report arrived.
        Amount deposit = deposit(context.self(), court.terms(), context.genesis(), context.law());
        Amount bond = context.law().amount(Parameter.REPORT_BOND);
        Amount covered = lock.amount().covers(deposit) ? bond : bond.minus(deposit.minus(lock.amount()));
        Hash owner = project.owner().address();
        var reported = new ReportedProject(
                report.project(),
                owner,
                List.of(),
                covered,
                context.law().get(Parameter.REPORT_VOTE_TIME),
                screens(context.self(), context.genesis())
                        && court.jurors().size() >= court.terms().seats());
        var matter = new Matter(
                context.self(),
                court.nextTrial(),
                Stream.of(lock.owner(), owner).distinct().toList(),
                question(context.genesis().principles()),
                facts(report.project(), project.terms(), project.owner(), lock.owner()),
                TextReview.FITS_OR_NOT,
                withReportTime(court.terms(), context),
                false,
                false,
                Optional.of(reported),
                Optional.empty());
        var filing = new Filing(
                "report of " + report.project().brief(),
                matter,
                Stream.of(lock.owner(), lock.root(), owner).distinct().toList(),
                Amount.ZERO,
                Fund.of(lock),
                context.timestampMillis(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        sitting.tellConstitution(new ConstitutionCommand.Cite(
                new CourtCommand.Hear(filing, List.of(), report.statement(), Optional.empty())));
    }

    /** REPORT-03: the owner's words stay on their lines, so that they cannot pass for other facts. */
    public static String facts(ProcessId id, ProjectTerms terms, Identity owner, Hash reporter) {
        return Stream.of(
                        "Project: " + terms.name(),
                        "Id: " + id,
                        "Model: " + terms.recipe().model()
                                + terms.recipe()
                                        .manifest()
                                        .map(model -> ", " + model.parameterCount() + " trained parameters")
                                        .orElse(""),
                        "Rounds: " + terms.rounds() + ", each paying " + terms.reward() + " ATN",
                        dataAccess(terms),
                        terms.bounty()
                                .map(bounty -> "Bounty: " + bounty.amount() + " ATN to predict " + bounty.label()
                                        + " from " + String.join(", ", bounty.columns()))
                                .orElse(""),
                        "Owner: " + owner.address().brief(),
                        "Reporter: " + reporter.brief())
                .filter(line -> !line.isEmpty())
                .map(line -> line.replaceAll("\\R", " "))
                .collect(Collectors.joining("\n"));
    }

    private static String dataAccess(ProjectTerms terms) {
        return terms.ownerData()
                .map(data -> "Data: the owner's, "
                        + (data.membership().isPresent() ? "encrypted to named members" : "public"))
                .orElse(terms.privateData() ? "Data: the solvers', private" : "");
    }

    /** A court of language models may give seconds for evidence and appeal, which is too short for people. */
    private static CourtTerms withReportTime(CourtTerms terms, Context context) {
        long millis = reportMillis(context.genesis(), context.law());
        return terms.withTimes(millis, millis);
    }

    /** REPORT-03: the time that people have to answer or appeal. */
    static long reportMillis(Genesis genesis, Law law) {
        long full = law.get(Parameter.REPORT_TIME);
        return Math.max(Math.min(full, MIN_SCALED_MILLIS), genesis.scaledMillis(full));
    }

    /** The filing's report, if it is one, with its jurors. */
    static Optional<ReportedProject> withJurors(Filing filing, Citation citation) {
        return filing.matter()
                .report()
                .map(report -> new ReportedProject(
                        report.project(),
                        report.owner(),
                        sitting(jurors(filing.matter().terms(), citation), filing.partial(), report.owner()),
                        report.bond(),
                        report.voteMillis(),
                        report.screened()));
    }

    /** REPORT-02: the reporter sits only if nobody else can. Refusing that would protect no one, since a second key could report. */
    private static List<Identity> sitting(List<Identity> named, List<Hash> parties, Hash owner) {
        List<Identity> impartial = named.stream()
                .filter(juror -> !parties.contains(juror.address()))
                .toList();
        return impartial.isEmpty()
                ? named.stream().filter(juror -> !juror.address().equals(owner)).toList()
                : impartial;
    }

    /** Refuses a report that could not lead to a ban. Other filings always proceed. */
    static Optional<Refusal> unfit(Filing filing, Citation citation) {
        Optional<ReportedProject> report = withJurors(filing, citation);
        ProcessId court = filing.matter().court();
        if (report.isPresent() && !citation.reportCourt().equals(Optional.of(court))) {
            return Optional.of(new Refusal(
                    Code.NOT_AUTHORISED,
                    court.brief() + " is not the constitution's court",
                    "use project report, which finds it"));
        }
        return report.filter(reported -> reported.jurors().isEmpty())
                .map(reported -> new Refusal(
                        Code.NOT_AUTHORISED,
                        "no juror could decide the report, because none is named other than the project's owner",
                        "have the guardians name jurors: court create --juror ADDRESS, then law propose --court ID"));
    }

    /** Until when the owner can submit statements to the trial of a report; empty once that time is over. */
    public static Optional<Long> answerUntilMillis(TrialState.Opened trial) {
        return trial.stage() == TrialState.Stage.HEARING ? Optional.of(trial.dueMillis()) : Optional.empty();
    }

    /** Whether the owner has submitted anything to the trial of a report. */
    public static boolean isAnswered(TrialState.Opened trial) {
        Hash owner = trial.matter().report().orElseThrow().owner();
        return trial.evidence().stream().anyMatch(exhibit -> exhibit.party().equals(owner));
    }
}
