package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The end of a phase (TASK-06): each method records what follows when its phase is over. */
final class TaskTransition {
    private final Context context;
    private final Acts<TaskEvent> acts;

    TaskTransition(Context context) {
        this.context = context;
        this.acts = Acts.in(context);
    }

    void event(TaskEvent event) {
        acts.event(event);
    }

    void tell(ProcessId receiver, ProjectCommand command) {
        acts.send(receiver, command);
    }

    Decision.Accepted<TaskEvent> accepted() {
        return (Decision.Accepted<TaskEvent>) acts.accept();
    }

    /** QUORUM-01: after an answer that leaves the phase open. */
    void awaitRest(TaskState before, TaskState after) {
        PhaseAttendance.ifQuorate(after)
                .filter(phase -> PhaseAttendance.ifQuorate(before).isEmpty())
                .ifPresent(phase -> event(new TaskEvent.QuorumReached(
                        phase.shortened(after.deadline().orElseThrow(), context.timestampMillis()))));
    }

    /** QUORUM-02: at a deadline, before the project hears of the phase's result. */
    void reportLate(TaskState state) {
        PhaseAttendance.ifQuorate(state)
                .ifPresent(phase -> tell(
                        phase.terms().project(),
                        new ProjectCommand.Late(phase.terms().reference(), phase.awaited())));
    }

    void commits(TaskState.Committing s) {
        if (s.commitments().isEmpty()) {
            voided(
                    s.terms(),
                    VoidReason.NO_COMMITMENT,
                    List.of(),
                    MemberKey.all(Role.SOLVER, s.terms().solvers()),
                    List.of());
            return;
        }
        if (s.commitments().values().stream().allMatch(s.terms()::isAbstention)) {
            noData(s.terms(), List.of());
            return;
        }
        long deadline = context.timestampMillis() + s.terms().phases().revealMillis();
        s.terms().verification().closeCommits(s.terms(), deadline).forEach(this::event);
    }

    /** OWNED-09: nobody is charged, and the owner pays for the updates that it can read. */
    private void noData(TaskTerms terms, Collection<Identity> revealed) {
        voided(terms, VoidReason.NO_DATA, List.copyOf(revealed), List.of(), List.of());
    }

    /** TASK-04: one party alone never judges where several were asked for. */
    void truths(TaskState.AwaitingTruth s) {
        if (s.truths().size() < s.terms().leastTruths()) {
            noTruth(s.terms(), s.commitments(), s.truths());
            return;
        }
        acts.event(new TaskEvent.TruthsClosed(
                context.timestampMillis() + s.terms().phases().revealMillis()));
    }

    /** TASK-14. */
    void spent(TaskState.AwaitingTruth s, Identity proposer) {
        acts.event(new TaskEvent.TruthSpent(proposer));
        TaskState.AwaitingTruth left = s.without(proposer);
        if (left.complete()) {
            truths(left);
        }
    }

    /** TASK-14: the same when solvers reveal, or have revealed, already. */
    void spent(TaskState.Evidence evidence, Identity proposer) {
        if (!evidence.terms().verification().dropsSpentTruth(evidence)) {
            return;
        }
        acts.event(new TaskEvent.TruthSpent(proposer));
        TaskState.Evidence left = evidence.without(proposer);
        if (left.truths().size() < left.terms().leastTruths()) {
            noTruth(left.terms(), left.commitments(), left.truths());
        }
    }

    /** PROJ-13: whoever committed has trained for nothing. */
    private void noTruth(TaskTerms terms, SortedMap<Identity, Hash> commitments, SortedMap<Identity, Truth> truths) {
        voided(
                terms,
                VoidReason.NO_TRUTH,
                List.copyOf(commitments.keySet()),
                MemberKey.together(
                        MemberKey.all(
                                Role.PROPOSER, TaskState.missing(terms.truths().keySet(), truths)),
                        MemberKey.all(Role.SOLVER, TaskState.missing(terms.solvers(), commitments))),
                List.of());
    }

    void solutions(TaskState.Evidence evidence) {
        if (evidence.answered().isEmpty()) {
            voided(evidence.terms(), VoidReason.NO_SOLUTION, List.of(), evidence.silent(), List.of());
            return;
        }
        acts.event(new TaskEvent.RevealsClosed());
        drawCommittee(evidence, List.of(), List.of());
    }

