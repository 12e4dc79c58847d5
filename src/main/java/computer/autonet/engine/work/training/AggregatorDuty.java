package computer.autonet.engine.work.training;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.evaluation.Averages;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The aggregator's duty: averages the accepted updates of a task (WORK-10). */
final class AggregatorDuty implements Duty {
    private final Identity me;
    private final Averages averages;
    private final WorkAhead ahead;

    AggregatorDuty(ParticipantContext context) {
        this.me = context.me();
        this.averages = new Averages(context);
        this.ahead = new WorkAhead(context);
    }

    @Override
    public CompletionStage<Void> perform(ProjectView situation) {
        ahead.start(situation);
        return averages.perform(situation);
    }

    @Override
    public CompletionStage<Void> conclude(ProjectState.Founded complete) {
        return averages.keepBest(complete);
    }

    @Override
    public Optional<String> owed(ProjectView situation) {
        boolean drawn = situation.project().stage() instanceof Stage.Running running
                && running.aggregators().contains(me);
        return drawn ? Optional.of("its average") : averages.owed(situation);
    }
}
