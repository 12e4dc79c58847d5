package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.program.MessageOptions;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.RollBook;
import computer.autonet.codec.BoundCommand;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.charter.RollRows;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.PayeeOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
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

/** {@code autonet proposal}: creates, discusses and votes on an organisation's proposals. */
@Command(
        name = "proposal",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Create, discuss and vote on an organisation's proposals.")
public final class ProposalCommands implements Runnable {
    public static final String VOTE_SYNTAX = "^(yes|no|abstain|[0-9](,[0-9])*)$";

    private static final long LOOK_AGAIN_MILLIS = 1_000;

    /** Rows in one message, each of less than a kilobyte. */
    private static final int ROWS = 200;

    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public ProposalCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: create, list, show, discuss, summary, explain, ask, hide, vote, refer, veto, cancel or execute");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = {
                "Create a proposal in an organisation that you belong to.",
                "If it is adopted, its actions take effect atomically."
            },
            footer = {
                "Example: autonet proposal create dao:1234abcd --as alice --title \"Pay for the logo\" --pay bob=25",
                "         autonet proposal create dao:1234abcd --as alice --title Colour \\",
                "             --choice red --choice green --choice blue"
            })
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin MeasureOptions measures,
            @Mixin MessageOptions letter,
            @Mixin PayeeOptions payee,
            @Option(names = "--title", required = true, paramLabel = "TEXT", description = "A short title.")
                    String title,
            @Option(names = "--text", defaultValue = "", paramLabel = "TEXT", description = "Rationale and background.")
                    String text,
            @Option(
                            names = "--topic",
                            defaultValue = "",
                            paramLabel = "TOPIC",
                            description = "A topic of the charter; it determines which delegations apply.")
                    String topic,
            @Option(names = "--choice", paramLabel = "TEXT", description = "An option in a poll; repeatable.") @Nullable
                    List<String> choices,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        SigningKey key = signer.key(equipment.keyFiles());
        MeasureOptions.requireEffective(new GivenFlags(spec));
        try (Session session = gateway.open(equipment.connector())) {
            List<Measure> wanted = measures.measures(session, who -> signer.owner(equipment, gateway, who), letter);
            measures.ratified(session, title, text).ifPresent(wanted::add);
            measures.answered(session, text).ifPresent(wanted::add);
            wanted.addAll(measures.asked(session, who -> signer.owner(equipment, gateway, who)));
            if (choices != null && !wanted.isEmpty()) {
                throw new ParameterException(
                        spec.commandLine(), "--choice creates a poll, which has no actions: omit the action options");
            }
            for (Measure measure : wanted) {
                if (measure instanceof Measure.Pay pay) {
                    var own = signer.open(equipment.keyFiles());
                    pay.payments().forEach(payment -> payee.requireKnown(session, own, payment.owner()));
                }
            }
            List<Alternative> alternatives = choices == null
                    ? List.of(new Alternative("", wanted))
                    : choices.stream()
                            .map(choice -> new Alternative(choice, List.of()))
                            .toList();
            ProcessId id = session.process(DaoRules.KIND, dao);
            Receipt receipt = session.submit(key, id, new DaoCommand.Propose(title, text, topic, alternatives));
            String proposal = receipt.created().get(0).brief();
            output.print(new Report()
                    .with("proposal", receipt.created().get(0))
                    .with("title", title)
                    .with("organisation", id)
                    .with(
                            "next",
                            hasJudges(session, id)
                                    ? Program.called() + " proposal refer " + proposal + " --as " + signer.name()
                                            + " sends it to the judges; otherwise it lapses"
                                    : Program.called() + " proposal show " + proposal));
        }
        return 0;
    }

    /** Only chooses a hint, which is not worth the wait for a checkpoint. The proposal exists, so a failed read must not hide its id. */
    private static boolean hasJudges(Session session, ProcessId dao) {
        NetworkClient live = session.client().live().accept(Risk.DISPLAY);
        return session.await(live.process(dao, 0, 1)
                .thenApply(seen ->
                        KindCodec.of(dao.kind()).stateFromProto(seen.state()) instanceof DaoState.Founded founded
                                && founded.charter().judges().isPresent())
                .exceptionally(unreadable -> false));
    }

    /** A proposal's verified content. Unlike {@link #read}, it does not wait for a checkpoint of the latest votes. */
    static Motion motion(Session session, ProcessId proposal) {
        return session.await(session.client()
                        .at(Freshness.FIXED)
                        .proofs()
                        .prove(proposal, ProposalState.Put.class, ProposalState.Put::motion))
                .orElseGet(() -> read(session, proposal).motion());
    }

    public static ProposalState.Put read(Session session, ProcessId proposal) {
        return session.created(proposal, ProposalState.Put.class)
                .orElseThrow(() -> CliException.users(
                        "NO_SUCH_PROCESS",
                        "nobody put " + proposal,
                        "check proposal list; a new proposal takes a moment to appear"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = {
                "List the proposals of an organisation.",
                "With --for, list only open proposals that await that member's vote."
            },
            footer = {
                "Example: autonet proposal list dao:1234abcd",
                "         autonet proposal list dao:1234abcd --for alice"
            })
    int list(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin VoterOptions voter,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        Optional<Identity> who = voter.voter(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(new Report().with("proposals", proposals(session, dao, who)));
        }
        return 0;
    }

    /** All proposals of an organisation, or those that await a voter. */
    public static List<Report> proposals(Session session, String dao, Optional<Identity> voter) {
        DaoState.Founded state = DaoCommands.founded(session, session.process(DaoRules.KIND, dao));
        return voter.map(member -> OpenVote.of(session, state, member).stream()
                        .map(OpenVote::report)
                        .toList())
                .orElseGet(() -> DaoCommands.proposals(state));
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a proposal with its discussion, votes, delegated weights and judges' reasons.",
            footer = "Example: autonet proposal show proposal:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        try (Session session = gateway.open(equipment.connector())) {
            output.print(describe(session, proposal));
        }
        return 0;
    }

    /** A proposal with its discussion and voters. */
    public static Report describe(Session session, String proposal) {
        ProcessId id = session.process(ProposalRules.KIND, proposal);
        ProposalState.Put put = read(session, id);
        return new MemberIds(session)
                .withVoters(ProposalReport.of(id, put, ProposalTrial.find(session, id, put.motion())), id);
    }

    @Command(
            name = "summary",
            mixinStandardHelpOptions = true,
            description = {
                "Summarise a proposal's discussion with your own language model.",
                "Each sentence cites the comments it is based on. Nothing is sent to the network."
            },
            footer = {
                "Example: autonet proposal summary proposal:1234abcd --model HuggingFaceTB/SmolLM3-3B",
                "         autonet proposal summary proposal:1234abcd \\",
                "             --endpoint http://127.0.0.1:8080/v1 --model qwen2.5-1.5b"
            })
    int summary(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin WriterOptions writer,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            output.print(assistant(writer, output).summary(id, read(session, id)));
        }
        return 0;
    }

    @Command(
            name = "explain",
            mixinStandardHelpOptions = true,
            description = {
                "Explain a proposal in plain language with your own language model.",
                "Each sentence cites the facts it is based on. Nothing is sent to the network."
            },
            footer = {
                "Example: autonet proposal explain proposal:1234abcd \\",
                "             --endpoint http://127.0.0.1:8080/v1 --model qwen2.5-1.5b"
            })
    int explain(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin WriterOptions writer,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            output.print(assistant(writer, output).explanation(id, motion(session, id)));
        }
        return 0;
    }

    @Command(
            name = "ask",
            mixinStandardHelpOptions = true,
            description = {
                "Ask your own language model about a proposal, its discussion or the constitution.",
                "Each sentence of the answer cites its sources. Nothing is signed or sent to the network."
            },
            footer = {
                "Example: autonet proposal ask proposal:1234abcd \"Why do members object?\" \\",
                "             --model HuggingFaceTB/SmolLM3-3B"
            })
    int ask(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin WriterOptions writer,
            @Parameters(index = "0", paramLabel = "ID", description = "The proposal.") String proposal,
            @Parameters(index = "1", paramLabel = "QUESTION", description = "Your question, at most 500 characters.")
                    String question) {
        CitedAnswer.requireAskable(question);
        ProcessId id;
        ProposalSources sources;
        try (Session session = gateway.open(equipment.connector())) {
            id = session.process(ProposalRules.KIND, proposal);
            sources = ProposalSources.read(session, id);
        }
        output.print(assistant(writer, output).answer(id, sources, question));
        return 0;
    }

    private AssistantReports assistant(WriterOptions writer, OutputOptions output) {
        return new AssistantReports(() -> writer.open(equipment.writers(), output::progress), writer.model);
    }

    @Command(
            name = "discuss",
            mixinStandardHelpOptions = true,
            description = "Comment on a proposal.",
            footer = "Example: autonet proposal discuss proposal:1234abcd \"Too dear\" --as bob")
    int discuss(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--answer",
                            defaultValue = "0",
                            paramLabel = "NUMBER",
                            description = "Number of the comment to reply to.")
                    long answers,
            @Option(
                            names = "--side",
                            defaultValue = "NEITHER",
                            paramLabel = "SIDE",
                            description = "for or against, where the charter has a debate before the vote.")
                    Remark.Side side,
            @Parameters(index = "0", paramLabel = "ID", description = "The proposal.") String proposal,
            @Parameters(index = "1", paramLabel = "TEXT", description = "The comment.") String text) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            output.print(Reports.applied(comment(session, key, id, text, answers, side)));
        }
        return 0;
    }

    static Receipt comment(Session session, SigningKey key, ProcessId id, String text, long answers, Remark.Side side) {
        RollEntry entry = entry(book(session, motion(session, id)), key);
        return session.submit(key, id, new ProposalCommand.Post(text, answers, entry, side));
    }

    static RollBook book(Session session, Motion motion) {
        // The motion's root proves the members, which is cheaper than proving the log.
        RollBook book = session.await(RollBook.read(session.client().live().accept(Risk.OMISSION), motion));
        if (!RollRows.roll(book.members(), motion.roll().weight()).equals(motion.roll())) {
            throw session.client().lie("shows other members than the proposal's roll has");
        }
        return book;
    }

    static RollEntry entry(RollBook book, SigningKey key) {
        return book.entry(key.identity())
                .orElseThrow(() -> CliException.users(
                        Code.NOT_A_MEMBER.name(),
                        key.identity().brief() + " was not a member when this was proposed",
                        "join, and vote on later proposals"));
    }

    @Command(
            name = "hide",
            mixinStandardHelpOptions = true,
            description = "As a moderator, hide a comment. Its text stays in the log.",
            footer = "Example: autonet proposal hide proposal:1234abcd 3 --reason rude --as moderator")
    int hide(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why.") String reason,
            @Parameters(index = "0", paramLabel = "ID", description = "The proposal.") String proposal,
            @Parameters(index = "1", paramLabel = "NUMBER", description = "Comment number.") long remark) {
        return act(output, gateway, signer, proposal, new ProposalCommand.Hide(remark, reason));
    }

    private int act(
            OutputOptions output,
            GatewayOptions gateway,
            SignerOptions signer,
            String proposal,
            ProposalCommand command) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(session.submit(key, session.process(ProposalRules.KIND, proposal), command)));
        }
        return 0;
    }

    @Command(
            name = "vote",
            mixinStandardHelpOptions = true,
            description = {
                "Vote, for yourself and for those who have delegated their votes to you.",
                "An agent is not a member and votes only for its delegators.",
                "A later vote replaces an earlier one."
            },
            footer = {
                "Example: autonet proposal vote proposal:1234abcd yes --as alice",
                "         autonet proposal vote proposal:1234abcd 2,1 --as alice"
            })
    int vote(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin DigestOption digest,
            @Parameters(index = "0", paramLabel = "ID", description = "The proposal.") String proposal,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            defaultValue = "yes",
                            paramLabel = "VOTE",
                            description =
                                    "yes, no or abstain; or a ranking of alternatives by number, best first, where 0 "
                                            + "means none of them.")
                    String vote) {
        if (!vote.matches(VOTE_SYNTAX)) {
            throw new ParameterException(
                    spec.commandLine(), "the vote is '" + vote + "': write yes, no, abstain or numbers as in 2,1");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            output.print(cast(session, key, id, vote, digest.expected()));
        }
        return 0;
    }

    /** Votes for the key and its delegators. The vote must match {@link #VOTE_SYNTAX}. */
    public static Report cast(
            Session session, SigningKey key, ProcessId id, String vote, Optional<String> expectedDigest) {
        Motion motion = motion(session, id);
        Hash digest = DigestOption.confirm(session, expectedDigest, VoteDigests.of(motion));
        if (motion.charter().procedure() instanceof Procedure.Signatures) {
            throw CliException.users(
                    "NOT_A_VOTE",
                    "members sign what " + motion.dao().brief() + " does",
                    "see " + Program.called() + " circle");
        }
        RollBook book = book(session, motion);
        RollEntry entry = book.ballot(key.identity()).orElseGet(() -> entry(book, key));
        Receipt receipt =
                session.submit(key, id, new BoundCommand(new ProposalCommand.Vote(ranked(vote), entry), digest));
        int others = represent(session, key, id, book.chains(key.identity()));
        return Reports.applied(receipt).with("vote", vote).with("also for", Plural.count(others, "member"));
    }

    static List<Integer> ranked(String vote) {
        return switch (vote) {
            case "yes" -> List.of(1);
            case "no" -> List.of(0);
            case "abstain" -> List.of();
            default -> Arrays.stream(vote.split(",", -1)).map(Integer::valueOf).toList();
        };
    }

    /** Shows who has delegated to the signer, in as many messages as that takes. */
    private static int represent(Session session, SigningKey key, ProcessId proposal, List<Chain> chains) {
        List<Chain> next = new ArrayList<>();
        int rows = 0;
        for (Chain chain : chains) {
            if (rows + chain.entries().size() > ROWS) {
                submit(session, key, proposal, next);
                next.clear();
                rows = 0;
            }
            next.add(chain);
            rows += chain.entries().size();
        }
        if (!next.isEmpty()) {
            submit(session, key, proposal, next);
        }
        return chains.size();
    }

    private static void submit(Session session, SigningKey key, ProcessId proposal, List<Chain> chains) {
        try {
            session.submit(key, proposal, new ProposalCommand.Represent(chains));
        } catch (RefusedException e) {
            // All of them vote themselves, or the vote that was just cast has ended it.
            if (!e.is(Code.ALREADY_DONE) && !e.is(Code.WRONG_PHASE)) {
                throw e;
            }
        }
    }

    @Command(
            name = "refer",
            mixinStandardHelpOptions = true,
            description = {
                "Refer a proposal to the charter's language-model judges or, as its author, to its jury.",
                "You lock the jurors' fees."
            },
            footer = "Example: autonet proposal refer proposal:1234abcd --as alice")
    int refer(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            ProposalState.Put put = read(session, id);
            Charter charter = put.motion().charter();
            ProcessId court = charter.procedure() instanceof Procedure.Jury jury
                    ? jury.court()
                    : charter.judges()
                            .orElseThrow(() ->
                                    CliException.users("NO_JURY", "members decide about " + id.brief(), "vote on it"));
            if (charter.judges().isPresent()
                    && !(put instanceof ProposalState.Discussing && put.motion().awaitsReview())) {
                throw CliException.users("WRONG_PHASE", ProposalReport.stage(put), "judges read a proposal only once");
            }
            CourtTerms terms = CourtCommands.founded(session, court).terms();
            Amount fees = terms.fee().share(terms.seats(), 1);
            output.print(Reports.applied(session.submit(
                            key,
                            CourtCommand.lock(
                                    court,
                                    CourtCommand.Claim.PURPOSE,
                                    fees,
                                    session.nowMillis(),
                                    new CourtCommand.Refer(id))))
                    .with("locked", fees)
                    .with("next", Program.called() + " court show " + court.brief() + " lists the trial in a moment"));
        }
        return 0;
    }

    @Command(
            name = "veto",
            mixinStandardHelpOptions = true,
            description = "As a veto holder, veto an adopted proposal before it takes effect.",
            footer = "Example: autonet proposal veto proposal:1234abcd --reason \"against the law\" --as carol")
    int veto(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin DigestOption digest,
            @Option(names = "--reason", required = true, paramLabel = "TEXT", description = "Why.") String reason,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            Hash seen = DigestOption.confirm(session, digest.expected(), VoteDigests.of(motion(session, id)));
            output.print(
                    Reports.applied(session.submit(key, id, new BoundCommand(new ProposalCommand.Veto(reason), seen))));
        }
        return 0;
    }

    @Command(
            name = "cancel",
            mixinStandardHelpOptions = true,
            description = "Withdraw your proposal during its discussion phase.",
            footer = "Example: autonet proposal cancel proposal:1234abcd --as alice")
    int cancel(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        return act(output, gateway, signer, proposal, new ProposalCommand.Cancel());
    }

    @Command(
            name = "execute",
            mixinStandardHelpOptions = true,
            description = {
                "Wait until a proposal has taken effect, and show what it did.",
                "Execution is automatic after the delay. The command fails if the proposal was stopped or failed."
            },
            footer = "Example: autonet proposal execute proposal:1234abcd --within 2d")
    int execute(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--within",
                            defaultValue = "1d",
                            paramLabel = "TIME",
                            description = "Maximum time to wait (default: ${DEFAULT-VALUE}).")
                    String within,
            @Parameters(paramLabel = "ID", description = "The proposal.") String proposal) {
        Duration patience = Parse.time("--within", within);
        try (Session session = gateway.open(equipment.connector())) {
            long began = session.client().timer().millis();
            ProcessId id = session.process(ProposalRules.KIND, proposal);
            ProposalState.Put put = read(session, id);
            String told = "";
            while (!(put instanceof ProposalState.Closed)) {
                String stage = ProposalReport.stage(put);
                if (Duration.ofMillis(session.client().timer().millis() - began).compareTo(patience) >= 0) {
                    throw CliException.ours("NOT_YET", stage, "run the command again, or wait longer with --within");
                }
                if (!stage.equals(told)) {
                    output.progress(stage);
                    told = stage;
                }
                session.pause(LOOK_AGAIN_MILLIS);
                put = read(session, id);
            }
            Optional<ProposalTrial> trial = ProposalTrial.isRuledAgainst(put.motion())
                    ? ProposalTrial.find(session, id, put.motion())
                    : Optional.empty();
            output.print(ProposalReport.done(id, (ProposalState.Closed) put, trial));
        }
        return 0;
    }
}
