package computer.autonet.protocol.proposal;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.charter.Count;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/** The state of a proposal; each has exactly what is known in it. */
public sealed interface ProposalState {
    /** When it goes on by itself. */
    default OptionalLong deadline() {
        return OptionalLong.empty();
    }

    /** The same with its deadline moved. */
    default ProposalState extended(long byMillis) {
        return this;
    }

    /** Every state but the first. */
    interface Put {
        Motion motion();

        /** By number, from 1. */
        SortedMap<Long, Remark> remarks();

        ProposalState with(SortedMap<Long, Remark> changed);
    }

    /** Put by nobody yet. */
    record Unopened() implements ProposalState {}

    /** Members discuss it. */
    record Discussing(Motion motion, SortedMap<Long, Remark> remarks, long untilMillis) implements ProposalState, Put {
        public Discussing {
            remarks = Tables.copyOf(remarks);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(untilMillis);
        }

        @Override
        public ProposalState extended(long byMillis) {
            return new Discussing(motion, remarks, untilMillis + byMillis);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Discussing(motion, changed, untilMillis);
        }
    }

    /** Members approve it or not, as long as it is there (DAO-09). */
    record Approving(Motion motion, SortedMap<Long, Remark> remarks, long untilMillis) implements ProposalState, Put {
        public Approving {
            remarks = Tables.copyOf(remarks);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(untilMillis);
        }

        @Override
        public ProposalState extended(long byMillis) {
            return new Approving(motion, remarks, untilMillis + byMillis);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Approving(motion, changed, untilMillis);
        }
    }

    /** Jurors decide; their court always says how that ended (CHARTER-11). */
    record Judging(Motion motion, SortedMap<Long, Remark> remarks) implements ProposalState, Put {
        public Judging {
            remarks = Tables.copyOf(remarks);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Judging(motion, changed);
        }
    }

    /**
     * Members vote.
     *
     * @param represented who did not vote, and who votes for them
     * @param piles the weight of equal rankings
     * @param cast weight of those who voted themselves
     * @param leading the alternative that would be adopted now; 0: none
     * @param sinceMillis from when on that has been so
     * @param latestMillis when the vote ends at the latest
     */
    record Voting(
            Motion motion,
            SortedMap<Long, Remark> remarks,
            SortedMap<Identity, Ballot> ballots,
            SortedMap<Identity, Representation> represented,
            SortedMap<String, Amount> piles,
            Amount cast,
            int leading,
            long sinceMillis,
            long endsMillis,
            long latestMillis)
            implements ProposalState, Put {
        public Voting {
            remarks = Tables.copyOf(remarks);
            ballots = Tables.copyOf(ballots);
            represented = Tables.copyOf(represented);
            piles = Tables.copyOf(piles);
        }

        /** What the votes come to now. */
        public Count count() {
            return Count.of(piles, motion.alternatives().size());
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(endsMillis);
        }

        @Override
        public ProposalState extended(long byMillis) {
            return until(endsMillis + byMillis, latestMillis + byMillis);
        }

        Voting until(long ends, long latest) {
            return new Voting(motion, remarks, ballots, represented, piles, cast, leading, sinceMillis, ends, latest);
        }

        Voting led(int alternative, long atMillis) {
            return new Voting(
                    motion,
                    remarks,
                    ballots,
                    represented,
                    piles,
                    cast,
                    alternative,
                    atMillis,
                    endsMillis,
                    latestMillis);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Voting(
                    motion, changed, ballots, represented, piles, cast, leading, sinceMillis, endsMillis, latestMillis);
        }

        private Voting counted(
                SortedMap<Identity, Ballot> votes,
                SortedMap<Identity, Representation> others,
                SortedMap<String, Amount> sums,
                Amount own) {
            return new Voting(
                    motion, remarks, votes, others, sums, own, leading, sinceMillis, endsMillis, latestMillis);
        }

        /** A pile of nothing, as an agent's vote makes it, is not there. */
        private static SortedMap<String, Amount> less(SortedMap<String, Amount> piles, String pile, Amount weight) {
            if (weight.isZero()) {
                return piles;
            }
            Amount left = Tables.at(piles, pile).minus(weight);
            return left.isZero() ? Tables.without(piles, pile) : Tables.with(piles, pile, left);
        }

        private static SortedMap<String, Amount> more(SortedMap<String, Amount> piles, String pile, Amount weight) {
            return weight.isZero()
                    ? piles
                    : Tables.with(
                            piles, pile, piles.getOrDefault(pile, Amount.ZERO).plus(weight));
        }

        /** VOTE-05: whoever votes is represented by nobody, and keeps those for whom it votes. */
        Voting voted(Identity member, String pile, Amount weight) {
            Voting alone = unrepresented(member);
            Ballot before = alone.ballots.get(member);
            var after = new Ballot(pile, weight, before == null ? Amount.ZERO : before.carried());
            var sums = before == null ? alone.piles : less(alone.piles, before.pile(), before.whole());
            return alone.counted(
                    Tables.with(alone.ballots, member, after),
                    alone.represented,
                    more(sums, pile, after.whole()),
                    before == null
                            ? cast.plus(weight)
                            : cast.minus(before.weight()).plus(weight));
        }

        /** VOTE-16: without the key's own weight, wherever it counted, and without the weight that others delegated to it. */
        Voting excluding(Identity member) {
            Voting rest = unrepresented(member);
            Ballot ballot = rest.ballots.get(member);
            if (ballot != null) {
                var others = rest.represented;
                for (var row : rest.represented.entrySet()) {
                    if (row.getValue().by().equals(member)) {
                        others = Tables.without(others, row.getKey());
                    }
                }
                rest = rest.counted(
                        Tables.without(rest.ballots, member),
                        others,
                        less(rest.piles, ballot.pile(), ballot.whole()),
                        cast.minus(ballot.weight()));
            }
            return new Voting(
                    motion.excluding(member),
                    remarks,
                    rest.ballots,
                    rest.represented,
                    rest.piles,
                    rest.cast,
                    leading,
                    sinceMillis,
                    endsMillis,
                    latestMillis);
        }

        private Voting unrepresented(Identity member) {
            Representation before = represented.get(member);
            if (before == null) {
                return this;
            }
            Ballot by = Tables.at(ballots, before.by());
            return counted(
                    Tables.with(ballots, before.by(), by.carrying(by.carried().minus(before.weight()))),
                    Tables.without(represented, member),
                    less(piles, by.pile(), before.weight()),
                    cast);
        }

        Voting representing(Identity member, Representation next) {
            Voting alone = unrepresented(member);
            Ballot by = Tables.at(alone.ballots, next.by());
            return alone.counted(
                    Tables.with(
                            alone.ballots, next.by(), by.carrying(by.carried().plus(next.weight()))),
                    Tables.with(alone.represented, member, next),
                    more(alone.piles, by.pile(), next.weight()),
                    cast);
        }
    }

