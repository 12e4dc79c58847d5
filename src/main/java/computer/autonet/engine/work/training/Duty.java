package computer.autonet.engine.work.training;

import computer.autonet.base.Amount;
import computer.autonet.protocol.project.ProjectState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The work of one role. Each call takes the next step that is due, if any, and is idempotent. */
public interface Duty {
    CompletionStage<Void> NOTHING = CompletableFuture.completedFuture(null);

    /** The stage, whatever it brings. */
    static CompletionStage<Void> done(CompletionStage<?> stage) {
        return stage.thenAccept(ignored -> {});
    }

    CompletionStage<Void> perform(ProjectView situation);

    /** The last step, once the project is complete. */
    default CompletionStage<Void> conclude(ProjectState.Founded complete) {
        return NOTHING;
    }

    /**
     * What it stakes if it joins the project now; nothing: not yet.
     *
     * @param usual what it was told to stake
     */
    default Optional<Amount> stake(ProjectView situation, Amount usual) {
        return Optional.of(usual);
    }

    /** What this identity still has to do in the round that it has a part in, for people; it is charged if it does not (WORK-15). */
    Optional<String> owed(ProjectView situation);
}
