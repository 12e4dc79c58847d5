package computer.autonet.service.work;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.ml.data.Partition;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Gives a proposer its share of one held-out partition per round. Partitions beyond the last round serve retries after
 * an attempt revealed its held-out set and failed.
 *
 * @param share its place among the proposers that divide the same data, from 0
 */
public record PartitionedHoldout(Partition partition, int rounds, int share, int shares) implements HoldoutSource {
    @Override
    public Examples truth(int round, int attempt, List<BlobId> revealed) {
        Examples truth = partition.truth(round - 1, share, shares);
        for (int spare = rounds; revealed.contains(truth.id()); spare++) {
            if (spare >= partition.maxRounds()) {
                throw new IllegalStateException("no unused held-out set is left for attempt " + attempt + " at round "
                        + round + ": ask for fewer rounds or give a larger data set");
            }
            truth = partition.truth(spare, share, shares);
        }
        return truth;
    }

    /** All that it will judge by, if no attempt fails: what it could tell a solver. */
    public Examples all() {
        return GreyImages.union(IntStream.range(0, rounds)
                .mapToObj(round -> partition.truth(round, share, shares))
                .toList());
    }
}
