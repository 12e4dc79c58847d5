package computer.autonet.service.work;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Cuts a proposer's examples into consecutive sets: one per round, then spares that replace sets which were revealed in vain. */
public record SlicedHoldout(Examples examples, int rounds, List<Integer> sizes) implements HoldoutSource {
    /** Beyond this many rows in round 1, further ones serve the later rounds better. */
    private static final int ENOUGH_FOR_FLOOR = 500;

    /** Weights that are fitted on fewer rows can spoil a model that is good already. */
    private static final int USEFUL_LATER_ROWS = 50;

    public SlicedHoldout {
        sizes = List.copyOf(sizes);
    }

    /** As many sets of one size as the examples fill. */
    SlicedHoldout(Examples examples, int rounds, int size) {
        this(examples, rounds, Collections.nCopies(examples.count() / size, size));
    }

    /** FIT-09: round 1 pays the most, so it gets half of the rows. The other rounds and one spare share the rest. */
    public static SlicedHoldout forBounty(Examples shuffled, int rounds) {
        return forBounty(shuffled, rounds, false);
    }

    /** With a floor, round 1 gets more of few rows, because both the floor and most of the pay are measured on them. */
    public static SlicedHoldout forBounty(Examples shuffled, int rounds, boolean hasFloor) {
        return new SlicedHoldout(shuffled, rounds, bountySizes(shuffled.count(), rounds, hasFloor));
    }

    /** The sizes of the sets of a bounty with this many test rows. */
    static List<Integer> bountySizes(int rows, int rounds, boolean hasFloor) {
        int most = (int) Law.FIRST.get(Parameter.TRUTH_EXAMPLES);
        int reserved = rounds == 1 ? (int) Parameter.TRUTH_EXAMPLES.least() : rounds * USEFUL_LATER_ROWS;
        int wanted = hasFloor ? Math.min(firstRows(rows), rows - reserved) : 0;
        int later = Math.min(most, (rows - Math.min(most, Math.max(wanted, rows / 2))) / rounds);
        List<Integer> sizes = new ArrayList<>(Collections.nCopies(rounds + 1, later));
        sizes.set(0, Math.min(most, rows - rounds * later));
        return sizes;
    }

    /** The default rounds of a bounty with a floor: as many as leave each later one enough rows. */
    public static int usefulRounds(int rows) {
        return Math.max(1, Math.min(BountyRecipe.ROUNDS, (rows - firstRows(rows)) / USEFUL_LATER_ROWS));
    }

    private static int firstRows(int rows) {
        return Math.min(rows - rows / 4, ENOUGH_FOR_FLOOR);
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
