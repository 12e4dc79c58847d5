package computer.autonet.protocol.project.bounty;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectState;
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
 * @param floorMicros the share of the loss that it had to remove to reach the floor, in millionths (BOUNTY-12)
 */
public record BountyRound(int round, Amount offered, long removedMicros, List<HolderPay> holders, long floorMicros) {
    public BountyRound {
        holders = List.copyOf(holders);
    }

    /** BOUNTY-05: the division of the current round's pay. */
    public static BountyRound of(ProjectState.Founded project, List<Identity> drawn, TaskResult result) {
        BountyFit fit = result.report().flatMap(RoundReport::bounty).orElseThrow();
        BountyStatus status = BountyStatus.of(project).orElseThrow();
        Amount offered = status.remainder();
        long floor = status.nextFloorMicros();
        Amount pool = pool(offered, fit.removedMicros(), floor);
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
                        .toList(),
                floor);
    }

    /** BOUNTY-12: what all holders of a round earn together. */
    public static Amount pool(Amount offered, long removedMicros, long floorMicros) {
        return offered.share(Math.max(0, removedMicros - floorMicros), Law.WHOLE - floorMicros);
    }

    /** The floor as a share of the loss that a round leaves; 0 if the round has reached it. */
    public static long floorAfter(long removedMicros, long floorMicros) {
        return removedMicros >= floorMicros
                ? 0
                : (floorMicros - removedMicros) * Law.WHOLE / (Law.WHOLE - removedMicros);
    }

    /** The sum of the holders' pay. */
    public Amount awarded() {
        return holders.stream().map(HolderPay::amount).reduce(Amount.ZERO, Amount::plus);
    }
}
