package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.challenge.ChallengeAdmitted;
import computer.autonet.protocol.challenge.ChallengeRuling;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.bounty.BountyLedger;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.check.CheckerRecord;
import computer.autonet.protocol.project.check.Rollback;
import computer.autonet.protocol.project.check.UpdateCheck;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskResult;
import java.util.List;
import java.util.Optional;

/** What has happened to a project. */
public sealed interface ProjectEvent extends Event {
    ProjectState evolve(ProjectState state);

    private static ProjectState.Founded founded(ProjectState state, ProjectEvent event) {
        if (state instanceof ProjectState.Founded f) {
            return f;
        }
        throw new IllegalStateException(event + " cannot follow " + state);
    }

    private static <T extends Stage> T stage(ProjectState state, Class<T> type, ProjectEvent event) {
        Stage stage = founded(state, event).stage();
        if (!type.isInstance(stage)) {
            throw new IllegalStateException(event + " cannot follow " + stage);
        }
        return type.cast(stage);
    }

    /**
     * @param funds on their way to the escrow
     * @param paysJurors whether the escrow pays the jurors of a ban (PROJ-37)
     * @param networkFee millionths of each earning that go to the validators (FEE-02)
     */
    record Founded(
            Identity owner, ProjectTerms terms, Amount funds, boolean reportable, boolean paysJurors, long networkFee)
            implements ProjectEvent {

        @Override
        public ProjectState evolve(ProjectState state) {
            return new ProjectState.Founded(
                    owner,
                    terms,
                    new Escrow(funds, 0, networkFee),
                    Tables.empty(),
                    Tables.empty(),
                    List.of(),
                    1,
                    0,
                    0,
                    Stage.Gathering.MEMBERS,
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    reportable,
                    Optional.empty(),
                    paysJurors ? Optional.of(JurorFees.NONE) : Optional.empty());
        }
    }

