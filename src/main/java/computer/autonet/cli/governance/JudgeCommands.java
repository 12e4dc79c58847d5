package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.JudgeReasons.Vote;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.ModelReviews;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.court.SingleModelCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Reasoning;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.nio.file.Path;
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

/** {@code autonet judge}: language-model jurors. The application adds the subcommand that runs one. */
@Command(
        name = "judge",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Ask language-model judges, inspect their prompts and responses, or run a judge.",
            "If the models disagree there is no ruling, and the question can go to human jurors."
        })
public final class JudgeCommands implements Runnable {
    private static final String DEFAULT_COURT = "The court to ask (default: the constitution's, if it has judges).";

    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public JudgeCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: ask, review, model, show, exam or serve");
    }

    @Command(
            name = "ask",
            mixinStandardHelpOptions = true,
            description = {
                "Ask a court's judges a yes/no question; you pay the first panel.",
                "Or ask whether an amendment text that guardians support is consistent with the constitution."
            },
            footer = {
                "Example: autonet judge ask \"Is the logo as agreed?\" --court court:1234abcd --as alice",
                "         autonet judge ask --amendment 2 --as alice"
            })
    int ask(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--court", paramLabel = "ID", description = DEFAULT_COURT) @Nullable String court,
            @Option(
                            names = "--text",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Your statement on the question.")
                    String text,
            @Option(
                            names = "--amendment",
                            paramLabel = "NUMBER",
                            description = "Amendment number from law show. The constitution specifies the court.")
                    @Nullable
                    Long amendment,
            @Option(
                            names = "--image",
                            paramLabel = "FILE",
                            description = "A PNG or JPEG image, for a court with --images; at most four.")
                    @Nullable
                    List<Path> images,
            @Parameters(arity = "0..1", paramLabel = "QUESTION", description = "The question, at most 100 characters.")
                    @Nullable
                    String question) {
        if ((amendment == null) != (question != null)
                || amendment != null && (court != null || !text.isEmpty() || images != null)) {
            throw new ParameterException(spec.commandLine(), "give a question, or --amendment alone");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id;
            Backed asked;
            if (amendment != null) {
                ConstitutionState constitution = LawCommands.constitutionOf(session);
                asked = new CourtCommand.Review(waiting(constitution, amendment));
                id = judging(constitution);
            } else {
                id = courtOrDefault(session, court);
                var rulings = List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));
                CourtTerms terms = CourtCommands.founded(session, id).terms();
                asked = new CourtCommand.Claim(String.valueOf(question), text, List.of(), rulings, Amount.ZERO)
                        .withImages(ExhibitFiles.storeImages(session, key, terms, images));
            }
            output.print(file(session, key, id, asked)
                    .with(
                            "next",
                            Optional.ofNullable(amendment)
                                    .map(number -> Program.called() + " judge show --amendment " + number)));
        }
        return 0;
    }

    /** A court refuses a claim only after its fees are locked, and the command would report success. */
    static void requireHearable(CourtTerms terms, CourtCommand.Claim claim) {
        SingleModelCourt.unfitClaim(terms, claim).ifPresent(refusal -> {
            throw CliException.users(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
    }

    /** Locks the fees of the first panel. */
    public static Report file(Session session, SigningKey key, ProcessId court, Backed asked) {
        CourtTerms terms = CourtCommands.founded(session, court).terms();
        if (asked instanceof CourtCommand.Claim claim) {
            requireHearable(terms, claim);
        }
        Amount fees = terms.fee().share(terms.seats(), 1);
        return Reports.applied(session.submit(
                        key, CourtCommand.lock(court, CourtCommand.Claim.PURPOSE, fees, session.nowMillis(), asked)))
                .with("court", court)
                .with("judges", CourtCommands.judges(terms))
                .with("locked", fees)
                .with("next", Program.called() + " court show " + court.brief() + " lists the trial in a moment");
    }

    @Command(
            name = "review",
            mixinStandardHelpOptions = true,
            description = {
                "As a project's owner, have judges check its description against the constitution.",
                "You pay the first panel. Workers with --approved-by join only approved projects."
            },
            footer = "Example: autonet judge review \"Sorts mail by topic\" --project HEX --court HEX --as alice")
    int review(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--project", required = true, paramLabel = "ID", description = "Your project.")
                    String project,
            @Option(names = "--court", paramLabel = "ID", description = DEFAULT_COURT) @Nullable String court,
            @Parameters(paramLabel = "DESCRIPTION", description = "The model's purpose and data.") String description) {
        if (description.isBlank() || description.length() > ProjectReviews.MAX_DESCRIPTION) {
            throw CliException.users(
                    "INVALID_ARGUMENT",
                    "the description is empty or too long",
                    "write up to " + ProjectReviews.MAX_DESCRIPTION + " characters");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            ProjectState.Founded state = session.created(id, ProjectState.Founded.class)
                    .filter(found -> found.owner().equals(key.identity()))
                    .orElseThrow(() ->
                            CliException.users("NOT_YOURS", "you own no " + id.brief(), "sign as the project's owner"));
            var reviews = new ProjectReviews(session.client(), courtOrDefault(session, court));
            output.print(file(session, key, reviews.court(), reviews.claim(id, state, description)));
        }
        return 0;
    }

    private static ProcessId courtOrDefault(Session session, @Nullable String court) {
        if (court != null) {
            return session.process(CourtRules.KIND, court);
        }
        return LawCommands.constitutionOf(session)
                .court()
                .filter(id -> CourtCommands.founded(session, id).terms().models() > 0)
                .orElseThrow(() -> CliException.users(
                        "NO_COURT",
                        "the constitution names no court of judges",
                        "name one with --court; " + Program.called() + " court list shows them"));
    }

    private static ProcessId judging(ConstitutionState constitution) {
        return constitution
                .court()
                .orElseThrow(() -> CliException.users(
                        "NO_COURT",
                        "the constitution names no court, so no text can be adopted",
                        "have guardians adopt one: " + Program.called()
                                + " law propose --court ID --title TEXT --as NAME"));
    }

    private static Amendment text(ConstitutionState constitution, long number) {
        return Optional.ofNullable(constitution.amendments().get(number))
                .filter(Amendment::isText)
                .orElseThrow(() -> CliException.users(
                        "NO_SUCH_AMENDMENT",
                        "amendment " + number + " is not a text amendment",
                        "take one that " + Program.called() + " law show lists"));
    }

    private static ConstitutionalText waiting(ConstitutionState constitution, long number) {
        Amendment amendment = text(constitution, number);
        if (amendment.verdict() != Verdict.WAITING) {
            throw CliException.users(
                    "WRONG_PHASE",
                    "amendment " + number + " is not awaiting judgement: " + LawCommands.told(amendment.verdict()),
                    "ask when enough people support it, and before it is decided");
        }
        return ConstitutionalText.of(number, amendment);
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = {
                "Show a trial's question, each judge's language model and reason, and the outcome.",
                "The blob listed with each vote holds the exact prompt and response: see blob get.",
                "With --replay, the exit status is 1 if a vote is false or could not be fully checked."
            },
            footer = {
                "Example: autonet judge show trial:1234abcd",
                "         autonet judge show trial:1234abcd --replay",
                "         autonet judge show --amendment 2"
            })
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--amendment",
                            paramLabel = "NUMBER",
                            description = "Show the latest trial of this amendment.")
                    @Nullable
                    Long amendment,
            @Option(
                            names = "--replay",
                            description =
                                    "Recompute each replayable vote from the trial's evidence on this machine, and compare.")
                    boolean replay,
            @Option(
                            names = "--model",
                            paramLabel = "NAME",
                            description = "For --replay: the judges' model, as a Hugging Face name or a folder"
                                    + " (default: the one that their transcripts name, if it is on this machine).")
                    @Nullable
                    String model,
            @Mixin KeystoreOptions keystore,
            @Option(
                            names = "--open-as",
                            paramLabel = "NAME",
                            description = "Read a private trial with the key of this party or juror.")
                    @Nullable
                    String reader,
            @Parameters(arity = "0..1", paramLabel = "ID", description = "The trial.") @Nullable String trial) {
        if ((amendment == null) == (trial == null)) {
            throw new ParameterException(spec.commandLine(), "give a trial, or --amendment");
        }
        if (model != null && !replay) {
            throw new ParameterException(spec.commandLine(), "--model is for --replay");
        }
        Optional<SigningKey> key = Optional.ofNullable(reader).map(name -> keystore.signer(equipment.keyFiles(), name));
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = amendment != null
                    ? trialOf(session, amendment)
                    : session.process(TrialRules.KIND, String.valueOf(trial));
            TrialState.Opened state = JuryCommands.read(session, id);
            if (replay && state.matter().confidential() && key.isEmpty()) {
                throw CliException.users(
                        "KEY_MISSING",
                        "the evidence of " + id.brief() + " is private",
                        "name the key of a party or juror with --open-as");
            }
            var reasons = new JudgeReasons(session, key);
            List<Vote> votes = reasons.of(id, state);
            Report report = JudgeReasons.add(describe(session, id, state, votes), votes);
            var request = new VoteReplayer.Request(reasons, id, state, votes, Optional.ofNullable(model));
            boolean passed = !replay || VoteReplayer.load().replay(request, report, output::progress);
            output.print(report);
            return passed ? 0 : 1;
        }
    }

    private static Report describe(Session session, ProcessId id, TrialState.Opened state, List<Vote> revealed) {
        List<Report> votes = new ArrayList<>();
        for (int round = 0; round < state.panels().size(); round++) {
            for (JurySeat seat : state.panels().get(round).seats()) {
                votes.add(new Report()
                        .with("round", round + 1)
                        .with("judge", seat.juror())
                        .with("model", seat.model().isEmpty() ? "a person" : seat.model())
                        .with("vote", JuryCommands.vote(state, seat))
                        .with("prompt", seat.reasoning().map(Reasoning::prompt))
                        .with("blob", seat.reasoning().map(Reasoning::transcript))
                        .with("note", note(state, seat, revealed)));
            }
        }
        var report =
                new Report().with("trial", id).with("question", state.matter().question());
        ModelReview.of(state.matter())
                .ifPresentOrElse(
                        review ->
                                ModelReviewReport.describe(report, session, new ModelReviews.Tried(id, state, review)),
                        () -> report.with("text", state.matter().text()));
        return report.with("judges", CourtCommands.judges(state.matter().terms()))
                .with("stage", JuryCommands.stage(state))
                .with("ruling", ruling(state))
                .with("votes", votes);
    }

    /** Why a judge abstained or refused a review without asking its model. */
    private static Optional<String> note(TrialState.Opened state, JurySeat seat, List<Vote> revealed) {
        boolean refused = state.matter().recomputed() && seat.choice() == ModelReview.REFUSED;
        return revealed.stream()
                .filter(vote -> vote.seat().equals(seat) && (seat.choice() == 0 || refused))
                .flatMap(vote -> vote.note().stream())
                .findFirst();
    }

    private static ProcessId trialOf(Session session, long number) {
        ConstitutionState constitution = LawCommands.constitutionOf(session);
        Hash text = ConstitutionalText.of(number, text(constitution, number)).hash();
        CourtState.Founded court = CourtCommands.founded(session, judging(constitution));
        return new ProjectReviews(session.client(), judging(constitution))
                .dockets().stream()
                        .filter(docket -> docket.text().filter(text::equals).isPresent())
                        .reduce((first, second) -> second)
                        .map(Docket::trial)
                        .orElseThrow(() -> CliException.users(
                                "NO_SUCH_PROCESS",
                                "nobody has asked " + court.name() + " about amendment " + number,
                                "ask: " + Program.called() + " judge ask --amendment " + number));
    }

    private static String ruling(TrialState.Opened state) {
        if (state.ruling() > 0 || state.stage() != Stage.OVER) {
            return JuryCommands.ruling(state, state.ruling());
        }
        int models = state.matter().terms().models();
        return "none: more than half of all seats must agree"
                + (models > 1 ? ", with at least " + models + " different models" : "") + "; people can be asked";
    }
}
