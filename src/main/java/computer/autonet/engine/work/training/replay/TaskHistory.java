package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Replica;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.replay.RevealedWork.Verdict;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.check.CheckOutcome;
import computer.autonet.protocol.project.check.CheckStep;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Truth;
import computer.autonet.protocol.task.Vote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The full event history of a task. Its state omits earlier committees, and all updates once the task is void. */
public final class TaskHistory {
    private record Sitting(int seats, List<Vote> votes) {}

    private final ProcessId task;
    private final List<Draft> log;
    private final TaskTerms terms;

    /** How the checks ended, by solver, if checkers replay the updates. */
    private final Map<Identity, CheckOutcome> checks = new HashMap<>();

    private TaskHistory(ProcessId task, List<Draft> log) {
        this.task = task;
        this.log = List.copyOf(log);
        this.terms = events(TaskEvent.Opened.class)
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException("NO_SUCH_TASK", "there is no " + task, "see project show for its tasks"))
                .terms();
    }

    /** Reads the log as it stands now; each entry must follow from the one before (WORK-14). */
    public static CompletionStage<TaskHistory> read(NetworkClient network, ProcessId task) {
        return network.genesis().thenCompose(genesis -> {
            var replica = Replica.of(task, genesis);
            List<Draft> log = new ArrayList<>();
            return network.entries(task, replica::nextSlot, entry -> {
                        if (replica.take(entry)) {
                            log.add(entry.draft());
                        }
                    })
                    .thenApply(done -> new TaskHistory(task, log))
                    .thenCompose(history -> history.readChecks(network, genesis).thenApply(done -> history));
        });
    }

    /** Checks come after the task has ended, so they are in the project's log. */
    private CompletionStage<Void> readChecks(NetworkClient network, Genesis genesis) {
        if (RoundPolicies.verification(terms).seatsReplay()) {
            return Duty.NOTHING;
        }
        var replica = Replica.of(project(), genesis);
        return network.entries(project(), replica::nextSlot, entry -> {
            if (replica.take(entry)) {
                entry.draft().events().forEach(this::noteCheck);
            }
        });
    }

    private void noteCheck(Event event) {
        if (event instanceof ProjectEvent.CheckChanged changed && changed.task().equals(task)) {
            checks.put(
                    changed.check().update().solver(),
                    changed.check().step() instanceof CheckStep.Closed closed
                            ? closed.outcome()
                            : CheckOutcome.UNVERIFIED);
        }
    }

    public ProcessId project() {
        return terms.project();
    }

    /** What solvers shared with this committee. After an appeal that came to nothing, the task's state has another one's shares. */
    Map<Identity, DataShare> sharedWith(List<Seat> committee) {
        Map<Identity, DataShare> shares = new HashMap<>();
        boolean sitting = false;
        for (TaskEvent event : events(TaskEvent.class).toList()) {
            if (event instanceof TaskEvent.CommitteeSeated seated) {
                sitting = seated.seats().equals(committee);
                if (sitting) {
                    shares.clear();
                }
            } else if (sitting && event instanceof TaskEvent.DataShared shared) {
                shares.put(shared.solver(), shared.share());
            }
        }
        return shares;
    }

    /** The hash of each seat's encryption key, in the order of a solver's shares for this committee. */
    List<Hash> keysOf(List<Seat> committee) {
        return events(TaskEvent.CommitteeSeated.class)
                .filter(seated -> seated.seats().equals(committee))
                .reduce((earlier, later) -> later)
                .map(seated -> List.copyOf(seated.keys().values()))
                .orElse(List.of());
    }

    /** The first held-out set that was revealed, if any. */
    public Optional<Truth> revealedTruth() {
        return events(TaskEvent.TruthRevealed.class)
                .map(TaskEvent.TruthRevealed::truth)
                .findFirst();
    }

    /** Those that were drawn. */
    public List<Identity> solvers() {
        return terms.solvers();
    }

    /**
     * WORK-24: the work of a solver that can be repeated.
     *
     * @throws RefusedException DATA_PRIVATE or NOTHING_REVEALED
     */
    public RevealedWork workOf(Identity solver) {
        TrainingSource.of(terms).requireReplayable(terms);
        TaskEvent.SolutionRevealed revealed = events(TaskEvent.SolutionRevealed.class)
                .filter(event -> event.update().solver().equals(solver))
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        "NOTHING_REVEALED",
                        solver.brief() + " has revealed no update in " + task.brief(),
                        "name another solver or task, or wait if task show says that it still can"));
        Hash commitment = events(TaskEvent.Committed.class)
                .filter(event -> event.solver().equals(solver))
                .findFirst()
                .orElseThrow()
                .commitment();
        return new RevealedWork(
                task,
                terms,
                commitment,
                revealed.update(),
                revealed.trace(),
                sittings().stream().map(sitting -> committee(sitting, solver)).toList(),
                verdict(solver));
    }

    private List<Sitting> sittings() {
        List<Sitting> sittings = new ArrayList<>();
        for (TaskEvent event : events(TaskEvent.class).toList()) {
            if (event instanceof TaskEvent.CommitteeSeated seated) {
                sittings.add(new Sitting(seated.seats().size(), new ArrayList<>()));
            } else if (event instanceof TaskEvent.VoteOpened opened) {
                sittings.get(sittings.size() - 1).votes().add(opened.vote());
            }
        }
        return sittings;
    }

    private static RevealedWork.Committee committee(Sitting sitting, Identity solver) {
        return new RevealedWork.Committee(
                sitting.seats(),
                count(
                        sitting,
                        vote -> vote.scores().containsKey(solver)
                                || vote.rejected().contains(solver)),
                count(sitting, vote -> vote.forged().contains(solver)),
                count(sitting, vote -> vote.unreadable().contains(solver)));
    }

    private static long count(Sitting sitting, Predicate<Vote> says) {
        return sitting.votes().stream().filter(says).count();
    }

    private Optional<Verdict> verdict(Identity solver) {
        if (!RoundPolicies.verification(terms).seatsReplay()) {
            return switch (checks.getOrDefault(solver, CheckOutcome.UNVERIFIED)) {
                case APPROVED -> Optional.of(Verdict.STANDS);
                case FORGED -> Optional.of(Verdict.FORGED);
                case UNVERIFIED -> Optional.empty();
            };
        }
        Optional<TaskResult> result =
                events(TaskEvent.Decided.class).map(TaskEvent.Decided::result).findFirst();
        if (result.map(TaskResult::wrong).orElseGet(this::wrongIfVoid).contains(new MemberKey(Role.SOLVER, solver))) {
            return Optional.of(Verdict.FORGED);
        }
        return result.filter(found -> found.rejected().contains(solver)
                        || found.accepted().stream()
                                .anyMatch(update -> update.solver().equals(solver)))
                .map(found -> Verdict.STANDS);
    }

    /** TASK-16: whom a void attempt convicts stands only in what it told its project. */
    private List<MemberKey> wrongIfVoid() {
        return only(
                        ProjectCommand.Voided.class,
                        log.stream()
                                .flatMap(draft -> draft.outbox().stream())
                                .map(Parcel::payload)
                                .filter(Payload.Ask.class::isInstance)
                                .map(Payload::command))
                .flatMap(voided -> voided.wrong().stream())
                .toList();
    }

    private <E> Stream<E> events(Class<E> type) {
        return only(type, log.stream().flatMap(draft -> draft.events().stream()));
    }

    private static <T> Stream<T> only(Class<T> type, Stream<?> all) {
        return all.filter(type::isInstance).map(type::cast);
    }
}
