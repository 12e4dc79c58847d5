package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The state of a task; each phase has exactly what is known in it. */
public sealed interface TaskState {
    /** Stands in refusals that logs keep, and so in their hashes: it never changes, whatever the class is called. */
    String name();

    /** What has been revealed, from the first moment at which a solution can be; nothing in a void task. */
    static Optional<Evidence> evidenceOf(TaskState state) {
        if (state instanceof AwaitingSolutions s) {
            return Optional.of(s.evidence());
        }
        if (state instanceof Seating s) {
            return Optional.of(s.evidence());
        }
        if (state instanceof Sharing s) {
            return evidenceOf(s.seating());
        }
        if (state instanceof Sealing s) {
            return evidenceOf(s.seating());
        }
        if (state instanceof Opening s) {
            return evidenceOf(s.seating());
        }
        if (state instanceof Witnessing s) {
            return evidenceOf(s.votes());
        }
        if (state instanceof Pleading s) {
            return evidenceOf(s.seating());
        }
        return state instanceof Decided s ? Optional.of(s.evidence()) : Optional.empty();
    }

    /** When the phase ends if not all have moved. */
    default OptionalLong deadline() {
        return OptionalLong.empty();
    }

    /** The phase with its deadline moved. */
    default TaskState extended(long byMillis) {
        return this;
    }

    /** Those who have not done what these have. */
    static List<Identity> missing(Collection<Identity> all, SortedMap<Identity, ?> there) {
        return all.stream().filter(who -> !there.containsKey(who)).toList();
    }

    /** Created by nobody yet. */
    record Unopened() implements TaskState {
        @Override
        public String name() {
            return "Unopened";
        }
    }

    /** Solvers train and commit. */
    record Committing(TaskTerms terms, SortedMap<Identity, Hash> commitments, long deadlineMillis)
            implements TaskState {
        public Committing {
            commitments = Tables.copyOf(commitments);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Committing(terms, commitments, deadlineMillis + byMillis);
        }

        Committing with(Identity solver, Hash commitment) {
            return new Committing(terms, Tables.with(commitments, solver, commitment), deadlineMillis);
        }

        boolean complete() {
            return commitments.size() == terms.solvers().size();
        }

        @Override
        public String name() {
            return "Committing";
        }
    }

    /**
     * Commits are closed; proposers open their truths.
     *
     * @param truths those revealed so far, by proposer
     * @param spent proposers whose set the project has seen before, in order
     */
    record AwaitingTruth(
            TaskTerms terms,
            SortedMap<Identity, Hash> commitments,
            SortedMap<Identity, Truth> truths,
            List<Identity> spent,
            long deadlineMillis)
            implements TaskState {
        public AwaitingTruth {
            commitments = Tables.copyOf(commitments);
            truths = Tables.copyOf(truths);
            spent = List.copyOf(spent);
        }

        AwaitingTruth with(Identity proposer, Truth truth) {
            return new AwaitingTruth(terms, commitments, Tables.with(truths, proposer, truth), spent, deadlineMillis);
        }

        AwaitingTruth without(Identity proposer) {
            List<Identity> all =
                    Stream.concat(spent.stream(), Stream.of(proposer)).sorted().toList();
            return new AwaitingTruth(terms, commitments, Tables.without(truths, proposer), all, deadlineMillis);
        }

        /** Whether this proposer has still to open its truth. */
        public boolean awaits(Identity proposer) {
            return terms.truths().containsKey(proposer) && !truths.containsKey(proposer) && !spent.contains(proposer);
        }

        boolean complete() {
            return truths.size() + spent.size() == terms.truths().size();
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new AwaitingTruth(terms, commitments, truths, spent, deadlineMillis + byMillis);
        }

        @Override
        public String name() {
            return "AwaitingTruth";
        }
    }

