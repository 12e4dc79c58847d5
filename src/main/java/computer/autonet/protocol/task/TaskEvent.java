package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What has happened to a task. */
public sealed interface TaskEvent extends Event {
    TaskState evolve(TaskState state);

    private static IllegalStateException impossible(TaskState state, TaskEvent event) {
        return new IllegalStateException(event + " cannot follow " + state);
    }

    record Opened(TaskTerms terms, long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            return new TaskState.Committing(terms, Tables.empty(), deadlineMillis);
        }
    }

    record Committed(Identity solver, Hash commitment) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Committing committing) {
                return committing.with(solver, commitment);
            }
            throw impossible(state, this);
        }
    }

    /** All have committed, or the time is over. */
    record CommitsClosed(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Committing c) {
                return new TaskState.AwaitingTruth(
                        c.terms(), c.commitments(), Tables.empty(), List.of(), deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record TruthRevealed(Identity proposer, Truth truth) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingTruth awaiting) {
                return awaiting.with(proposer, truth);
            }
            throw impossible(state, this);
        }
    }

    /** The project has seen this proposer's set before: it does not count. */
    record TruthSpent(Identity proposer) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingTruth awaiting) {
                return awaiting.without(proposer);
            }
            if (state instanceof TaskState.AwaitingSolutions a) {
                return new TaskState.AwaitingSolutions(a.evidence().without(proposer), a.deadlineMillis());
            }
            if (state instanceof TaskState.Seating seating) {
                return seating.with(seating.evidence().without(proposer));
            }
            throw impossible(state, this);
        }
    }

    /** All proposers have revealed, or the time is over. */
    record TruthsClosed(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingTruth a) {
                var evidence = new TaskState.Evidence(
                        a.terms(),
                        a.commitments(),
                        a.truths(),
                        Tables.empty(),
                        Tables.empty(),
                        Tables.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of());
                return new TaskState.AwaitingSolutions(evidence, deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record SolutionRevealed(Update update, Hash trace) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingSolutions a) {
                return new TaskState.AwaitingSolutions(a.evidence().with(update), a.deadlineMillis());
            }
            throw impossible(state, this);
        }
    }

    /** A bounty's solver keeps its update secret. */
    record SolutionWithheld(Identity solver) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingSolutions a) {
                return new TaskState.AwaitingSolutions(a.evidence().withheldBy(solver), a.deadlineMillis());
            }
            throw impossible(state, this);
        }
    }

    /** Nothing more is revealed; a committee is to be drawn. */
    record RevealsClosed() implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.AwaitingSolutions a) {
                return new TaskState.Seating(a.evidence(), 1, List.of(), Optional.empty());
            }
            throw impossible(state, this);
        }
    }

    /**
     * The committee is there.
     *
     * @param keys hash of each seat's encryption key; empty where data is private, and votes follow at once
     * @param beacon as of {@link TaskCommand.Committee}
     */
    record CommitteeSeated(List<Seat> seats, SortedMap<Identity, Hash> keys, Optional<Hash> beacon, long deadlineMillis)
            implements TaskEvent {
        public CommitteeSeated {
            seats = List.copyOf(seats);
            keys = Tables.copyOf(keys);
        }

        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Seating seating) {
                // TASK-19: another committee judges what the first one did, so it repeats the same samples.
                TaskState.Seating seated = seating.with(seating.evidence()
                        .seated(
                                keys,
                                seating.contested().isEmpty()
                                        ? beacon
                                        : seating.evidence().beacon()));
                return seating.evidence().terms().verification().afterSeating(seated, seats, deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record DataShared(Identity solver, DataShare share) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Sharing sharing) {
                return sharing.with(solver, share);
            }
            throw impossible(state, this);
        }
    }

    /** All solvers have shared their data, or the time is over: the updates of the others are out. */
    record SharesClosed(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Sharing s) {
                var seating = s.seating().with(s.seating().afterSharing());
                return new TaskState.Sealing(seating, s.seats(), Tables.empty(), deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record VoteSealed(Identity coordinator, Hash seal) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Sealing sealing) {
                return sealing.with(coordinator, seal);
            }
            throw impossible(state, this);
        }
    }

    record SealsClosed(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Sealing s) {
                return new TaskState.Opening(s.seating(), s.seats(), s.seals(), Tables.empty(), deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record VoteOpened(Identity coordinator, Vote vote) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Opening opening) {
                return opening.with(coordinator, vote);
            }
            throw impossible(state, this);
        }
    }

    /** No further vote can be opened, so solvers may reveal their forced errors. */
    record VotesClosed(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Opening s) {
                return new TaskState.Witnessing(s, WitnessRules.witnessed(s), List.of(), deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    /** A solver has opened its witnesses, and caught the seats that copied a forced error. */
    record WitnessesOpened(Identity solver, List<Identity> caught) implements TaskEvent {
        public WitnessesOpened {
            caught = List.copyOf(caught);
        }

        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Witnessing s) {
                return s.with(solver, caught);
            }
            throw impossible(state, this);
        }
    }

    /** The votes of caught seats are struck; the same entry counts the rest. */
    record WitnessesClosed() implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Witnessing s) {
                return s.remainingVotes();
            }
            throw impossible(state, this);
        }
    }

    /** The first committee opened too few votes or did not agree; a fresh one is drawn. */
    record CommitteeFailed(List<Identity> silent) implements TaskEvent {
        public CommitteeFailed {
            silent = List.copyOf(silent);
        }

        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Opening opening) {
                return new TaskState.Seating(opening.readable(), 2, silent, Optional.empty());
            }
            throw impossible(state, this);
        }
    }

    /** The committee finds that solvers did not train as they committed to (TASK-19). */
    record Convicted(Conviction conviction, long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Opening opening) {
                return new TaskState.Pleading(opening.seating(), conviction, List.of(), deadlineMillis);
            }
            throw impossible(state, this);
        }
    }

    record Conceded(Identity solver) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Pleading pleading) {
                return pleading.with(solver);
            }
            throw impossible(state, this);
        }
    }

    /** Another committee judges. */
    record Appealed(Identity solver) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Pleading s) {
                return new TaskState.Seating(
                        s.seating().evidence(),
                        s.seating().committee() + 1,
                        MemberKey.in(Role.COORDINATOR, s.conviction().silent()),
                        Optional.of(s.conviction().appealedBy(solver)));
            }
            throw impossible(state, this);
        }
    }

    record Decided(TaskResult result) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Pleading s) {
                return new TaskState.Decided(s.seating().evidence(), result);
            }
            if (state instanceof TaskState.Seating s) {
                return new TaskState.Decided(s.evidence(), result);
            }
            if (state instanceof TaskState.Sharing s) {
                return new TaskState.Decided(s.seating().evidence(), result);
            }
            if (state instanceof TaskState.Opening opening) {
                return new TaskState.Decided(opening.seating().evidence(), result);
            }
            throw impossible(state, this);
        }
    }

    record Voided(VoidReason reason) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            if (state instanceof TaskState.Committing s) {
                return new TaskState.Void(s.terms(), reason);
            }
            if (state instanceof TaskState.AwaitingTruth s) {
                return new TaskState.Void(s.terms(), reason);
            }
            if (state instanceof TaskState.AwaitingSolutions s) {
                return new TaskState.Void(s.evidence().terms(), reason);
            }
            if (state instanceof TaskState.Seating s) {
                return new TaskState.Void(s.evidence().terms(), reason);
            }
            if (state instanceof TaskState.Sharing s) {
                return new TaskState.Void(s.seating().evidence().terms(), reason);
            }
            if (state instanceof TaskState.Pleading s) {
                return new TaskState.Void(s.seating().evidence().terms(), reason);
            }
            if (state instanceof TaskState.Opening s) {
                return new TaskState.Void(s.seating().evidence().terms(), reason);
            }
            throw impossible(state, this);
        }
    }

    /** Most members have answered, so the phase ends earlier. */
    record QuorumReached(long deadlineMillis) implements TaskEvent {
        @Override
        public TaskState evolve(TaskState state) {
            return state.extended(deadlineMillis - state.deadline().orElseThrow());
        }
    }
}
