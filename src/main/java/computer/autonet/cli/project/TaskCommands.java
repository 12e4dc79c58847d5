package computer.autonet.cli.project;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.Risk;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.VoidReason;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet task}: inspects one attempt at a training round. */
@Command(
        name = "task",
        mixinStandardHelpOptions = true,
        description = "Show a project's round, replay a solver's training, or challenge it.")
public final class TaskCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public TaskCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, repeat or challenge");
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
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.process(Kind.TASK, task);
            TaskState state = session.await(session.client().task(id)).state();
            if (state instanceof TaskState.Unopened) {
                throw CliException.users("NO_SUCH_TASK", "there is no " + id, "see project show for its tasks");
            }
            ProjectState project = session.await(
                            session.client().project(terms(state).project()))
                    .state();
            Report report = report(id, state, summary(id, project));
            if (project instanceof ProjectState.Founded founded) {
                founded.nonFinal()
                        .withdrawnBy(terms(state).round())
                        .ifPresent(trial -> report.with("round withdrawn by", trial));
            }
            output.print(report);
        }
        return 0;
    }

    static Report report(ProcessId id, TaskState state, Optional<RoundSummary> ended) {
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
                .with("data", data(terms))
                .with(
                        "truth",
                        ProjectReport.truth(
                                terms.hasOwnerData() ? 0 : terms.truths().size()))
                .with(
                        "proposers",
                        String.join(
                                ", ",
                                terms.truths().keySet().stream()
                                        .map(Identity::brief)
                                        .toList()))
                .with("steps", terms.recipe().steps());
        TaskState.evidenceOf(state)
                .map(TaskState.Evidence::missed)
                .filter(missed -> !missed.isEmpty())
                .ifPresent(missed -> report.with(
                        "missed forced errors",
                        missed.stream()
                                .map(error -> new Report()
                                        .with("slashed seat", error.seat())
                                        .with("solver", error.solver()))
                                .toList()));
        return state instanceof TaskState.Decided decided
                ? report.with("average", average(ended)).with("participants", participants(decided.result(), ended))
                : report.with(
                        "solvers",
                        terms.solvers().stream().map(s -> solver(state, s)).toList());
    }

    /** How the task's attempt ended. The average is made after the task, so only the project knows of that. */
    private static Optional<RoundSummary> summary(ProcessId task, ProjectState project) {
        return project instanceof ProjectState.Founded founded
                ? founded.summaries().stream()
                        .filter(summary -> summary.task().equals(Optional.of(task)))
                        .findFirst()
                : Optional.empty();
    }

    private static String data(TaskTerms terms) {
        return terms.hasOwnerData()
                ? "supplied by the owner; " + (terms.scalingOrNone().checkers() ? "a checker" : "the committee")
                        + " replays " + (terms.isSampled() ? Plural.count(terms.samples(), "segment") : "all")
                        + " of each training"
                : ProjectReport.data(!terms.isPublic(), terms.weight(), terms.samples());
    }

    private static String average(Optional<RoundSummary> ended) {
        return ended.map(summary -> summary.voided().map(VoidReason::outcome).orElse("published"))
                .orElse("not made yet, or more than " + ProjectState.Founded.MAX_SUMMARIES + " attempts ago");
    }

    /** A row for each member, with what the task found and what it did when the average was made. */
    static List<Report> participants(TaskResult result, Optional<RoundSummary> ended) {
        Map<MemberKey, String> outcomes = new LinkedHashMap<>();
        BiConsumer<MemberKey, String> note =
                (member, outcome) -> outcomes.merge(member, outcome, (first, then) -> first + "; " + then);
        result.accepted().stream()
                .map(Update::solver)
                .forEach(solver -> note.accept(new MemberKey(Role.SOLVER, solver), accepted(result, solver)));
        result.rejected().forEach(solver -> note.accept(new MemberKey(Role.SOLVER, solver), "rejected"));
        result.dividends().keySet().forEach(seat -> note.accept(new MemberKey(Role.COORDINATOR, seat), "agreed"));
        result.poorCoordinators().forEach(seat -> note.accept(new MemberKey(Role.COORDINATOR, seat), "differed"));
        result.truths().forEach(who -> note.accept(new MemberKey(Role.PROPOSER, who), proposed(result, who)));
        result.silent().forEach(member -> note.accept(member, "silent"));
        result.wrong().forEach(member -> note.accept(member, "slashed: " + fault(member.role())));
        ended.map(RoundSummary::wrong).orElse(List.of()).stream()
                .filter(member -> !result.wrong().contains(member))
                .forEach(member -> note.accept(member, "slashed: it signed a false average"));
        return outcomes.entrySet().stream()
                .map(each -> new Report()
                        .with("identity", each.getKey().identity())
                        .with("role", each.getKey().role().label())
                        .with("outcome", each.getValue()))
                .toList();
    }

    private static String proposed(TaskResult result, Identity proposer) {
        return result.report()
                .flatMap(RoundReport::hiddenTasks)
                .map(hidden -> "its hidden tasks scored " + Unit.SHARE.write(Tables.at(hidden.scores(), proposer)))
                .orElse("its held-out set counted");
    }

    /** What a task convicts a member of. */
    private static String fault(Role role) {
        return switch (role) {
            case SOLVER -> "its training does not repeat";
            case PROPOSER -> "its held-out set is unlike the others";
            default -> "a second committee overturned its verdict";
        };
    }

    /** SCORE-10, TASK-21. */
    private static String accepted(TaskResult result, Identity solver) {
        if (result.report().filter(report -> report.diverged().contains(solver)).isPresent()) {
            return "accepted, not averaged: its training diverged";
        }
        String accepted = result.unaveraged().contains(solver) ? "accepted, not averaged" : "accepted";
        Long copied = result.copied().get(solver);
        return copied == null
                ? accepted
                : accepted + "; " + Unit.SHARE.write(copied) + " of its images count for others";
    }

    private static Report solver(TaskState state, Identity solver) {
        Report row = new Report().with("identity", solver);
        if (terms(state).hasOwnerData()) {
            row.with("shard", terms(state).shardOf(solver));
        }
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
        if (state instanceof TaskState.Witnessing) {
            return "solvers reveal their forced errors";
        }
        if (state instanceof TaskState.Pleading pleading) {
            return Plural.count(pleading.conviction().convicted().size(), "solver") + " convicted, who can appeal";
        }
        return state instanceof TaskState.Seating ? "a committee is being seated" : "decided";
    }
}
