package computer.autonet.engine.batch;

import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The batch client's sample and lag, for simulations in other packages. */
public final class BuyerSample {
    public static final int LAG = PieceChecks.MAX_LAG;

    private static final int JOBS = 100_000;

    private BuyerSample() {}

    /** For each false piece, the share of jobs in which it is the first one checked. The key {@code pieces} stands for none. */
    public static SortedMap<Integer, Double> firstChecked(Set<Integer> falsified, int pieces, long seed) {
        var random = new SplittableRandom(seed);
        SortedMap<Integer, Double> shares = new TreeMap<>();
        for (int job = 0; job < JOBS; job++) {
            var sampler = new PieceSampler(BatchPolicy.DEFAULT_CHECK, random);
            int piece = 0;
            while (piece < pieces && !((piece == 0 || sampler.choose()) && falsified.contains(piece))) {
                piece++;
                // With an even seed the checks are behind, so that each piece starts a new block.
                if (seed % 2 == 0) {
                    sampler.restart();
                }
            }
            shares.merge(piece, 1.0 / JOBS, Double::sum);
        }
        return shares;
    }
}
