package computer.autonet.protocol.sim;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.task.Commitments;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Coordinators and aggregators that sign the project's initial model as the average of one round. */
record FalseAverage(int round) implements Duties {
    @Override
    public Duty coordinator(ParticipantContext context) {
        return new CoordinatorDuty(context) {
            @Override
            protected CompletionStage<Void> certify(ProjectView view) {
                Optional<AggregatorState.Job> job =
                        view.job().filter(open -> open.terms().round() == round && open.awaits(context.me()));
                if (job.isEmpty()) {
                    return super.certify(view);
                }
                Hash reference = job.get().terms().reference();
                BlobId model = view.project().terms().initialModel();
                AggregatorCommand act = job.get().opening()
                        ? new AggregatorCommand.OpenModel(reference, model, reference)
                        : new AggregatorCommand.SealModel(
                                reference, Commitments.model(reference, context.me(), model, reference));
                return Duty.done(context.network()
                        .network()
                        .thenCompose(info -> context.submit(
                                info.owned(Kind.AGGREGATOR, context.project().hash()), act)));
            }
        };
    }

    /** Without a seat, a coordinator's duty is only to sign averages. */
    @Override
    public Duty aggregator(ParticipantContext context) {
        return coordinator(context);
    }
}
