package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.GetNetworkResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet law}: shows and amends the protocol parameters. */
@Command(
        name = "law",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Show the protocol parameters (the law); propose and vote on changes.")
public final class LawCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public LawCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, propose, judge or upgrade");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show current protocol parameters, scheduled changes, and whether the node supports them.",
            footer = "Example: autonet law show")
    int show(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector())) {
            GetNetworkResponse network =
                    session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()));
            Law now = LawCodec.fromProto(network.getLaw());
            ConstitutionState constitution = constitutionOf(session);
            var report = new Report();
            for (Parameter parameter : Parameter.values()) {
                if (now.has(parameter)) {
                    report.with(parameter.label().replace('-', ' '), parameter.write(now.get(parameter)));
                }
            }
            List<Report> enacted = new ArrayList<>();
            network.getEnactedList()
                    .forEach(next -> enacted.add(new Report()
                            .with("from", Instant.ofEpochMilli(next.getFromMillis()))
                            .with("law", next.getChanged())
                            .with("node", next.getLacking().isEmpty() ? "ready" : next.getLacking())));
            List<Report> texts = new ArrayList<>();
            constitution.amendments().forEach((number, amendment) -> {
                if (amendment.isText()) {
                    texts.add(new Report()
                            .with("amendment", number)
                            .with("title", amendment.title())
                            .with("verdict", told(amendment.verdict())));
                }
            });
            report.with("enacted", enacted)
                    .with("governor", constitution.governor())
                    .with("court", constitution.court())
                    .with("texts", texts)
                    .with("open amendments", openAmendments(constitution));
            addReports(report, new ProjectReports(session.client()), constitution);
            output.print(report);
        }
        return 0;
    }

    private static void addReports(Report report, ProjectReports reports, ConstitutionState constitution) {
        reports.venue()
                .ifPresent(venue -> report.with("report court", venue.court())
                        .with("jurors", CourtCommands.jurorRows(venue.jurors()))
                        .with(
                                "open reports",
                                reports.open().stream()
                                        .map(LawCommands::reportRow)
                                        .toList()));
        report.with(
                "banned",
                constitution.banned().stream()
                        .map(project -> new Report().with("project", project))
                        .toList());
    }

    private static Report reportRow(JuryDuty.Case open) {
        return new Report()
                .with("project", open.trial().matter().report().orElseThrow().project())
                .with("trial", open.id())
                .with("stage", JuryCommands.stage(open.trial()));
    }

    private static List<Report> openAmendments(ConstitutionState constitution) {
        List<Report> rows = new ArrayList<>();
        constitution.amendments().forEach((number, amendment) -> {
            if (amendment.verdict() == ConstitutionState.Verdict.OPEN) {
                rows.add(new Report()
                        .with("amendment", number)
                        .with("title", amendment.title())
                        .with("changes", describe(amendment.changes()))
                        .with("governor", amendment.governor().map(ProcessId::toString))
                        .with("court", amendment.court().map(ProcessId::toString))
                        .with("digest", VoteDigests.of(amendment).toHex())
                        .with("text", amendment.text()));
            }
        });
        return rows;
    }

    static String describe(Map<String, Long> changes) {
        List<String> parts = new ArrayList<>();
        changes.forEach((label, value) -> parts.add(label + "="
                + Parameter.ofLabel(label)
                        .map(parameter -> parameter.write(value))
                        .orElse(Long.toString(value))));
        return String.join(", ", parts);
    }

    static String told(ConstitutionState.Verdict verdict) {
        return switch (verdict) {
            case OPEN -> "guardians decide";
            case WAITING -> "supported, not judged";
            case ADOPTED -> "stands beside the principles";
            case REJECTED, OUTDATED -> "rejected";
        };
    }

    static ConstitutionState constitutionOf(Session session) {
        ProcessId constitution = constitution(session);
        return session.await(session.client().state(constitution, ConstitutionState.class))
                .orElseThrow(() ->
                        CliException.users("NO_SUCH_PROCESS", constitution + " is not there", "try again in a moment"));
    }

    @Command(
            name = "propose",
            mixinStandardHelpOptions = true,
            description = {
                "Propose new parameter values; they take effect some days after the guardians adopt them.",
                "Or propose a text for the constitution, which judges must find consistent with its principles.",
                "Non-guardians pay amendment-fee (see law show)."
            },
            footer = {
                "Example: autonet law propose --as alice --title \"Dearer work\" solver-stake=60",
                "         autonet law propose --as alice --title \"Let members govern\" --governor dao:1234abcd",
                "         autonet law propose --as alice --title \"Let judges look\" --court court:1234abcd",
                "         autonet law propose --as alice --title Clarity --text \"Say what you mean.\""
            })
    int propose(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--title", required = true, paramLabel = "TEXT", description = "A short title.")
                    String title,
            @Option(
                            names = "--reason",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Why the guardians should adopt it.")
                    String reason,
            @Option(
                            names = "--governor",
                            paramLabel = "DAO",
                            description =
                                    "Also allow this organisation to change protocol parameters; none revokes the permission.")
                    @Nullable
                    String governor,
            @Option(
                            names = "--court",
                            paramLabel = "COURT",
                            description = "Court that reviews amendment texts and reported projects; none removes it.")
                    @Nullable
                    String court,
            @Option(
                            names = "--text",
                            paramLabel = "TEXT",
                            description = "Text to add to the constitution; cannot be combined with other changes.")
                    @Nullable
                    String text,
            @Parameters(
                            arity = "0..*",
                            paramLabel = "NAME=VALUE",
                            description = "As printed by law show, such as solver-stake=60.")
                    @Nullable
                    Map<String, String> changes) {
        SortedMap<String, Long> values = new TreeMap<>();
        if (changes != null) {
            changes.forEach((label, value) -> values.put(label, parsed(label, value)));
        }
        if (text != null && !reason.isBlank()) {
            throw new ParameterException(
                    spec.commandLine(), "--reason has no effect with --text: put it into the text");
        }
        boolean change = changes != null || governor != null || court != null;
        if (change == (text != null)) {
            throw new ParameterException(
                    spec.commandLine(),
                    change
                            ? "--text cannot be combined with other changes: use --reason to explain a change"
                            : "there is nothing to propose: give NAME=VALUE or --text");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId constitution = constitution(session);
            var amendment = new ConstitutionCommand.ProposeAmendment(
                    title,
                    text != null ? text : reason.isBlank() ? title : reason,
                    "",
                    values,
                    named(session, DaoRules.KIND, governor),
                    named(session, CourtRules.KIND, court));
            if (!session.await(session.client().genesis()).guardians().contains(key.identity())) {
                Amount fee = session.await(session.client().law()).amount(Parameter.AMENDMENT_FEE);
                output.print(
                        Reports.applied(session.submit(key, amendment.paid(constitution, fee, session.nowMillis())))
                                .with("fee", fee)
                                .with("next", Program.called() + " law show lists it in a moment"));
                return 0;
            }
            Receipt receipt = session.submit(key, constitution, amendment);
            long number = amendmentNumber(session, receipt);
            output.print(Reports.applied(receipt).with("amendment", number).with("digest", VoteDigests.of(amendment)));
        }
        return 0;
    }

    /** The number that a guardian's proposal got. */
    static long amendmentNumber(Session session, Receipt receipt) {
        return session.entries(receipt.process(), receipt.slot()).get(0).draft().events().stream()
                .filter(ConstitutionEvent.AmendmentProposed.class::isInstance)
                .map(event -> ((ConstitutionEvent.AmendmentProposed) event).number())
                .findFirst()
                .orElseThrow();
    }

    @Command(
            name = "upgrade",
            mixinStandardHelpOptions = true,
            description = {
                "As a guardian, propose and vote for each rules version that the network lacks.",
                "The versions share one notice period. The votes are final; a repetition proposes nothing twice."
            },
            footer = "Example: autonet law upgrade --as owner")
    int upgrade(@Mixin OutputOptions output, @Mixin GatewayOptions gateway, @Mixin SignerOptions signer) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(new RulesUpgrade(session, key).run());
        }
        return 0;
    }

    /** The constitution's own name stands for nobody. */
    static Optional<ProcessId> named(Session session, Kind kind, @Nullable String name) {
        return name == null
                ? Optional.empty()
                : Optional.of(name.equals("none") ? constitution(session) : session.process(kind, name));
    }

    /** A parameter's value as people write it. */
    static long parsed(String label, String value) {
        try {
            return Parameter.ofLabel(label)
                    .orElseThrow(() -> Law.unknown(label))
                    .unit()
                    .parseUnambiguous(value);
        } catch (IllegalArgumentException e) {
            throw CliException.users(
                    "PARAMETER_INVALID",
                    String.valueOf(e.getMessage()),
                    "compare with " + Program.called() + " law show");
        }
    }

    @Command(
            name = "judge",
            mixinStandardHelpOptions = true,
            description = "As a guardian, vote on an amendment; the vote is final.",
            footer = "Example: autonet law judge --as guardian --support yes 1")
    int judge(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin DigestOption digest,
            @Option(names = "--support", required = true, paramLabel = "yes|no", description = "For or against it.")
                    String support,
            @Option(names = "--reason", defaultValue = "", paramLabel = "TEXT", description = "Why.") String reason,
            @Parameters(paramLabel = "NUMBER", description = "Amendment number from law propose.") long amendment) {
        if (!support.equals("yes") && !support.equals("no")) {
            throw new ParameterException(spec.commandLine(), "--support " + support + ": write yes or no");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            Hash seen = DigestOption.confirm(session, digest.expected(), VoteDigests.of(amendment(session, amendment)));
            var opinion = new ConstitutionCommand.GiveOpinion(amendment, support.equals("yes"), reason);
            Receipt receipt = session.submit(key, constitution(session), new BoundCommand(opinion, seen));
            output.print(Reports.applied(receipt).with("amendment", amendment));
        }
        return 0;
    }

    /** A state has only the first rows of a long table, so later amendments are read from the log. */
    private static ConstitutionState.Amendment amendment(Session session, long number) {
        return Optional.ofNullable(constitutionOf(session).amendments().get(number))
                .or(() -> Optional.ofNullable(new IdLookup(session)
                        .wholeState(constitution(session), ConstitutionState.class)
                        .amendments()
                        .get(number)))
                .orElseThrow(() -> CliException.users(
                        Code.NO_SUCH_AMENDMENT.name(),
                        "there is no amendment " + number,
                        "see the open ones with law show"));
    }

    static ProcessId constitution(Session session) {
        var network = session.await(session.client().network());
        return network.owned(Kind.CONSTITUTION, network.id());
    }
}
