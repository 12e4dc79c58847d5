package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskResult;
import java.util.List;

/**
 * What a published round of a bounty awards (BOUNTY-08). The awards lapse if the round is withdrawn.
 *
 * @param offered the remainder of the bounty before this round
 * @param removedMicros the share of the loss that it removed, in millionths
 * @param holders every solver that was drawn
 */
public record BountyRound(int round, Amount offered, long removedMicros, List<HolderPay> holders) {
    public BountyRound {
        holders = List.copyOf(holders);
    }

    /** BOUNTY-05: the division of the current round's pay. */
    static BountyRound of(ProjectState.Founded project, List<Identity> drawn, TaskResult result) {
        BountyFit fit = result.report().flatMap(RoundReport::bounty).orElseThrow();
        Amount offered = BountyStatus.of(project).orElseThrow().remainder();
        Amount pool = offered.share(fit.removedMicros(), Law.WHOLE);
        return new BountyRound(
                project.round(),
                offered,
                fit.removedMicros(),
                drawn.stream()
                        .map(holder -> new HolderPay(
                                holder,
                                HolderOutcome.of(holder, result, fit),
                                fit.weights().getOrDefault(holder, 0L),
                                pool.share(fit.shares().getOrDefault(holder, 0L), Law.WHOLE)))
                        .toList());
    }

    /** The sum of the holders' pay. */
    public Amount awarded() {
        return holders.stream().map(HolderPay::amount).reduce(Amount.ZERO, Amount::plus);
    }
}
