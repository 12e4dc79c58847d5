package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.split.GroupIndex.Group;
import java.util.Comparator;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Holds out whole groups so that each class gets close to its share. Groups are offered in the random order of their keys, and
 * one is taken if it lowers the chi-squared distance to the shares. A class gives up at most about a third of its groups, and
 * never its only one.
 */
final class StratifiedGroups {
    private final GroupIndex index;
    private final long[] classSizes;
    private final long[] classGroups;
    private final long[] heldGroups;
    private final long[] held;
    private final Set<Long> keys = new HashSet<>();
    private long groups;
    private long heldTotal;

    StratifiedGroups(GroupIndex index) {
        this.index = index;
        this.classSizes = index.classSizes();
        this.classGroups = new long[classSizes.length];
        this.heldGroups = new long[classSizes.length];
        this.held = new long[classSizes.length];
        index.forEach(group -> {
            groups++;
            group.sizes().keySet().forEach(label -> classGroups[label]++);
        });
    }

    long groups() {
        return groups;
    }

    long heldGroups() {
        return keys.size();
    }

    /** Divides up to {@code target} examples among the classes in proportion to their sizes, by the Sainte-Laguë method. */
    static long[] shares(long[] classSizes, long target) {
        long[] shares = new long[classSizes.length];
        var next = new PriorityQueue<Integer>(
                Comparator.<Integer>comparingDouble(label -> (shares[label] + 0.5) / classSizes[label])
                        .thenComparing(Comparator.naturalOrder()));
        IntStream.range(0, shares.length)
                .filter(label -> spare(classSizes[label]) > 0)
                .forEach(next::add);
        for (long given = 0; given < target && !next.isEmpty(); given++) {
            int label = next.remove();
            if (++shares[label] < spare(classSizes[label])) {
                next.add(label);
            }
        }
        return shares;
    }

    private static long spare(long count) {
        return (count + 1) / 3;
    }

    /** About {@code target} examples. They exceed {@code limit} only if a class has no group that fits. */
    Holdout choose(long target, long limit) {
        long[] shares = shares(classSizes, target);
        SortedMap<Integer, Group> smallest = new TreeMap<>();
        index.forEach(group -> {
            if (!canSpare(group)) {
                return;
            }
            if (heldTotal + group.size() <= limit && gain(group, shares) > 0) {
                hold(group);
            } else {
                group.sizes()
                        .keySet()
                        .forEach(label -> smallest.merge(label, group, (a, b) -> b.size() < a.size() ? b : a));
            }
        });
        smallest.forEach((label, group) -> {
            if (held[label] == 0
                    && shares[label] > 0
                    && canSpare(group)
                    && 2 * (heldTotal + group.size()) <= index.size()) {
                hold(group);
            }
        });
        return new Holdout(held, keys::contains);
    }

    private boolean canSpare(Group group) {
        for (int label : group.sizes().keySet()) {
            if (heldGroups[label] >= spare(classGroups[label])) {
                return false;
            }
        }
        return true;
    }

    private double gain(Group group, long[] shares) {
        double gain = 0;
        for (var entry : group.sizes().entrySet()) {
            int label = entry.getKey();
            long size = entry.getValue();
            gain += size * (2.0 * (shares[label] - held[label]) - size) / classSizes[label];
        }
        return gain;
    }

    private void hold(Group group) {
        keys.add(group.key());
        heldTotal += group.size();
        group.sizes().forEach((label, size) -> {
            held[label] += size;
            heldGroups[label]++;
        });
    }
}
