package computer.autonet.ml.selection;

import java.util.List;

/** What a fifth solver sends beside four honest holders, or how the second largest holder deviates. */
enum BountyStrategy {
    HONEST,
    ZERO,
    RANDOM,
    /** Repeats the last step of the published model. */
    REPLAY,
    /** Repeats the largest holder's last step. */
    COPY,
    /** Trains on the test rows of earlier rounds. */
    REVEALED,
    /** Has 50 rows. */
    FEW,
    TRIPLED,
    HALVED,
    /** Divides its rows among three identities. */
    SPLIT,
    /** Trains on all its rows under three identities. */
    CLONES,
    /** Half of its labels are shuffled. */
    NOISY,
    /** Uses a fifth of its rows in round 1. */
    LATE,
    /** Leaves after round 1. */
    LEAVE;

    static final List<BountyStrategy> RIDERS = List.of(ZERO, RANDOM, REPLAY, COPY, REVEALED, FEW);
    static final List<BountyStrategy> DEVIATIONS = List.of(TRIPLED, HALVED, SPLIT, CLONES, NOISY, LATE, LEAVE);

    /** The index of the holder that follows this strategy, or of the fifth solver. */
    int party() {
        return DEVIATIONS.contains(this) ? 1 : BountyData.HOLDERS;
    }
}
