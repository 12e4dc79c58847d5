package computer.autonet.protocol.aggregator;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.Seat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The aggregation of one project.
 *
 * @param project absent until it has asked for something
 * @param job what is being averaged now
 * @param published how many models were certified here
 * @param last the last certified model, with its round
 */
public record AggregatorState(
        Optional<ProcessId> project, Optional<Job> job, long published, Optional<Published> last) {
    static final AggregatorState EMPTY = new AggregatorState(Optional.empty(), Optional.empty(), 0, Optional.empty());

    /**
     * One round's aggregation.
     *
     * @param seals to models, by who computed them; in a dispute those of the reserves only
     * @param opening whether the seals are closed, and what was sealed is being opened
     * @param models that were opened
     * @param disputed whether it is the turn of the reserves (AGG-07)
     */
    public record Job(
            AggregationTerms terms,
            SortedMap<Identity, Hash> seals,
            boolean opening,
            SortedMap<Identity, BlobId> models,
            boolean disputed,
            long deadlineMillis) {
        public Job {
            seals = Tables.copyOf(seals);
            models = Tables.copyOf(models);
        }

        /** Whose models are counted: the committee and, in a dispute, the reserves. */
        List<Identity> coordinators() {
            return Stream.concat(
                            terms.certifiers().stream().map(Seat::coordinator),
                            disputed ? terms.reserves().stream() : Stream.empty())
                    .toList();
        }

        /** AGG-03, AGG-07: a seat is one vote, except in a dispute. */
        Amount weight(Identity coordinator) {
            return disputed ? terms.weight(coordinator) : Amount.ofTokens(1);
        }

        /** Who computes the model now: all aggregators and certifiers or, in a dispute, the reserves. */
        Set<Identity> members() {
            if (disputed) {
                var reserves = new TreeSet<>(terms.reserves());
                // Who is an aggregator, too, has had its turn, and what it opened then counts.
                terms.aggregators().forEach(reserves::remove);
                return reserves;
            }
            var members = new TreeSet<>(terms.aggregators());
            members.addAll(coordinators());
            return members;
        }

        /** Whether this one has to seal or to open, now or when all have sealed, or may have to when the model is disputed. */
        public boolean needs(Identity who) {
            return awaits(who)
                    || seals.containsKey(who) && !models.containsKey(who)
                    || terms.reserves().contains(who) && !(disputed && opening);
        }

        /** Whether this one has to seal or to open now. */
        public boolean awaits(Identity who) {
            return opening
                    ? seals.containsKey(who) && !models.containsKey(who)
                    : members().contains(who) && !seals.containsKey(who);
        }

        /** QUORUM-03: seats know the average from their vote, so they alone must not close the phase on the aggregators. */
        boolean hasQuorum() {
            Set<Identity> answered = opening ? models.keySet() : seals.keySet();
            int seats = (int) coordinators().stream().filter(answered::contains).count();
            long aggregators =
                    terms.aggregators().stream().filter(answered::contains).count();
            return terms.quorum().isPresent()
                    && !disputed
                    && Quorum.isReached(seats, terms.certifiers().size())
                    && 2 * aggregators >= terms.aggregators().size();
        }

        Job seals(Identity who, Hash seal) {
            return new Job(terms, Tables.with(seals, who, seal), opening, models, disputed, deadlineMillis);
        }

        Job opens(long deadline) {
            return new Job(terms, seals, true, models, disputed, deadline);
        }

        Job disputes(long deadline) {
            return new Job(terms, Tables.empty(), false, models, true, deadline);
        }

        Job opens(Identity who, BlobId model) {
            return new Job(terms, seals, opening, Tables.with(models, who, model), disputed, deadlineMillis);
        }

        Job extended(long byMillis) {
            return new Job(terms, seals, opening, models, disputed, deadlineMillis + byMillis);
        }
    }

    /** A certified model: who certified it is in the log. */
    public record Published(Hash reference, int round, BlobId model, List<Identity> certifiers) {
        public Published {
            certifiers = List.copyOf(certifiers);
        }
    }
}
