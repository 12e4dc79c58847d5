package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet court}: courts and their pools of staked jurors. */
@Command(
        name = "court",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Create a court or enlist as a juror. For trials, see jury.",
            "For language-model judges, see judge."
        })
public final class CourtCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public CourtCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: create, list, show, enlist or resign");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create a court at which jurors can enlist.",
            footer = "Example: autonet court create --as alice --name fair --seats 3 --fee 1 --bond 5")
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--name", required = true, paramLabel = "TEXT", description = "Display name.") String name,
            @Option(
                            names = "--seats",
                            defaultValue = "3",
                            paramLabel = "N",
                            description = "Size of the first panel: 3, 5 or 7 (default: ${DEFAULT-VALUE}).")
                    int seats,
            @Option(
                            names = "--fee",
                            defaultValue = "1",
                            paramLabel = "ATN",
                            description = "Juror fee per seat (default: ${DEFAULT-VALUE}).")
                    String fee,
            @Option(
                            names = "--bond",
                            defaultValue = "5",
                            paramLabel = "ATN",
                            description = "Juror bond per seat (default: ${DEFAULT-VALUE}).")
                    String bond,
            @Option(
                            names = "--evidence",
                            defaultValue = "3d",
                            paramLabel = "TIME",
                            description = "Duration of the evidence phase (default: ${DEFAULT-VALUE}).")
                    String evidence,
            @Option(
                            names = "--vote",
                            defaultValue = "2d",
                            paramLabel = "TIME",
                            description =
                                    "Duration of each of the vote's commit and reveal phases (default: ${DEFAULT-VALUE}).")
                    String vote,
            @Option(
                            names = "--appeal",
                            defaultValue = "3d",
                            paramLabel = "TIME",
                            description = "How long a ruling can be appealed (default: ${DEFAULT-VALUE}).")
                    String appeal,
            @Option(
                            names = "--models",
                            defaultValue = "0",
                            paramLabel = "N",
                            description =
                                    "Number of distinct language models required for a ruling, at least 2; 0 for human jurors.")
                    int models,
            @Option(
                            names = "--judge",
                            defaultValue = "",
                            paramLabel = "MODEL",
                            description = "Let one replayable model rule, and the named jurors overrule it. "
                                    + "Give its name as court show or judge exam prints it: replay:...")
                    String judge,
            @Option(names = "--images", description = "Judges must have vision, and parties may bring images.")
                    boolean images,
            @Option(
                            names = "--juror",
                            paramLabel = "OWNER",
                            description = "Decides appeals against --judge, and reported projects if this becomes the "
                                    + "constitution's court; repeatable.")
                    @Nullable
                    List<String> jurors) {
        List<Identity> named = jurors == null
                ? List.of()
                : jurors.stream()
                        .map(juror -> new Identity(signer.owner(equipment.keyFiles(), juror)))
                        .toList();
        var terms = new CourtTerms(
                seats,
                Parse.amount(fee),
                Parse.amount(bond),
                millis("--evidence", evidence),
                millis("--vote", vote),
                millis("--vote", vote),
                millis("--appeal", appeal),
                judge.isEmpty() || models != 0 ? models : 1,
                images,
                named,
                judge);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            Receipt receipt = session.submit(
                    key,
                    new AccountCommand.Create(
                            new CourtCommand.Found(key.identity(), name, terms), Amount.ZERO, Asset.ATN));
            ProcessId court = receipt.created().get(0);
            output.print(new Report()
                    .with("court", court)
                    .with("name", name)
                    .with(
                            "next",
                            !named.isEmpty()
                                    ? Program.called() + " law propose --title Jurors --court " + court.brief()
                                    : terms.models() == 0
                                            ? Program.called() + " court enlist " + court.brief() + " --as JUROR"
                                            : Program.called() + " judge serve --court " + court.hash() + " --as JUDGE"
                                                    + (judge.isEmpty() ? " --endpoint URL" : "") + " --model NAME"));
        }
        return 0;
    }

    private long millis(String flag, String text) {
        try {
            return Unit.TIME.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), flag + ": " + e.getMessage(), e);
        }
    }

    static String judges(CourtTerms terms) {
        if (terms.hasSingleModel()) {
            return "one replayable language model, which the named jurors can overrule";
        }
        return terms.models() == 0
                ? "people"
                : terms.models() + " language models or more" + (terms.images() ? ", with vision" : "");
    }

    static List<Report> jurorRows(List<Identity> jurors) {
        return jurors.stream()
                .map(juror -> new Report().with("juror", juror.toString()))
                .toList();
    }

    /** COURT-14, REPORT-02: whether the guardians hear this court's appeals or reports. */
    private static boolean guardiansServe(Session session, ProcessId court, CourtTerms terms) {
        if (!terms.jurors().isEmpty()) {
            return false;
        }
        Genesis genesis = session.await(session.client().genesis());
        Citation citation = Citation.of(LawCommands.constitutionOf(session.at(Freshness.RECENT)), genesis);
        return !citation.guardians().isEmpty()
                && (terms.hasSingleModel()
                        || (citation.reportCourt().equals(Optional.of(court))
                                && RulesFeature.PROJECT_REPORTS.isEnacted(
                                        session.await(session.client().law()))));
    }

    static CourtState.Founded founded(Session session, ProcessId court) {
        return session.created(court, CourtState.Founded.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "nobody founded " + court, "see court list"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List all courts.",
            footer = "Example: autonet court list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector())) {
            List<Report> lines = new ArrayList<>();
            for (ProcessId id : session.await(session.client().processes(CourtRules.KIND))) {
                CourtState.Founded state = founded(session, id);
                lines.add(new Report()
                        .with("court", id.brief())
                        .with("name", state.name())
                        .with("jurors", state.jurors().size())
                        .with("trials", state.trialCount())
                        .with("seat", state.terms().fee())
                        .withCost("bond", state.terms().bond())
                        .with("judges", state.terms().models() == 0 ? "people" : "language models"));
            }
            output.print(new Report().with("courts", lines));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show the terms, the jurors and the trials of a court.",
            footer = "Example: autonet court show court:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The court.") String court) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(CourtRules.KIND, court);
            CourtState.Founded state = founded(session, id);
            CourtTerms terms = state.terms();
            List<Report> jurors = new ArrayList<>();
            state.jurors()
                    .forEach((who, juror) -> jurors.add(new Report()
                            .with("juror", who)
                            .with("stake", juror.stake())
                            .with("risked", juror.risked())
                            .with("model", juror.model())
                            .with("leaving", state.resigned().containsKey(who))));
            List<Report> trials = new ArrayList<>();
            state.trials()
                    .forEach((number, docket) -> trials.add(new Report()
                            .with("number", number)
                            .with("trial", docket.trial())
                            .with("question", docket.question())
                            .with("sum", docket.sum())
                            .with("over", docket.over())));
            output.print(new Report()
                    .with("court", id)
                    .with("name", state.name())
                    .with("seats", terms.seats())
                    .withCost("fee", terms.fee())
                    .withCost("bond", terms.bond())
                    .with("evidence", Unit.TIME.write(terms.evidenceMillis()))
                    .with("vote", Unit.TIME.write(terms.sealMillis()))
                    .with("appeal", Unit.TIME.write(terms.appealMillis()))
                    .with("judges", judges(terms))
                    .with("model", Optional.of(terms.judge()).filter(model -> !model.isEmpty()))
                    .with(
                            "named jurors",
                            !output.json() && guardiansServe(session, id, terms)
                                    ? "the guardians"
                                    : jurorRows(terms.jurors()))
                    .with("jurors", jurors)
                    .with("trials", trials));
        }
        return 0;
    }

    @Command(
            name = "enlist",
            mixinStandardHelpOptions = true,
            description = {
                "Stake to become a juror. A larger stake is more likely to be drawn.",
                "Each seat risks one bond, which you lose if you miss the vote or disagree with the final ruling.",
                "Registers an encryption key for private evidence if you have never had one."
            },
            footer = "Example: autonet court enlist court:1234abcd 20 --as bob")
    int enlist(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The court.") String court,
            @Parameters(index = "1", paramLabel = "AMOUNT", description = "In ATN.") String amount) {
        Amount stake = Parse.amount(amount);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(CourtRules.KIND, court);
            CourtState.Founded state = founded(session, id);
            if (!stake.covers(state.terms().bond())) {
                throw CliException.users(
                        "STAKE_TOO_LOW",
                        stake + " ATN, and a seat risks " + state.terms().bond(),
                        "lock at least that much");
            }
            if (state.terms().models() > 0) {
                throw CliException.users(
                        "COURT_UNFIT",
                        "language models judge at " + state.name(),
                        "see " + Program.called() + " judge serve");
            }
            PrivateTrial.register(session, key);
            output.print(Reports.applied(session.submit(
                            key,
                            CourtCommand.lock(
                                    id,
                                    CourtCommand.Enlist.PURPOSE,
                                    stake,
                                    session.nowMillis(),
                                    new CourtCommand.Enlist(""))))
                    .with("staked", stake));
        }
        return 0;
    }

    @Command(
            name = "resign",
            mixinStandardHelpOptions = true,
            description = "Resign as a juror once your trials are over.",
            footer = "Example: autonet court resign court:1234abcd --as bob")
    int resign(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The court.") String court) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(
                    session.submit(key, session.process(CourtRules.KIND, court), new CourtCommand.Resign())));
        }
        return 0;
    }
}
