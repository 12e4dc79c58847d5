package computer.autonet.app.demo.adversary;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.task.Commitments;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#RUBBISH}: votes honestly, and certifies a model that nobody computed. */
public final class RubbishCoordinator extends CoordinatorDuty {
    public RubbishCoordinator(ParticipantContext context) {
        super(context);
    }

    @Override
    protected CompletionStage<Void> certify(ProjectView situation) {
        Optional<AggregatorState.Job> job =
                situation.job().filter(open -> open.awaits(context.key().identity()));
        if (job.isEmpty()) {
            return NOTHING;
        }
        Hash reference = job.get().terms().reference();
        var rubbish = new BlobId(Hash.digest("rubbish " + reference));
        AggregatorCommand act = job.get().opening()
                ? new AggregatorCommand.OpenModel(reference, rubbish, reference)
                : new AggregatorCommand.SealModel(
                        reference, Commitments.model(reference, context.key().identity(), rubbish, reference));
        context.tell(new WorkEvent.Misbehaved(job.get().terms().round(), "certifies a model that nobody computed"));
        return Duty.done(context.network()
                .network()
                .thenCompose(info -> context.submit(
                        info.owned(Kind.AGGREGATOR, context.project().hash()), act)));
    }
}
