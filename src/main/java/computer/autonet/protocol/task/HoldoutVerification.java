package computer.autonet.protocol.task;

import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.Recipe;
import java.util.List;
import java.util.Optional;

/** The committee scores updates on held-out sets and replays nothing, because the training data is private. */
public sealed class HoldoutVerification extends VerificationPolicy permits BountyVerification {
    public HoldoutVerification(Recipe recipe) {
        super(new ReplayScope(recipe, 0), new WitnessPolicy.Unwitnessed());
    }

    @Override
    public long maxReplayedSteps() {
        return 0;
    }

    @Override
    public double escapeProbability() {
        return 1;
    }

    @Override
    public Optional<Refusal> unfitUpdateChallenge() {
        return Optional.of(new Refusal(
                Code.INVALID_ARGUMENT, "an update on private data cannot be replayed", "challenge the average"));
    }

    @Override
    public boolean needsSolverAfterReveal() {
        return false;
    }

    @Override
    boolean awaitsShares(List<Seat> seats) {
        return false;
    }

    /** TASK-16, TASK-21: a seat that sees no data can find neither forgeries nor copies. */
    @Override
    boolean acceptsFindings(TaskState.Evidence evidence, Vote vote) {
        return vote.forged().isEmpty() && vote.copied().isEmpty() && super.acceptsFindings(evidence, vote);
    }
}
