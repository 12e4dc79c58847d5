package computer.autonet.protocol.project;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.task.TaskResult;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What a project is doing now. */
public sealed interface Stage {
    /** PROJ-09: so many times as long as the network's committee waits for its own members (COMM-09). */
    int BEACON_PATIENCES = 4;

    /** Stands in refusals that logs keep, and so in their hashes: it never changes, whatever the class is called. */
    String name();

    /** When the project acts by itself; 0: when it hears of something. */
    default long deadlineMillis() {
        return 0;
    }

    /** The stage with its deadline moved; only for one that has a deadline. */
    default Stage extended(long byMillis) {
        throw new IllegalStateException(name() + " has no deadline");
    }

    /** PROJ-25: whether the attempt lapses if what this stage waits for never comes. */
    default boolean lapses() {
        return false;
    }

    /** Whether an attempt at a round is open. */
    default boolean hasAttempt() {
        return !(this instanceof Gathering || this instanceof Paused || this instanceof Complete);
    }

    /** By how much later the attempt then lapses. */
    default long patienceMillis() {
        return 0;
    }

    /** PROJ-33: whether the first round still waits for workers to join. */
    default boolean isJoiningTime() {
        return false;
    }

    /** What solvers are sought for; absent before and after. */
    default Optional<Proposal> offered() {
        return Optional.empty();
    }

    /** What a beacon is awaited for; absent if none is. */
    default Optional<Hash> seeded() {
        return Optional.empty();
    }

    /**
     * No attempt is open: waiting for participants, or for the order of the round's proposers.
     *
     * @param turns reference of the beacon that gives that order, while it is awaited (PROJ-30)
     * @param askMillis as of {@link Seeding}; without {@code turns}, the end of the joining time
     */
    record Gathering(Optional<Hash> turns, long askMillis) implements Stage {
        public static final Gathering MEMBERS = new Gathering(Optional.empty(), 0);

        @Override
        public boolean isJoiningTime() {
            return turns.isEmpty() && askMillis > 0;
        }

        @Override
        public long deadlineMillis() {
            return askMillis;
        }

        @Override
        public Stage extended(long byMillis) {
            return new Gathering(turns, askMillis + byMillis);
        }

        @Override
        public Optional<Hash> seeded() {
            return turns;
        }

        @Override
        public String name() {
            return "Gathering";
        }
    }

    /**
     * Waiting for the proposers in turn.
     *
     * @param proposers in the order of the round
     * @param bids what those have proposed who have
     * @param law in force when the attempt opened; it holds to its end (LAW-05)
     */
    record Proposing(List<Identity> proposers, SortedMap<Identity, Bid> bids, long deadlineMillis, Law law)
            implements Stage {
        public Proposing {
            proposers = List.copyOf(proposers);
            bids = Tables.copyOf(bids);
        }

        Proposing with(Identity proposer, Bid bid) {
            return new Proposing(proposers, Tables.with(bids, proposer, bid), deadlineMillis, law);
        }

        /** Whether this one is in turn and has not proposed yet. */
        public boolean awaits(Identity proposer) {
            return proposers.contains(proposer) && !bids.containsKey(proposer);
        }

        @Override
        public Stage extended(long byMillis) {
            return new Proposing(proposers, bids, deadlineMillis + byMillis, law);
        }

        @Override
        public String name() {
            return "Proposing";
        }
    }

    /**
     * The reward is being set aside.
     *
     * @param askMillis when the escrow is asked again, because the founding's money is on its way; 0: it has been asked
     */
    record Funding(Proposal proposal, long askMillis) implements Stage {
        @Override
        public long deadlineMillis() {
            return askMillis;
        }

        @Override
        public Stage extended(long byMillis) {
            return new Funding(proposal, askMillis + byMillis);
        }

        @Override
        public boolean lapses() {
            return true;
        }

        @Override
        public Optional<Proposal> offered() {
            return Optional.of(proposal);
        }

        @Override
        public String name() {
            return "Funding";
        }
    }

