package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.law.Law;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects examples that a round's solvers have trained on, by the first eight bytes of each leaf hash (TRAIN-11). It
 * needs 32 MiB for 64 solvers with full data sets. Not thread-safe.
 */
public final class ExampleDeduplicator {
    /** In the order in which they joined; each set ascending. */
    private final Map<Identity, long[]> sets = new LinkedHashMap<>();

    /** TASK-20: takes the images of the solver that joined next, unless they are much the same as those of another. */
    public boolean add(Identity solver, Examples data) {
        long[] images = data.leaves()
                .mapToLong(leaf -> ByteBuffer.wrap(leaf.toArray()).getLong())
                .sorted()
                .toArray();
        for (long[] set : sets.values()) {
            int common = common(images, set, new BitSet());
            if (2 * common > images.length + set.length - common) {
                return false;
            }
        }
        sets.put(solver, images);
        return true;
    }

    /**
     * TASK-21: per accepted solver, the millionths of its images that accepted solvers have who joined before it, if there are any.
     * Who is not accepted takes nothing from others: its images would then count for nobody.
     */
    SortedMap<Identity, Long> copied(Set<Identity> accepted) {
        var copied = new TreeMap<Identity, Long>();
        List<long[]> earlier = new ArrayList<>();
        sets.forEach((solver, images) -> {
            if (accepted.contains(solver)) {
                var taken = new BitSet(images.length);
                earlier.forEach(set -> common(images, set, taken));
                if (!taken.isEmpty()) {
                    copied.put(solver, taken.cardinality() * Law.WHOLE / images.length);
                }
                earlier.add(images);
            }
        });
        return copied;
    }

    /** How many of some images the others have, too; their places are set in {@code places}. */
    private static int common(long[] some, long[] others, BitSet places) {
        int common = 0;
        int i = 0;
        int k = 0;
        while (i < some.length && k < others.length) {
            int order = Long.compare(some[i], others[k]);
            if (order == 0) {
                common++;
                places.set(i);
            }
            i += order <= 0 ? 1 : 0;
            k += order >= 0 ? 1 : 0;
        }
        return common;
    }
}
