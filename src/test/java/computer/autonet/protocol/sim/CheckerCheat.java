package computer.autonet.protocol.sim;

import computer.autonet.engine.work.training.CheckerDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.check.CheckJob;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Ways in which a checker can avoid its replay. It trains honestly. */
enum CheckerCheat implements Duties {
    /** Approves with a guessed proof. */
    APPROVES_UNSEEN,
    /** Calls every update forged. */
    ACCUSES,
    /** Never answers. */
    SILENT,
    /** Claims that it cannot read the data. */
    DECLINES;

    @Override
    public CheckerDuty checker(ParticipantContext context) {
        return new CheckerDuty(context) {
            @Override
            public CompletionStage<Void> perform(CheckJob job, Scheduling scheduling) {
                return job.action() == CheckJob.Action.CHECK
                        ? answer(job)
                                .map(command -> Duty.done(context.submit(context.project(), command)))
                                .orElse(Duty.NOTHING)
                        : super.perform(job, scheduling);
            }
        };
    }

    private Optional<Command> answer(CheckJob job) {
        return switch (this) {
            case APPROVES_UNSEEN ->
                Optional.of(job.report(Optional.of(job.update().plaintext().hash())));
            case ACCUSES -> Optional.of(job.report(Optional.empty()));
            case SILENT -> Optional.empty();
            case DECLINES -> Optional.of(job.decline());
        };
    }
}
