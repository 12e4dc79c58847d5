package computer.autonet.cli.market;

import computer.autonet.protocol.law.Law;
import java.util.random.RandomGenerator;

/** Chooses the requests that {@code --check} recomputes: each with the given probability, and at least one. */
final class CheckSampler {
    private final long share;
    private final RandomGenerator random;

    /** The inputs before the one whose request is checked if none was until then. */
    private long inputsBeforeForced;

    private int chosen;

    /**
     * Expects a single request until {@link #expect} is called.
     *
     * @param share in millionths; 0 checks nothing
     * @param random which the provider must not be able to predict
     */
    CheckSampler(long share, RandomGenerator random) {
        this.share = share;
        this.random = random;
    }

    /** Announces the number of inputs of all requests to come. */
    void expect(long inputs) {
        inputsBeforeForced = random.nextLong(Math.max(1, inputs));
    }

    /** Whether to check the next request, which has this many inputs. */
    boolean choose(int inputs) {
        inputsBeforeForced -= inputs;
        boolean forced = share > 0 && chosen == 0 && inputsBeforeForced < 0;
        if (forced || random.nextLong(Law.WHOLE) < share) {
            chosen++;
            return true;
        }
        return false;
    }

    int chosen() {
        return chosen;
    }
}
