package computer.autonet.engine.batch;

import computer.autonet.base.Hash;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The samples of all providers of one job (BATCH-05). By default they grow with the job's progress, so that the checks are spread
 * over the job and cost the same for any size. Results are the rows to recompute, by request. It reads no clock.
 */
public final class JobSample {
    /** A job waits for more than {@link RowSampler#LEAST} rows of a provider only until all its checks have taken this long. */
    public static final long GRACE_MILLIS = 20_000;

    /**
     * The exponent by which a sample runs ahead of its job. For a tenth more checks, nearly every row is drawn as soon as it is
     * answered, and so in time for a challenge.
     */
    private static final double LEAD = 0.9;

    private final Hash secret;
    private final boolean grows;
    private final Map<Hash, RowSampler> samplers = new LinkedHashMap<>();

    /** Unless it {@code grows}, a sample has only the rows that are drawn with their own probability, and one of the first answer. */
    JobSample(Hash secret, boolean grows) {
        this.secret = secret;
        this.grows = grows;
    }

    boolean knows(Hash provider) {
        return samplers.containsKey(provider);
    }

    RowSampler of(Hash provider) {
        return samplers.computeIfAbsent(provider, key -> new RowSampler(secret));
    }

    void forget(Hash provider) {
        samplers.remove(provider);
    }

    /** The rows that must be recomputed once this share of the job is answered. */
    SortedMap<Long, BitSet> required(double progress) {
        return fill(RowSampler.LEAST * Math.pow(progress, LEAD), Integer.MAX_VALUE);
    }

    /** About {@code rows} further ones for a buyer that has time, and at least one of each provider that lacks any. */
    SortedMap<Long, BitSet> further(double progress, int rows) {
        return fill(RowSampler.FULL * Math.pow(progress, LEAD), Math.max(1, rows / Math.max(1, samplers.size())));
    }

    private SortedMap<Long, BitSet> fill(double size, int limit) {
        SortedMap<Long, BitSet> drawn = new TreeMap<>();
        for (RowSampler sampler : samplers.values()) {
            for (RowSampler.Row row : sampler.fill(grows ? (int) Math.ceil(size) : 0, limit)) {
                drawn.computeIfAbsent(row.request(), request -> new BitSet()).set(row.index());
            }
        }
        return drawn;
    }
}
