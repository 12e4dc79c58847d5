package computer.autonet.protocol.task;

import computer.autonet.base.Identity;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Optional;

/**
 * A project's optional terms against lazy seats, colluding committees and extreme updates (CHAL-01).
 *
 * @param forcedErrors whether each vote must prove its replay (FORCE-01)
 * @param consortium with private data, the only solvers; each accepted update earns a fixed share (REWARD-07)
 * @param bounty with private data, pay for the loss that is removed (BOUNTY-01)
 */
public record Safeguards(
        boolean forcedErrors,
        Aggregation aggregation,
        Optional<ChallengeTerms> challenges,
        List<Identity> consortium,
        Optional<BountyTerms> bounty) {
    /** How a project without these terms behaves. */
    public static final Safeguards NONE = new Safeguards(false, Aggregation.FEDAVG, Optional.empty(), List.of());

    public Safeguards {
        consortium = List.copyOf(consortium);
    }

    /** Terms without a bounty. */
    public Safeguards(
            boolean forcedErrors,
            Aggregation aggregation,
            Optional<ChallengeTerms> challenges,
            List<Identity> consortium) {
        this(forcedErrors, aggregation, challenges, consortium, Optional.empty());
    }

    /** The default of new projects: forced errors wherever there is replay and the rules allow them. */
    public static Safeguards usual(Law law, boolean privateData) {
        return new Safeguards(
                !privateData && RulesFeature.SAFEGUARDS.isEnacted(law),
                Aggregation.FEDAVG,
                Optional.empty(),
                List.of());
    }

    public boolean openData() {
        return challenges.filter(ChallengeTerms::openData).isPresent();
    }

    /** Without the lists of members and columns, which a task does not need. */
    public Safeguards forTask() {
        return new Safeguards(
                forcedErrors, aggregation, challenges, List.of(), bounty.map(BountyTerms::withoutColumns));
    }
}
