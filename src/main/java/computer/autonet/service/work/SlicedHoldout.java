package computer.autonet.service.work;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts a proposer's examples into consecutive sets: one per round, then spares that replace sets which were revealed in vain. */
public record SlicedHoldout(Examples examples, int rounds, List<Integer> sizes) implements HoldoutSource {
    public SlicedHoldout {
        sizes = List.copyOf(sizes);
    }

    /** As many sets of one size as the examples fill. */
    SlicedHoldout(Examples examples, int rounds, int size) {
        this(examples, rounds, Collections.nCopies(examples.count() / size, size));
    }

    /** FIT-09: round 1 pays the most, so it gets half of the rows. The other rounds and one spare share the rest. */
    public static SlicedHoldout forBounty(Examples shuffled, int rounds) {
        int most = (int) Law.FIRST.get(Parameter.TRUTH_EXAMPLES);
        int later = Math.min(most, (shuffled.count() - Math.min(most, shuffled.count() / 2)) / rounds);
        List<Integer> sizes = new ArrayList<>(Collections.nCopies(rounds + 1, later));
        sizes.set(0, Math.min(most, shuffled.count() - rounds * later));
        return new SlicedHoldout(shuffled, rounds, sizes);
    }

    /** The rows that give every set of a bounty the smallest useful size. */
    public static int minBountyRows(int rounds) {
        return 2 * rounds * (int) Parameter.TRUTH_EXAMPLES.least();
    }

    @Override
    public Examples truth(int round, int attempt, List<BlobId> revealed) {
        return IntStream.concat(IntStream.of(round - 1), IntStream.range(rounds, sizes.size()))
                .mapToObj(this::slice)
                .filter(set -> !revealed.contains(set.id()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "no unrevealed held-out set is left for round " + round + ": give this proposer more data"));
    }

    private Examples slice(int index) {
        int start = sizes.subList(0, index).stream().mapToInt(Integer::intValue).sum();
        return examples.select(IntStream.range(start, start + sizes.get(index)).toArray());
    }
}
