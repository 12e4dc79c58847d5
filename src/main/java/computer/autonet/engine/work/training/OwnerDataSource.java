package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.evaluation.OwnerDataVoter;
import computer.autonet.engine.work.training.replay.Divergence;
import computer.autonet.engine.work.training.replay.PublishedRound;
import computer.autonet.engine.work.training.replay.ShardTraining;
import computer.autonet.engine.work.training.replay.TrainingDigest;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Participants fetch the owner's shards, so solvers share only their sampled segments and checks. */
final class OwnerDataSource extends TrainingSource {
    @Override
    public CompletionStage<DatasetSize> prefetch(
            ParticipantContext context, ProjectState.Founded project, Optional<Examples> localData) {
        return new OwnerDataset(context).prefetch(project);
    }

    @Override
    public CompletionStage<Parameters> latestModel(ParticipantContext context, ProjectState.Founded project) {
        return new OwnerDataset(context).latestModel(project);
    }

    @Override
    CompletionStage<Parameters> base(SolverInputs inputs, TaskTerms terms) {
        return inputs.dataset().open(terms).thenApply(RoundStart::start);
    }

    @Override
    CompletionStage<Examples> examples(SolverInputs inputs, TaskTerms terms) {
        return inputs.dataset().shard(terms, terms.shardOf(inputs.context().me()));
    }

    @Override
    long seed(TaskTerms terms, Identity solver) {
        return terms.assignment().orElseThrow().seedOf(terms.solvers().indexOf(solver));
    }

    @Override
    public Examples replayOrder(Examples examples) {
        return examples;
    }

    /** OWNED-10: a divergence on the owner's data is not the solver's fault. */
    @Override
    public CompletionStage<Trainer.Trained> recover(Parameters base, CompletionStage<Trainer.Trained> training) {
        return TrainingReplay.outcome(training).thenApply(trained -> trained.orElseGet(() -> Divergence.from(base)));
    }

    @Override
    public boolean claimsDivergence(TrainingReplay.Claim claim, TaskTerms terms, Parameters start) {
        // The trace is compared first, which spares encoding a model.
        return claim.isOf(terms, new TrainingDigest(claim.update().plaintext(), Divergence.TRACE.root(), new float[0]))
                && claim.isOf(terms, start, Optional.of(Divergence.from(start)));
    }

    @Override
    void remember(
            ParticipantContext context, TaskTerms terms, Parameters start, Examples examples, Trainer.Trained trained) {
        new ShardTraining(context, terms, context.me(), start, examples).remember(trained);
    }

    /** WORK-29. Where seats replay, the replay dwarfs what could be saved. */
    @Override
    CompletionStage<Void> workAhead(ParticipantContext context, ProjectView.Running task) {
        if (task.state() instanceof TaskState.Committing committing
                && !RoundPolicies.verification(committing.terms()).seatsReplay()) {
            return Duty.done(
                    context.role() == Role.COORDINATOR
                            ? new OwnerDataVoter(context).validateBase(committing.terms())
                            : new OwnerDataset(context).start(committing.terms()));
        }
        return TaskState.evidenceOf(task.state())
                .filter(evidence ->
                        !RoundPolicies.verification(evidence.terms()).seatsReplay())
                .map(evidence ->
                        Duty.done(average(context, task.id(), evidence.terms(), OwnerDataVoter.revealed(evidence))))
                .orElse(Duty.NOTHING);
    }

    @Override
    public CompletionStage<Parameters> average(
            ParticipantContext context, ProjectState.Founded project, AggregationTerms job) {
        return context.terms(job.task()).thenCompose(terms -> average(context, job.task(), terms, job.updates()));
    }

    private static CompletionStage<Parameters> average(
            ParticipantContext context, ProcessId task, TaskTerms terms, List<Update> updates) {
        return new OwnerDataset(context)
                .start(terms)
                .thenCompose(round -> new RoundUpdates(context, task, round).average(updates));
    }

    /** OWNED-05, OWNED-10: a training that diverged has no points to show. */
    @Override
    CompletionStage<DataShare> share(
            SolverInputs inputs,
            TaskState.Evidence evidence,
            Supplier<CompletionStage<EncryptedUpdate>> update,
            Supplier<CompletionStage<Optional<byte[]>>> run) {
        ParticipantContext context = inputs.context();
        if (evidence.sample(context.me()).isEmpty()) {
            return CompletableFuture.completedFuture(
                    DataShare.forChecksOf(Tables.at(evidence.solutions(), context.me())));
        }
        return update.get()
                .thenCompose(committed -> committed.trace().equals(Divergence.TRACE.root())
                        ? CompletableFuture.completedFuture(new byte[0])
                        : run.get().thenApply(Optional::orElseThrow))
                .thenCombineAsync(
                        inputs.dataset().runKey(evidence, context.me()),
                        (points, key) -> Sealing.seal(key, points),
                        context.executor())
                .thenCompose(ciphertext -> context.network().putBlob(context.key(), ciphertext))
                .thenApply(DataShare::ofRun);
    }

    @Override
    SeatVoter voter(ParticipantContext context) {
        return new OwnerDataVoter(context)::vote;
    }

    /** Data that the owner withholds is nobody else's fault, so it is an exception and not a finding. */
    @Override
    public <T> T withAuditData(
            PublishedRound round,
            Update update,
            Optional<DataShare> share,
            Optional<Hash> disclosed,
            Function<Examination, T> fault,
            Function<AuditData, T> use) {
        ShardCodec codec = ShardCodec.of(round.ciphers());
        BlobId shard = round.terms().shardOf(update.solver());
        byte[] stored = round.blob(shard, codec.maxBytes(round.model())).orElseThrow(() -> OwnerDataset.missing(shard));
        return use.apply(new AuditData(
                codec.decode(stored, round.model()).orElseThrow(() -> OwnerDataset.malformed(shard)),
                () -> codec.runKey(
                        update,
                        round.decided().evidence().sample(update.solver()).orElseThrow())));
    }
}
