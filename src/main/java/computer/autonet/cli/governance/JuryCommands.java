package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.storage.EncryptedFiles;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet jury}: files disputes, submits evidence and votes on them. */
@Command(
        name = "jury",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Resolve disputes by jury: open a trial, submit evidence, vote and appeal.")
public final class JuryCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public JuryCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "give a command: open, show, evidence, disclose, read, vote, reveal or appeal");
    }

    @Command(
            name = "open",
            mixinStandardHelpOptions = true,
            description = {
                "Open a trial at a court. You lock the disputed amount and the first panel's fees.",
                "The amount goes to the ruling's beneficiary, or back to you if there is none.",
                "With --work-by jurors decide whether you must accept somebody's work, and pay for it.",
                "With --private only parties and jurors can read the evidence."
            },
            footer = {
                "Example: autonet jury open court:1234abcd --as alice --question \"Is the logo as agreed?\" \\",
                "             --sum 50 --ruling yes=bob --ruling no=",
                "         autonet jury open court:1234abcd --as alice --work-by bob --sum 50 --text \"The logo\""
            })
    int open(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--question", paramLabel = "TEXT", description = "The question for the jurors.") @Nullable
                    String question,
            @Option(
                            names = "--text",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Your statement on the question.")
                    String text,
            @Option(names = "--sum", defaultValue = "0", paramLabel = "ATN", description = "The disputed amount.")
                    String sum,
            @Option(
                            names = "--ruling",
                            paramLabel = "TEXT=OWNER",
                            description = "A possible ruling and its beneficiary; repeatable.")
                    @Nullable
                    Map<String, String> rulings,
            @Option(
                            names = "--work-by",
                            paramLabel = "OWNER",
                            description =
                                    "Instead of --question and --ruling: the party to pay if its work is accepted.")
                    @Nullable
                    String worker,
            @Option(names = "--private", description = "Only parties and jurors can read the evidence.")
                    boolean confidential,
            @Option(
                            names = "--image",
                            paramLabel = "FILE",
                            description = "A PNG or JPEG image, for a court with --images; at most four.")
                    @Nullable
                    List<Path> images,
            @Parameters(paramLabel = "ID", description = "The court.") String court) {
        if (worker == null ? question == null || rulings == null : question != null || rulings != null) {
            throw new ParameterException(spec.commandLine(), "give --question and --ruling, or --work-by alone");
        }
        if (confidential && !text.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--text would be public: submit it with jury evidence instead");
        }
        if (confidential && images != null) {
            throw new ParameterException(
                    spec.commandLine(), "--image would be public: submit it with jury evidence instead");
        }
        if (rulings != null && rulings.containsKey("none")) {
            throw new ParameterException(
                    spec.commandLine(), "a ruling cannot be called none, which is the vote of a juror who cannot tell");
        }
        Amount disputed = Parse.amount(sum);
        SigningKey key = signer.key(equipment.keyFiles());
        List<Ruling> possible = new ArrayList<>();
        payees(worker, rulings)
                .forEach((ruling, payee) -> possible.add(new Ruling(
                        ruling,
                        payee.isBlank() ? Optional.empty() : Optional.of(signer.owner(equipment, gateway, payee)))));
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(CourtRules.KIND, court);
            CourtState.Founded state = CourtCommands.founded(session, id);
            Amount fees = state.terms().fee().share(state.terms().seats(), 1);
            var claim = new CourtCommand.Claim(
                    question == null ? "Is the work accepted?" : question, text, List.of(), possible, disputed);
            JudgeCommands.requireHearable(state.terms(), confidential ? claim.inPrivate() : claim);
            claim = claim.withImages(ExhibitFiles.storeImages(session, key, state.terms(), images));
            if (confidential) {
                PrivateTrial.register(session, key);
                possible.stream()
                        .flatMap(ruling -> ruling.payee().stream())
                        .forEach(payee -> EncryptedFiles.key(session, payee));
                claim = claim.inPrivate();
            }
            output.print(Reports.applied(session.submit(
                            key,
                            CourtCommand.lock(
                                    id, CourtCommand.Claim.PURPOSE, fees.plus(disputed), session.nowMillis(), claim)))
                    .with("locked", fees.plus(disputed))
                    .with("next", Program.called() + " court show " + id.brief() + " lists the trial in a moment"));
        }
        return 0;
    }

    /** Who gets the sum by which ruling. */
    private static Map<String, String> payees(@Nullable String worker, @Nullable Map<String, String> rulings) {
        var payees = new LinkedHashMap<String, String>();
        if (worker != null) {
            payees.put("accepted", worker);
            payees.put("refused", "");
        } else if (rulings != null) {
            payees.putAll(rulings);
        }
        return payees;
    }

    static TrialState.Opened read(Session session, ProcessId trial) {
        return session.created(trial, TrialState.Opened.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "there is no " + trial, "see court show"));
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a trial: evidence, jurors and their votes, judges' reasons, and the ruling.",
            footer = "Example: autonet jury show trial:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The trial.") String trial) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(TrialRules.KIND, trial);
            TrialState.Opened state = read(session, id);
            output.print(JudgeReasons.add(describe(id, state), new JudgeReasons(session).of(id, state)));
        }
        return 0;
    }

    static Report describe(ProcessId id, TrialState.Opened state) {
        List<Report> evidence = new ArrayList<>();
        state.evidence()
                .forEach(exhibit -> evidence.add(new Report()
                        .with("party", exhibit.party())
                        .with("text", exhibit.text())
                        .with("blob", exhibit.blob())));
        List<Report> votes = new ArrayList<>();
        for (int round = 0; round < state.panels().size(); round++) {
            for (JurySeat seat : state.panels().get(round).seats()) {
                votes.add(new Report()
                        .with("round", round + 1)
                        .with("juror", seat.juror())
                        .with("model", seat.model())
                        .with("vote", vote(state, seat)));
            }
        }
        return new Report()
                .with("trial", id)
                .with("court", state.matter().court())
                .with("question", state.matter().question())
                .with("text", state.matter().text())
                .with(
                        "effect",
                        state.matter()
                                .report()
                                .map(report -> "no bans the project; yes costs the reporter " + report.bond() + " ATN"))
                .with("stage", stage(state))
                .with("ruling", ruling(state, state.ruling()))
                .with("evidence for", state.matter().confidential() ? "parties and jurors" : "everybody")
                .with("judges", CourtCommands.judges(state.matter().terms()))
                .with("evidence", evidence)
                .with("votes", votes);
    }

    static String ruling(TrialState.Opened state, int choice) {
        return choice == 0 ? "none" : state.matter().rulings().get(choice - 1).text();
    }

    static String vote(TrialState.Opened state, JurySeat seat) {
        if (seat.choice() == JurySeat.SILENT) {
            return seat.seal().isPresent() ? "sealed" : "";
        }
        return seat.choice() == 0 ? "cannot tell" : ruling(state, seat.choice());
    }

    static String stage(TrialState.Opened state) {
        Instant until = Instant.ofEpochMilli(state.dueMillis());
        return switch (state.stage()) {
            case HEARING -> "parties bring evidence until " + until;
            case CONVENING, DRAWING -> "jurors are drawn";
            case SEALING -> "jurors seal their votes until " + until;
            case OPENING -> "jurors open their votes until " + until;
            case RULED -> "ruled, can be appealed until " + until;
            case OVER -> "over";
        };
    }

    /** What a party or a juror does in a trial. */
    @FunctionalInterface
    private interface Deed {
        Report in(Session session, SigningKey key, ProcessId id, TrialState.Opened state) throws IOException;
    }

    private int act(OutputOptions output, GatewayOptions gateway, SignerOptions signer, String trial, Deed deed) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(TrialRules.KIND, trial);
            output.print(deed.in(session, key, id, read(session, id)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return 0;
    }

    @Command(
            name = "evidence",
            mixinStandardHelpOptions = true,
            description = {
                "As a party, submit evidence.",
                "Judges take text, and at a court with --images up to four PNG or JPEG images a party.",
                "In a private trial it is encrypted to the parties; show it to jurors with disclose."
            },
            footer = "Example: autonet jury evidence trial:1234abcd \"The draft that I got\" --file logo.png --as"
                    + " alice")
    int evidence(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--file", paramLabel = "FILE", description = "File to attach.") @Nullable Path file,
            @Parameters(index = "0", paramLabel = "ID", description = "The trial.") String trial,
            @Parameters(index = "1", paramLabel = "TEXT", description = "Description of the evidence.") String text) {
        return act(output, gateway, signer, trial, (session, key, id, state) -> {
            Optional<ExhibitFiles.Attachment> attached = file == null
                    ? Optional.empty()
                    : Optional.of(ExhibitFiles.read(state.matter(), file, output::progress));
            boolean image = attached.filter(ExhibitFiles.Attachment::image).isPresent();
            if (image) {
                state.unlessRoomForImage(key.identity().address()).ifPresent(full -> {
                    throw CliException.users(full.code().name(), full.detail(), full.remedy());
                });
            }
            if (state.matter().confidential()) {
                return new PrivateTrial(session, key, id, state).bring(text, attached);
            }
            Optional<BlobId> blob =
                    attached.map(each -> session.await(session.client().putBlob(key, each.content())));
            return Reports.applied(session.submit(key, id, new TrialCommand.Submit(text, blob, image)));
        });
    }

    @Command(
            name = "disclose",
            mixinStandardHelpOptions = true,
            description = {
                "As a party of a private trial, let the jurors read all evidence.",
                "Run it during the commit phase, and again after each appeal, which has new jurors."
            },
            footer = "Example: autonet jury disclose trial:1234abcd --as alice")
    int disclose(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The trial.") String trial) {
        return act(
                output,
                gateway,
                signer,
                trial,
                (session, key, id, state) -> new PrivateTrial(session, key, id, state).disclose());
    }

    @Command(
            name = "read",
            mixinStandardHelpOptions = true,
            description = "As a party or a juror of a private trial, decrypt its evidence into a folder.",
            footer = "Example: autonet jury read trial:1234abcd --as dave --out evidence")
    int read(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--out", required = true, paramLabel = "DIR", description = "Output folder.") Path out,
            @Parameters(paramLabel = "ID", description = "The trial.") String trial) {
        return act(
                output,
                gateway,
                signer,
                trial,
                (session, key, id, state) -> new PrivateTrial(session, key, id, state).read(out));
    }

    @Command(
            name = "vote",
            mixinStandardHelpOptions = true,
            description =
                    "As a juror, commit your vote. Run reveal once all jurors have committed, or you lose your bond.",
            footer = "Example: autonet jury vote trial:1234abcd yes --as bob")
    int vote(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The trial.") String trial,
            @Parameters(
                            index = "1",
                            paramLabel = "RULING",
                            description = "The ruling's text, or none if you cannot decide.")
                    String ruling) {
        return act(output, gateway, signer, trial, (session, key, id, state) -> {
            List<String> rulings =
                    state.matter().rulings().stream().map(Ruling::text).toList();
            int choice = ruling.equals("none") ? 0 : rulings.indexOf(ruling) + 1;
            if (choice == 0 && !ruling.equals("none")) {
                throw CliException.users(
                        "RULING_UNKNOWN", "there is no ruling '" + ruling + "'", "choose none or one of " + rulings);
            }
            return Reports.applied(session.submit(key, id, JuryDuty.commit(key, id, state, choice)))
                    .with(
                            "next",
                            Program.called() + " jury reveal " + id.brief() + " --as " + signer.name()
                                    + " in the reveal phase");
        });
    }

    @Command(
            name = "reveal",
            mixinStandardHelpOptions = true,
            description = "As a juror, reveal your committed vote.",
            footer = "Example: autonet jury reveal trial:1234abcd --as bob")
    int reveal(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The trial.") String trial) {
        return act(output, gateway, signer, trial, (session, key, id, state) -> {
            TrialCommand.Reveal reveal = JuryDuty.reveal(key, id, state)
                    .orElseThrow(() -> CliException.users(
                            "VOTE_MISSING",
                            key.identity().brief() + " has not committed a vote in this round",
                            "vote first, during the commit phase"));
            if (state.stage() == Stage.SEALING) {
                // Even a refused reveal would show the vote to the gateway.
                throw CliException.users("WRONG_PHASE", stage(state), "reveal once all jurors have committed");
            }
            return Reports.applied(session.submit(key, id, reveal)).with("vote", ruling(state, reveal.choice()));
        });
    }

    @Command(
            name = "appeal",
            mixinStandardHelpOptions = true,
            description = {
                "Appeal a ruling of N jurors by paying for a new panel of 2N+1. At most three appeals are allowed.",
                "A dismissed report, and any ruling of a single model, goes to the named jurors."
            },
            footer = "Example: autonet jury appeal trial:1234abcd --as alice")
    int appeal(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The trial.") String trial) {
        return act(output, gateway, signer, trial, (session, key, id, state) -> {
            if (state.stage() != Stage.RULED) {
                throw CliException.users(
                        "WRONG_PHASE", stage(state), "appeal after a ruling and before it becomes final");
            }
            return Appeals.file(session, key, state);
        });
    }
}
