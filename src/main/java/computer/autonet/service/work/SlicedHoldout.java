package computer.autonet.service.work;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.port.training.Examples;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts a proposer's examples into sets of {@code size}: one per round, then spares that replace sets which were revealed in vain. */
record SlicedHoldout(Examples examples, int rounds, int size) implements HoldoutSource {
    @Override
    public Examples truth(int round, int attempt, List<BlobId> revealed) {
        return IntStream.concat(IntStream.of(round - 1), IntStream.range(rounds, examples.count() / size))
                .mapToObj(slice -> examples.select(
                        IntStream.range(slice * size, (slice + 1) * size).toArray()))
                .filter(set -> !revealed.contains(set.id()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no unrevealed held-out set is left for round " + round + ": give this proposer more data"));
    }
}
