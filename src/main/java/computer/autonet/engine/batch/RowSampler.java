package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;

/**
 * Draws the rows to recompute from one provider's answers (BATCH-05). It needs no clock and no end of the answers, and its memory is
 * constant.
 *
 * <p>A secret gives every row a mark between 0 and 1. The rows with the lowest marks are a uniform sample at any moment, however
 * many are taken ("bottom-k" sampling). So a new row can always enter the sample, and the same secret draws it again after a restart.
 */
public final class RowSampler {
    /** With this many true rows in the sample, at most one row in a hundred is false (95% confidence). */
    public static final int FULL = 300;

    /** The same for one row in ten. */
    public static final int LEAST = 30;

    /** The row at {@code index} of an answer. */
    public record Row(long request, int index) {}

    private record Marked(double mark, Row row) {}

    private final Hash secret;

    /** The {@link #FULL} lowest marks, and whether each row has been drawn. */
    private final NavigableMap<Marked, Boolean> lowest = new TreeMap<>(Comparator.comparingDouble(Marked::mark)
            .thenComparingLong(marked -> marked.row.request)
            .thenComparingInt(marked -> marked.row.index));

    /** No provider may know the secret. */
    public RowSampler(Hash secret) {
        this.secret = secret;
    }

    static double[] marks(Hash secret, long request, int rows) {
        var random = new SplittableRandom(
                ByteBuffer.wrap(Hash.digest(secret.toHex() + " " + request).toArray())
                        .getLong());
        double[] marks = new double[rows];
        for (int i = 0; i < rows; i++) {
            marks[i] = random.nextDouble();
        }
        return marks;
    }

    /**
     * Adds an answer that its provider can no longer change, and draws each of its rows with that row's probability.
     *
     * @param checked the rows that were recomputed earlier, which are never drawn
     */
    public BitSet add(long request, int rows, IntToDoubleFunction probability, BitSet checked) {
        double[] marks = marks(secret, request, rows);
        double highest = lowest.size() < FULL ? 1 : lowest.lastKey().mark;
        var drawn = new BitSet();
        for (int i = 0; i < rows; i++) {
            if (marks[i] < probability.applyAsDouble(i) && !checked.get(i)) {
                drawn.set(i);
            }
            if (marks[i] < highest) {
                lowest.put(new Marked(marks[i], new Row(request, i)), drawn.get(i) || checked.get(i));
                if (lowest.size() > FULL) {
                    lowest.pollLastEntry();
                    highest = lowest.lastKey().mark;
                }
            }
        }
        return drawn;
    }

    /** Draws an answer as a whole, independently of its rows. */
    public boolean drawsWhole(long request, double probability) {
        return marks(secret, ~request, 1)[0] < probability;
    }

    /** Draws at most {@code limit} of the rows that a sample of {@code size} still lacks. No sample exceeds {@link #FULL}. */
    public List<Row> fill(int size, int limit) {
        List<Marked> missing = new ArrayList<>();
        int seen = 0;
        for (var entry : lowest.entrySet()) {
            if (seen++ == size || missing.size() == limit) {
                break;
            }
            if (!entry.getValue()) {
                missing.add(entry.getKey());
            }
        }
        missing.forEach(marked -> lowest.put(marked, true));
        return missing.stream().map(Marked::row).toList();
    }
}