    /**
     * What was committed to and revealed.
     *
     * @param truths the revealed held-out sets, by proposer
     * @param solutions the updates revealed so far, by solver
     * @param keys hash of the encryption key of each seat of the committee; empty where data is private
     * @param data what solvers have shared with that committee
     * @param beacon that drew the committee, where it repeats only samples of each training
     * @param missed the forced errors that seats of any committee copied
     * @param unopened solvers that did not open their witnesses
     */
    record Evidence(
            TaskTerms terms,
            SortedMap<Identity, Hash> commitments,
            SortedMap<Identity, Truth> truths,
            SortedMap<Identity, Update> solutions,
            SortedMap<Identity, Hash> keys,
            SortedMap<Identity, DataShare> data,
            Optional<Hash> beacon,
            List<MissedError> missed,
            List<Identity> unopened) {
        public Evidence {
            keys = Tables.copyOf(keys);
            data = Tables.copyOf(data);
            commitments = Tables.copyOf(commitments);
            truths = Tables.copyOf(truths);
            solutions = Tables.copyOf(solutions);
            missed = List.copyOf(missed);
            unopened = List.copyOf(unopened);
        }

        Evidence without(Identity proposer) {
            return new Evidence(
                    terms,
                    commitments,
                    Tables.without(truths, proposer),
                    solutions,
                    keys,
                    data,
                    beacon,
                    missed,
                    unopened);
        }

        Evidence with(Update update) {
            return with(Tables.with(solutions, update.solver(), update), keys, data);
        }

        private Evidence with(
                SortedMap<Identity, Update> updates,
                SortedMap<Identity, Hash> seats,
                SortedMap<Identity, DataShare> shares) {
            return new Evidence(terms, commitments, truths, updates, seats, shares, beacon, missed, unopened);
        }

        /** A new committee has seen nobody's data yet. */
        Evidence seated(SortedMap<Identity, Hash> seats, Optional<Hash> drawnBy) {
            return new Evidence(
                    terms, commitments, truths, solutions, seats, Tables.empty(), drawnBy, missed, unopened);
        }

        /** TASK-18: what the committee repeats of this solver's training; nothing if it repeats the whole. */
        public Optional<Sample> sample(Identity solver) {
            return terms.verification().scope().sample(beacon, terms.reference(), solver);
        }

        /** The checks that a solver published for the present committee. */
        public Optional<ReplayChecks> checks(Identity solver) {
            return Optional.ofNullable(data.get(solver)).flatMap(DataShare::checks);
        }

        /** The seats that copied a forced error. */
        public List<Identity> stampers() {
            return missed.stream().map(MissedError::seat).distinct().sorted().toList();
        }

        private Evidence after(Witnessing phase) {
            return new Evidence(
                    terms,
                    commitments,
                    truths,
                    solutions,
                    keys,
                    data,
                    beacon,
                    Stream.concat(missed.stream(), phase.missed().stream()).toList(),
                    Stream.concat(unopened.stream(), phase.awaited().stream()).toList());
        }

        Evidence with(Identity solver, DataShare share) {
            return with(solutions, keys, Tables.with(data, solver, share));
        }

        /** Only with the updates that the committee can check: who did not share its data counts as silent (TASK-15). */
        Evidence checkable() {
            return without(solver -> !data.containsKey(solver));
        }

        private Evidence without(Predicate<Identity> solvers) {
            var left = new TreeMap<>(solutions);
            left.keySet().removeIf(solvers);
            return with(left, keys, data);
        }

        boolean complete() {
            return solutions.size() + abstained().size() == commitments.size();
        }

        /** BOUNTY-03: the solver's commitment becomes an abstention, which nothing opens. */
        Evidence withheldBy(Identity solver) {
            return new Evidence(
                    terms,
                    Tables.with(commitments, solver, Commitments.NO_DATA),
                    truths,
                    solutions,
                    keys,
                    data,
                    beacon,
                    missed,
                    unopened);
        }

        /** BOUNTY-03: the solvers that keep their updates secret. With any of them, a round counts even without an update. */
        List<Identity> withheld() {
            return terms.verification().allowsWithholding() ? abstained() : List.of();
        }

        /** The solvers that revealed or withheld an update, ascending. */
        public List<Identity> answered() {
            return Stream.concat(solutions.keySet().stream(), withheld().stream())
                    .sorted()
                    .toList();
        }

        /** The solvers that cannot read the owner's data (OWNED-09), or withhold their updates (BOUNTY-03). */
        public List<Identity> abstained() {
            return commitments.keySet().stream()
                    .filter(solver -> terms.isAbstention(Tables.at(commitments, solver)))
                    .toList();
        }

        /** Drawn solvers without a revealed update, and proposers without a fresh truth. */
        List<MemberKey> silent() {
            var solvers = new ArrayList<>(missing(terms.solvers(), solutions));
            solvers.removeAll(abstained());
            solvers.addAll(unopened);
            return MemberKey.together(
                    MemberKey.all(Role.PROPOSER, missing(terms.truths().keySet(), truths)),
                    MemberKey.all(Role.SOLVER, solvers));
        }
    }

