package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.engine.work.training.replay.TraceStore;
import computer.autonet.engine.work.training.replay.TrainingDigest;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The solver's duty: trains, commits to the encrypted update, reveals it after the held-out set (WORK-06), and shares
 * its data with the round committee unless the project keeps data private (WORK-17). If the owner supplies the data, it trains on its assigned shard.
 */
public class SolverDuty implements Duty {
    /** How often the progress of a training is reported; enough for a moving display. */
    private static final int TOLD_STEPS = 100;

    protected final ParticipantContext context;
    private final SolverInputs inputs;
    private final SolverWitnesses witnesses;
    private final TraceStore traces;
    private final UpdateRestorer restorer;
    private volatile @Nullable EncryptedUpdate prepared;
    private volatile @Nullable ProcessId uploaded;

    public SolverDuty(ParticipantContext context, Examples data) {
        this(context, Optional.of(data));
    }

    /** @param data empty for a solver that works only on owner-supplied data */
    public SolverDuty(ParticipantContext context, Optional<Examples> data) {
        this.context = context;
        this.inputs = new SolverInputs(context, data);
        this.witnesses = new SolverWitnesses(context);
        this.traces = new TraceStore(context.store(), context.project(), context.me());
        this.restorer = new UpdateRestorer(context, this::saved);
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        restorer.watch(situation);
        if (situation.task().isEmpty()) {
            return NOTHING;
        }
        ProcessId task = situation.task().get().id();
        if (situation.task().get().state() instanceof TaskState.Committing s
                && s.terms().solvers().contains(context.me())
                && !s.commitments().containsKey(context.me())) {
            return inputs.dataset()
                    .orAbstain(
                            commit(task, s),
                            () -> Duty.done(context.submit(task, new TaskCommand.Commit(Commitments.NO_DATA))));
        }
        if (situation.task().get().state() instanceof TaskState.AwaitingSolutions s
                && s.evidence().commitments().containsKey(context.me())
                && !s.evidence().abstained().contains(context.me())
                && !s.evidence().solutions().containsKey(context.me())) {
            return reveal(task, s.evidence());
        }
        if (situation.task().get().state() instanceof TaskState.Sharing s && s.awaits(context.me())) {
            return share(task, s);
        }
        if (situation.task().get().state() instanceof TaskState.Witnessing s
                && s.awaited().contains(context.me())) {
            return openWitnesses(task, s.votes().seating().evidence());
        }
        if (situation.task().get().state() instanceof TaskState.Pleading s && s.awaits(context.me())) {
            return Duty.done(context.submit(task, new TaskCommand.Plead(appeals())));
        }
        return NOTHING;
    }

    @Override
    public Optional<String> owed(ProjectView situation) {
        return isBeingDrawn(situation)
                        || situation
                                .task()
                                .map(ProjectView.Running::state)
                                .filter(this::owes)
                                .isPresent()
                ? Optional.of("its update")
                : Optional.empty();
    }

    /** The project may expect it before the task is open. */
    private boolean isBeingDrawn(ProjectView situation) {
        Stage stage = situation.project().stage();
        if (stage instanceof Stage.Drawing drawing) {
            return drawing.invitation().hasAsked(context.me());
        }
        return stage instanceof Stage.Running running
                && running.solvers().contains(context.me())
                && situation
                        .task()
                        .filter(task -> task.state() instanceof TaskState.Unopened)
                        .isPresent();
    }

    private boolean owes(TaskState state) {
        if (state instanceof TaskState.Committing s) {
            return s.terms().solvers().contains(context.me());
        }
        if (state instanceof TaskState.AwaitingTruth s) {
            return s.commitments().containsKey(context.me());
        }
        if (state instanceof TaskState.AwaitingSolutions s) {
            return s.evidence().commitments().containsKey(context.me())
                    && !s.evidence().abstained().contains(context.me())
                    && (RoundPolicies.verification(s.evidence().terms()).needsSolverAfterReveal()
                            || !s.evidence().solutions().containsKey(context.me()));
        }
        // Until the task is decided, another committee may ask for its data, or it may have to appeal.
        return !(state instanceof TaskState.Decided)
                && TaskState.evidenceOf(state)
                        .filter(evidence ->
                                RoundPolicies.verification(evidence.terms()).needsSolverAfterReveal()
                                        && evidence.solutions().containsKey(context.me()))
                        .isPresent();
    }

    /** WORK-20: whoever did its work has nothing to fear from another committee. */
    protected boolean appeals() {
        return true;
    }

    protected CompletionStage<Void> commit(ProcessId task, TaskState.Committing state) {
        TaskTerms terms = state.terms();
        Optional<IllegalStateException> mismatch = TrainingSource.of(terms).mismatch(inputs, terms);
        if (mismatch.isPresent()) {
            return CompletableFuture.failedFuture(mismatch.get());
        }
        return sealed(task, terms)
                .thenCompose(update -> upload(update)
                        .thenCompose(
                                done -> context.submit(task, new TaskCommand.Commit(commitment(task, terms, update)))))
                .thenAccept(receipt -> context.tell(new WorkEvent.Committed(terms.round())));
    }

