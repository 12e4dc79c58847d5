package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.RefusalWording;
import computer.autonet.port.file.PathNames;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemRules;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.protocol.problem.ProblemState.Posed;
import computer.autonet.protocol.problem.Team;
import computer.autonet.protocol.problem.Work;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet problem}: problems that are split into pieces and solved by teams. */
@Command(
        name = "problem",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Split a problem into pieces that teams solve and cross-check.")
public final class ProblemCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public ProblemCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: create, list, show, enter, answer or leave");
    }

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = {
                "Create a problem and lock the payment for its pieces.",
                "The file is JSON; docs/spec/problem.md has its fields and an example."
            },
            footer = "Example: autonet problem create sums.json --as alice")
    int create(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "FILE", description = "The problem.") Path file) {
        Plan plan = PlanFile.read(file);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            Receipt receipt = session.submit(
                    key,
                    new AccountCommand.Create(new ProblemCommand.Pose(key.identity(), plan), plan.cost(), Asset.ATN));
            ProcessId problem = receipt.created().get(0);
            output.print(new Report()
                    .with("problem", problem)
                    .with("title", plan.title())
                    .with("pieces", plan.pieces().size())
                    .with("locked", plan.cost())
                    .with("next", Program.called() + " problem show " + problem.brief()));
        }
        return 0;
    }

    static Posed posed(Session session, ProcessId problem) {
        return session.created(problem, Posed.class)
                .orElseThrow(
                        () -> CliException.users("NO_SUCH_PROCESS", "nobody posed " + problem, "see problem list"));
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List all problems.",
            footer = "Example: autonet problem list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector())) {
            List<Report> lines = new ArrayList<>();
            for (ProcessId id : session.await(session.client().processes(ProblemRules.KIND))) {
                Posed state = posed(session, id);
                lines.add(new Report()
                        .with("problem", id.brief())
                        .with("title", state.plan().title())
                        .with("stage", stage(state))
                        .with(
                                "solved",
                                state.answers().size() + " of "
                                        + state.plan().pieces().size())
                        .with("teams", state.teams().size())
                        .withCost("stake", state.plan().terms().stake()));
            }
            output.print(new Report().with("problems", lines));
        }
        return 0;
    }

    private static String stage(Posed state) {
        return state.stage() == ProblemState.Stage.OPEN
                ? "open until " + Instant.ofEpochMilli(state.latestMillis())
                : state.stage().name().toLowerCase(Locale.ROOT);
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a problem: its pieces with their answers, its teams with their scores, and its result.",
            footer = "Example: autonet problem show problem:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The problem.") String problem) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProblemRules.KIND, problem);
            Posed state = posed(session, id);
            List<Report> teams = new ArrayList<>();
            state.teams()
                    .forEach((agent, team) -> teams.add(new Report()
                            .with("agent", agent)
                            .with("account", team.owner())
                            .with("score", team.score(""))
                            .with(
                                    "skills",
                                    team.skills().keySet().stream()
                                            .map(skill -> skill + "=" + team.score(skill))
                                            .collect(Collectors.joining(" ")))
                            .with("right", team.right())
                            .with("wrong", team.wrong())
                            .with("piece", team.piece() == 0 ? "" : Long.toString(team.piece()))));
            output.print(new Report()
                    .with("problem", id)
                    .with("title", state.plan().title())
                    .with("text", state.plan().text())
                    .with("owner", state.owner())
                    .with("stage", stage(state))
                    .with("result", state.result().map(ProblemCommands::written).orElse("none yet"))
                    .with("reducer", PlanFile.named(state.plan().reducer()))
                    .with(
                            "to outdo",
                            state.plan()
                                    .goal()
                                    .map(goal ->
                                            written(goal.known()) + ", which is worth " + goal.worth(goal.known())))
                    .withCost("stake", state.plan().terms().stake())
                    .with("pieces", pieces(state))
                    .with("teams", teams));
        }
        return 0;
    }

    private static List<Report> pieces(Posed state) {
        List<Report> pieces = new ArrayList<>();
        for (int i = 0; i < state.plan().pieces().size(); i++) {
            Piece piece = state.plan().pieces().get(i);
            long number = i + 1L;
            pieces.add(new Report()
                    .with("number", number)
                    .with("title", piece.title())
                    .with("text", piece.text())
                    .with("needs", piece.needs().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                    .with("skill", piece.skill())
                    .with("reward", piece.reward())
                    .with("stage", stage(state, number)));
        }
        return pieces;
    }

    private static String stage(Posed state, long piece) {
        @Nullable Numbers answer = state.answers().get(piece);
        if (answer != null) {
            return written(answer);
        }
        @Nullable Work work = state.works().get(piece);
        return work == null
                ? "waits"
                : Plural.count(work.seats().size(), "team")
                        + (work.opening() ? " open their answers until " : " work until ")
                        + Instant.ofEpochMilli(work.dueMillis());
    }

    static String written(Numbers numbers) {
        return numbers.values().stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    @Command(
            name = "enter",
            mixinStandardHelpOptions = true,
            description = {
                "Enter a problem as a team. You lose stake for missing or wrong answers.",
                "An organisation enters by a proposal: proposal create --enter."
            },
            footer = {
                "Example: autonet problem enter problem:1234abcd 20 --as bob",
                "         autonet problem enter problem:1234abcd 20 --skill vision=15 --as bob"
            })
    int enter(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--agent",
                            paramLabel = "OWNER",
                            description = "The key that submits your answers; default: your own.")
                    @Nullable
                    String agent,
            @Option(
                            names = "--skill",
                            paramLabel = "SKILL=AMOUNT",
                            description = "Part of your stake to allocate to a required skill; repeatable.")
                    @Nullable
                    Map<String, String> skills,
            @Parameters(index = "0", paramLabel = "ID", description = "The problem.") String problem,
            @Parameters(index = "1", paramLabel = "AMOUNT", description = "Your stake in ATN.") String stake) {
        SigningKey key = signer.key(equipment.keyFiles());
        Identity acts = agent == null ? key.identity() : new Identity(signer.owner(equipment.keyFiles(), agent));
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProblemRules.KIND, problem);
            Posed state = posed(session, id);
            requireWelcome(state, key.identity(), acts, Parse.amount(stake));
            state.plan().unfit(skills(skills), Parse.amount(stake)).ifPresent(unfit -> {
                throw CliException.users(
                        unfit.code().name(),
                        RefusalWording.plain(unfit.detail()),
                        RefusalWording.plain(unfit.remedy()));
            });
            output.print(Reports.applied(session.submit(
                            key,
                            ProblemCommand.Enter.lock(
                                    id, acts, Parse.amount(stake), skills(skills), session.nowMillis())))
                    .with("next", Program.called() + " problem show " + id.brief() + " says which piece is yours"));
        }
        return 0;
    }

    static SortedMap<String, Amount> skills(@Nullable Map<String, String> named) {
        var skills = new TreeMap<String, Amount>();
        if (named != null) {
            named.forEach((skill, amount) -> skills.put(skill, Parse.amount(amount)));
        }
        return skills;
    }

    /** The account would lock the stake, and have it back from a problem that does not want it. */
    private static void requireWelcome(Posed state, Identity who, Identity agent, Amount stake) {
        Amount least = state.plan().terms().stake();
        if (!stake.covers(least)) {
            throw CliException.users("STAKE_TOO_LOW", stake + " ATN for this problem", "lock at least " + least);
        }
        if (state.stage() != ProblemState.Stage.OPEN) {
            throw CliException.users("WRONG_PHASE", "the problem is " + stage(state), "enter another one");
        }
        if (state.owner().equals(who)) {
            throw CliException.users("NOT_AUTHORISED", "the problem is your own", "let others solve it");
        }
        if (state.teams().containsKey(agent)) {
            throw CliException.users(
                    "ALREADY_JOINED", agent.brief() + " acts for a team here", "name another key with --agent");
        }
    }

    @Command(
            name = "leave",
            mixinStandardHelpOptions = true,
            description = "Leave a problem. Your stake is returned when your current piece is done.",
            footer = "Example: autonet problem leave problem:1234abcd --as bob")
    int leave(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "ID", description = "The problem.") String problem) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(
                    session.submit(key, session.process(ProblemRules.KIND, problem), new ProblemCommand.Leave())));
        }
        return 0;
    }

    @Command(
            name = "answer",
            mixinStandardHelpOptions = true,
            description = {
                "Answer your piece. The first call commits to the answer, so that it cannot be copied.",
                "Once all teams have committed, submit the same answer again to reveal it.",
                "The answer can also come from a hosted program or a project's trained model."
            },
            footer = {
                "Example: autonet problem answer problem:1234abcd 3,-5,8 --as bob",
                "         autonet problem answer problem:1234abcd numbers.txt --as bob",
                "         autonet problem answer problem:1234abcd --program ID --as bob",
                "         autonet problem answer problem:1234abcd --model project:5678abcd --input rows.csv --as bob"
            })
    int answer(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin SolverOptions solver,
            @Parameters(index = "0", paramLabel = "ID", description = "The problem.") String problem,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "NUMBERS",
                            description = "Comma-separated integers, or a file that contains them.")
                    @Nullable
                    String numbers) {
        if ((numbers == null) == solver.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "give the numbers, or --program, or --model with --input: one of the three");
        }
        new GivenFlags(spec).onlyWith("--model", "--input", "--round");
        Optional<Numbers> own = Optional.ofNullable(numbers).map(ProblemCommands::numbersOrFile);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(ProblemRules.KIND, problem);
            Posed state = posed(session, id);
            @Nullable Team team = state.teams().get(key.identity());
            @Nullable Work work = team == null ? null : state.works().get(team.piece());
            if (team == null || work == null) {
                throw CliException.users(
                        "NO_PIECE",
                        key.identity().brief() + " has no piece of this problem now",
                        team == null ? "enter first" : "wait until you are assigned one");
            }
            Piece piece = state.plan().pieces().get((int) team.piece() - 1);
            Numbers answer = own.orElseGet(() -> solver.solve(session, equipment, state, team.piece()));
            if (answer.values().size() != piece.size()) {
                throw CliException.users(
                        "NUMBERS_INVALID",
                        "the answer has " + Plural.count(answer.values().size(), "number") + ", and piece "
                                + team.piece() + " wants " + piece.size(),
                        "correct the answer, or it cannot be revealed");
            }
            int failures = state.failures().getOrDefault(team.piece(), 0);
            Hash salt = Hash.of(key.salt(id, failures, "piece " + team.piece()).toArray());
            Report report = Reports.applied(session.submit(
                            key,
                            id,
                            work.opening()
                                    ? new ProblemCommand.Reveal(answer, salt)
                                    : new ProblemCommand.Seal(
                                            Work.seal(id, team.piece(), key.identity(), answer, salt))))
                    .with("piece", team.piece())
                    .with("answer", work.opening() ? "opened" : "sealed");
            if (!solver.isEmpty()) {
                report.with("numbers", written(answer));
            }
            output.print(
                    work.opening()
                            ? report
                            : report.with(
                                    "next",
                                    "the same command when all teams have committed their answers"
                                            + (solver.isEmpty() ? "" : ", with these numbers")));
        }
        return 0;
    }

    private static Numbers numbersOrFile(String argument) {
        Optional<Path> file = PathNames.existing(argument).filter(Files::isRegularFile);
        try {
            return numbers(file.isPresent() ? TextFile.read(file.get(), PlanFile.MAX_BYTES, "an answer") : argument);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Never opens a file: the text may be the output of a stranger's program (CLI-07). */
    static Numbers numbers(String text) {
        List<Long> values = new ArrayList<>();
        for (String word : text.strip().split("[\\s,]+", -1)) {
            try {
                values.add(Long.valueOf(word));
            } catch (NumberFormatException e) {
                throw CliException.users(
                        "NUMBERS_INVALID",
                        String.format("'%.80s' is not a whole number", word),
                        "write numbers as in 3,-5,8, or name an existing file that has them");
            }
        }
        return new Numbers(values);
    }
}