    /** TASK-07: never one with a part in the task. */
    private void drawCommittee(TaskState.Evidence evidence, List<Identity> before, List<Identity> silent) {
        TaskTerms terms = evidence.terms();
        var excluded = new ArrayList<Identity>(terms.solvers());
        excluded.addAll(terms.truths().keySet());
        excluded.addAll(before);
        excluded.addAll(evidence.stampers());
        acts.send(terms.project(), new ProjectCommand.DrawCommittee(terms.reference(), excluded, silent));
    }

    /** TASK-15: what cannot be checked is out, and its solver silent. */
    void shares(TaskState.Sharing s) {
        TaskState.Evidence left = s.seating().afterSharing();
        if (left.solutions().isEmpty() && s.seating().contested().isPresent()) {
            // TASK-19: also who appealed has shown nothing.
            Conviction first = s.seating().contested().get();
            stands(left.terms(), first, first.appellant());
            return;
        }
        if (left.solutions().isEmpty()) {
            voided(
                    left.terms(),
                    VoidReason.NO_SOLUTION,
                    List.of(),
                    s.seating().with(left).silent(),
                    List.of());
            return;
        }
        acts.event(new TaskEvent.SharesClosed(
                context.timestampMillis() + left.terms().phases().sealMillis()));
    }

    /** TASK-11: who has not sealed cannot open; if nobody has, the committee has failed. */
    void seals(TaskState.Sealing s) {
        TaskTerms terms = s.seating().evidence().terms();
        acts.event(new TaskEvent.SealsClosed(
                context.timestampMillis() + terms.phases().openMillis()));
        if (s.seals().isEmpty()) {
            votes(new TaskState.Opening(s.seating(), s.seats(), s.seals(), Tables.empty(), 0));
        }
    }

    /** FORCE-03: a seat that saw a forced error any earlier would keep its vote closed, and pay only for silence. */
    void votes(TaskState.Opening s) {
        if (WitnessRules.witnessed(s).isEmpty()) {
            count(s);
        } else {
            acts.event(new TaskEvent.VotesClosed(context.timestampMillis()
                    + s.seating().evidence().terms().phases().openMillis()));
        }
    }

    /** FORCE-04: the proof is arithmetic, so the slash waits for neither the tally nor an appeal. */
    void witnesses(TaskState.Witnessing s) {
        acts.event(new TaskEvent.WitnessesClosed());
        if (!s.missed().isEmpty()) {
            tell(s.votes().seating().evidence().terms().project(), new ProjectCommand.ErrorsMissed(s.missed()));
        }
        count(s.remainingVotes());
    }

    /** TASK-12, TASK-13: decided, or a fresh committee once, or void. */
    private void count(TaskState.Opening s) {
        TaskState.Evidence evidence = s.seating().evidence();
        Tally tally = Tally.of(s);
        if (s.seating().contested().isPresent()) {
            judgedAgain(s, s.seating().contested().get(), tally);
            return;
        }
        boolean last = s.seating().committee() >= evidence.terms().law().get(Parameter.COMMITTEES);
        Optional<Conviction> conviction = last ? Optional.empty() : Conviction.of(s, tally);
        if (conviction.isPresent()) {
            acts.event(new TaskEvent.Convicted(
                    conviction.get(),
                    context.timestampMillis() + evidence.terms().phases().openMillis()));
        } else if (tally instanceof Tally.Decided decided) {
            decided(evidence.terms(), decided.result());
        } else if (tally instanceof Tally.NoTruth none) {
            voided(
                    evidence.terms(),
                    VoidReason.NO_TRUTH,
                    evidence.answered(),
                    MemberKey.together(none.silent(), s.silentCoordinators()),
                    List.of());
        } else if (tally instanceof Tally.NothingReadable nothing) {
            voided(
                    evidence.terms(),
                    VoidReason.NO_SOLUTION,
                    List.of(),
                    MemberKey.together(nothing.silent(), s.silentCoordinators()),
                    nothing.wrong());
        } else {
            disagreed(s, last);
        }
    }

