package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.port.training.Examples;
import java.util.List;

/**
 * Supplies a proposer's held-out sets. The same arguments give the same set, so it can be found again after a crash. A
 * revealed set is never used again; one that was only committed to is still fresh.
 */
@FunctionalInterface
public interface HoldoutSource {
    /**
     * A set for one attempt at a round.
     *
     * @param revealed the project's spent truths, by their plain bytes, before this attempt
     */
    Examples truth(int round, int attempt, List<BlobId> revealed);
}
