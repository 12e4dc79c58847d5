package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.evaluation.Measurement;
import computer.autonet.engine.work.training.replay.PublishedRound;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** A solver's data never leaves its machine, so coordinators only score its updates. */
sealed class PrivateDataSource extends SolverDataSource permits BountySource {
    /** A coordinator replays nothing, but it measures, so the model must fit its memory (SEAM-05). */
    @Override
    public CompletionStage<Void> prepare(
            ParticipantContext context, ModelDefinition model, Supplier<CompletionStage<Void>> registerKey) {
        return context.role() == Role.COORDINATOR && model instanceof ModelManifest
                ? context.trainer().warmUp(model)
                : Duty.NOTHING;
    }

    /** FIT-08: nobody replays this training, so the solver need not trust the manifest with its rows. */
    @Override
    TrainingPlan adapt(TrainingPlan plan) {
        return BoostedFamily.forPrivateRows(plan);
    }

    @Override
    public Optional<Hash> pledge(Optional<Hash> localData) {
        return Optional.empty();
    }

    @Override
    CompletionStage<DataShare> share(
            SolverInputs inputs,
            TaskState.Evidence evidence,
            Supplier<CompletionStage<EncryptedUpdate>> update,
            Supplier<CompletionStage<Optional<byte[]>>> run) {
        return CompletableFuture.failedFuture(dataIsPrivate(evidence.terms()));
    }

    @Override
    Measurement measurement(ParticipantContext context) {
        return new Measurement(
                context,
                (task, evidence, update, base, seen) ->
                        CompletableFuture.completedFuture(TrainingReplay.Result.of(TrainingReplay.Finding.STANDS)));
    }

    @Override
    public void requireReplayable(TaskTerms terms) {
        throw dataIsPrivate(terms);
    }

    @Override
    public <T> T withAuditData(
            PublishedRound round,
            Update update,
            Optional<DataShare> share,
            Optional<Hash> disclosed,
            Function<Examination, T> fault,
            Function<AuditData, T> use) {
        throw dataIsPrivate(round.terms());
    }

    private static RefusedException dataIsPrivate(TaskTerms terms) {
        return new RefusedException(
                "DATA_PRIVATE",
                "the data of " + terms.project().brief() + " is private, so no solver has committed to a data set",
                "name a task of a project that uses training replay; see project show");
    }
}