    record Joined(
            Identity identity,
            Hash owner,
            Optional<Hash> pledge,
            Role role,
            Amount stake,
            long since,
            long lock,
            long freeMillis,
            long untilMillis)
            implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this)
                    .with(
                            new MemberKey(role, identity),
                            new Member(
                                    owner,
                                    pledge,
                                    since,
                                    lock,
                                    stake,
                                    freeMillis,
                                    untilMillis,
                                    false,
                                    false,
                                    Amount.ZERO,
                                    Amount.ZERO,
                                    0,
                                    false));
        }
    }

    record Leaving(MemberKey member) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(member, Tables.at(f.roster(), member).leave());
        }
    }

    /** A member takes no new work for a time, or takes it again. */
    record Attending(MemberKey member, boolean present) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(member, Tables.at(f.roster(), member).away(!present));
        }
    }

    /** A member has shown that its program reads rules version 6 (STAKE-12). */
    record Upgraded(MemberKey member) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(member, Tables.at(f.roster(), member).upgrade());
        }
    }

    record Left(MemberKey member) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).without(member);
        }
    }

    /** Too few participants: wait for more. */
    record Gathering() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(Stage.Gathering.MEMBERS);
        }
    }

    /** PROJ-33: no attempt opens before this time. */
    record JoiningOpened(long untilMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new Stage.Gathering(Optional.empty(), untilMillis));
        }
    }

    /** The round's proposers are to be put in an order; the network's committee is asked for a beacon. */
    record TurnsWanted(Hash reference) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).drawing().with(new Stage.Gathering(Optional.of(reference), 0));
        }
    }

    /** Who proposes in the current round, in that order. */
    record TurnsDrawn(List<Identity> proposers) implements ProjectEvent {
        public TurnsDrawn {
            proposers = List.copyOf(proposers);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this).inTurn(proposers);
            return f.stage() instanceof Stage.Gathering ? f.with(Stage.Gathering.MEMBERS) : f;
        }
    }

    /**
     * An attempt begins.
     *
     * @param proposers in turn
     * @param law that the attempt keeps to its end
     */
    record RoundOpened(int round, int attempt, List<Identity> proposers, long deadlineMillis, Law law)
            implements ProjectEvent {
        public RoundOpened {
            proposers = List.copyOf(proposers);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this)
                    .opened(round, attempt)
                    .with(new Stage.Proposing(proposers, Tables.empty(), deadlineMillis, law));
        }
    }

    /** PROJ-25: when the attempt ends, whatever does not answer. */
    record Bounded(long lapsesMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).lapsing(lapsesMillis);
        }
    }

    record Proposed(Identity proposer, Bid bid) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this)
                    .with(stage(state, Stage.Proposing.class, this).with(proposer, bid));
        }
    }

    /** All in turn have proposed, or the time is over and enough have. */
    record ProposalsClosed(Proposal proposal) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new Stage.Funding(proposal, 0));
        }
    }

    /**
     * The escrow does not have the reward yet, but the founding's money is on its way.
     *
     * @param askMillis when the escrow is asked again; 0: now
     */
    record FundsAwaited(long askMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this)
                    .with(new Stage.Funding(
                            stage(state, Stage.Funding.class, this).proposal(), askMillis));
        }
    }

    /** What was locked for the escrow at the founding could not be had: nothing is on its way. */
    record FundsMissing() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(f.escrow().settled(f.escrow().lock()));
        }
    }

    /**
     * The escrow has set the reward aside, and the committee is asked for a beacon.
     *
     * @param lock its number in the escrow
     */
    record RewardLocked(long lock) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var funding = stage(state, Stage.Funding.class, this);
            return founded(state, this)
                    .with(founded(state, this).escrow().settled(lock))
                    .with(new Stage.Seeding(funding.proposal(), 0));
        }
    }

    /**
     * Too many processes wait for a beacon.
     *
     * @param askMillis when the committee is asked again; 0: now
     */
    record BeaconPostponed(long askMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            if (f.stage() instanceof Stage.Seeding seeding) {
                return f.with(new Stage.Seeding(seeding.proposal(), askMillis));
            }
            if (f.stage() instanceof Stage.Gathering gathering) {
                return f.with(new Stage.Gathering(gathering.turns(), askMillis));
            }
            var running = stage(state, Stage.Running.class, this);
            var vacancy = running.vacancy().orElseThrow();
            return f.with(running.with(new Stage.Vacancy(vacancy.reference(), vacancy.excluded(), askMillis)));
        }
    }

    /** Solvers are asked in the order that the beacon gave. */
    record SolversDrawn(Hash beacon, List<Identity> candidates, int wanted) implements ProjectEvent {
        public SolversDrawn {
            candidates = List.copyOf(candidates);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var seeding = stage(state, Stage.Seeding.class, this);
            var invitation = Invitation.of(seeding.proposal().reference(), candidates, wanted);
            return founded(state, this).with(new Stage.Drawing(seeding.proposal(), beacon, invitation));
        }
    }

    record SolverAccepted(Seat solver) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var drawing = stage(state, Stage.Drawing.class, this);
            return founded(state, this)
                    .with(new Stage.Drawing(
                            drawing.proposal(),
                            drawing.beacon(),
                            drawing.invitation().accept(solver)));
        }
    }

    record SolverDeclined() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var drawing = stage(state, Stage.Drawing.class, this);
            return founded(state, this)
                    .with(new Stage.Drawing(
                            drawing.proposal(),
                            drawing.beacon(),
                            drawing.invitation().decline()));
        }
    }

    record TaskCreated(ProcessId task, List<Identity> solvers) implements ProjectEvent {
        public TaskCreated {
            solvers = List.copyOf(solvers);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var drawing = stage(state, Stage.Drawing.class, this);
            return founded(state, this)
                    .with(new Stage.Running(
                            drawing.proposal(),
                            task,
                            solvers,
                            0,
                            drawing.beacon(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            List.of()));
        }
    }

    /** A held-out set is public; it must not score again. */
    record TruthSpent(BlobId truth) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).spent(truth);
        }
    }

    /** A committee is to be drawn; the network's is asked for a beacon. */
    record CommitteeWanted(Hash reference, List<Identity> excluded) implements ProjectEvent {
        public CommitteeWanted {
            excluded = List.copyOf(excluded);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this)
                    .with(stage(state, Stage.Running.class, this).with(new Stage.Vacancy(reference, excluded, 0)));
        }
    }

    /** A committee is being asked, in the order that the beacon gave. */
    record CommitteeDrawn(Hash beacon, List<Identity> candidates, int wanted, List<Identity> aggregators)
            implements ProjectEvent {
        public CommitteeDrawn {
            candidates = List.copyOf(candidates);
            aggregators = List.copyOf(aggregators);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var r = stage(state, Stage.Running.class, this);
            return founded(state, this)
                    .with(new Stage.Running(
                            r.proposal(),
                            r.task(),
                            r.solvers(),
                            r.committees() + 1,
                            beacon,
                            Optional.empty(),
                            Optional.of(Invitation.of(r.vacancy().orElseThrow().reference(), candidates, wanted)),
                            Optional.empty(),
                            aggregators));
        }
    }

    record CoordinatorAccepted(Seat seat) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return answered(
                    state,
                    this,
                    stage(state, Stage.Running.class, this)
                            .invitation()
                            .orElseThrow()
                            .accept(seat));
        }
    }

    record CoordinatorDeclined() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return answered(
                    state,
                    this,
                    stage(state, Stage.Running.class, this)
                            .invitation()
                            .orElseThrow()
                            .decline());
        }
    }

    private static ProjectState answered(ProjectState state, ProjectEvent event, Invitation invitation) {
        var r = stage(state, Stage.Running.class, event);
        return founded(state, event).with(r.with(Optional.of(invitation), Optional.empty()));
    }

    /** Everyone who was asked has answered; the task knows its committee. */
    record CommitteeSeated() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var r = stage(state, Stage.Running.class, this);
            return founded(state, this).with(r.with(Optional.empty(), r.invitation()));
        }
    }

    record TaskDecided(TaskResult result) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new Stage.Averaging(stage(state, Stage.Running.class, this), result));
        }
    }

    /** A stake was charged; the same entry tells its account. */
    record Charged(MemberKey member, Amount amount) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(member, Tables.at(f.roster(), member).charge(amount));
        }
    }

    /** A member's account has not confirmed so many slashes now. */
    record Owing(MemberKey member, int slashes) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(member, Tables.at(f.roster(), member).owing(slashes));
        }
    }

    /** The attempt is over, with a model or without. What it pays leaves the escrow by the same entry. */
    record AttemptEnded(RoundSummary summary, List<Earning> earnings) implements ProjectEvent {
        public AttemptEnded {
            earnings = List.copyOf(earnings);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).paid(earnings).ended(summary);
        }
    }

    /** Explains the preceding {@link Charged}: the seat copied forced errors of these solvers (FORCE-05). */
    record StampSlashed(int round, Identity seat, List<Identity> solvers, Amount amount) implements ProjectEvent {
        public StampSlashed {
            solvers = List.copyOf(solvers);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return state;
        }
    }

    /** A round's challenge window opens. */
    record PayHeld(PendingRound pending) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(f.nonFinal().with(pending));
        }
    }

    /** A challenge is admitted, and the court opens a trial. */
    record Challenged(ContestedWork work, Identity challenger, List<Hash> accused, long raisedMillis)
            implements ProjectEvent, ChallengeAdmitted {
        public Challenged {
            accused = List.copyOf(accused);
        }

        @Override
        public String question() {
            return "Is " + work.describe() + " correct?";
        }

        @Override
        public ChallengeRuling reply() {
            return new ProjectCommand.Adjudge(work, challenger, Optional.empty());
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(f.nonFinal()
                    .update(work.task(), held -> held.withWindow(held.closesMillis(), held.openChallenges() + 1)));
        }
    }

    /** A trial is over. The convicted lose that round's pay, and a solver its pay in all pending rounds. */
    record ChallengeEnded(ContestedWork work, ChallengeVerdict verdict, List<MemberKey> convicted, long closesMillis)
            implements ProjectEvent {
        public ChallengeEnded {
            convicted = List.copyOf(convicted);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            List<MemberKey> forgers = MemberKey.all(Role.SOLVER, MemberKey.in(Role.SOLVER, convicted));
            return f.with(f.nonFinal()
                    .update(work.task(), held -> held.withWindow(closesMillis, held.openChallenges() - 1))
                    .update(
                            work.task(),
                            held -> convicted.isEmpty()
                                    ? held
                                    : held.without(work).withoutPayOf(convicted))
                    .updateAll(held -> held.withoutPayOf(forgers)));
        }
    }

    record ModelsWithdrawn(List<Integer> rounds, ProcessId trial) implements ProjectEvent {
        public ModelsWithdrawn {
            rounds = List.copyOf(rounds);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.with(f.nonFinal()
                    .withdrawing(rounds, trial)
                    .updateAll(held -> rounds.contains(held.round())
                            ? RoundPolicies.pay(f.terms()).afterWithdrawal(held)
                            : held));
        }
    }

    /** The oldest pending round is paid. Its model is final unless it was withdrawn. */
    record RoundSettled(int round, List<Earning> earnings) implements ProjectEvent {
        public RoundSettled {
            earnings = List.copyOf(earnings);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            var f = founded(state, this);
            return f.paid(earnings).with(f.nonFinal().withoutOldest());
        }
    }

    record Paused(String reason) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new Stage.Paused(reason));
        }
    }

    /** All rounds are published, or the owner has closed the project. */
    record Completed() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new Stage.Complete());
        }
    }

    /** An update's check has advanced. */
    record CheckChanged(ProcessId task, UpdateCheck check) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withChecks(task, checks -> checks.with(check));
        }
    }

    /** A quorum of a round's checkers has answered, which limits the time of the others. */
    record CheckPaced(ProcessId task, long paceMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withChecks(task, checks -> checks.withPace(paceMillis));
        }
    }

    /** A round's recheck awaits a beacon from this log slot on; 0 if it awaits none. */
    record RecheckPlanned(ProcessId task, long slot) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withChecks(task, checks -> checks.withRecheck(slot));
        }
    }

    /** These coordinators were unavailable for a panel, and judge no appeal in its round. */
    record JudgesAbsent(ProcessId task, List<MemberKey> members) implements ProjectEvent {
        public JudgesAbsent {
            members = List.copyOf(members);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withChecks(task, checks -> checks.withAbsentJudges(members));
        }
    }

    /** A member's record of missed checks has changed. */
    record CheckerRated(CheckerRecord checker) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withRecord(checker));
        }
    }

    /** Waiting checks will be drawn by this beacon. */
    record CheckBeaconAsked(Hash reference, long slot) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withBeacon(reference, slot));
        }
    }

    /** No beacon is awaited for checks, and none is requested before this time. */
    record CheckBeaconCleared(long askMillis) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withoutBeacon(askMillis));
        }
    }

    /** A dispute has its final verdict; explains the fines that follow. */
    record CheckRuled(int round, Identity solver, Identity accuser, boolean forged) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return state;
        }
    }

    /** A forger's stake will pay for this withdrawn round. */
    record DamagesAssigned(ProcessId task, MemberKey forger) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withChecks(task, checks -> checks.paidBy(forger));
        }
    }

    /** The running task's model will be withdrawn when it is published. */
    record BaseWithdrawn(Rollback cause) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withRollback(cause));
        }
    }

    /** What a checked round has cost the escrow. */
    record RewardSpent(ProcessId task, Amount amount) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withEarned(task, amount);
        }
    }

    /** These members missed a quorum, and are not charged for silence in this attempt. */
    record Excused(List<MemberKey> members) implements ProjectEvent {
        public Excused {
            members = List.copyOf(members);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withLate(members));
        }
    }

    /** The next round's solvers can start to train (AHEAD-02). */
    record LineupDrawn(Lineup lineup) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(scaling -> scaling.withLineup(lineup));
        }
    }

    /** No further attempt opens: the project completes once the open attempt and all checks have ended. */
    record CloseRequested() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withScaling(ScalingState::closed);
        }
    }

    /** The escrow has locked a bounty and its fees, or is told to release what is left (BOUNTY-07). */
    record BountyLockChanged(boolean locked) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withLedger(ledger -> new BountyLedger(locked, ledger.rounds()));
        }
    }

    /** Explains the holders' pay in the round that this entry publishes (BOUNTY-08). */
    record BountyAwarded(BountyRound round) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).withLedger(ledger -> ledger.with(round));
        }
    }

    /** Answers a court that has received a report. */
    record Described(Identity owner, ProjectTerms terms) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return state;
        }
    }

    /** The constitution's court has finally ruled against the project. */
    record Banned(ProcessId trial) implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).banned(trial);
        }
    }

    /** The fees of the jurors who banned the project. */
    record JurorsOwed(List<Payment> fees) implements ProjectEvent {
        public JurorsOwed {
            fees = List.copyOf(fees);
        }

        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(new JurorFees(fees));
        }
    }

    /** The escrow is told to pay those fees. */
    record JurorsPaid() implements ProjectEvent {
        @Override
        public ProjectState evolve(ProjectState state) {
            return founded(state, this).with(JurorFees.NONE);
        }
    }
}
