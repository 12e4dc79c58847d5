package computer.autonet.protocol.project.bounty;

import java.util.List;
import java.util.stream.Stream;

/**
 * The stored state of a bounty; {@link BountyStatus} interprets it.
 *
 * @param locked whether the escrow's lock holds the remainder and the unpaid fees (BOUNTY-07)
 * @param rounds the published rounds, in order
 */
public record BountyLedger(boolean locked, List<BountyRound> rounds) {
    public static final BountyLedger INITIAL = new BountyLedger(false, List.of());

    public BountyLedger {
        rounds = List.copyOf(rounds);
    }

    public BountyLedger with(BountyRound round) {
        return new BountyLedger(
                locked, Stream.concat(rounds.stream(), Stream.of(round)).toList());
    }
}
