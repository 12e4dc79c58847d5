package computer.autonet.lies;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.cli.mcp.DirectTools;
import computer.autonet.client.Risk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Steps that build on each other in one network. Each is run honestly, and then from the same start with each lie. */
final class Story {
    /** Lies about a round's progress. They exclude the terms that WORK-34 has a worker prove. */
    private static final String PROGRESS =
            "(state|log|denial) of (project(?!.(founded|Founded|Begun).(terms|owner))|task(?! Opened.terms.(project|base|samples|safeguards|recipe.(model|manifest|steps|batch|learning)))|aggregator|committee|solver|coordinator)";

    interface Action {
        void run(Run run) throws Exception;
    }

    /** An effect that a listed risk permits under some lies. Both are regular expressions that match from the start. */
    record Excuse(Risk risk, String lies, String effects) {
        boolean covers(Lie lie, String effect) {
            return !effect.equals(Effect.LEAKS)
                    && Pattern.compile(lies).matcher(lie.name()).lookingAt()
                    && Pattern.compile(effects).matcher(effect).lookingAt();
        }
    }

    static final class Step {
        /** A command line, or the tools and engines that it runs, separated by commas. Empty for a preparation. */
        final String subject;

        final Action action;
        final List<Excuse> excuses = new ArrayList<>();
        boolean threaded;
        boolean aside;
        boolean everyDepth;

        private Step(String subject, Action action) {
            this.subject = subject;
            this.action = action;
        }
    }

    final String name;
    final List<Step> steps = new ArrayList<>();

    Story(String name) {
        this.name = name;
    }

    Story step(String subject, Action action) {
        steps.add(new Step(subject, action));
        return this;
    }

    /** One step for each line; see {@link Run#expand}. Alice signs unless it says otherwise. */
    Story commands(String... lines) {
        Stream.of(lines).forEach(line -> step(line, run -> run.command(line)));
        return this;
    }

    /** A command that writes the file {@code ~/out}, whose content counts as an effect. */
    Story download(String line) {
        return step(line, run -> {
                    run.command(line);
                    run.result("file", Bytes.of(Files.readAllBytes(run.folder.resolve("out"))));
                })
                .aside();
    }

    /** A call of the agent {@code bot}; the arguments are JSON with single quotes. */
    Story tool(String tool, String arguments) {
        return step(tool, run -> callTool(run, tool, arguments));
    }

    static JsonNode callTool(Run run, String tool, String arguments) throws IOException, InterruptedException {
        return DirectTools.call(
                run.context,
                Files.createDirectories(run.folder.resolve("agent")),
                List.of("--profile", Run.PROFILE, "--as", "bot", "--send-data"),
                tool,
                run.expand(arguments));
    }

    /** A preparation, which gets no lies. */
    Story given(Action action) {
        return step("", action);
    }

    Story given(String... lines) {
        return given(run -> Stream.of(lines).forEach(run::command));
    }

    Story file(String file, String content) {
        return given(run -> {
            Path path = run.folder.resolve(file);
            Files.createDirectories(path.getParent());
            Files.writeString(path, content);
        });
    }

    /** Lets deadlines pass, and the draw that follows them. */
    Story after(Duration time) {
        return given(run -> {
            run.world.elapse(time.toMillis());
            IntStream.range(0, 30).forEach(tick -> run.world.elapse(SimulatedWorld.TICK_MILLIS));
        });
    }

    /** The last step has its own threads, or blocks outside its timer. Such a story stays out of the gate. */
    Story threaded() {
        last().threaded = true;
        return this;
    }

    /** The story continues as if the last step had not happened. */
    Story aside() {
        last().aside = true;
        return this;
    }

    /** Adds an {@link Excuse} to the last step. */
    Story risking(Risk risk, String lies, String effects) {
        last().excuses.add(new Excuse(risk, lies, effects));
        return this;
    }

    /** The last step locks or draws the same amount again if its account or its receipt is false. */
    Story mayLockAgain() {
        return risking(
                Risk.RECEIPT,
                "(state|log|denial) of account|refusal|receipt|replay",
                "account Lock.*: repeated|account Withdraw: new");
    }

    /** The last step is an agent, which draws from its allowance what its balance seems to lack. */
    Story drawsByBalance() {
        return risking(Risk.RECEIPT, "(state|denial) of account", "autoid Pay: .amount");
    }

    /** The last step is a worker. It attends and proposes for the round that it is shown, but only with the project's recipe. */
    Story followsProject() {
        return mayLockAgain()
                // WORK-01: repeating these is free.
                .risking(Risk.RECEIPT, "refusal", "(solver Declare|coordinator Enlist): repeated")
                // A proposer that cannot upload misses the attempt, and encrypts its rows for the next.
                .risking(Risk.OMISSION, "\\w+ for putBlob", "project Attend: (new|repeated)|account KeepBlob: .blob")
                .risking(
                        Risk.ROUND_PHASE,
                        PROGRESS,
                        "project (Attend|Leave): (?!Network|Expires|target)|project Propose: (?!Network|Expires|target|.recipe)|account KeepBlob: (.blob|.size)");
    }

    /** Outside a bounty it also trains, reveals and votes on the task that it is shown. It never shares data unasked. */
    Story followsRound() {
        return followsProject()
                .risking(
                        Risk.ROUND_PHASE,
                        PROGRESS,
                        "early reveal|(task (Commit|Reveal\\w+|ShareData(?!: new)|SealVote|OpenVote|Plead)|(aggregator|committee) \\w+): (?!Network|Expires)|account KeepBlob: (signer|target)");
    }

    /** In the last step each false state comes at every {@link Lie.Depth}, instead of at one. */
    Story atEveryDepth() {
        last().everyDepth = true;
        return this;
    }

    /** The story up to the first step with this subject, with the earlier steps as preparations. */
    Optional<Story> upTo(String subject) {
        var part = new Story(name);
        for (Step step : steps) {
            if (step.subject.startsWith(subject)) {
                part.steps.add(step);
                return Optional.of(part);
            }
            if (!step.aside) {
                part.given(step.action).last().threaded = step.threaded;
            }
        }
        return Optional.empty();
    }

    private Step last() {
        return steps.get(steps.size() - 1);
    }

    @Override
    public String toString() {
        return name;
    }
}