    /** Solvers open their commitments. */
    record AwaitingSolutions(Evidence evidence, long deadlineMillis) implements TaskState {
        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new AwaitingSolutions(evidence, deadlineMillis + byMillis);
        }

        @Override
        public String name() {
            return "AwaitingSolutions";
        }
    }

    /**
     * The project seats a committee.
     *
     * @param committee 1, or 2 after the first one failed
     * @param silentCoordinators of the first committee, in order
     * @param contested what the first committee found, if somebody has appealed
     */
    record Seating(Evidence evidence, int committee, List<Identity> silentCoordinators, Optional<Conviction> contested)
            implements TaskState {
        public Seating {
            silentCoordinators = List.copyOf(silentCoordinators);
        }

        Seating with(Evidence value) {
            return new Seating(value, committee, silentCoordinators, contested);
        }

        /** What the committee votes on once the time for sharing is over. */
        Evidence afterSharing() {
            return evidence.terms().verification().afterSharing(this);
        }

        /** Everybody who was silent so far. */
        List<MemberKey> silent() {
            return MemberKey.together(evidence.silent(), MemberKey.all(Role.COORDINATOR, silentCoordinators));
        }

        @Override
        public String name() {
            return "Seating";
        }
    }

    /** Solvers share their data with the committee, where it is public. */
    record Sharing(Seating seating, List<Seat> seats, long deadlineMillis) implements TaskState {
        public Sharing {
            seats = List.copyOf(seats);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Sharing(seating, seats, deadlineMillis + byMillis);
        }

        Sharing with(Identity solver, DataShare share) {
            return new Sharing(seating.with(seating.evidence().with(solver, share)), seats, deadlineMillis);
        }

        boolean complete() {
            return seating.evidence().data().size()
                    == seating.evidence().solutions().size();
        }

        /** Whether this solver has still to share its data. */
        public boolean awaits(Identity solver) {
            return seating.evidence().solutions().containsKey(solver)
                    && !seating.evidence().data().containsKey(solver);
        }

        @Override
        public String name() {
            return "Sharing";
        }
    }

    /** Coordinators measure, and seal their votes. */
    record Sealing(Seating seating, List<Seat> seats, SortedMap<Identity, Hash> seals, long deadlineMillis)
            implements TaskState {
        public Sealing {
            seats = List.copyOf(seats);
            seals = Tables.copyOf(seals);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Sealing(seating, seats, seals, deadlineMillis + byMillis);
        }

        Sealing with(Identity coordinator, Hash seal) {
            return new Sealing(seating, seats, Tables.with(seals, coordinator, seal), deadlineMillis);
        }

        boolean complete() {
            return seals.size() == seats.size();
        }

        @Override
        public String name() {
            return "Sealing";
        }
    }

    /** Coordinators open their votes. */
    record Opening(
            Seating seating,
            List<Seat> seats,
            SortedMap<Identity, Hash> seals,
            SortedMap<Identity, Vote> votes,
            long deadlineMillis)
            implements TaskState {
        public Opening {
            seats = List.copyOf(seats);
            seals = Tables.copyOf(seals);
            votes = Tables.copyOf(votes);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Opening(seating, seats, seals, votes, deadlineMillis + byMillis);
        }

        Opening with(Identity coordinator, Vote vote) {
            return new Opening(seating, seats, seals, Tables.with(votes, coordinator, vote), deadlineMillis);
        }

        boolean complete() {
            return votes.size() == seals.size();
        }

        /** TASK-13: without the updates that more than half of the seats cannot read. */
        Evidence readable() {
            return seating.evidence()
                    .without(solver -> 2
                                    * votes.values().stream()
                                            .filter(vote -> vote.unreadable().contains(solver))
                                            .count()
                            > seats.size());
        }

        /** OWNED-09: how many seats cannot read the owner's data. */
        int seatsWithoutData() {
            VerificationPolicy verification = seating.evidence().terms().verification();
            return (int)
                    votes.values().stream().filter(verification::isAbstention).count();
        }

        /** Who of this committee has opened no vote. */
        List<Identity> silent() {
            List<Identity> struck = seating.evidence().stampers();
            return missing(
                    seats.stream()
                            .map(Seat::coordinator)
                            .filter(seat -> !struck.contains(seat))
                            .toList(),
                    votes);
        }

        /** The same with those of the committee before it. */
        List<MemberKey> silentCoordinators() {
            return MemberKey.together(
                    MemberKey.all(Role.COORDINATOR, seating.silentCoordinators()),
                    MemberKey.all(Role.COORDINATOR, silent()));
        }

        @Override
        public String name() {
            return "Opening";
        }
    }

    /** The votes are open, and the awaited solvers open their witnesses (FORCE-03). */
    record Witnessing(Opening votes, List<Identity> awaited, List<MissedError> missed, long deadlineMillis)
            implements TaskState {
        public Witnessing {
            awaited = List.copyOf(awaited);
            missed = List.copyOf(missed);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Witnessing(votes, awaited, missed, deadlineMillis + byMillis);
        }

        Witnessing with(Identity solver, List<Identity> caught) {
            return new Witnessing(
                    votes,
                    awaited.stream().filter(other -> !other.equals(solver)).toList(),
                    Stream.concat(missed.stream(), caught.stream().map(seat -> new MissedError(seat, solver)))
                            .toList(),
                    deadlineMillis);
        }

        /** FORCE-04: without the votes that copied a forced error. */
        Opening remainingVotes() {
            var left = new TreeMap<>(votes.votes());
            missed.forEach(error -> left.remove(error.seat()));
            Seating seating = votes.seating();
            return new Opening(
                    seating.with(seating.evidence().after(this)), votes.seats(), votes.seals(), left, deadlineMillis);
        }

        @Override
        public String name() {
            return "Witnessing";
        }
    }

    /**
     * The committee has convicted solvers; these say whether they appeal.
     *
     * @param conceded who does not, so far
     */
    record Pleading(Seating seating, Conviction conviction, List<Identity> conceded, long deadlineMillis)
            implements TaskState {
        public Pleading {
            conceded = List.copyOf(conceded);
        }

        @Override
        public OptionalLong deadline() {
            return OptionalLong.of(deadlineMillis);
        }

        @Override
        public TaskState extended(long byMillis) {
            return new Pleading(seating, conviction, conceded, deadlineMillis + byMillis);
        }

        Pleading with(Identity solver) {
            List<Identity> all =
                    Stream.concat(conceded.stream(), Stream.of(solver)).sorted().toList();
            return new Pleading(seating, conviction, all, deadlineMillis);
        }

        /** Whether this solver has still to say something. */
        public boolean awaits(Identity solver) {
            return conviction.convicted().contains(solver) && !conceded.contains(solver);
        }

        List<Identity> awaited() {
            return conviction.convicted().stream().filter(this::awaits).toList();
        }

        @Override
        public String name() {
            return "Pleading";
        }
    }

    /** The committee has decided; aggregation follows elsewhere. */
    record Decided(Evidence evidence, TaskResult result) implements TaskState {
        @Override
        public String name() {
            return "Decided";
        }
    }

    /** The attempt came to nothing. */
    record Void(TaskTerms terms, VoidReason reason) implements TaskState {
        @Override
        public String name() {
            return "Void";
        }
    }

    /** Empty before the task opens, and if it has ended without evidence. */
    static Optional<TaskTerms> termsOf(TaskState state) {
        if (state instanceof Committing committing) {
            return Optional.of(committing.terms());
        }
        return state instanceof AwaitingTruth awaiting
                ? Optional.of(awaiting.terms())
                : evidenceOf(state).map(Evidence::terms);
    }
}
