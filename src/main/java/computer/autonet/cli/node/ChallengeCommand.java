package computer.autonet.cli.node;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.engine.work.training.replay.TaskHistory;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundChallenges;
import computer.autonet.support.Cores;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code ./autonet task challenge}: contests an accepted update or a published average at the project's court (CHAL-03). */
@Command(
        name = "challenge",
        mixinStandardHelpOptions = true,
        description = {
            "Challenge an accepted update or a published average during the project's challenge window.",
            "The work is recomputed here first.",
            "The bond pays the jurors; if you win, you get half of the slashed stakes."
        },
        footer = {
            "Example: autonet task challenge HEX --solver 34fec43c --as carol",
            "         autonet task challenge HEX --average --as carol"
        })
public final class ChallengeCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(paramLabel = "ID", description = "The task, as project show lists it.")
    String task = "";

    @Option(
            names = "--solver",
            paramLabel = "ADDRESS",
            description = "Challenge this solver's update: its address, or the prefix that task show prints.")
    @Nullable
    String solver;

    @Option(names = "--average", description = "Challenge the round's published model.")
    boolean average;

    @Option(
            names = "--segment",
            paramLabel = "N",
            description = "With sampled replay: the segment that jurors replay, from 1. Default: one that fails here.")
    @Nullable
    Integer segment;

    @Option(names = "--force", description = "File without checking that the work is false.")
    boolean force;

    public ChallengeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (average == (solver != null)) {
            throw new ParameterException(output.command.commandLine(), "give either --solver or --average");
        }
        if (segment != null && segment < 1) {
            throw new ParameterException(output.command.commandLine(), "--segment counts from 1");
        }
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            ProcessId id = session.process(Kind.TASK, task);
            TaskHistory history = session.await(TaskHistory.read(session.client(), id));
            var work = new ContestedWork(
                    id,
                    Optional.ofNullable(solver).map(text -> RepeatCommand.named(text, history.solvers())),
                    Objects.requireNonNullElse(segment, 0));
            ProcessId court = court(session, history.project(), work);
            var filer = new ChallengeFiler(session.client(), key);
            output.progress("preparing a challenge of " + work.describe() + " with a bond of "
                    + filer.requireBond(court).briefUp() + " ATN");
            ProjectCommand.ChallengeWork challenge = prepare(
                    new RoundAuditor(
                            session.client().at(Freshness.RECENT),
                            DispatchingTrainer.withThreads(Cores.DEFAULT_THREADS),
                            key),
                    work);
            ChallengeFiler.Filed filed = filer.file(court, history.project(), challenge);
            output.print(new Report()
                    .with("trial", filed.trial())
                    .with("contested", challenge.work().describe())
                    .with("bond", filed.fees())
                    .with(
                            "next",
                            Program.called() + " jury show " + filed.trial().brief()));
        }
        return 0;
    }

    /** Refuses what the project would refuse, before anything is computed or locked. */
    private static ProcessId court(Session session, ProcessId id, ContestedWork work) {
        ProjectState.Founded project =
                session.created(id, ProjectState.Founded.class).orElseThrow();
        RoundChallenges.unfit(project, work, session.nowMillis()).ifPresent(refusal -> {
            throw new RefusedException(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy()));
        });
        return project.terms().challenges().orElseThrow().court();
    }

    private ProjectCommand.ChallengeWork prepare(RoundAuditor auditor, ContestedWork work) {
        return force
                ? auditor.contest(work)
                : auditor.findFault(work)
                        .orElseThrow(() -> new RefusedException(
                                "CHALLENGE_UNFOUNDED",
                                work.describe() + " is correct on this machine, so the bond would be lost",
                                "add --force to file anyway"));
    }
}