    protected CompletionStage<Void> reveal(ProcessId task, TaskState.Evidence evidence) {
        TaskTerms terms = evidence.terms();
        return sealed(task, terms).thenCompose(update -> {
            // WORK-07: what does not open the commitment would only give the salt away.
            if (!commitment(task, terms, update).equals(Tables.at(evidence.commitments(), context.me()))) {
                return CompletableFuture.failedFuture(new IllegalStateException("the update of round " + terms.round()
                        + " is not the one that was committed to:" + " restore the work folder of this participant"));
            }
            return isWorthRevealing(evidence, () -> plaintext(terms, update))
                    .thenCompose(worth -> worth
                            ? disclose(task, terms, update)
                            : Duty.done(context.submit(task, new TaskCommand.WithholdSolution())));
        });
    }

    protected CompletionStage<Boolean> isWorthRevealing(TaskState.Evidence evidence, Supplier<byte[]> update) {
        return TrainingSource.of(evidence.terms()).isWorthRevealing(context, evidence, update);
    }

    private byte[] plaintext(TaskTerms terms, EncryptedUpdate update) {
        return ParticipantContext.open(update.ciphertext(), salt(terms).toArray(), update.plaintext())
                .orElseThrow();
    }

    private CompletionStage<Void> disclose(ProcessId task, TaskTerms terms, EncryptedUpdate update) {
        var solution = new TaskCommand.RevealSolution(
                update.ciphertextId(),
                update.plaintext(),
                update.trace(),
                Hash.of(salt(terms).toArray()));
        // Without quota or a second disk it still reveals what the network has.
        return upload(update)
                .exceptionallyCompose(
                        refused -> Duty.done(context.network().ensureBlob(context.key(), update.ciphertext())))
                .thenCompose(done -> context.submit(task, solution))
                .thenAccept(receipt -> context.tell(new WorkEvent.Revealed(terms.round())));
    }

    /** WORK-07: once after each start, because a network that was restored meanwhile lacks an update that no log had named. */
    private CompletionStage<Void> upload(EncryptedUpdate update) {
        return update.task().equals(uploaded)
                ? NOTHING
                : context.network()
                        .putBlob(context.key(), update.ciphertext())
                        .thenAccept(id -> uploaded = update.task());
    }

    protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
        TaskState.Evidence evidence = state.seating().evidence();
        TaskTerms terms = evidence.terms();
        CompletionStage<DataShare> stored =
                TrainingSource.of(terms).share(inputs, evidence, () -> sealed(task, terms), () -> run(task, evidence));
        return Duty.done(witnesses
                .withChecks(stored, state, () -> losses(task, terms))
                .thenCompose(share -> context.submit(task, new TaskCommand.ShareData(share))));
    }

    protected CompletionStage<Void> openWitnesses(ProcessId task, TaskState.Evidence evidence) {
        return Duty.done(losses(task, evidence.terms())
                .thenCompose(losses -> context.submit(task, witnesses.opening(evidence, losses))));
    }

    /** The loss of each step. It trains again if the work store no longer has them. */
    private CompletionStage<float[]> losses(ProcessId task, TaskTerms terms) {
        return witnesses
                .losses(task)
                .<CompletionStage<float[]>>map(CompletableFuture::completedFuture)
                .orElseGet(() -> base(terms)
                        .thenComposeAsync(base -> train(task, terms, base), context.executor())
                        .thenApplyAsync(
                                trained -> {
                                    witnesses.save(task, terms, trained);
                                    return trained.losses();
                                },
                                context.executor()));
    }

    /** TRAIN-12: the points that the committee asks for where it repeats a sample. */
    private CompletionStage<Optional<byte[]>> run(ProcessId task, TaskState.Evidence evidence) {
        Optional<Sample> sample = evidence.sample(context.me());
        if (sample.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        TaskTerms terms = evidence.terms();
        List<Integer> places = sample.get().segments();
        return base(terms)
                .thenCompose(base ->
                        shown(task, terms, base, places).thenApply(run -> Optional.of(run.toBytes(base.count()))));
    }

    private CompletionStage<OpenedTrace> shown(ProcessId task, TaskTerms terms, Parameters base, List<Integer> places) {
        return traces.open(
                task, base, terms.recipe().segments(), places, point -> advance(terms, point), context.executor());
    }

    /** The recipe, with this solver's own order of examples (WORK-06). */
    protected final TrainingPlan plan(TaskTerms terms) {
        return Recipes.toTrainer(terms, context.me());
    }

    /** From a point of this solver's training to the next. */
    protected CompletionStage<TrainingPoint> advance(TaskTerms terms, TrainingPoint from) {
        return examples(terms).thenCompose(examples -> context.trainer().advance(plan(terms), from, examples));
    }

    /** What this solver trains on in a task. */
    protected CompletionStage<Examples> examples(TaskTerms terms) {
        return TrainingSource.of(terms).examples(inputs, terms);
    }

    private CompletionStage<Parameters> base(TaskTerms terms) {
        return TrainingSource.of(terms).base(inputs, terms);
    }

    protected final Salt salt(TaskTerms terms) {
        return context.key().salt(context.project(), terms.round(), "update/" + terms.attempt());
    }

    /** The key that encrypts this solver's update (OWNED-23). */
    protected CompletionStage<Salt> updateKey(TaskTerms terms) {
        return inputs.dataset()
                .modelCipher(RoundPolicies.access(terms), terms.recipe())
                .thenApply(cipher -> cipher.updateKey(salt(terms)));
    }

    private Hash commitment(ProcessId task, TaskTerms terms, EncryptedUpdate update) {
        return Commitments.update(
                task,
                context.me(),
                update.ciphertextId(),
                update.plaintext(),
                Hash.of(salt(terms).toArray()),
                update.trace());
    }

    /** WORK-07: what was once sealed for this task, else a new update, which is saved before anybody sees it. */
    private CompletionStage<EncryptedUpdate> sealed(ProcessId task, TaskTerms terms) {
        EncryptedUpdate known = prepared;
        if (known != null && known.task().equals(task)) {
            return CompletableFuture.completedFuture(known);
        }
        Optional<EncryptedUpdate> saved = saved(task);
        if (saved.isPresent()) {
            prepared = saved.get();
            return CompletableFuture.completedFuture(saved.get());
        }
        return base(terms)
                .thenComposeAsync(
                        base -> train(task, terms, base)
                                .thenCombineAsync(
                                        TrainingSource.of(terms)
                                                .confirmBase(context, task, terms)
                                                .thenCompose(confirmed -> updateKey(terms)),
                                        (trained, key) -> {
                                            byte[] plaintext = encode(terms, base, trained);
                                            TrainingDigest digest = TrainingDigest.of(plaintext, trained);
                                            var update = new EncryptedUpdate(
                                                    task,
                                                    digest.update(),
                                                    digest.committedTrace(task, terms, context.me()),
                                                    Sealing.seal(key, plaintext));
                                            witnesses.save(task, terms, trained);
                                            context.store().save(storeKey(task), update.encode());
                                            prepared = update;
                                            return update;
                                        },
                                        context.executor()),
                        context.executor());
    }

    private Optional<EncryptedUpdate> saved(ProcessId task) {
        return context.store().load(storeKey(task)).map(bytes -> EncryptedUpdate.decode(task, bytes));
    }

    private String storeKey(ProcessId task) {
        return "update-" + task.hash() + "-" + context.me();
    }

    /** The bytes that this solver uploads (WORK-28). */
    protected byte[] encode(TaskTerms terms, Parameters start, Trainer.Trained trained) {
        return TrainingDigest.encode(terms, start, trained);
    }

    /** Reports a training's progress, and stops it once the participant no longer works on it. */
    static Trainer.Watcher progress(ParticipantContext context, int round) {
        return (point, steps, loss) -> {
            if (point.step() % Math.max(1, steps / TOLD_STEPS) == 0 || point.step() == steps) {
                context.tell(new WorkEvent.Training(round, point.step(), steps, loss));
            }
            return context.working().getAsBoolean();
        };
    }

    /** What this solver makes of the base. */
    protected CompletionStage<Trainer.Trained> train(ProcessId task, TaskTerms terms, Parameters base) {
        TrainingSource source = TrainingSource.of(terms);
        return examples(terms)
                .thenCompose(examples -> source.recover(base, train(task, terms, base, examples))
                        .thenApply(trained -> {
                            source.remember(context, terms, base, examples, trained);
                            return trained;
                        }));
    }

    private CompletionStage<Trainer.Trained> train(
            ProcessId task, TaskTerms terms, Parameters base, Examples examples) {
        TrainingPlan recipe = plan(terms);
        Trainer.Watcher progress = progress(context, terms.round());
        int traced = RoundPolicies.verification(terms).scope().tracedSegments();
        Optional<TraceStore.Recording> recording =
                traced > 0 ? Optional.of(traces.begin(task, base, traced)) : Optional.empty();
        return context.trainer()
                .train(recipe, base.toArray(), examples, (point, steps, loss) -> {
                    recording.ifPresent(trace -> trace.add(point));
                    return progress.reached(point, steps, loss);
                })
                .thenApply(trained -> {
                    recording.ifPresent(trace -> trace.finish(trained.trace()));
                    return trained;
                });
    }
}