    /**
     * The beacon is awaited that draws the solvers.
     *
     * @param askMillis when the committee is asked again, because too many waited; 0: it has been asked
     */
    record Seeding(Proposal proposal, long askMillis) implements Stage {
        @Override
        public long deadlineMillis() {
            return askMillis;
        }

        @Override
        public Stage extended(long byMillis) {
            return new Seeding(proposal, askMillis + byMillis);
        }

        @Override
        public boolean lapses() {
            return true;
        }

        @Override
        public long patienceMillis() {
            return BEACON_PATIENCES * proposal.law().get(Parameter.BEACON_PATIENCE);
        }

        @Override
        public Optional<Hash> seeded() {
            return Optional.of(proposal.reference());
        }

        @Override
        public Optional<Proposal> offered() {
            return Optional.of(proposal);
        }

        @Override
        public String name() {
            return "Seeding";
        }
    }

    /** Solvers are being asked, in the order that the beacon gave. */
    record Drawing(Proposal proposal, Hash beacon, Invitation invitation) implements Stage {
        @Override
        public boolean lapses() {
            return true;
        }

        @Override
        public Optional<Proposal> offered() {
            return Optional.of(proposal);
        }

        @Override
        public String name() {
            return "Drawing";
        }
    }

    /**
     * Seats that are filled when a beacon comes.
     *
     * @param reference of the seats
     * @param excluded have a part in the task
     * @param askMillis as of {@link Seeding}
     */
    record Vacancy(Hash reference, List<Identity> excluded, long askMillis) {
        public Vacancy {
            excluded = List.copyOf(excluded);
        }
    }

    /**
     * The task is under way.
     *
     * @param committees how many were drawn
     * @param vacancy while the beacon is awaited that draws the next one
     * @param beacon that drew the last one; before the first, that which drew the solvers
     * @param invitation the committee's draw, while it is going on
     * @param seats the seated committee
     * @param aggregators that were drawn with it, in their order (AGG-05)
     */
    record Running(
            Proposal proposal,
            ProcessId task,
            List<Identity> solvers,
            int committees,
            Hash beacon,
            Optional<Vacancy> vacancy,
            Optional<Invitation> invitation,
            Optional<Invitation> seats,
            List<Identity> aggregators)
            implements Stage {
        public Running {
            solvers = List.copyOf(solvers);
            aggregators = List.copyOf(aggregators);
        }

        Running with(Vacancy value) {
            return new Running(
                    proposal,
                    task,
                    solvers,
                    committees,
                    beacon,
                    Optional.of(value),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        /** The committee's draw has gone on, or is over. */
        Running with(Optional<Invitation> asked, Optional<Invitation> seated) {
            return new Running(
                    proposal, task, solvers, committees, beacon, Optional.empty(), asked, seated, aggregators);
        }

        @Override
        public long deadlineMillis() {
            return vacancy.map(Vacancy::askMillis).orElse(0L);
        }

        @Override
        public Stage extended(long byMillis) {
            Vacancy open = vacancy.orElseThrow();
            return with(new Vacancy(open.reference(), open.excluded(), open.askMillis() + byMillis));
        }

        @Override
        public Optional<Hash> seeded() {
            return vacancy.map(Vacancy::reference);
        }

        @Override
        public boolean lapses() {
            return true;
        }

        @Override
        public long patienceMillis() {
            return vacancy.isPresent() ? BEACON_PATIENCES * proposal.law().get(Parameter.BEACON_PATIENCE) : 0;
        }

        @Override
        public String name() {
            return "Running";
        }
    }

    /** The committee has decided; the model is being averaged and certified. */
    record Averaging(Running task, TaskResult result) implements Stage {
        @Override
        public boolean lapses() {
            return true;
        }

        @Override
        public String name() {
            return "Averaging";
        }
    }

    /** Something is needed that only the owner can do. */
    record Paused(String reason) implements Stage {
        @Override
        public String name() {
            return "Paused";
        }
    }

    /** No round follows: all are published, or the project has ended early. */
    record Complete() implements Stage {
        @Override
        public String name() {
            return "Complete";
        }
    }
}
