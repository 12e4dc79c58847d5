package computer.autonet.ml.data.dataset;

import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Counts findings in a file, and remembers the first lines on which they occur. */
public final class LineTally {
    private static final int NAMED = 5;

    private final TreeSet<Long> first = new TreeSet<>();
    private long count;

    public void add(long line) {
        count++;
        first.add(line);
        if (first.size() > NAMED + 1) {
            first.pollLast();
        }
    }

    public long count() {
        return count;
    }

    /** Such as {@code line 7} or {@code lines 2, 3, 5, 8, 13, ...}. */
    public String lines() {
        return (first.size() == 1 ? "line " : "lines ")
                + first.stream().limit(NAMED).map(String::valueOf).collect(Collectors.joining(", "))
                + (first.size() > NAMED ? ", ..." : "");
    }

    /** Such as {@code 2 of 1,000 texts (lines 4, 9)}. */
    public String outOf(long total, String noun) {
        return String.format(Locale.ROOT, "%,d of %,d %s (%s)", count, total, noun, lines());
    }
}
