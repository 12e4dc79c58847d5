package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.dataset.split.GroupIndex.Group;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * {@code --split-by} with {@code --split-time}: validates on the latest rows of some groups, and trains on the earlier rows of all
 * others. The groups that cost the fewest earlier rows are taken first. A key is its group's, with the lowest bit set for a late row.
 */
public final class GroupTimeSplit implements SplitRule {
    /** The share of the earlier rows that training may lose. A single group may cost twice that. */
    private static final double MAX_LOSS = 0.25;

    private static final Group NO_ROWS = new Group(1, Collections.emptySortedMap());
    private static final Comparator<Candidate> CHEAPEST = Comparator.<Candidate>comparingDouble(
                    group -> (double) group.early().size() / group.late().size())
            .thenComparingLong(group -> group.late().key());

    private record Candidate(Group early, Group late) {}

    private final String name;
    private final GroupSplit groups;
    private final TimeSplit times;
    private final Holdout latest;
    private final Consumer<String> notes;
    private Group previous = NO_ROWS;

    /** @param latest what {@code times} alone holds out */
    public GroupTimeSplit(String name, GroupSplit groups, TimeSplit times, Holdout latest, Consumer<String> notes) {
        this.name = name;
        this.groups = groups;
        this.times = times;
        this.latest = latest;
        this.notes = notes;
    }

    @Override
    public long group(RawExample example) {
        return (groups.group(example) << 1) | (latest.hasGroup(times.group(example)) ? 1 : 0);
    }

    @Override
    public long valueOf(long key) {
        return key >>> 1;
    }

    @Override
    public boolean holdsOutGroups() {
        return true;
    }

    @Override
    public Holdout choose(GroupIndex index, long target, long limit) {
        long[] training = index.classSizes();
        Arrays.setAll(training, label -> training[label] - latest.size(label));
        double affordable = MAX_LOSS * (index.size() - latest.size());
        long[] held = new long[training.length];
        Set<Long> keys = new HashSet<>();
        long lost = 0;
        for (Candidate group : candidates(index, limit)) {
            Map<Integer, Long> early = group.early().sizes();
            if (lost + group.early().size() <= (keys.isEmpty() ? 2 : 1) * affordable
                    && early.entrySet().stream().allMatch(rows -> rows.getValue() < training[rows.getKey()])
                    && group.late().sizes().keySet().stream().allMatch(label -> latest.size(label) > 0)) {
                keys.add(group.late().key());
                lost += group.early().size();
                early.forEach((label, size) -> training[label] -= size);
                group.late().sizes().forEach((label, size) -> held[label] += size);
            }
        }
        if (keys.isEmpty()) {
            throw new DataException(
                    DataException.Reason.SPLIT_INVALID,
                    name
                            + ": holding out a group of the latest rows would take a whole class or most rows from training",
                    "give --split-by a column with more groups, or leave out --split-by or --split-time");
        }
        var holdout = new Holdout(
                held,
                keys::contains,
                (key, label) -> keys.contains(key | 1) || (isLate(key) && latest.size(label) > 0),
                lost + latest.size() - Arrays.stream(held).sum());
        note(holdout, keys.size());
        return holdout;
    }

    private static boolean isLate(long key) {
        return (key & 1) == 1;
    }

    /** The cheapest groups that have late rows. The index gives a group's early rows just before its late ones. */
    private SortedSet<Candidate> candidates(GroupIndex index, long limit) {
        var cheapest = new TreeSet<>(CHEAPEST);
        index.forEach(group -> {
            if (isLate(group.key())) {
                cheapest.add(new Candidate(previous.key() == group.key() - 1 ? previous : NO_ROWS, group));
                if (cheapest.size() > limit) {
                    cheapest.pollLast();
                }
            }
            previous = group;
        });
        return cheapest;
    }

    private void note(Holdout holdout, int heldGroups) {
        notes.accept(String.format(
                Locale.ROOT,
                "note: %s: the latest %,d examples of %,d groups are held out for validation",
                name,
                holdout.size(),
                heldGroups));
        if (holdout.unused() > 0) {
            notes.accept(String.format(
                    Locale.ROOT,
                    "note: %s: %,d examples are on neither side of the split: the earlier ones of these groups, and the latest of the others",
                    name,
                    holdout.unused()));
        }
    }
}
