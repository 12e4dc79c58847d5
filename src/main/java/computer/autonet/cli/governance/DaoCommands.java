package computer.autonet.cli.governance;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Recount;
import computer.autonet.audit.TrialRecount;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.account.AccountCommands;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.Contingent;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.MemberArguments;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.EntryReport;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet dao}: organisations with members and a treasury. */
@Command(
        name = "dao",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Create and join organisations, which own a treasury and decide by votes or signatures.",
            "For their decisions, see proposal."
        })
public final class DaoCommands implements Runnable {
    /** How soon somebody who watches hears of something. */
    private static final long LOOK_AGAIN_MILLIS = 5_000;

    /** Other organisations answer within a second or so: how often, and how long after one another, to look. */
    private static final int ANSWER_LOOKS = 50;

    private static final long ANSWER_MILLIS = 200;

    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public DaoCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, list, show, watch, join, assemble, approve, leave, register, link, strike or recount");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Create an organisation.",
            footer = {
                "Example: autonet dao create --as alice --name helpers --charter stakers --fund 100",
                "         autonet dao create --as alice --name family --charter circle --member alice \\",
                "             --member bob --member carol --set signatures=2"
            })
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--name", required = true, paramLabel = "TEXT", description = "Display name.") String name,
            @Option(
                            names = "--purpose",
                            defaultValue = "",
                            paramLabel = "TEXT",
                            description = "Its purpose, in a few sentences.")
                    String purpose,
            @Option(
                            names = "--charter",
                            required = true,
                            paramLabel = "FILE",
                            description =
                                    "Decision rules: stakers, council, circle, nomic, jury, or a charter file (see "
                                            + "charter show).")
                    String charter,
            @Option(names = "--set", paramLabel = "FIELD=VALUE", description = "Override a charter field; repeatable.")
                    @Nullable
                    Map<String, String> changes,
            @Option(
                            names = "--member",
                            paramLabel = "OWNER",
                            description =
                                    "Initial member: an address, a name in the keystore, or a file of addresses; repeatable.")
                    @Nullable
                    List<String> members,
            @Option(names = "--fund", defaultValue = "0", paramLabel = "AMOUNT", description = "ATN for its treasury.")
                    String fund,
            @Option(
                            names = "--issue",
                            defaultValue = "0",
                            paramLabel = "UNITS",
                            description =
                                    "Issue the organisation's own asset with this total supply, paid to the treasury.")
                    String issue) {
        Amount funds = Parse.amount(fund);
        Amount own = Parse.units(issue);
        SigningKey key = signer.key(equipment.keyFiles());
        CharterFile file = CharterFile.read(charter, changes == null ? Map.of() : changes);
        List<Identity> named = MemberArguments.resolve(
                members == null ? List.of() : members, who -> new Identity(signer.owner(equipment.keyFiles(), who)));
        try (Session session = gateway.open(equipment.connector())) {
            Charter rules = file.charter(who -> new Identity(signer.owner(equipment.keyFiles(), who)), session);
            var founding = new DaoCommand.Found(key.identity(), name, purpose, rules, named, own, Optional.empty());
            Receipt receipt = session.submit(key, new AccountCommand.Create(founding, funds, Asset.ATN));

            output.print(new Report()
                    .with("dao", receipt.created().get(0))
                    .with("name", name)
                    .with("members", named.size())
                    .with("funded", funds)
                    .with("next", next(rules, receipt.created().get(0))));
        }
        return 0;
    }

    private static String next(Charter charter, ProcessId dao) {
        String program = Program.called();
        if (charter.electorate() instanceof Electorate.Members) {
            return program + " dao assemble " + dao.brief() + " --as NAME";
        }
        return charter.electorate() instanceof Electorate.Named
                ? program + " proposal create " + dao.brief() + " --as NAME --title TEXT"
                : charter.electorate().registrars().isEmpty()
                        ? program + " dao join " + dao.brief() + " AMOUNT --as NAME"
                        : program + " dao register " + dao.brief() + " PERSON --as REGISTRAR";
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List all organisations.",
            footer = "Example: autonet dao list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector())) {
            List<Report> lines = new ArrayList<>();
            for (ProcessId id : session.await(session.client().processes(DaoRules.KIND))) {
                DaoState.Founded state = founded(session, id);
                lines.add(new Report()
                        .with("dao", id.brief())
                        .with("name", state.name())
                        .with("members", state.members().size())
                        .with("open", state.authors().size())
                        .with("purpose", state.purpose().lines().findFirst().orElse("")));
            }
            output.print(new Report().with("organisations", lines));
        }
        return 0;
    }

    static DaoState.Founded founded(Session session, ProcessId dao) {
        return session.created(dao, DaoState.Founded.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "nobody founded " + dao, "see dao list"));
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show how an organisation decides, its members, its treasury and its proposals.",
            footer = "Example: autonet dao show dao:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            DaoState.Founded state = founded(session, id);
            Asset asset = asset(state.charter());
            List<Report> members = new ArrayList<>();
            state.members()
                    .forEach((member, voter) -> members.add(new Report()
                            .with("member", member)
                            .with("weight", weight(asset, voter.weight()))
                            .with(
                                    "delegates to",
                                    String.join(
                                            " ",
                                            voter.delegations().entrySet().stream()
                                                    .map(to -> delegate(
                                                            state,
                                                            to.getKey(),
                                                            to.getValue().to()))
                                                    .toList()))));
            AccountState treasury =
                    session.await(session.client().account(id.hash())).state();
            Report report = new Report()
                    .with("dao", id)
                    .with("for programs", ProgramState.text(id.hash()))
                    .with("name", state.name())
                    .with("purpose", state.purpose())
                    .with("founder", state.founder())
                    .with("treasury", treasury.balance())
                    .with(
                            "asset",
                            state.issue()
                                    .map(own ->
                                            own.asset() + ", " + own.amount().units() + " in all"));
            output.print(CharterFile.add(report, state.charter())
                    .with("other assets in the treasury", AccountCommands.assets(treasury))
                    .with("members", members)
                    .with("proposals", proposals(state)));
        }
        return 0;
    }

    private static String delegate(DaoState.Founded state, String topic, Identity to) {
        return (topic.isEmpty() ? "" : topic + ":") + (state.members().containsKey(to) ? "" : "agent ") + to.brief();
    }

    /** What members lock; smallest units where they lock nothing. */
    static Asset asset(Charter charter) {
        return charter.electorate().locks().map(Deposit::asset).orElse(new Asset(Hash.digest("voices")));
    }

    static String weight(Asset asset, Amount weight) {
        return asset.write(weight);
    }

    static List<Report> proposals(DaoState.Founded state) {
        List<Report> proposals = new ArrayList<>();
        state.proposals()
                .forEach((number, tabled) -> proposals.add(new Report()
                        .with("number", number)
                        .with("proposal", tabled.proposal())
                        .with("title", tabled.title())
                        .with("author", tabled.author())
                        .with("stage", stage(state, number, tabled))));
        return proposals;
    }

    private static String stage(DaoState.Founded state, long number, Tabled tabled) {
        if (tabled.stage() != Tabled.Stage.STANDING) {
            return tabled.stage().name().toLowerCase(Locale.ROOT);
        }
        String approved = weight(asset(state.charter()), state.standing().of(number)) + " approve it";
        return state.standing().leading() == number
                ? approved + ", the most; in effect at "
                        + Instant.ofEpochMilli(state.effectiveMillis().orElseThrow())
                : approved;
    }

    @Command(
            name = "watch",
            mixinStandardHelpOptions = true,
            description = {
                "Print each entry of an organisation's log.",
                "With --for, also print a reminder when that member has not voted and the deadline is near."
            },
            footer = "Example: autonet dao watch dao:1234abcd --for alice --before 6h")
    int watch(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin VoterOptions voter,
            @Option(
                            names = "--before",
                            defaultValue = "1d",
                            paramLabel = "TIME",
                            description = "How long before the deadline to remind (default: ${DEFAULT-VALUE}).")
                    String before,
            @Option(names = "--from", paramLabel = "SLOT", defaultValue = "0", description = "The first slot.")
                    long from,
            @Option(names = "--no-follow", description = "Print the existing entries and exit.") boolean once,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao)
            throws InterruptedException {
        long notice = Parse.time("--before", before).toMillis();
        Optional<Identity> who = voter.voter(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            var mentioned = new HashSet<ProcessId>();
            long next = from;
            do {
                for (SealedEntry entry : session.entries(id, next)) {
                    EntryReport.print(output, entry);
                    next = entry.draft().slot() + 1;
                }
                if (who.isPresent()) {
                    long soon = session.nowMillis() + notice;
                    OpenVote.of(session, founded(session, id), who.get()).stream()
                            .filter(vote -> vote.endsMillis() <= soon && mentioned.add(vote.proposal()))
                            .forEach(vote -> output.line(
                                    "not voted yet: " + vote.proposal().brief() + " '" + vote.title() + "', ends "
                                            + Instant.ofEpochMilli(vote.endsMillis()),
                                    vote.report()));
                }
                if (!once) {
                    Thread.sleep(LOOK_AGAIN_MILLIS);
                }
            } while (!once && !output.unread());
        }
        return 0;
    }

    @Command(
            name = "assemble",
            mixinStandardHelpOptions = true,
            description = {
                "Refresh and list the voters of an organisation whose electorate is other organisations' members.",
                "Proposals can be created for one hour afterwards."
            },
            footer = "Example: autonet dao assemble dao:1234abcd --as alice")
    int assemble(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            try {
                session.submit(key, id, new DaoCommand.Assemble());
            } catch (RefusedException e) {
                // Asked just now: their members may still have to be listed.
                if (!e.is(Code.ALREADY_DONE)) {
                    throw e;
                }
            }
            enrol(session, key, id);
            output.print(new Report()
                    .with("dao", id)
                    .with("members", founded(session, id).members().size()));
        }
        return 0;
    }

    /** DAO-10: lists the members of those organisations whose members vote, when these have said what their lists come to. */
    private static void enrol(Session session, SigningKey key, ProcessId dao) {
        for (int look = 0; look < ANSWER_LOOKS; look++) {
            DaoState.Founded state = founded(session, dao);
            if (!(state.charter().electorate() instanceof Electorate.Members members)
                    || state.federation().isSince(state.federation().askedMillis(), members)) {
                return;
            }
            for (var asked : state.federation().contingents().entrySet()) {
                if (!asked.getValue().listed()) {
                    List<Identity> named = List.copyOf(
                            founded(session, asked.getKey()).members().keySet());
                    if (Contingent.digest(named).equals(asked.getValue().digest())) {
                        session.submit(key, dao, new DaoCommand.Enrol(asked.getKey(), named));
                    }
                }
            }
            session.pause(ANSWER_MILLIS);
        }
        throw CliException.ours(
                "NOT_ASSEMBLED",
                "not all organisations have answered, or their members have just changed",
                "give " + Program.called() + " dao assemble " + dao.brief() + " in a minute");
    }

    @Command(
            name = "approve",
            mixinStandardHelpOptions = true,
            description = {
                "Approve proposals under a charter with continuous approval voting.",
                "The list replaces your previous approvals; 0 is the status quo; an empty list withdraws all."
            },
            footer = "Example: autonet dao approve dao:1234abcd 3 5 --as alice")
    int approve(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--digest",
                            paramLabel = "HEX",
                            description =
                                    "Sign only if the proposals have these digests, from proposal show; one for each, in order.")
                    @Nullable
                    List<String> digests,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "NUMBER", description = "Proposal numbers.")
                    @Nullable
                    List<Long> numbers) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            BoundCommand approval = BoundApproval.of(
                    session, id, numbers == null ? List.of() : numbers, digests == null ? List.of() : digests);
            output.print(Reports.applied(session.submit(key, id, approval)));
        }
        return 0;
    }

    @Command(
            name = "join",
            mixinStandardHelpOptions = true,
            description = {
                "Lock a deposit for voting weight. It replaces your previous deposit.",
                "It is returned after you leave and all votes for which you are eligible have closed."
            },
            footer = "Example: autonet dao join dao:1234abcd 250 --as alice")
    int join(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(
                            index = "1",
                            paramLabel = "AMOUNT",
                            description = "Amount in ATN, such as 12.5, or in the smallest units of another asset.")
                    String amount) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            DaoState.Founded state = founded(session, id);
            Deposit deposit = state.charter()
                    .electorate()
                    .locks()
                    .orElseThrow(() -> CliException.users(
                            "NO_LOCKS",
                            "deposits give no voting weight in " + id.brief(),
                            "see dao show for how to join"));
            Amount sum = Parse.amount(deposit.asset(), amount);
            requireWelcome(state, deposit, sum, key.identity());
            Receipt receipt = session.submit(key, DaoCommand.Join.lock(id, deposit, sum, session.nowMillis()));
            output.print(Reports.applied(receipt)
                    .with("dao", id)
                    .with("locked", deposit.asset().describe(sum)));
        }
        return 0;
    }

    /** The account would lock the money, and have it back from an organisation that does not want it. */
    private static void requireWelcome(DaoState.Founded state, Deposit deposit, Amount sum, Identity who) {
        if (!sum.covers(deposit.least())) {
            throw CliException.users(
                    "STAKE_TOO_LOW",
                    deposit.asset().describe(sum) + " for a vote in " + state.name(),
                    "lock at least " + deposit.asset().describe(deposit.least()));
        }
        if (!state.charter().electorate().registrars().isEmpty()
                && !state.members().containsKey(who)) {
            throw CliException.users(
                    "NOT_A_MEMBER",
                    "no registrar has registered " + who.brief() + " as a person",
                    "ask a registrar listed by dao show");
        }
    }

    @Command(
            name = "leave",
            mixinStandardHelpOptions = true,
            description = "Leave an organisation.",
            footer = "Example: autonet dao leave dao:1234abcd --as alice")
    int leave(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        return act(output, gateway, signer, dao, new DaoCommand.Leave());
    }

    private int act(
            OutputOptions output, GatewayOptions gateway, SignerOptions signer, String dao, DaoCommand command) {
        return act(output, gateway, signer, dao, (session, id) -> command);
    }

    private int act(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            String dao,
            BiFunction<Session, ProcessId, DaoCommand> command) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            output.print(Reports.applied(session.submit(key, id, command.apply(session, id))));
        }
        return 0;
    }

    @Command(
            name = "register",
            mixinStandardHelpOptions = true,
            description = "As a registrar, register a person, attesting that this is their only key here.",
            footer = "Example: autonet dao register dao:1234abcd bob --as registrar")
    int register(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(
                            index = "1",
                            paramLabel = "PERSON",
                            description = "An address, an Auto ID or a name in the keystore.")
                    String person) {
        return IdLookup.isId(person)
                ? act(
                        output,
                        gateway,
                        signer,
                        dao,
                        (session, id) -> new MemberIds(session).register(id, person, output))
                : act(
                        output,
                        gateway,
                        signer,
                        dao,
                        new DaoCommand.Register(identity(signer, person), Optional.empty()));
    }

    @Command(
            name = "link",
            mixinStandardHelpOptions = true,
            description = {
                "Link a registered member to its Auto ID, so that revoking the id ends its vote.",
                "Sign as the member or a registrar. Anybody can repeat a link to have the id checked again."
            },
            footer = "Example: autonet dao link dao:1234abcd autoid:5678abcd/ann --as ann")
    int link(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(index = "1", paramLabel = "AUTOID", description = "The member's Auto ID.") String member) {
        return act(output, gateway, signer, dao, (session, id) -> new MemberIds(session).link(id, member, output));
    }

    @Command(
            name = "strike",
            mixinStandardHelpOptions = true,
            description = "As a registrar, remove a registered person.",
            footer = "Example: autonet dao strike dao:1234abcd bob --as registrar")
    int strike(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(
                            index = "1",
                            paramLabel = "PERSON",
                            description = "An address, an Auto ID or a name in the keystore.")
                    String person) {
        return IdLookup.isId(person)
                ? act(output, gateway, signer, dao, (session, id) -> new MemberIds(session).strike(id, person))
                : act(output, gateway, signer, dao, new DaoCommand.Strike(identity(signer, person)));
    }

    private Identity identity(SignerOptions signer, String person) {
        return new Identity(signer.owner(equipment.keyFiles(), person));
    }

    @Command(
            name = "recount",
            mixinStandardHelpOptions = true,
            description = {
                "Recount all votes from the signed messages in an export, and compare the results.",
                "Use verify to check that the messages are authentic."
            },
            footer = "Example: autonet dao recount out")
    int recount(
            @Mixin OutputOptions output,
            @Parameters(paramLabel = "DIR", description = "An export: the output folder of autonet export.")
                    Path folder) {
        List<Recount.Result> results = Recount.of(new ExportFolder(folder));
        List<TrialRecount.Result> trials = TrialRecount.of(new ExportFolder(folder));
        boolean agree = results.stream().allMatch(Recount.Result::agrees)
                && trials.stream().allMatch(TrialRecount.Result::agrees);
        output.print(new Report()
                .with("agree", agree)
                .with("proposals", results.stream().map(DaoCommands::line).toList())
                .with("trials", trials.stream().map(DaoCommands::line).toList()));
        return agree ? 0 : CliException.OURS;
    }

    private static String compared(boolean isRecorded, boolean agrees) {
        return !isRecorded ? "not yet" : agrees ? "the same" : "OTHERWISE";
    }

    private static Report line(TrialRecount.Result result) {
        return new Report()
                .with("trial", result.trial())
                .with("question", result.matter().question())
                .with(
                        "ruling",
                        result.counted() == 0
                                ? "none"
                                : result.matter()
                                        .rulings()
                                        .get(result.counted() - 1)
                                        .text())
                .with("recorded", compared(result.recorded().isPresent(), result.agrees()));
    }

    private static Report line(Recount.Result result) {
        Asset asset = asset(result.motion().charter());
        Count count = result.counted().count();
        return new Report()
                .with("dao", result.motion().dao())
                .with("number", result.motion().number())
                .with("title", result.motion().title())
                .with("leads", count.winner())
                .with("for", weight(asset, count.support()))
                .with("against", weight(asset, count.against()))
                .with("abstained", weight(asset, count.abstained()))
                .with("adopted", result.counted().adopted())
                .with("recorded", compared(result.recorded().isPresent(), result.agrees()));
    }
}
