package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import java.util.OptionalLong;

/** Decides for tasks: commit, reveal, seal, open, in that order, and what each silence means. */
public final class TaskRules implements Rules<TaskState, TaskCommand, TaskEvent> {
    @Override
    public Kind kind() {
        return Kind.TASK;
    }

    @Override
    public TaskState initial(ProcessId id, Genesis genesis) {
        return new TaskState.Unopened();
    }

    @Override
    public boolean exists(TaskState state) {
        return !(state instanceof TaskState.Unopened);
    }

    @Override
    public Decision<TaskEvent> decide(TaskState state, TaskCommand command, Context context) {
        return command.accept(new Answer(state, context));
    }

    @Override
    public Decision.Accepted<TaskEvent> onDeadline(TaskState state, Context context) {
        var transition = new TaskTransition(context);
        transition.reportLate(state);
        if (state instanceof TaskState.Committing s) {
            transition.commits(s);
        } else if (state instanceof TaskState.AwaitingTruth s) {
            transition.truths(s);
        } else if (state instanceof TaskState.AwaitingSolutions s) {
            transition.solutions(s.evidence());
        } else if (state instanceof TaskState.Sharing s) {
            transition.shares(s);
        } else if (state instanceof TaskState.Sealing s) {
            transition.seals(s);
        } else if (state instanceof TaskState.Opening s) {
            transition.votes(s);
        } else if (state instanceof TaskState.Witnessing s) {
            transition.witnesses(s);
        } else if (state instanceof TaskState.Pleading s) {
            transition.stands(
                    s.seating().evidence().terms(), s.conviction().silencing(MemberKey.all(Role.SOLVER, s.awaited())));
        } else {
            throw new IllegalStateException("no deadline stands in " + state);
        }
        return transition.accepted();
    }

    /** TASK-14: a truth that was public before is no truth; without a committee nothing can be decided. */
    @Override
    public Decision.Accepted<TaskEvent> onBounce(TaskState state, Command ours, Refusal refusal, Context context) {
        var transition = new TaskTransition(context);
        if (ours instanceof ProjectCommand.TruthRevealed revealed) {
            if (state instanceof TaskState.AwaitingTruth s) {
                transition.spent(s, revealed.proposer());
            } else if (state instanceof TaskState.AwaitingSolutions s) {
                transition.spent(s.evidence(), revealed.proposer());
            } else if (state instanceof TaskState.Seating s) {
                transition.spent(s.evidence(), revealed.proposer());
            }
        } else if (ours instanceof ProjectCommand.DrawCommittee && state instanceof TaskState.Seating s) {
            transition.noCommittee(s);
        }
        return transition.accepted();
    }