    /**
     * Adopted, and not in effect yet.
     *
     * @param vetoes reasons of those who want to stop it
     */
    record Adopted(
            Motion motion,
            SortedMap<Long, Remark> remarks,
            Count count,
            SortedMap<Identity, String> vetoes,
            long effectiveMillis)
            implements ProposalState, Put {
        public Adopted {
            remarks = Tables.copyOf(remarks);
            vetoes = Tables.copyOf(vetoes);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(effectiveMillis);
        }

        @Override
        public ProposalState extended(long byMillis) {
            return new Adopted(motion, remarks, count, vetoes, effectiveMillis + byMillis);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Adopted(motion, changed, count, vetoes, effectiveMillis);
        }
    }

    /**
     * The organisation takes the measures, or notes that there are none to take.
     *
     * @param otherwise what becomes of the proposal if none are taken
     */
    record Carrying(Motion motion, SortedMap<Long, Remark> remarks, Count count, Ending otherwise)
            implements ProposalState, Put {
        public Carrying {
            remarks = Tables.copyOf(remarks);
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Carrying(motion, changed, count, otherwise);
        }
    }

    /**
     * Over.
     *
     * @param note why, where the outcome does not say it
     */
    record Closed(Motion motion, SortedMap<Long, Remark> remarks, Count count, Ending ending, String note)
            implements ProposalState, Put {
        static final String CREATED = "created ";

        public Closed {
            remarks = Tables.copyOf(remarks);
        }

        /** The project that it has created (DAO-14). Only the rules write the note of a proposal that is done. */
        public Optional<ProcessId> created() {
            return ending == Ending.DONE && note.startsWith(CREATED)
                    ? Optional.of(ProcessId.parse(note.substring(CREATED.length())))
                    : Optional.empty();
        }

        @Override
        public ProposalState with(SortedMap<Long, Remark> changed) {
            return new Closed(motion, changed, count, ending, note);
        }
    }

    /** What became of a proposal. */
    enum Ending {
        /** Adopted, and all of its measures have taken effect. */
        DONE,
        /** Adopted, but its measures could not be taken; none of them has taken effect. */
        FAILED,
        REJECTED,
        VETOED,
        CANCELLED
    }
}
