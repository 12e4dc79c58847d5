package computer.autonet.cli.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.audit.CommitteeCommands;
import computer.autonet.cli.governance.ModelReviewReport;
import computer.autonet.cli.governance.ProjectTrials;
import computer.autonet.client.Risk;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.support.Plural;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.MandateOptions;
import computer.autonet.terminal.MemberArguments;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.EntryReport;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet project}: creates, funds, inspects and closes training projects. */
@Command(
        name = "project",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Create, fund, show and watch AI projects.")
public final class ProjectCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public ProjectCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "give a command: create, list, fund, show, watch, leave, resume, close or report");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create a project that trains a model in rounds.",
            footer = {
                "Example: autonet project create --as alice --name digits --dataset digits --rounds 5 --fund 500",
                "The project starts when enough participants have staked: one aggregator, and as many proposers,",
                "solvers and coordinators as it draws."
            })
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin MandateOptions mandate,
            @Mixin NewProjectOptions options,
            @Mixin SafeguardOptions safeguards) {
        mandate.check();
        NewProjectOptions.StartingPoint start = options.startingPoint(equipment, output::progress);
        ModelDefinition model = start.plan().model();
        Amount funds = options.funds();
        SigningKey key = signer.key(equipment.keyFiles());
        Hash owner = mandate.owner(signer, equipment.keyFiles());

        List<Identity> named = options.proposers.stream()
                .map(who -> new Identity(signer.owner(equipment.keyFiles(), who)))
                .toList();
        Amount reward = options.reward();
        List<Identity> members =
                MemberArguments.resolve(options.members, who -> new Identity(signer.owner(equipment.keyFiles(), who)));
        Consumer<String> warn = text -> output.progress("warning: " + text);
        try (Session session = gateway.open(equipment.connector())) {
            session.await(session.client().requireCurrentRules());
            Law law = session.await(session.client().law());
            ProjectTerms plain = options.terms(start, named, reward, law, output::progress);
            ProjectTerms terms = plain.with(new Safeguards(
                    safeguards.forcedErrors()
                            && Safeguards.usual(law, plain.privateData()).forcedErrors(),
                    safeguards.aggregation(),
                    safeguards.challenges(session, options.openData, warn),
                    members));
            requireFit(terms, law);
            if (model instanceof ModelSpec) {
                options.requireTruth(equipment.images());
            }
            requireBalance(session, owner, funds);
            ProcessId account = session.account(owner);
            try (var meter =
                    ProgressMeter.start("uploading the model", start.blobs().size(), "blobs")) {
                for (byte[] blob : start.blobs()) {
                    output.progress("storing " + blob.length + " bytes");
                    session.awaitTransfer(session.client().dispersal().keep(key, owner, blob));
                    meter.advance(1);
                }
            }
            try (var meter = ProgressMeter.start(
                    "erasure-coding the model", start.blobs().size(), "blobs")) {
                for (byte[] blob : start.blobs()) {
                    session.client()
                            .dispersal()
                            .spread(key, owner, blob, () -> start.tensorSizes().apply(blob), output::progress)
                            .toCompletableFuture()
                            .join();
                    meter.advance(1);
                }
            }
            var founding = new ProjectCommand.Found(new Identity(owner), terms);
            Receipt receipt = session.submit(key, account, mandate.create(founding, funds));
            ProcessId project = founded(session, receipt);
            output.progress("founded " + project);
            SafeguardOptions.stakeWarning(terms, law).ifPresent(warn);
            options.heldOutWarning(terms, law, equipment.images()).ifPresent(warn);
            BigInteger paid = funds.units().divide(terms.reward().units().max(BigInteger.ONE));
            if (paid.compareTo(BigInteger.valueOf(terms.rounds())) < 0) {
                output.progress("the escrow pays for " + paid + " of " + terms.rounds()
                        + " rounds; send it more with project fund");
            }
            output.print(new Report()
                    .with("project", project)
                    .with("name", terms.name())
                    .with("model", model)
                    .with("rounds", terms.rounds())
                    .with("reward", terms.reward())
                    .with("funded", funds)
                    .with("truth", ProjectReport.truth(terms))
                    .with("initial model", terms.initialModel()));
        }
        return 0;
    }

    private static void requireFit(ProjectTerms terms, Law law) {
        terms.unfit(law).ifPresent(unfit -> {
            throw CliException.users(
                    unfit.code().name(), RefusalWording.plain(unfit.detail()), RefusalWording.plain(unfit.remedy()));
        });
    }

    /** Before the initial parameters are stored for nothing. */
    private static void requireBalance(Session session, Hash owner, Amount funds) {
        Amount balance = session.await(
                        session.client().live().accept(Risk.RECEIPT).account(owner))
                .state()
                .balance();
        if (!balance.covers(funds)) {
            throw CliException.users(
                    "INSUFFICIENT_FUNDS",
                    "balance " + balance.brief() + " ATN, --fund " + funds,
                    "fund it with less, or receive " + funds.minus(balance).briefUp()
                            + " ATN first; no project was created");
        }
    }

    /** The entry of the receipt says which project it founded. */
    private static ProcessId founded(Session session, Receipt receipt) {
        SealedEntry entry = session.entries(receipt.process(), receipt.slot()).get(0);
        return entry.draft().events().stream()
                .filter(AccountEvent.Created.class::isInstance)
                .map(event -> ((AccountEvent.Created) event).process())
                .findFirst()
                .orElseThrow(() -> CliException.ours(
                        "NODE_WRONG",
                        "entry " + receipt.slot() + " of " + receipt.process() + " does not create a project",
                        "ask another node with --gateway"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description =
                    "List the network's projects with their stages, the newest first, and the open bounties with their columns.",
            footer = "Example: autonet project list --limit 20")
    int list(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "100",
                            description =
                                    "Maximum number of projects; each takes one query (default: ${DEFAULT-VALUE}).")
                    int limit,
            @Option(
                            names = "--page",
                            paramLabel = "N",
                            defaultValue = "1",
                            description = "The page of --limit projects to show (default: ${DEFAULT-VALUE}).")
                    int page) {
        if (page < 1) {
            throw CliException.users("LIMIT_INVALID", "--page is " + page, "give 1 or more");
        }
        if (limit < 1) {
            throw CliException.users("LIMIT_INVALID", "--limit is " + limit, "give 1 or more");
        }
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            int from = (int) Math.min(Integer.MAX_VALUE, (page - 1L) * limit);
            ProjectPage found = ProjectPage.read(session, from, limit);
            Law law = session.await(session.client().law());
            var listed = ProjectListing.read(session, found.projects());
            List<Report> rows = listed.rows(law);
            int older = found.total() - from - rows.size();
            if (older > 0) {
                output.progress(
                        Plural.count(older, "older project") + " not shown; continue with --page " + (page + 1));
            }
            if (found.partial()) {
                output.progress("the node has not read every project yet, so some may be missing");
            }
            Report listing = new Report().with("projects", rows).with("total", found.total());
            if (output.json() || !listed.reports().isEmpty()) {
                listing.with(
                        "open reports",
                        listed.reports().stream()
                                .map(notice -> withNotice(new Report().with("project", notice.project()), notice))
                                .toList());
            }
            List<Report> bounties = page > 1
                    ? List.of()
                    : BountyListing.open(session, limit).stream()
                            .map(BountyListing::offer)
                            .toList();
            if (output.json()) {
                output.print(listing.with("bounties", bounties));
            } else {
                output.print(listing);
                bounties.forEach(
                        bounty -> output.raw("\nopen bounty\n" + bounty.text().indent(2)));
            }
        }
        return 0;
    }

    @Command(
            name = "fund",
            mixinStandardHelpOptions = true,
            description = "Send ATN to a project's escrow, from which its rounds pay.",
            footer = "Example: autonet project fund --as alice HEX 500")
    int fund(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The project.") String project,
            @Parameters(paramLabel = "AMOUNT", description = "In ATN.") String amount) {
        Amount sum = Parse.amount(amount);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            if (session.await(session.client().live().accept(Risk.RECEIPT).project(id))
                                    .state()
                            instanceof ProjectState.Founded founded
                    && (founded.stage() instanceof Stage.Complete || founded.isClosing())) {
                throw CliException.users(
                        "PROJECT_COMPLETE",
                        "the project has ended, or starts no further round",
                        "fund a project with rounds left; project close refunds the remaining escrow");
            }
            Receipt receipt = session.submit(key, new AccountCommand.Transfer(id.hash(), sum));
            output.print(Reports.applied(receipt).with("project", id).with("funded", sum));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a project's stage, members and rounds.",
            footer = "Example: autonet project show HEX")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The project.") String project) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.process(Kind.PROJECT, project);
            ProjectState.Founded state = session.project(id);
            Amount escrow =
                    session.await(session.client().account(id.hash())).state().balance();
            Law law = session.await(session.client().law());
            Report report = ProjectReport.of(id, state, escrow, law);
            if (state.stage().seeded().isPresent()) {
                CommitteeState committee =
                        session.await(session.client().committee()).state();
                report.with("committee", CommitteeCommands.doing(committee, law));
            }
            if (state.reportable()) {
                report.with(
                        "open reports",
                        ReportNotice.open(session, id, state).stream()
                                .map(notice -> withNotice(new Report(), notice))
                                .toList());
            }
            ProjectTrials.add(report, session, id, state);
            output.print(ModelReviewReport.add(report, session, id, round -> true));
        }
        return 0;
    }

    @Command(
            name = "watch",
            mixinStandardHelpOptions = true,
            description = "Print each entry of a project's log; ends when the project is complete.",
            footer = "Example: autonet project watch HEX --from 0")
    int watch(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--from", paramLabel = "SLOT", defaultValue = "0", description = "The first slot.")
                    long from,
            @Option(names = "--no-follow", description = "Print the existing entries and exit.") boolean once,
            @Parameters(paramLabel = "ID", description = "The project.") String project) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.process(Kind.PROJECT, project);
            ProjectState.Founded state = session.project(id);
            ReportNotice.warnings(session, id).forEach(text -> output.progress("warning: " + text));
            // Of one that is complete nothing is waited for: its last round may be before the first slot asked for.
            if (once || state.stage() instanceof Stage.Complete) {
                session.entries(id, from).forEach(entry -> EntryReport.print(output, entry));
            } else {
                output.progress("watching " + ProjectName.display(state.terms().name()) + ", Ctrl-C ends");
                EntryReport.follow(output, session, id, from);
            }
        }
        return 0;
    }

    @Command(
            name = "leave",
            mixinStandardHelpOptions = true,
            description = "Leave a role; the stake is released when the round is over.",
            footer = "Example: autonet project leave --as alice --role solver HEX")
    int leave(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            required = true,
                            description = "proposer, solver, coordinator or aggregator.")
                    Role role,
            @Parameters(paramLabel = "ID", description = "The project.") String project) {
        return act(output, gateway, signer, project, new ProjectCommand.Leave(role));
    }

    @Command(
            name = "resume",
            mixinStandardHelpOptions = true,
            description = {
                "Resume a paused project; only the owner can.",
                "A circle does this with proposal create --resume-project."
            },
            footer = "Example: autonet project resume --as alice HEX")
    int resume(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The project.") String project) {
        return act(output, gateway, signer, project, new ProjectCommand.Resume());
    }

    @Command(
            name = "close",
            mixinStandardHelpOptions = true,
            description = {
                "Cancel a project for good; the rest of its escrow returns to the owner.",
                "The round under way is finished and paid, and published models stay.",
                "A circle does this with proposal create --close-project."
            },
            footer = "Example: autonet project close --as alice HEX")
    int close(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The project.") String project) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProjectClosing.Closed closed = ProjectClosing.close(session, key, project);
            if (output.json()) {
                output.raw(closed.json() + System.lineSeparator());
            } else {
                output.print(Reports.applied(closed.receipt())
                        .with("ended", closed.ended())
                        .with("effect", closed.effect())
                        .with("result round", closed.resultRound())
                        .with("banned by", closed.bannedBy())
                        .with(
                                "open reports",
                                closed.openReports().stream()
                                        .map(notice -> withNotice(new Report(), notice))
                                        .toList()));
            }
        }
        output.progress(
                "train --resume saves the best model, if there is one; repeating the original train command can pay for a new project");
        return 0;
    }

    @Command(
            name = "report",
            mixinStandardHelpOptions = true,
            description = {
                "Ask the constitution's court to ban a project that breaks a principle.",
                "You pay the panels' fees, and lose report-bond (see law show) if the report is dismissed."
            },
            footer = "Example: autonet project report project:1234abcd \"It tracks dissidents (P3).\" --as bob")
    int report(@Mixin ProjectReportOptions options) {
        return options.file(equipment);
    }

    private int act(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            String project,
            ProjectCommand command) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            output.print(Reports.applied(session.submit(key, id, command)));
        }
        return 0;
    }

    private static Report withNotice(Report row, ReportNotice notice) {
        return row.with("trial", notice.trial())
                .with("answered", notice.answered())
                .with("answer by", notice.answerBy().map(Instant::toString))
                .with(
                        "the owner answers with",
                        Report.reworded(
                                ReportNotice.ANSWER_COMMAND,
                                notice.answerCommand().orElse("nothing; the time is over")));
    }
}