    @Override
    public TaskState evolve(TaskState state, TaskEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(TaskState state) {
        return state.deadline();
    }

    @Override
    public TaskState extended(TaskState state, long byMillis) {
        return state.extended(byMillis);
    }

    /** Answers each command for one state. */
    private record Answer(TaskState state, Context context) implements TaskCommand.Visitor<Decision<TaskEvent>> {
        private Decision<TaskEvent> wrongPhase(String wanted) {
            return Decision.refuse(
                    Code.WRONG_PHASE,
                    "the task is in phase " + state.name() + ", not " + wanted,
                    "watch the task and act in its phase");
        }

        private static Decision<TaskEvent> notAuthorised(String detail) {
            return Decision.refuse(Code.NOT_AUTHORISED, detail, "only the participants that were drawn may");
        }

        private static Decision<TaskEvent> done(String what) {
            return Decision.refuse(Code.ALREADY_DONE, what, "nothing is left to do; watch the task");
        }

        private static Decision<TaskEvent> mismatch(String what) {
            return Decision.refuse(
                    Code.COMMITMENT_MISMATCH,
                    "what was sent does not open the " + what,
                    "send exactly what was committed to, with its salt");
        }

        /** TASK-01. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.Open command) {
            if (!(state instanceof TaskState.Unopened)) {
                return done("the task is open");
            }
            if (!context.sentBy(command.terms().project())) {
                return notAuthorised(context.origin() + " is not the task's project");
            }
            long deadline = context.timestampMillis() + command.terms().phases().commitMillis();
            return Acts.<TaskEvent>in(context)
                    .event(new TaskEvent.Opened(command.terms(), deadline))
                    .accept();
        }

        /** TASK-03: one commitment per drawn solver; equal ones are both accepted, a copier cannot open. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.Commit command) {
            if (!(state instanceof TaskState.Committing s)) {
                return wrongPhase("Committing");
            }
            Identity solver = context.signer();
            if (!s.terms().solvers().contains(solver)) {
                return notAuthorised(solver.brief() + " was not drawn as solver");
            }
            if (s.commitments().containsKey(solver)) {
                return done(solver.brief() + " has committed");
            }
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.Committed(solver, command.commitment()));
            TaskState.Committing next = s.with(solver, command.commitment());
            if (next.complete()) {
                transition.commits(next);
            } else {
                transition.awaitRest(s, next);
            }
            return transition.accepted();
        }

        /** TASK-04: the truth first, and never before commits close. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.RevealTruth command) {
            if (!(state instanceof TaskState.AwaitingTruth s)) {
                return wrongPhase("AwaitingTruth");
            }
            TaskTerms terms = s.terms();
            Identity proposer = context.signer();
            TruthSeal seal = terms.truths().get(proposer);
            if (seal == null) {
                return notAuthorised(proposer.brief() + " has sealed no truth for this task");
            }
            if (!s.awaits(proposer)) {
                return done(proposer.brief() + " has revealed its truth");
            }
            Hash opened = Commitments.truth(
                    terms.project(), terms.round(), proposer, seal.ciphertext(), command.plaintext(), command.salt());
            if (!opened.equals(seal.commitment())) {
                return mismatch("truth commitment");
            }
            var truth = new Truth(seal.ciphertext(), command.plaintext(), command.salt());
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.TruthRevealed(proposer, truth));
            if (terms.verification().spendsTruths()) {
                transition.tell(
                        terms.project(),
                        new ProjectCommand.TruthRevealed(terms.reference(), proposer, command.plaintext()));
            }
            TaskState.AwaitingTruth next = s.with(proposer, truth);
            if (next.complete()) {
                transition.truths(next);
            }
            return transition.accepted();
        }

        /** TASK-05. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.RevealSolution command) {
            if (!(state instanceof TaskState.AwaitingSolutions s)) {
                return wrongPhase("AwaitingSolutions");
            }
            Identity solver = context.signer();
            Hash commitment = s.evidence().commitments().get(solver);
            if (commitment == null) {
                return notAuthorised(solver.brief() + " has not committed");
            }
            if (s.evidence().solutions().containsKey(solver)) {
                return done(solver.brief() + " has revealed");
            }
            Hash opened = Commitments.update(
                    context.self(), solver, command.ciphertext(), command.plaintext(), command.salt(), command.trace());
            if (!opened.equals(commitment)) {
                return mismatch("update commitment");
            }
            var update = new Update(solver, command.ciphertext(), command.plaintext(), command.salt());
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.SolutionRevealed(update, command.trace()));
            TaskState.Evidence next = s.evidence().with(update);
            if (next.complete()) {
                transition.solutions(next);
            } else {
                transition.awaitRest(s, new TaskState.AwaitingSolutions(next, s.deadlineMillis()));
            }
            return transition.accepted();
        }

        /** BOUNTY-03. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.WithholdSolution command) {
            if (!(state instanceof TaskState.AwaitingSolutions s)) {
                return wrongPhase("AwaitingSolutions");
            }
            Identity solver = context.signer();
            if (!s.evidence().commitments().containsKey(solver)) {
                return notAuthorised(solver.brief() + " has not committed");
            }
            if (!s.evidence().terms().verification().allowsWithholding()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT, "only a bounty lets a solver withhold its update", "reveal the update");
            }
            if (s.evidence().answered().contains(solver)) {
                return done(solver.brief() + " has revealed or withheld its update");
            }
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.SolutionWithheld(solver));
            TaskState.Evidence next = s.evidence().withheldBy(solver);
            if (next.complete()) {
                transition.solutions(next);
            }
            return transition.accepted();
        }

        /** TASK-08: fewer seats than a committee needs void the task. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.Committee command) {
            if (!(state instanceof TaskState.Seating s)) {
                return wrongPhase("Seating");
            }
            TaskTerms terms = s.evidence().terms();
            if (!context.sentBy(terms.project())) {
                return notAuthorised(context.origin() + " is not the task's project");
            }
            var transition = new TaskTransition(context);
            if (command.seats().size() < leastSeats(terms.coordinators())) {
                transition.noCommittee(s);
            } else {
                long deadline = context.timestampMillis()
                        + terms.verification().millisAfterSeating(command.seats(), terms.phases());
                transition.event(
                        new TaskEvent.CommitteeSeated(command.seats(), command.keys(), command.beacon(), deadline));
            }
            return transition.accepted();
        }

        /** TASK-15. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.ShareData command) {
            if (!(state instanceof TaskState.Sharing s)) {
                return wrongPhase("Sharing");
            }
            Identity solver = context.signer();
            if (!s.seating().evidence().solutions().containsKey(solver)) {
                return notAuthorised(solver.brief() + " has revealed no update");
            }
            if (!s.awaits(solver)) {
                return done(solver.brief() + " has shared its data");
            }
            if (command.share().run().isPresent()
                    != s.seating().evidence().sample(solver).isPresent()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        command.share().run().isPresent()
                                ? "the run of a training that is repeated as a whole"
                                : "no run of a training of which segments are repeated",
                        "share the run where the project's terms name samples, and nowhere else");
            }
            if (!s.seating().evidence().terms().verification().acceptsShare(s.seats(), command.share())) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the share's checks or data key do not fit the project's terms",
                        "send one check per seat only with forced errors, and the key only with open data");
            }
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.DataShared(solver, command.share()));
            TaskState.Sharing next = s.with(solver, command.share());
            if (next.complete()) {
                transition.shares(next);
            } else {
                transition.awaitRest(s, next);
            }
            return transition.accepted();
        }

        /** TASK-09. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.SealVote command) {
            if (!(state instanceof TaskState.Sealing s)) {
                return wrongPhase("Sealing");
            }
            Identity coordinator = context.signer();
            if (s.seats().stream().noneMatch(seat -> seat.coordinator().equals(coordinator))) {
                return notAuthorised(coordinator.brief() + " has no seat on the committee");
            }
            if (s.seals().containsKey(coordinator)) {
                return done(coordinator.brief() + " has sealed its vote");
            }
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.VoteSealed(coordinator, command.seal()));
            TaskState.Sealing next = s.with(coordinator, command.seal());
            if (next.complete()) {
                transition.seals(next);
            } else {
                transition.awaitRest(s, next);
            }
            return transition.accepted();
        }

        /** TASK-10. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.OpenVote command) {
            if (!(state instanceof TaskState.Opening s)) {
                return wrongPhase("Opening");
            }
            Identity coordinator = context.signer();
            Hash seal = s.seals().get(coordinator);
            if (seal == null) {
                return notAuthorised(coordinator.brief() + " has not sealed a vote");
            }
            if (s.votes().containsKey(coordinator)) {
                return done(coordinator.brief() + " has opened its vote");
            }
            if (!Tally.wellFormed(s.seating().evidence(), command.vote())) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the vote does not judge exactly the revealed updates",
                        "give each revealed update a score of 0 to " + Law.WHOLE
                                + ", or name it rejected, unreadable or forged, in the order of the solvers");
            }
            if (!Commitments.vote(context.self(), coordinator, command.vote(), command.salt())
                    .equals(seal)) {
                return mismatch("sealed vote");
            }
            WitnessPolicy witnesses =
                    s.seating().evidence().terms().verification().witnesses();
            if (!witnesses.fits(s.seating().evidence(), coordinator, command.vote())) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the vote's witnesses do not fit the solvers' checks",
                        "with forced errors, give the witness of each accepted or rejected update");
            }
            var transition = new TaskTransition(context);
            transition.event(new TaskEvent.VoteOpened(coordinator, command.vote()));
            TaskState.Opening next = s.with(coordinator, command.vote());
            if (next.complete()) {
                transition.votes(next);
            } else {
                transition.awaitRest(s, next);
            }
            return transition.accepted();
        }

        @Override
        public Decision<TaskEvent> on(TaskCommand.OpenWitnesses command) {
            return state instanceof TaskState.Witnessing s
                    ? WitnessRules.open(s, command.witnesses(), context)
                    : wrongPhase("Witnessing");
        }

        /** TASK-19. */
        @Override
        public Decision<TaskEvent> on(TaskCommand.Plead command) {
            if (!(state instanceof TaskState.Pleading s)) {
                return wrongPhase("Pleading");
            }
            Identity solver = context.signer();
            if (!s.conviction().convicted().contains(solver)) {
                return notAuthorised(solver.brief() + " is not convicted of anything");
            }
            if (!s.awaits(solver)) {
                return done(solver.brief() + " does not appeal");
            }
            var transition = new TaskTransition(context);
            if (command.appeals()) {
                transition.appeal(s, solver);
            } else {
                transition.event(new TaskEvent.Conceded(solver));
                if (s.with(solver).awaited().isEmpty()) {
                    transition.stands(s.seating().evidence().terms(), s.conviction());
                }
            }
            return transition.accepted();
        }
    }

    /** TASK-08: two thirds of the seats, rounded up. */
    public static int leastSeats(int wanted) {
        return (2 * wanted + 2) / 3;
    }
}
