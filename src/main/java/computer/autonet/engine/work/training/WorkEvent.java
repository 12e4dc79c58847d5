package computer.autonet.engine.work.training;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.SortedMap;

/** A progress event of a participant. All but {@link Failed} are for display only. */
public sealed interface WorkEvent {
    /**
     * It is about to lock a stake (JOIN-08).
     *
     * @param holder a project, or the validator set
     * @param lockMillis for how long the stake stays locked even if it leaves at once
     * @param untilMillis when the lock ends if it never leaves
     */
    record Locking(ProcessId holder, Amount stake, long lockMillis, long untilMillis) implements WorkEvent {}

    /** It locks no stake, because no round could draw it (JOIN-06). */
    record Undrawable(ProcessId project, String why) implements WorkEvent {}

    /**
     * It is a member with nothing to do; told when the reason changes (JOIN-10).
     *
     * @param lasting whether that ends only when the project's members change
     */
    record Idle(ProcessId project, String why, boolean lasting) implements WorkEvent {
        public Idle(ProcessId project, String why) {
            this(project, why, false);
        }
    }

    /**
     * Its machine is fast enough for the project (WORK-25).
     *
     * @param speed in training examples per second
     */
    record Timed(ProcessId project, double speed) implements WorkEvent {}

    /** It locked its stake. */
    record Staked() implements WorkEvent {}

    /**
     * It replaced a stake that was about to expire (STAKE-05).
     *
     * @param purpose its role, or {@code committee}
     */
    record StakeRenewed(String purpose, Amount stake, long untilMillis) implements WorkEvent {}

    /** A later law asks for more than it has staked, so it is not drawn any more (STAKE-01). */
    record StakeTooLow(Amount stake, Amount least) implements WorkEvent {}

    /** No certificate covers what has happened since then, so it takes no turn until one does (CERT-13). */
    record Halted(long sinceMillis) implements WorkEvent {}

    /** @param hiddenTasks whether the set has an environment's tasks, and not held-out examples */
    record Proposed(int round, int attempt, boolean hiddenTasks) implements WorkEvent {}

    record TruthRevealed(int round, int attempt) implements WorkEvent {}

    /** At most a hundred of these per training. */
    record Training(int round, int step, int steps, double lossNats) implements WorkEvent {}

    record Committed(int round) implements WorkEvent {}

    record Revealed(int round) implements WorkEvent {}

    /** The coordinator measures the n-th of so many models. */
    record Measuring(int round, int model, int models) implements WorkEvent {}

    /**
     * The coordinator has measured.
     *
     * @param baseAccuracy share of the truth that the round's base classifies rightly; 0 if the truth is unreadable
     * @param accuracy the same of the round's average
     * @param scores of the accepted updates, in millionths
     * @param forged solvers whose training does not repeat
     */
    record Sealed(
            int round,
            double baseAccuracy,
            double accuracy,
            SortedMap<Identity, Long> scores,
            List<Identity> unreadable,
            List<Identity> forged)
            implements WorkEvent {
        public Sealed {
            forged = List.copyOf(forged);
            unreadable = List.copyOf(unreadable);
        }
    }

    /**
     * It has given up on a blob, which counts as unreadable for it (WORK-09).
     *
     * @param why what its node answered last, which names the nodes that it asked
     */
    record Unfetched(BlobId blob, String why) implements WorkEvent {}

    record Opened(int round) implements WorkEvent {}

    /** It has begun to replay a solver's training, as its checker or in a dispute. */
    record Checking(int round, Identity solver) implements WorkEvent {}

    /** It has reported whether that training gives the solver's update. */
    record Checked(int round, Identity solver, boolean replays) implements WorkEvent {}

    /** It dropped a training or a replay that the project no longer waits for (WORK-31). */
    record Abandoned(int round) implements WorkEvent {}

    /** As an aggregator or a certifier, it computed and opened the round's model. */
    record Averaged(int round, BlobId model) implements WorkEvent {}

    /** It did not do what an honest participant does here, as its {@link Behaviour} says. */
    record Misbehaved(int round, String how) implements WorkEvent {}

    /** It stakes despite a risk, which {@code what} explains to people. */
    record Warned(String what) implements WorkEvent {}

    /** Something failed; it tries again. */
    record Troubled(String what) implements WorkEvent {}

    /**
     * Something failed repeatedly, and no further retry is scheduled (WORK-32). A caller that needs this participant should stop waiting.
     *
     * @param what the cause and the remedy, for people
     */
    record Failed(String what, Throwable cause) implements WorkEvent {}

    /** The project has published all its rounds. */
    record Finished() implements WorkEvent {}
}
