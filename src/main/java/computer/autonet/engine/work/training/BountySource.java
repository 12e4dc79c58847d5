package computer.autonet.engine.work.training;

import computer.autonet.base.Durations;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.evaluation.BountyWork;
import computer.autonet.engine.work.training.timing.BountyPhases;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskResult;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** Private data under a bounty: updates get fitted weights, and a holder discloses only an update that can earn. */
final class BountySource extends PrivateDataSource {
    @Override
    public CompletionStage<DatasetSize> prefetch(
            ParticipantContext context, ProjectState.Founded project, Optional<Examples> localData) {
        ProjectTerms terms = project.terms();
        if (!(Recipes.model(terms.recipe()) instanceof ModelManifest model)
                || !ModelFamily.named(model.family()).supportsBounty(model)) {
            throw refusal(
                    "a bounty cannot weigh updates of this " + terms.recipe().model() + " model");
        }
        requireSafe(terms.phases(), model);
        if (context.role() == Role.SOLVER && BoostedFamily.shapeOf(model).isPresent()) {
            localData.ifPresent(rows -> BoostedFamily.requirePrivateRows(rows.count()));
        }
        int testRows = terms.phases().examples(Law.FIRST, terms.recipe(), 1, 1);
        if (context.role() == Role.COORDINATOR || context.role() == Role.AGGREGATOR) {
            long floats = model.parameterCount() + (long) testRows * BountyPhases.outputs(model);
            MemoryAllowance.require("a round's updates", (terms.solvers() + 2) * floats * Float.BYTES);
        }
        return super.prefetch(context, project, localData)
                .thenApply(own -> own.withValidation(testRows, context.role() == Role.SOLVER));
    }

    /** FIT-08, FIT-11. A holder also depends on the committee's deadlines: a void round leaves its update public and unpaid. */
    private static void requireSafe(PhaseTimes phases, ModelManifest model) {
        if (LongStream.of(
                        phases.commitMillis(),
                        phases.revealMillis(),
                        phases.sealMillis(),
                        phases.openMillis(),
                        phases.aggregateMillis())
                .anyMatch(millis -> millis < BountyPhases.MIN_MILLIS)) {
            throw refusal("this bounty has a deadline of less than " + Durations.format(BountyPhases.MIN_MILLIS));
        }
        if (model.hasRowWeights()) {
            throw refusal("this bounty weighs rows, so a single row could dominate an update");
        }
    }

    private static RefusedException refusal(String cause) {
        return new RefusedException(Code.INVALID_ARGUMENT.name(), cause, "join another project");
    }

    /** Keeps a copy, so that the owner cannot withdraw the model after this participant has staked. */
    @Override
    public CompletionStage<Parameters> latestModel(ParticipantContext context, ProjectState.Founded project) {
        return new OwnerDataset(context).latestModel(project);
    }

    @Override
    CompletionStage<Parameters> base(SolverInputs inputs, TaskTerms terms) {
        return new BountyWork(inputs.context(), terms).base();
    }

    /** WORK-34: proves all terms of the task, because an earlier round's number would select a key that is already public. */
    @Override
    CompletionStage<Void> confirmBase(ParticipantContext context, ProcessId task, TaskTerms terms) {
        NetworkClient network = context.network();
        if (!network.verifies()) {
            return Duty.NOTHING;
        }
        return network.at(Freshness.FIXED)
                .proofs()
                .prove(task, TaskState.class, TaskState::termsOf)
                .thenAccept(certified -> {
                    TaskTerms real = certified
                            .flatMap(found -> found)
                            .orElseThrow(() -> new IllegalStateException(task.brief() + " is not open"));
                    if (!real.equals(terms)) {
                        throw network.lie("shows false terms for " + task.brief());
                    }
                });
    }

    /** The unchanged base is never admitted, so a recipe that diverges costs its holder nothing. */
    @Override
    public CompletionStage<Trainer.Trained> recover(Parameters base, CompletionStage<Trainer.Trained> training) {
        return new OwnerDataSource().recover(base, training);
    }

    @Override
    CompletionStage<Boolean> isWorthRevealing(
            ParticipantContext context, TaskState.Evidence evidence, Supplier<byte[]> update) {
        return new BountyWork(context, evidence.terms()).isWorthRevealing(evidence, update.get());
    }

    @Override
    SeatVoter voter(ParticipantContext context) {
        return (task, evidence, onAppeal) -> new BountyWork(context, evidence.terms()).vote(evidence);
    }

    @Override
    public CompletionStage<Parameters> average(
            ParticipantContext context, ProjectState.Founded project, AggregationTerms job) {
        TaskResult result = ((Stage.Averaging) project.stage()).result();
        return context.terms(job.task()).thenCompose(terms -> new BountyWork(context, terms).nextModel(result));
    }

    @Override
    public boolean fitsWeights() {
        return true;
    }
}
