package computer.autonet.cli;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.VoidReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet task}: one round of a project. */
@Command(
        name = "task",
        mixinStandardHelpOptions = true,
        description = "Show one round of a project, or repeat a training of it.")
final class TaskCommands implements Runnable {
    private final Equipment equipment;

    @Spec
    CommandSpec spec;

    TaskCommands(Equipment equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show or repeat");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a task's phase, who has acted in it, and its result.",
            footer = "Example: autonet task show HEX")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The task, as project show lists it.") String task) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.TASK, task);
            TaskState state = session.await(session.client().task(id)).state();
            if (state instanceof TaskState.Unopened) {
                throw CliException.users("NO_SUCH_TASK", "there is no " + id, "see project show for its tasks");
            }
            output.print(report(id, state));
        }
        return 0;
    }

    static Report report(ProcessId id, TaskState state) {
        TaskTerms terms = terms(state);
        OptionalLong deadline = state.deadline();
        Report report = new Report()
                .with("task", id)
                .with("project", terms.project())
                .with("round", terms.round())
                .with("attempt", terms.attempt())
                .with("phase", phase(state))
                .withCode("void", voided(state))
                .with(
                        "ends by",
                        deadline.isPresent()
                                ? Optional.of(Instant.ofEpochMilli(deadline.getAsLong()))
                                : Optional.empty())
                .with("data", ProjectReport.data(!terms.isPublic(), terms.weight(), terms.samples()))
                .with("truth", ProjectReport.truth(terms.truths().size()))
                .with(
                        "truths",
                        String.join(
                                ", ",
                                terms.truths().keySet().stream()
                                        .map(Identity::brief)
                                        .toList()))
                .with("steps", terms.recipe().steps());
        return state instanceof TaskState.Decided decided
                ? report.with("participants", decided(decided.result()))
                : report.with(
                        "solvers",
                        terms.solvers().stream().map(s -> solver(state, s)).toList());
    }

    private static List<Report> decided(TaskResult result) {
        List<Report> rows = new ArrayList<>();
        result.accepted()
                .forEach(update -> rows.add(row(update.solver(), "solver", accepted(result, update.solver()))));
        result.rejected().forEach(solver -> rows.add(row(solver, "solver", "rejected")));
        result.dividends().keySet().forEach(c -> rows.add(row(c, "coordinator", "agreed")));
        result.poorCoordinators().forEach(c -> rows.add(row(c, "coordinator", "differed")));
        result.truths().forEach(proposer -> rows.add(row(proposer, "proposer", "judged by")));
        result.silent().forEach(m -> rows.add(row(m.identity(), m.role().label(), "silent")));
        result.wrong().forEach(m -> rows.add(row(m.identity(), m.role().label(), "wrong, slashed")));
        return rows;
    }

    /** SCORE-10, TASK-21. */
    private static String accepted(TaskResult result, Identity solver) {
        String accepted = result.unaveraged().contains(solver) ? "accepted, not averaged" : "accepted";
        Long copied = result.copied().get(solver);
        return copied == null
                ? accepted
                : accepted + "; " + Unit.SHARE.write(copied) + " of its images count for others";
    }

    private static Report row(Identity identity, String role, String outcome) {
        return new Report().with("identity", identity).with("role", role).with("outcome", outcome);
    }

    private static Report solver(TaskState state, Identity solver) {
        Report row = new Report().with("identity", solver);
        if (state instanceof TaskState.Committing committing) {
            return row.with("committed", committing.commitments().containsKey(solver));
        }
        if (state instanceof TaskState.AwaitingTruth awaiting) {
            return row.with("committed", awaiting.commitments().containsKey(solver));
        }
        return TaskState.evidenceOf(state)
                .map(e -> row.with("committed", e.commitments().containsKey(solver))
                        .with("revealed", e.solutions().containsKey(solver)))
                .orElse(row);
    }

    private static TaskTerms terms(TaskState state) {
        if (state instanceof TaskState.Committing committing) {
            return committing.terms();
        }
        if (state instanceof TaskState.AwaitingTruth awaiting) {
            return awaiting.terms();
        }
        if (state instanceof TaskState.Void ended) {
            return ended.terms();
        }
        return TaskState.evidenceOf(state)
                .orElseThrow(() -> new IllegalStateException("no terms in " + state))
                .terms();
    }

    private static Optional<VoidReason> voided(TaskState state) {
        return state instanceof TaskState.Void ended ? Optional.of(ended.reason()) : Optional.empty();
    }

    private static String phase(TaskState state) {
        if (state instanceof TaskState.Void ended) {
            return ended.reason().outcome();
        }
        if (state instanceof TaskState.Sealing sealing) {
            return "coordinators measure, " + sealing.seals().size() + " of "
                    + sealing.seats().size() + " votes sealed";
        }
        if (state instanceof TaskState.Opening opening) {
            return "coordinators open, " + opening.votes().size() + " of "
                    + opening.seals().size() + " votes opened";
        }
        if (state instanceof TaskState.Committing) {
            return "solvers train and commit";
        }
        if (state instanceof TaskState.AwaitingTruth) {
            return "proposers reveal their truths";
        }
        if (state instanceof TaskState.AwaitingSolutions) {
            return "solvers reveal";
        }
        if (state instanceof TaskState.Sharing) {
            return "solvers share their data with the committee";
        }
        if (state instanceof TaskState.Pleading pleading) {
            return Report.count(pleading.conviction().convicted().size(), "solver") + " convicted, who can appeal";
        }
        return state instanceof TaskState.Seating ? "a committee is being seated" : "decided";
    }
}
