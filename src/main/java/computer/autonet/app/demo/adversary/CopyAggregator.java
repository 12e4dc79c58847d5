package computer.autonet.app.demo.adversary;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorState;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** {@link Behaviour#COPY}: copies the seal of somebody who has computed the average, and cannot open it. */
final class CopyAggregator implements Duty {
    private final ParticipantContext context;

    CopyAggregator(ParticipantContext context) {
        this.context = context;
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        Optional<AggregatorState.Job> job = situation
                .job()
                .filter(open -> !open.opening())
                .filter(open -> open.awaits(context.key().identity()));
        Optional<Hash> anothers =
                job.flatMap(open -> open.seals().values().stream().findFirst());
        if (anothers.isEmpty()) {
            return NOTHING;
        }
        var terms = job.get().terms();
        context.tell(new WorkEvent.Misbehaved(terms.round(), "repeats another's seal"));
        var act = new AggregatorCommand.SealModel(terms.reference(), anothers.get());
        return Duty.done(context.network()
                .network()
                .thenCompose(info -> context.submit(
                        info.owned(Kind.AGGREGATOR, context.project().hash()), act)));
    }

    @Override
    public Optional<String> owed(ProjectView situation) {
        return Optional.empty();
    }
}
