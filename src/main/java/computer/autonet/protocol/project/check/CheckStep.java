package computer.autonet.protocol.project.check;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The current phase of an update's check. */
public sealed interface CheckStep {
    /** When the phase ends if an answer is missing; 0 if it has no deadline. */
    default long deadlineMillis() {
        return 0;
    }

    /** The phase after an outage of the project's host. */
    default CheckStep extended(long byMillis) {
        return this;
    }

    /** The members that still have to replay the training in this phase. */
    default List<MemberKey> replaying() {
        return List.of();
    }

    /** A checker or panel will be drawn by a beacon that is requested in this log slot or later. Only a panel has a deadline. */
    record Waiting(long sinceSlot, long deadlineMillis) implements CheckStep {
        @Override
        public CheckStep extended(long byMillis) {
            return deadlineMillis == 0 ? this : new Waiting(sinceSlot, deadlineMillis + byMillis);
        }
    }

    /** @param queue the number of trainings that the checker had to do when it was drawn, including this one */
    record Replaying(MemberKey checker, int queue, long startedMillis, long deadlineMillis) implements CheckStep {
        @Override
        public CheckStep extended(long byMillis) {
            return new Replaying(checker, queue, startedMillis + byMillis, deadlineMillis + byMillis);
        }

        @Override
        public List<MemberKey> replaying() {
            return List.of(checker);
        }
    }

    /**
     * A panel of coordinators replays a disputed update.
     *
     * @param seals commitments to votes; {@link Commitments#NO_DATA} for a seat that declined
     * @param opening whether commitments are closed and votes are being revealed
     */
    record Voting(
            List<Identity> seats,
            SortedMap<Identity, Hash> seals,
            boolean opening,
            List<Identity> acquitting,
            List<Identity> convicting,
            long startedMillis,
            long deadlineMillis)
            implements CheckStep {
        public Voting {
            seats = List.copyOf(seats);
            seals = Tables.copyOf(seals);
            acquitting = List.copyOf(acquitting);
            convicting = List.copyOf(convicting);
        }

        @Override
        public CheckStep extended(long byMillis) {
            return new Voting(
                    seats, seals, opening, acquitting, convicting, startedMillis + byMillis, deadlineMillis + byMillis);
        }

        @Override
        public List<MemberKey> replaying() {
            return MemberKey.all(Role.COORDINATOR, opening ? List.of() : awaited());
        }

        List<Identity> awaited() {
            return opening
                    ? committed().stream()
                            .filter(seat -> !acquitting.contains(seat) && !convicting.contains(seat))
                            .toList()
                    : TaskState.missing(seats, seals);
        }

        List<Identity> committed() {
            return seals.keySet().stream()
                    .filter(seat -> !Commitments.NO_DATA.equals(Tables.at(seals, seat)))
                    .toList();
        }

        boolean hasQuorum() {
            return Quorum.isReached(
                    opening
                            ? Math.max(acquitting.size(), convicting.size())
                            : committed().size(),
                    seats.size());
        }

        /** The finding of more than half of the seats, if there is one. */
        Optional<PanelVerdict> verdict() {
            boolean forged = convicting.size() > acquitting.size();
            List<Identity> majority = forged ? convicting : acquitting;
            return 2 * majority.size() > seats.size()
                    ? Optional.of(
                            new PanelVerdict(forged, seats, majority, Math.abs(convicting.size() - acquitting.size())))
                    : Optional.empty();
        }

        Voting withSeal(Identity seat, Hash seal) {
            return new Voting(
                    seats,
                    Tables.with(seals, seat, seal),
                    opening,
                    acquitting,
                    convicting,
                    startedMillis,
                    deadlineMillis);
        }

        Voting withVote(Identity seat, boolean acquits) {
            List<Identity> side = Stream.concat((acquits ? acquitting : convicting).stream(), Stream.of(seat))
                    .toList();
            return new Voting(
                    seats,
                    seals,
                    opening,
                    acquits ? side : acquitting,
                    acquits ? convicting : side,
                    startedMillis,
                    deadlineMillis);
        }

        Voting opened(long nowMillis, long lengthMillis) {
            return new Voting(seats, seals, true, acquitting, convicting, nowMillis, nowMillis + lengthMillis);
        }

        Voting shortenedTo(long lengthMillis) {
            return new Voting(
                    seats,
                    seals,
                    opening,
                    acquitting,
                    convicting,
                    startedMillis,
                    Math.min(deadlineMillis, startedMillis + lengthMillis));
        }
    }

    /** The loser of the first verdict may appeal. */
    record Pleading(MemberKey loser, long deadlineMillis) implements CheckStep {
        @Override
        public CheckStep extended(long byMillis) {
            return new Pleading(loser, deadlineMillis + byMillis);
        }
    }

    /** @param earners each gets the price of one training when the round is settled */
    record Closed(CheckOutcome outcome, List<MemberKey> earners) implements CheckStep {
        public Closed {
            earners = List.copyOf(earners);
        }
    }
}
