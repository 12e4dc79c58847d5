package computer.autonet.protocol.bridge;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * The chain keys that have a role in a bridge. Lists are in ascending order.
 *
 * @param candidates get a seat while they are bonded (BRIDGE-08)
 * @param referees may exchange their rulings through the process; only the contract decides whose rulings count
 */
public record BridgeMembers(SignerSet signers, List<Bytes> candidates, List<Bytes> referees) {
    public BridgeMembers {
        candidates = List.copyOf(candidates);
        referees = List.copyOf(referees);
    }

    Optional<Refusal> unfit() {
        return signers.isWellFormed() && SignerSet.areAddresses(candidates) && SignerSet.areAddresses(referees)
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "the signers, candidates or referees are invalid",
                        "give 1 to " + SignerSet.MAX_SEATS + " distinct addresses of each, in ascending order"));
    }
}
