package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.program.MessageOptions;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.ProjectMeasures;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemRules;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that set the actions of a proposal, which are executed if it passes. */
@Topic("Actions if adopted")
final class MeasureOptions {
    @Option(names = "--pay", paramLabel = "OWNER=AMOUNT", description = "Pay from the treasury; repeatable.")
    @Nullable
    Map<String, String> pay;

    @Option(names = "--asset", defaultValue = "ATN", paramLabel = "ASSET", description = "The asset to pay.")
    String asset = "ATN";

    @Option(
            names = "--law",
            paramLabel = "NAME=VALUE",
            description = "Change a protocol parameter, if the organisation governs the network; repeatable.")
    @Nullable
    Map<String, String> law;

    @Option(names = "--admit", paramLabel = "OWNER", description = "Admit a member; repeatable.")
    @Nullable
    List<String> admit;

    @Option(names = "--expel", paramLabel = "OWNER", description = "Expel a member; repeatable.")
    @Nullable
    List<String> expel;

    @Option(names = "--replace", paramLabel = "OLD=NEW", description = "Replace a member's key; repeatable.")
    @Nullable
    Map<String, String> replace;

    @Option(names = "--charter", paramLabel = "FILE", description = "Replace the charter.")
    @Nullable
    String charter;

    @Option(
            names = "--enter",
            paramLabel = "PROBLEM=OWNER",
            description = "Enter a problem with a stake from the treasury; the owner answers for the organisation.")
    @Nullable
    Map<String, String> enter;

    @Option(names = "--stake", defaultValue = "10", paramLabel = "AMOUNT", description = "For --enter, in ATN.")
    String stake = "10";

    @Option(
            names = "--skill",
            paramLabel = "SKILL=AMOUNT",
            description = "For --enter: part of the stake to allocate to a required skill; repeatable.")
    @Nullable
    Map<String, String> skills;

    @Option(
            names = "--instruct",
            paramLabel = "PROGRAM",
            description = "Send a program the message given by --action, --tag and --data.")
    @Nullable
    String program;

    @Option(
            names = "--ratify",
            description = "Act in place of the guardians: add the title and text to the constitution once "
                    + "judges find them consistent with it, or apply --law, --governor and --court.")
    boolean ratify;

    @Option(
            names = "--governor",
            paramLabel = "DAO",
            description = "For --ratify: the new governing organisation; none returns control to the guardians.")
    @Nullable
    String governor;

    @Option(
            names = "--court",
            paramLabel = "COURT",
            description = "For --ratify: the new court for amendment texts; none removes it.")
    @Nullable
    String court;

    @Option(
            names = "--close-project",
            paramLabel = "PROJECT",
            description =
                    "Cancel a project that the organisation owns; the rest of its budget returns to the treasury.")
    @Nullable
    String closeProject;

    @Option(
            names = "--resume-project",
            paramLabel = "PROJECT",
            description = "Resume a paused project that the organisation owns.")
    @Nullable
    String resumeProject;

    @Option(
            names = "--answer",
            paramLabel = "TRIAL",
            description =
                    "Answer a report of the organisation's project, with --text as its statement. The treasury must be able to lock 0.01 ATN for a moment.")
    @Nullable
    String answer;

    /** Refuses flags that the proposal would leave out. */
    static void requireEffective(GivenFlags flags) {
        flags.onlyWith("--pay", "--asset")
                .onlyWith("--enter", "--stake", "--skill")
                .onlyWith("--ratify", "--governor", "--court")
                .onlyWith("--instruct", "--action", "--tag", "--data")
                .eachNameOnce("--pay");
    }

    /** What changes the constitution, if that is wanted. */
    Optional<Measure> ratified(Session session, String title, String text) {
        if (!ratify) {
            return Optional.empty();
        }
        return Optional.of(new Measure.Ratify(
                title,
                text,
                changes(),
                LawCommands.named(session, DaoRules.KIND, governor),
                LawCommands.named(session, CourtRules.KIND, court)));
    }

