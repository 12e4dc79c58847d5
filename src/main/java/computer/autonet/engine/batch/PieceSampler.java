package computer.autonet.engine.batch;

import computer.autonet.protocol.law.Law;
import java.util.random.RandomGenerator;

/**
 * Chooses the pieces to recompute (BATCH-05). Each has the same probability, but a fixed number is drawn from every block, so that
 * checks do not pile up by chance.
 */
final class PieceSampler {
    private static final int BLOCK = 20;

    private final long share;
    private final RandomGenerator random;
    private int left;
    private long wanted;

    /**
     * Starts a sample.
     *
     * @param share in millionths
     * @param random which no provider can predict
     */
    PieceSampler(long share, RandomGenerator random) {
        this.share = share;
        this.random = random;
    }

    void restart() {
        left = 0;
    }

    boolean choose() {
        if (left == 0) {
            left = BLOCK;
            wanted = (share * BLOCK + random.nextLong(Law.WHOLE)) / Law.WHOLE;
        }
        boolean chosen = random.nextInt(left--) < wanted;
        wanted -= chosen ? 1 : 0;
        return chosen;
    }
}
