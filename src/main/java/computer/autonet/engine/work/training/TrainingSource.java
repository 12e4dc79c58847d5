package computer.autonet.engine.work.training;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.replay.PublishedRound;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.protocol.task.Vote;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The engines' data policy: how a participant obtains, shares and replays a round's training data. Sources are stateless. */
public abstract sealed class TrainingSource permits OwnerDataSource, SolverDataSource {
    /** Computes one coordinator's votes, and keeps its caches between rounds. */
    @FunctionalInterface
    public interface SeatVoter {
        CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence, boolean onAppeal);
    }

    /** The examples in training order, and the key of the opened trace if there is one. */
    public record AuditData(Examples examples, Supplier<Salt> runKey) {}

    public static TrainingSource of(ProjectTerms terms) {
        return RoundPolicies.select(
                terms,
                OwnerDataSource::new,
                PledgedDataSource::new,
                () -> terms.bounty().isPresent() ? new BountySource() : new PrivateDataSource());
    }

    public static TrainingSource of(TaskTerms terms) {
        return RoundPolicies.select(
                terms,
                OwnerDataSource::new,
                PledgedDataSource::new,
                () -> terms.bounty().isPresent() ? new BountySource() : new PrivateDataSource());
    }

    /**
     * Makes sure that a participant has the data for its role before it stakes.
     *
     * @param localData the participant's own data set
     */
    public abstract CompletionStage<DatasetSize> prefetch(
            ParticipantContext context, ProjectState.Founded project, Optional<Examples> localData);

    /**
     * Prepares a participant to join. A machine that is not bit-reproducible must neither train nor replay (TRAIN-08).
     *
     * @param registerKey registers the participant's encryption key unless it has one (PROJ-24)
     */
    public CompletionStage<Void> prepare(
            ParticipantContext context, ModelDefinition model, Supplier<CompletionStage<Void>> registerKey) {
        return switch (context.role()) {
            case SOLVER -> context.trainer().warmUp(model);
            case COORDINATOR -> context.trainer().warmUp(model).thenCompose(warm -> registerKey.get());
            case PROPOSER, AGGREGATOR -> Duty.NOTHING;
        };
    }

    /** Whether a participant in this role computes on its device, if it has one (DEVICE-04). */
    public boolean usesDevice(Role role) {
        return role == Role.SOLVER || role == Role.COORDINATOR;
    }

    /** The data root that a participant discloses when it joins. */
    public Optional<Hash> pledge(Optional<Hash> localData) {
        return localData;
    }

    /** WORK-17: the failure of a solver whose data is not what the task expects. */
    Optional<IllegalStateException> mismatch(SolverInputs inputs, TaskTerms terms) {
        return Optional.empty();
    }

    /** The model that the project's next round starts from. */
    public CompletionStage<Parameters> latestModel(ParticipantContext context, ProjectState.Founded project) {
        return context.model(project.base(), project.terms().recipe());
    }

    /** The parameters that a solver starts from. */
    abstract CompletionStage<Parameters> base(SolverInputs inputs, TaskTerms terms);

    /** Completes when an update of the task's base model may leave this machine. It runs beside the training. */
    CompletionStage<Void> confirmBase(ParticipantContext context, ProcessId task, TaskTerms terms) {
        return Duty.NOTHING;
    }

    /** The examples that a solver trains on. */
    abstract CompletionStage<Examples> examples(SolverInputs inputs, TaskTerms terms);

    /** WORK-06: the seed of a solver's data order. */
    abstract long seed(TaskTerms terms, Identity solver);

    /** The plan that a solver follows, given the project's. */
    TrainingPlan adapt(TrainingPlan plan) {
        return plan;
    }

    /** Whether a solver reveals its encoded update, now that it knows the held-out set. Otherwise it withholds the update. */
    CompletionStage<Boolean> isWorthRevealing(
            ParticipantContext context, TaskState.Evidence evidence, Supplier<byte[]> update) {
        return CompletableFuture.completedFuture(true);
    }

    /** Whether solvers and coordinators need time to fit weights on the held-out set (FIT-11). */
    public boolean fitsWeights() {
        return false;
    }

    /** Whether seats score each update on proposers' held-out sets (SCORE-03). */
    public boolean scoresUpdates() {
        return false;
    }

    /** Puts received examples in the order in which their solver had them. */
    public abstract Examples replayOrder(Examples examples);

    /** Replaces a failed training by its agreed outcome, if there is one. */
    public CompletionStage<Trainer.Trained> recover(Parameters base, CompletionStage<Trainer.Trained> training) {
        return training;
    }

    /** Whether a solver committed to the outcome that {@link #recover} gives. */
    public boolean claimsDivergence(TrainingReplay.Claim claim, TaskTerms terms, Parameters start) {
        return false;
    }

    /** Offers a solver's result to the engine's other participants. */
    void remember(
            ParticipantContext context,
            TaskTerms terms,
            Parameters start,
            Examples examples,
            Trainer.Trained trained) {}

    /** Begins the part of a seat's or aggregator's work that the task's phase already allows. */
    CompletionStage<Void> workAhead(ParticipantContext context, ProjectView.Running task) {
        return Duty.NOTHING;
    }

    /** WORK-10: the model that a job's updates give. */
    public abstract CompletionStage<Parameters> average(
            ParticipantContext context, ProjectState.Founded project, AggregationTerms job);

    /**
     * Uploads what the committee needs to replay a solver's training.
     *
     * @param run computes the sampled points; empty under full replay
     */
    abstract CompletionStage<DataShare> share(
            SolverInputs inputs,
            TaskState.Evidence evidence,
            Supplier<CompletionStage<EncryptedUpdate>> update,
            Supplier<CompletionStage<Optional<byte[]>>> run);

    abstract SeatVoter voter(ParticipantContext context);

    /** WORK-24: throws DATA_PRIVATE if an outsider could not replay the task's updates. */
    public void requireReplayable(TaskTerms terms) {}

    /** CHAL-04: applies {@code use} to an update's data, or {@code fault} to the finding that its absence leads to. Blocks. */
    public abstract <T> T withAuditData(
            PublishedRound round,
            Update update,
            Optional<DataShare> share,
            Optional<Hash> disclosed,
            Function<Examination, T> fault,
            Function<AuditData, T> use);

    /**
     * The key that a challenger must publish for jurors to read the data. Blocks.
     *
     * @param seatKeys the hash of the encryption key of each seat that accepted the update
     */
    public Optional<Hash> keyToDisclose(PublishedRound round, DataShare share, List<Hash> seatKeys) {
        return Optional.empty();
    }

    public static RefusedException encrypted(String readers) {
        return new RefusedException(
                "DATA_ENCRYPTED", "the training data is encrypted to " + readers, "name one of them with --as");
    }
}
