package computer.autonet.engine.work.training;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.work.training.evaluation.Averages;
import computer.autonet.engine.work.training.evaluation.Measurement;
import computer.autonet.engine.work.training.replay.CpuConfirmation;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Each solver trains on its own data. */
public abstract sealed class SolverDataSource extends TrainingSource permits PledgedDataSource, PrivateDataSource {
    @Override
    public CompletionStage<DatasetSize> prefetch(
            ParticipantContext context, ProjectState.Founded project, Optional<Examples> localData) {
        if (context.role() == Role.SOLVER && localData.isEmpty()) {
            throw new RefusedException(
                    Code.INVALID_ARGUMENT.name(),
                    "this project's solvers bring their own data, and this one has none",
                    "join another project");
        }
        return CompletableFuture.completedFuture(
                size(Recipes.toTrainer(project.terms().recipe()), localData));
    }

    /** WORK-25. A seat does not know the solvers' data yet, so it assumes that no example is drawn twice. */
    public static DatasetSize size(TrainingPlan plan, Optional<Examples> localData) {
        double drawn = (double) plan.steps() * plan.batch();
        return localData
                .filter(own -> own instanceof EncodedExamples encoded
                        && encoded.schema().equals(plan.model().schema()))
                .map(own -> DatasetSize.ofShard(plan.model(), own))
                .orElseGet(() -> new DatasetSize(drawn, 0, drawn, 1));
    }

    @Override
    CompletionStage<Parameters> base(SolverInputs inputs, TaskTerms terms) {
        return inputs.context().model(terms.base(), terms.recipe());
    }

    /** WORK-34: the update of a crafted model can expose the solver's rows. */
    @Override
    CompletionStage<Void> confirmBase(ParticipantContext context, ProcessId task, TaskTerms terms) {
        return ProvedFacts.confirmModel(context.network(), context.project(), terms.base());
    }

    @Override
    CompletionStage<Examples> examples(SolverInputs inputs, TaskTerms terms) {
        return CompletableFuture.completedFuture(inputs.ownData());
    }

    /** A solver's own order of its data. Not by the task's id, which depends on what else the project has logged, such as a stall. */
    @Override
    long seed(TaskTerms terms, Identity solver) {
        Hash mixed = Commitment.tagged("autonet/order/1")
                .with(Hash.digest(Long.toString(terms.recipe().seed())))
                .with(terms.reference())
                .with(solver.address())
                .hash();
        return ByteBuffer.wrap(mixed.toArray()).getLong();
    }

    @Override
    public boolean usesDevice(Role role) {
        return role == Role.SOLVER;
    }

    /** DEVICE-04: these scores decide each solver's pay, so no device computes them. */
    @Override
    SeatVoter voter(ParticipantContext context) {
        return (task, evidence, onAppeal) -> measurement(new CpuConfirmation(context, evidence.terms()).cpu())
                .vote(task, evidence, onAppeal);
    }

    abstract Measurement measurement(ParticipantContext context);

    @Override
    public boolean scoresUpdates() {
        return !fitsWeights();
    }

    @Override
    public Examples replayOrder(Examples examples) {
        return examples.canonical();
    }

    @Override
    public CompletionStage<Parameters> average(
            ParticipantContext context, ProjectState.Founded project, AggregationTerms job) {
        List<Identity> order = job.updates().stream().map(Update::solver).toList();
        int count = context.trainer().parameterCount(Recipes.model(job.recipe()));
        return context.model(project.base(), job.recipe())
                .thenCompose(base -> Sequentially.each(job.updates(), update -> context.update(update, count))
                        .thenApplyAsync(
                                read -> project.terms()
                                        .aggregationRule()
                                        .aggregate(
                                                base,
                                                order,
                                                solver -> read.get(order.indexOf(solver))
                                                        .orElseThrow(() -> Averages.unreadable(solver))),
                                context.executor()));
    }
}