    Optional<Measure> answered(Session session, String text) {
        if (answer == null) {
            return Optional.empty();
        }
        if (text.isBlank()) {
            throw CliException.users("FLAG_MISSING", "--answer needs a statement", "give it with --text");
        }
        ProcessId trial = session.process(TrialRules.KIND, answer);
        Matter matter = session.at(Freshness.FIXED)
                .created(trial, TrialState.Opened.class)
                .map(TrialState.Opened::matter)
                .filter(tried -> tried.report().isPresent())
                .orElseThrow(() -> CliException.users(
                        "FLAG_INVALID",
                        trial.brief() + " is no report of a project",
                        "see the trials with court show"));
        return Optional.of(statement(session, matter, text));
    }

    /** An organisation cannot sign, so its statement reaches the court with a lock, which is released at once. */
    static Measure.Entrust statement(Session session, Matter matter, String text) {
        // The rules would refuse it only after the vote.
        ReportTrial.unfitStatement(text, session.await(session.client().law())).ifPresent(refusal -> {
            throw CliException.users(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
        return new Measure.Entrust(CourtCommand.lock(
                matter.court(),
                "statement",
                Amount.parseTokens("0.01"),
                session.nowMillis(),
                new CourtCommand.Answer(matter.number(), text)));
    }

    private SortedMap<String, Long> changes() {
        var changes = new TreeMap<String, Long>();
        if (law != null) {
            law.forEach((label, value) -> changes.put(label, LawCommands.parsed(label, value)));
        }
        return changes;
    }

    /** Those for which the network must be asked. */
    List<Measure> asked(Session session, Function<String, Hash> owners) {
        List<Measure> measures = new ArrayList<>(entrusted(session, owners));
        if (closeProject != null) {
            measures.add(ProjectMeasures.close(project(session, closeProject)));
        }
        if (resumeProject != null) {
            measures.add(ProjectMeasures.resume(project(session, resumeProject)));
        }
        if (charter != null) {
            measures.add(new Measure.Amend(
                    CharterFile.read(charter, Map.of()).charter(who -> new Identity(owners.apply(who)), session)));
        }
        return measures;
    }

    private static ProcessId project(Session session, String id) {
        session.require(RulesFeature.ORGANISATION_PROJECTS);
        return session.process(Kind.PROJECT, id);
    }

    private List<Measure> entrusted(Session session, Function<String, Hash> owners) {
        return (enter == null ? Map.<String, String>of() : enter)
                .entrySet().stream()
                        .<Measure>map(entry -> new Measure.Entrust(ProblemCommand.Enter.lock(
                                session.process(ProblemRules.KIND, entry.getKey()),
                                new Identity(owners.apply(entry.getValue())),
                                Parse.amount(stake),
                                ProblemCommands.skills(skills),
                                session.nowMillis())))
                        .toList();
    }

    /** @param letter what a program is told */
    List<Measure> measures(Session session, Function<String, Hash> owners, MessageOptions letter) {
        List<Measure> measures = new ArrayList<>();
        if (program != null) {
            measures.add(new Measure.Instruct(session.program(program), letter.marked(), letter.data()));
        }
        if (pay != null) {
            Asset paid = Parse.asset(asset);
            List<Payment> payments = new ArrayList<>();
            pay.forEach((who, amount) -> payments.add(new Payment(owners.apply(who), Parse.amount(paid, amount))));
            measures.add(new Measure.Pay(paid, payments));
        }
        if (law != null && !ratify) {
            measures.add(new Measure.ChangeLaw(changes()));
        }
        if (admit != null) {
            admit.forEach(who -> measures.add(new Measure.Admit(new Identity(owners.apply(who)))));
        }
        if (expel != null) {
            expel.forEach(who -> measures.add(new Measure.Expel(new Identity(owners.apply(who)))));
        }
        if (replace != null) {
            replace.forEach((old, next) -> measures.add(
                    new Measure.Replace(new Identity(owners.apply(old)), new Identity(owners.apply(next)))));
        }
        return measures;
    }
}
