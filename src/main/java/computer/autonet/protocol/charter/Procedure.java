package computer.autonet.protocol.charter;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import java.math.BigInteger;

/** How an organisation comes to a decision. */
public sealed interface Procedure {
    /** How long a proposal stays open at most, before outages. */
    long longestMillis();

    /** Whether an alternative is adopted with this count, out of so much weight. */
    boolean adopts(Count count, Amount all);

    /** How long members discuss before anything else happens. */
    default long discussionMillis() {
        return 0;
    }

    /**
     * Members discuss, then vote (CHARTER-03).
     *
     * @param votingMillis how long they vote at least
     * @param steadyMillis how long the result must have stood when the vote ends
     * @param quorum how much of all weight must support a decision, in millionths
     * @param threshold how much of what was cast for or against it, in millionths
     * @param delegation whether members can have others vote for them
     * @param debate whether those who are for and against speak in turns before the vote (VOTE-13)
     */
    record Vote(
            long discussionMillis,
            long votingMillis,
            long steadyMillis,
            long quorum,
            long threshold,
            boolean delegation,
            boolean debate)
            implements Procedure {
        /** How often a vote can be prolonged because its result changed late; whoever keeps changing it gets nothing. */
        static final int PROLONGATIONS = 4;

        /** How long members can vote at most. */
        public long longestVoteMillis() {
            return votingMillis + PROLONGATIONS * steadyMillis;
        }

        @Override
        public long longestMillis() {
            return discussionMillis + longestVoteMillis();
        }

        @Override
        public boolean adopts(Count count, Amount all) {
            return !count.support().isZero()
                    && count.reaches(quorum, all)
                    && count.reaches(threshold, count.support().plus(count.against()));
        }
    }

    /**
     * Members approve proposals whenever they like, and what most of them approve is adopted once that has lasted for the charter's
     * delay (CHARTER-09). It must outdo what was adopted so before.
     *
     * @param withinMillis how long a proposal stays open
     * @param quorum how much of all weight must approve it, in millionths
     */
    record Approval(long withinMillis, long quorum) implements Procedure {
        @Override
        public boolean adopts(Count count, Amount all) {
            return count.support().compareTo(count.against()) > 0 && count.reaches(quorum, all);
        }

        /** An approval counts as long as its member's lock, and no longer. */
        @Override
        public long longestMillis() {
            return 0;
        }

        @Override
        public long discussionMillis() {
            return withinMillis;
        }
    }

    /**
     * Members discuss, and jurors of a court decide (CHARTER-11).
     *
     * @param withinMillis how long its author has to take a proposal there
     */
    record Jury(ProcessId court, long withinMillis) implements Procedure {
        /** Those who could be paid by a proposal do not judge it; with more of them an author could exclude whom it likes. */
        public static final int MOST_PAID = 10;

        /** Of jurors, who are equal. */
        @Override
        public boolean adopts(Count count, Amount all) {
            return count.support().plus(count.support()).compareTo(all) > 0;
        }

        /** No vote rests on what members have locked. */
        @Override
        public long longestMillis() {
            return 0;
        }

        @Override
        public long discussionMillis() {
            return withinMillis;
        }
    }

    /** So many members sign, and it is decided at once; what they have not signed in time is rejected (CHARTER-04). */
    record Signatures(int needed, long withinMillis) implements Procedure {
        /** Members are equal, each with a weight of 1. */
        @Override
        public boolean adopts(Count count, Amount all) {
            return count.support().units().compareTo(BigInteger.valueOf(needed)) >= 0;
        }

        @Override
        public long longestMillis() {
            return withinMillis;
        }
    }
}
