package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.evaluation.Averages;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Vote;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's duty: replays and evaluates updates, commits and reveals its vote, and attests the average
 * (WORK-08, WORK-10, WORK-18).
 */
public class CoordinatorDuty implements Duty {
    /** A vote and what it was measured for. */
    private record Measured(ProcessId task, int committee, Vote vote) {}

    protected final ParticipantContext context;
    private final Averages averages;
    private final WorkAhead ahead;
    private volatile @Nullable Measured measured;

    /** Created for the first vote; all tasks of a project have the same source. */
    private volatile TrainingSource.@Nullable SeatVoter voter;

    /** The latest task in which it sat on an appeal committee. */
    private volatile @Nullable ProcessId appealed;

    public CoordinatorDuty(ParticipantContext context) {
        this.context = context;
        this.averages = new Averages(context);
        this.ahead = new WorkAhead(context);
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        ahead.start(situation);
        if (situation.task().isPresent()) {
            ProcessId task = situation.task().get().id();
            if (situation.task().get().state() instanceof TaskState.Sealing s
                    && s.seats().stream().anyMatch(seat -> seat.coordinator().equals(context.me()))
                    && !s.seals().containsKey(context.me())) {
                return seal(task, s);
            }
            if (situation.task().get().state() instanceof TaskState.Opening s
                    && s.seals().containsKey(context.me())
                    && !s.votes().containsKey(context.me())) {
                return open(task, s);
            }
        }
        return certify(situation);
    }

    /** The average that it computed itself, sealed and then opened. */
    protected CompletionStage<Void> certify(ProjectView situation) {
        return averages.perform(situation);
    }

    @Override
    public Optional<String> owed(ProjectView situation) {
        return situation.project().stage() instanceof Stage.Running running && mayHaveASeat(running)
                ? Optional.of("its vote, and its average")
                : averages.owed(situation);
    }

    /** A seat certifies the average when it has voted. So may one of a first committee, whom the project forgets at the second. */
    private boolean mayHaveASeat(Stage.Running running) {
        return running.committees() > 1
                || running.committees() == 1 && running.vacancy().isPresent()
                || running.invitation()
                        .or(running::seats)
                        .filter(committee -> committee.hasAsked(context.me()))
                        .isPresent();
    }

    private Salt salt(TaskTerms terms, int committee) {
        return context.key().salt(context.project(), terms.round(), "vote/" + terms.attempt() + "/" + committee);
    }

    private Hash commitment(ProcessId task, TaskState.Seating seating, Vote vote) {
        Salt salt = salt(seating.evidence().terms(), seating.committee());
        return Commitments.vote(task, context.me(), vote, Hash.of(salt.toArray()));
    }

    protected CompletionStage<Void> seal(ProcessId task, TaskState.Sealing state) {
        return Duty.done(measuredVote(task, state.seating(), Optional.empty())
                .thenCompose(vote ->
                        context.submit(task, new TaskCommand.SealVote(commitment(task, state.seating(), vote)))));
    }

    protected CompletionStage<Void> open(ProcessId task, TaskState.Opening state) {
        TaskState.Seating seating = state.seating();
        TaskTerms terms = seating.evidence().terms();
        Optional<Hash> seal = Optional.of(Tables.at(state.seals(), context.me()));
        return measuredVote(task, seating, seal)
                .thenCompose(vote -> {
                    requireSealed(task, seating, vote, seal);
                    Salt salt = salt(terms, seating.committee());
                    return context.submit(task, new TaskCommand.OpenVote(vote, Hash.of(salt.toArray())));
                })
                .thenAccept(receipt -> context.tell(new WorkEvent.Opened(terms.round())));
    }

    private void requireSealed(ProcessId task, TaskState.Seating seating, Vote vote, Optional<Hash> seal) {
        if (seal.isPresent() && !seal.get().equals(commitment(task, seating, vote))) {
            throw new IllegalStateException(
                    "the scores of round " + seating.evidence().terms().round()
                            + " differ from the committed vote: is this machine's instruction set pinned?");
        }
    }

    /**
     * WORK-07: what was once measured for this committee, else a new vote, which is saved before its seal is sent.
     *
     * @param seal if it was sent already: a new vote that does not open it is not kept, as a blob may have been missing for a moment
     */
    private CompletionStage<Vote> measuredVote(ProcessId task, TaskState.Seating seating, Optional<Hash> seal) {
        Measured known = measured;
        if (known != null && known.task().equals(task) && known.committee() == seating.committee()) {
            return CompletableFuture.completedFuture(known.vote());
        }
        if (seating.contested().isPresent()) {
            appealed = task;
        }
        String key = "vote-" + task.hash() + "-" + seating.committee() + "-" + context.me();
        return context.store()
                .load(key)
                .<CompletionStage<Vote>>map(saved -> CompletableFuture.completedFuture(SavedVotes.decode(saved)))
                .orElseGet(() -> vote(task, seating.evidence())
                        .thenApplyAsync(
                                vote -> {
                                    requireSealed(task, seating, vote, seal);
                                    context.store().save(key, SavedVotes.encode(vote));
                                    return vote;
                                },
                                context.executor()))
                .thenApply(vote -> {
                    measured = new Measured(task, seating.committee(), vote);
                    return vote;
                });
    }

    /** What this coordinator says about the evidence; the same whenever it is asked. */
    protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
        TrainingSource.SeatVoter known = voter;
        if (known == null) {
            known = TrainingSource.of(evidence.terms()).voter(context);
            voter = known;
        }
        return known.vote(task, evidence, task.equals(appealed));
    }
}