    /** TASK-13: what more than half of the seats cannot read leaves the round, however they differ otherwise. */
    private void disagreed(TaskState.Opening s, boolean last) {
        TaskState.Evidence left = s.readable();
        boolean none = left.answered().isEmpty();
        if (2 * s.seatsWithoutData() > s.seats().size() || (last && s.seatsWithoutData() > 0)) {
            noData(left.terms(), left.solutions().keySet());
        } else if (last || none) {
            voided(
                    left.terms(),
                    none ? VoidReason.NO_SOLUTION : VoidReason.UNDECIDED,
                    List.of(),
                    MemberKey.together(left.silent(), s.silentCoordinators()),
                    List.of());
        } else {
            acts.event(new TaskEvent.CommitteeFailed(s.silent()));
            var excluded = new ArrayList<>(s.silent());
            excluded.removeAll(PhaseAttendance.lateSeats(s));
            drawCommittee(left, excluded, s.silent());
        }
    }

    private void decided(TaskTerms terms, TaskResult result) {
        acts.event(new TaskEvent.Decided(result));
        acts.send(terms.project(), new ProjectCommand.Decided(terms.reference(), result));
    }

    /** TASK-19: what a committee found stands. */
    void stands(TaskTerms terms, Conviction conviction) {
        stands(terms, conviction, Optional.empty());
    }

    /** @param inVain who has had another committee come for nothing */
    private void stands(TaskTerms terms, Conviction conviction, Optional<Identity> inVain) {
        if (conviction.result().isPresent()) {
            TaskResult result = conviction.result().get();
            decided(terms, result.with(result.silent(), result.wrong(), inVain));
        } else {
            voided(terms, VoidReason.NO_SOLUTION, List.of(), conviction.silent(), conviction.wrong(), inVain);
        }
    }

    /** TASK-19: nobody of the first committee judges again. */
    void appeal(TaskState.Pleading s, Identity solver) {
        acts.event(new TaskEvent.Appealed(solver));
        drawCommittee(
                s.seating().evidence(),
                s.conviction().seats(),
                MemberKey.in(Role.COORDINATOR, s.conviction().silent()));
    }

    /** TASK-19: without an answer of the second committee the first one's stands. */
    private void judgedAgain(TaskState.Opening s, Conviction first, Tally tally) {
        TaskTerms terms = s.seating().evidence().terms();
        if (tally instanceof Tally.Decided decided) {
            TaskResult result = decided.result();
            List<Identity> stand = Stream.concat(
                            result.accepted().stream().map(Update::solver), result.rejected().stream())
                    .toList();
            decided(
                    terms,
                    result.with(result.silent(), first.wrongAfter(result.wrong(), stand::contains), first.appellant()));
        } else if (tally instanceof Tally.NothingReadable nothing) {
            voided(
                    terms,
                    VoidReason.NO_SOLUTION,
                    List.of(),
                    MemberKey.together(nothing.silent(), s.silentCoordinators()),
                    first.wrongAfter(nothing.wrong(), solver -> false),
                    first.appellant());
        } else {
            // Else members of a group that convicts falsely would keep silent here, for nothing.
            stands(terms, first.silencing(MemberKey.all(Role.COORDINATOR, s.silent())));
        }
    }

    void noCommittee(TaskState.Seating s) {
        if (s.contested().isPresent()) {
            stands(s.evidence().terms(), s.contested().get());
            return;
        }
        voided(s.evidence().terms(), VoidReason.NO_COMMITTEE, List.of(), s.silent(), List.of());
    }

    private void voided(
            TaskTerms terms,
            VoidReason reason,
            List<Identity> compensated,
            List<MemberKey> silent,
            List<MemberKey> wrong) {
        voided(terms, reason, compensated, silent, wrong, Optional.empty());
    }

    private void voided(
            TaskTerms terms,
            VoidReason reason,
            List<Identity> compensated,
            List<MemberKey> silent,
            List<MemberKey> wrong,
            Optional<Identity> appellant) {
        acts.event(new TaskEvent.Voided(reason));
        acts.send(
                terms.project(),
                new ProjectCommand.Voided(terms.reference(), reason, compensated, silent, wrong, appellant));
    }
}
