package computer.autonet.protocol.task;

import computer.autonet.base.Identity;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The answers in a task's phase, as its quorum counts them (QUORUM-01).
 *
 * @param members the number from which the quorum is taken; abstaining solvers count neither here nor as answered
 * @param lengthMillis the phase's full length
 * @param effort the most that an answer can take
 */
record PhaseAttendance(
        TaskTerms terms, int members, int answered, List<MemberKey> awaited, long lengthMillis, Effort effort) {
    enum Effort {
        MESSAGE,
        TRAINING,
        VOTE
    }

    /** The attendance of a phase that has reached its quorum; otherwise empty. */
    static Optional<PhaseAttendance> ifQuorate(TaskState state) {
        return of(state)
                .filter(phase -> RoundPolicies.quorum(phase.terms).isPresent()
                        && Quorum.isReached(phase.answered, phase.members));
    }

    /** QUORUM-06: only a round's first committee leaves seats behind, because their votes may be needed to break a tie. */
    private static boolean seatsHaveQuorum(TaskState.Seating seating) {
        TaskTerms terms = seating.evidence().terms();
        return RoundPolicies.quorum(terms).isPresent()
                && terms.attempt() == 1
                && seating.committee() == 1
                && seating.contested().isEmpty();
    }

    /** The seats that a quorum of commitments or of votes has left behind. */
    static List<Identity> lateSeats(TaskState.Opening s) {
        return s.silent().stream()
                .filter(seat -> seatsHaveQuorum(s.seating())
                        && Quorum.isReached(
                                s.seals().containsKey(seat)
                                        ? s.votes().size()
                                        : s.seals().size(),
                                s.seats().size()))
                .toList();
    }

    /** The deadline for a quorum that is reached now. A solver that had no head start still gets time for a whole training (AHEAD-04). */
    long shortened(long deadlineMillis, long nowMillis) {
        Quorum quorum = RoundPolicies.quorum(terms).orElseThrow();
        long start = deadlineMillis - lengthMillis;
        long elapsed = nowMillis - start;
        long length = switch (effort) {
            case MESSAGE -> quorum.phaseMillis(elapsed);
            case TRAINING -> quorum.trainingPhaseMillis(elapsed + terms.headStartMillis());
            case VOTE -> quorum.votingPhaseMillis(elapsed);
        };
        return Math.min(deadlineMillis, start + length);
    }

    private static Optional<PhaseAttendance> of(TaskState state) {
        if (state instanceof TaskState.Committing s) {
            int committed = (int) s.commitments().values().stream()
                    .filter(commitment -> !s.terms().isAbstention(commitment))
                    .count();
            return solvers(
                    s.terms(),
                    committed,
                    TaskState.missing(s.terms().solvers(), s.commitments()),
                    s.terms().phases().commitMillis(),
                    Effort.TRAINING);
        }
        return TaskState.evidenceOf(state).flatMap(evidence -> afterCommits(state, evidence));
    }

    /** Pleas and appeals have no quorum, because a missing answer there lets a conviction stand. */
    private static Optional<PhaseAttendance> afterCommits(TaskState state, TaskState.Evidence evidence) {
        TaskTerms terms = evidence.terms();
        PhaseTimes times = terms.phases();
        if (state instanceof TaskState.AwaitingSolutions) {
            var awaited =
                    new ArrayList<>(TaskState.missing(evidence.commitments().keySet(), evidence.solutions()));
            awaited.removeAll(evidence.abstained());
            return solvers(terms, evidence.solutions().size(), awaited, times.revealMillis(), Effort.MESSAGE);
        }
        if (state instanceof TaskState.Sharing s && s.seating().contested().isEmpty()) {
            List<Identity> awaited = TaskState.missing(evidence.solutions().keySet(), evidence.data());
            return solvers(terms, evidence.data().size(), awaited, times.revealMillis(), Effort.TRAINING);
        }
        if (state instanceof TaskState.Sealing s && seatsHaveQuorum(s.seating())) {
            List<Identity> seated = s.seats().stream().map(Seat::coordinator).toList();
            return seats(terms, s.seats(), seated, s.seals(), times.sealMillis(), Effort.VOTE);
        }
        if (state instanceof TaskState.Opening s && seatsHaveQuorum(s.seating())) {
            return seats(terms, s.seats(), s.seals().keySet(), s.votes(), times.openMillis(), Effort.MESSAGE);
        }
        if (state instanceof TaskState.Witnessing s
                && s.votes().seating().contested().isEmpty()) {
            int opened = WitnessRules.witnessed(s.votes()).size() - s.awaited().size();
            return solvers(terms, opened, s.awaited(), times.openMillis(), Effort.MESSAGE);
        }
        return Optional.empty();
    }

    private static Optional<PhaseAttendance> solvers(
            TaskTerms terms, int answered, List<Identity> awaited, long lengthMillis, Effort effort) {
        return Optional.of(new PhaseAttendance(
                terms, answered + awaited.size(), answered, MemberKey.all(Role.SOLVER, awaited), lengthMillis, effort));
    }

    private static Optional<PhaseAttendance> seats(
            TaskTerms terms,
            List<Seat> seats,
            Collection<Identity> expected,
            SortedMap<Identity, ?> answers,
            long lengthMillis,
            Effort effort) {
        List<MemberKey> awaited = MemberKey.all(Role.COORDINATOR, TaskState.missing(expected, answers));
        return Optional.of(new PhaseAttendance(terms, seats.size(), answers.size(), awaited, lengthMillis, effort));
    }
}
