package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.replay.IndependentReplay;
import computer.autonet.engine.work.training.replay.RevealedWork;
import computer.autonet.engine.work.training.replay.TaskHistory;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.Trainer;
import computer.autonet.service.work.LocalData;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./autonet task repeat}: anybody who has a solver's data checks its work, and the committees that judged it (CLI-06). */
@Command(
        name = "repeat",
        mixinStandardHelpOptions = true,
        description = {
            "Replay a solver's training and compare it with its commitment (a diagnostic that may change).",
            "Owner-supplied data is fetched from the network.",
            "Otherwise give the --data, --seed, --share and --split of the solver.",
            "Nothing changes in the network: a slash is not undone."
        },
        footer = {
            "Example: autonet task repeat HEX --solver 34fec43c --data digits --share 6/7",
            "Exit 0 if the replay matches, 1 if it does not."
        })
public final class RepeatCommand implements Callable<Integer> {
    /** As many as tables show. */
    private static final int LEAST_DIGITS = 8;

    /** How often the progress of the training is told. */
    private static final int PARTS = 20;

    private final Supplier<Trainer> trainer;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    DataOptions data = new DataOptions();

    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "A member of the project, if the owner's data is encrypted.")
    @Nullable
    String member;

    @Parameters(paramLabel = "ID", description = "The task, as project show lists it.")
    String task = "";

    @Option(
            names = "--solver",
            required = true,
            paramLabel = "ADDRESS",
            description = "The solver's address, or the prefix that task show prints.")
    String solver = "";

    public RepeatCommand() {
        this(() -> DispatchingTrainer.withThreads(1));
    }

    public RepeatCommand(Supplier<Trainer> trainer) {
        this.trainer = trainer;
    }

    @Override
    public Integer call() {
        try (Session session = gateway.open(new GrpcConnector())) {
            ProcessId id = session.process(Kind.TASK, task);
            TaskHistory history = session.await(TaskHistory.read(session.client(), id));
            RevealedWork work = history.workOf(named(solver, history.solvers()));
            // Not by the session: a training may take longer than an answer.
            return conclude(work, repeat(session, work).toCompletableFuture().join());
        }
    }

    private CompletionStage<IndependentReplay.Result> repeat(Session session, RevealedWork work) {
        var replay = new IndependentReplay(session.client(), trainer.get(), ForkJoinPool.commonPool());
        String repeating = "repeating " + Plural.count(work.terms().recipe().steps(), "step") + " on ";
        if (work.terms().hasOwnerData()) {
            output.progress(repeating + "shard " + work.pledge().brief() + " of the owner's data");
            return replay.onOwnerData(
                    work,
                    Optional.ofNullable(member).map(name -> keystore.signer(new Pkcs12KeyFiles(), name)),
                    progress());
        }
        ParticipantConfig.Data source = data.data(false)
                .orElseThrow(() -> new UserError(
                        "DATA_MISSING", "training cannot be replayed without its data", "name it with --data"));
        Examples examples =
                LocalData.of(source, work.terms().recipe(), session.client()).training();
        output.progress(
                repeating + Plural.count(examples.count(), examples instanceof GreyImages ? "image" : "example"));
        return replay.of(work, examples, progress());
    }

    private int conclude(RevealedWork work, IndependentReplay.Result result) {
        output.print(report(work, result));
        if (result.repeats()) {
            return 0;
        }
        output.progress("DOES_NOT_REPEAT: replay on the pledged data does not produce the update that "
                + work.update().solver().brief() + " committed to; do not rely on its update");
        return 1;
    }

    static Identity named(String solver, List<Identity> drawn) {
        String digits = solver.toLowerCase(Locale.ROOT);
        List<Identity> found =
                drawn.stream().filter(who -> who.toString().startsWith(digits)).toList();
        if (digits.length() < LEAST_DIGITS || found.size() != 1) {
            throw new UserError(
                    "SOLVER_UNKNOWN",
                    "'" + solver + "' does not name one of this task's solvers",
                    "write at least " + LEAST_DIGITS + " digits of one of "
                            + drawn.stream().map(Identity::toString).collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }

    private Trainer.Watcher progress() {
        var told = new AtomicInteger();
        return (point, steps, loss) -> {
            int part = point.step() * PARTS / steps;
            if (told.getAndSet(part) < part) {
                output.progress("step " + point.step() + " of " + steps);
            }
            return true;
        };
    }

    private static Report report(RevealedWork work, IndependentReplay.Result result) {
        return new Report()
                .with("task", work.task())
                .with("solver", work.update().solver())
                .with("data", work.pledge())
                .with("revealed update", work.update().plaintext())
                .with("repeated update", result.made().map(IndependentReplay.Made::update))
                .with("revealed trace", work.trace())
                .with("repeated trace", result.made().map(IndependentReplay.Made::trace))
                .with(
                        "update repeats",
                        result.made()
                                .filter(made ->
                                        made.update().equals(work.update().plaintext()))
                                .isPresent())
                .with(
                        "trace repeats",
                        result.made()
                                .filter(made -> made.trace().equals(work.trace()))
                                .isPresent())
                .with("repeats", result.repeats())
                .with(
                        "verdict",
                        work.verdict()
                                .map(verdict -> verdict.name().toLowerCase(Locale.ROOT))
                                .orElse("none"))
                .with("by samples", work.terms().isSampled())
                .with("agrees", result.agreesWith(work))
                .with("committees", committees(work));
    }

    private static List<Report> committees(RevealedWork work) {
        List<Report> rows = new ArrayList<>();
        for (RevealedWork.Committee committee : work.committees()) {
            rows.add(new Report()
                    .with("committee", rows.size() + 1)
                    .with("seats", committee.seats())
                    .with("stands", committee.stands())
                    .with("forged", committee.forged())
                    .with("unreadable", committee.unreadable()));
        }
        return rows;
    }
}
