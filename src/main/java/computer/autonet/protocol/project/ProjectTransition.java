package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.draw.Draw;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.check.CheckDraws;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.TaskRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds one state transition of a project, with its events and outbox, and decides which attempt follows. */
public final class ProjectTransition {
    public static final Draw DRAW = new SeededDraw();

    /** PROJ-30: more than attempts at a round ever need; the state is sent whole. */
    private static final int MOST_TURNS = 32;

    private final Context context;
    private final Acts<ProjectEvent> acts;
    private ProjectState.Founded state;

    ProjectTransition(ProjectState.Founded state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    public Context context() {
        return context;
    }

    public ProjectState.Founded state() {
        return state;
    }

    public void record(ProjectEvent event) {
        acts.event(event);
        state = (ProjectState.Founded) event.evolve(state);
    }

    public void send(ProcessId receiver, Command command) {
        acts.send(receiver, command);
    }

    void ask(ProcessId receiver, Command command) {
        acts.ask(receiver, command);
    }

    /** The id that the next message to a new process gives that process. */
    ProcessId nextChild(Kind kind) {
        return acts.nextChild(kind);
    }

    public Decision.Accepted<ProjectEvent> accepted() {
        RoundPolicies.settlement(state.terms()).advance(this);
        return (Decision.Accepted<ProjectEvent>) acts.accept();
    }

    public ProcessId escrow() {
        return context.accountOf(context.self().hash());
    }

    /** PROJ-05: opens the next attempt if enough participants are there, else waits for them. */
    public void openAttempt() {
        openAttempt(false);
    }

    /** @param drawn whether the order of proposers was drawn just now */
    void openAttempt(boolean drawn) {
        int round = state.round();
        int attempt = state.attempt() + 1;
        releaseLeaving();
        if (state.stage().isJoiningTime()
                || !RoundPolicies.settlement(state.terms()).admitAttempt(this)) {
            return;
        }
        Law law = context.law();
        if (state.truths().size() + state.terms().truths() > ProjectState.Founded.MAX_TRUTHS) {
            pause("it has seen " + state.truths().size() + " held-out sets; found another on its last model");
            return;
        }
        if (state.nonFinal().pending().size() >= ChallengeTerms.MAX_PENDING_ROUNDS
                || !enough(Role.PROPOSER, state.terms().truths(), law)
                || !enough(Role.SOLVER, RoundPolicies.data(state.terms()).awaitedSolvers(state), law)
                || !enough(Role.COORDINATOR, state.terms().coordinators(), law)
                || state.eligible(Role.COORDINATOR, law).owners()
                        < TaskRules.leastSeats(state.terms().coordinators())
                || state.eligible(Role.AGGREGATOR, law).owners() == 0) {
            awaitMembers();
            return;
        }
        RoundPolicies.data(state.terms()).openAttempt(this, round, attempt, drawn);
    }

    public void awaitMembers() {
        if (!(state.stage() instanceof Stage.Gathering)) {
            record(new ProjectEvent.Gathering());
        }
    }

    /**
     * PROJ-30: the proposers of a round, among those who had joined before anybody could know the beacon. Equal weights: the order
     * stays the same through all attempts although a charge changes a stake, so that a silent one is followed by the next and not by
     * chance by itself.
     */
    List<Identity> turns(Hash beacon, int round, Law law) {
        return DRAW.draw(
                Seeds.proposers(beacon, context.self(), round),
                state.drawable(Role.PROPOSER, law).equally(),
                MOST_TURNS);
    }

    /**
     * PROJ-05: at most half of those whom the terms ask for may be missing. Otherwise one that cheats until its stake is too small
     * would hold up all others.
     */
    private boolean enough(Role role, int wanted, Law law) {
        // QUORUM-05: once a project runs, leaving must not hold it up more than vanishing does.
        boolean underWay =
                state.round() > 1 && RoundPolicies.quorum(state.terms()).isPresent();
        return (underWay || state.joined(role) >= wanted)
                && 2 * state.eligible(role, law).owners() >= wanted;
    }

    /** PROJ-16. */
    void propose(Identity proposer, Bid bid) {
        record(new ProjectEvent.Proposed(proposer, bid));
        var proposing = (Stage.Proposing) state.stage();
        if (proposing.bids().size() == proposing.proposers().size()) {
            closeProposals(proposing);
        }
    }

    public void closeProposals(Stage.Proposing proposing) {
        Hash reference = Commitments.reference(context.self(), state.round(), state.attempt());
        record(new ProjectEvent.ProposalsClosed(
                RoundPolicies.data(state.terms()).proposal(state, reference, proposing)));
        askReward();
    }

    /** PROJ-12: who was silent in its turn pays for that, and has no further turn before it says that it is back. */
    void proposalsLate() {
        var proposing = (Stage.Proposing) state.stage();
        List<MemberKey> silent = MemberKey.all(
                Role.PROPOSER,
                proposing.proposers().stream().filter(proposing::awaits).toList());
        silent.forEach(member -> absent(member, proposing.law()));
        if (proposing.bids().size() < state.terms().leastTruths()) {
            retry("too few proposed");
        } else {
            closeProposals(proposing);
        }
    }

    /** PROJ-12: silence in its turn has its price, and its owner has to say that it is back. */
    public void absent(MemberKey member, Law law) {
        new StakePenalties(this).chargeSilence(law, List.of(member), List.of());
        markAway(member);
    }

    public void markAway(MemberKey member) {
        if (!Tables.at(state.roster(), member).away()) {
            record(new ProjectEvent.Attending(member, false));
        }
    }

    /** PROJ-25: from now on; the wait for a beacon does not count. */
    public void bound() {
        record(new ProjectEvent.Bounded(
                context.timestampMillis() + 2 * state.terms().phases().attemptMillis(context.law())));
    }

    /** STAKE-03: a stake that its owner can have back before then does not serve another attempt; twice, for outages. */
    static long servesUntil(ProjectState.Founded state, Context context) {
        return context.timestampMillis() + state.terms().stakeReserveMillis(context.law());
    }

    /** PROJ-10: the project alone pays from this lock, and its escrow has no owner who could take it back. */
    void askReward() {
        Optional<Amount> needed = RoundPolicies.pay(state.terms()).nextLock(state);
        if (needed.isEmpty()) {
            fundFrom(state.escrow().lock());
            return;
        }
        ask(
                escrow(),
                new AccountCommand.Lock(
                        context.self(), "reward", Asset.ATN, needed.get(), Long.MAX_VALUE, Optional.empty()));
    }

    /** Ends the funding stage: this lock of the escrow pays the attempt. */
    void fundFrom(long lock) {
        Hash reference = ((Stage.Funding) state.stage()).proposal().reference();
        record(new ProjectEvent.RewardLocked(lock));
        askBeacon(reference);
    }

    /** PROJ-07, PROJ-08: a draw's seed must not be known before it is asked for. */
    public void askBeacon(Hash reference) {
        new CheckDraws(this).share(reference);
        send(
                ProcessId.committee(context.genesis().networkId()),
                new CommitteeCommand.Await(new ProjectCommand.Seed(reference)));
    }

    private void releaseLeaving() {
        for (Map.Entry<MemberKey, Member> entry : state.roster().entrySet()) {
            if (entry.getValue().leaving() || entry.getValue().untilMillis() < servesUntil(state, context)) {
                release(entry.getKey());
            }
        }
    }

    /** PROJ-14. */
    void leave(MemberKey key) {
        record(new ProjectEvent.Leaving(key));
        if (!state.stage().hasAttempt()) {
            release(key);
        }
    }

    /** Whose stake a payment was to come from, by the account that answers; absent if it was no member's. */
    Optional<MemberKey> charged(Command ours) {
        if (!(ours instanceof AccountCommand.Pay pay)) {
            return Optional.empty();
        }
        return state.roster().entrySet().stream()
                .filter(member -> member.getValue().lock() == pay.lock())
                .map(Map.Entry::getKey)
                .filter(key -> context.sentBy(context.accountOf(key.identity().address())))
                .findFirst();
    }

    /** PROJ-31: the member may be the one that an attempt waits for. */
    void slashConfirmed(MemberKey key) {
        record(new ProjectEvent.Owing(key, Tables.at(state.roster(), key).unconfirmed() - 1));
        if (state.stage() instanceof Stage.Gathering) {
            openAttempt();
        }
    }

    private void release(MemberKey key) {
        Member member = Tables.at(state.roster(), key);
        if (state.nonFinal().holds(key)) {
            // CHAL-02: it takes no new work, and is released when its last round is settled.
            if (!member.leaving()) {
                record(new ProjectEvent.Leaving(key));
            }
            return;
        }
        record(new ProjectEvent.Left(key));
        send(
                context.accountOf(key.identity().address()),
                new AccountCommand.Release(member.lock(), member.freeMillis()));
    }

    /** PROJ-06: after an attempt came to nothing. */
    void retry(String why) {
        if (state.attempt() % state.terms().attempts() == 0) {
            pause("round " + state.round() + " came to nothing " + state.attempt() + " times, last: " + why);
        } else {
            openAttempt();
        }
    }

    /** PROJ-15: leaving members are released, because no attempt is in progress. */
    public void pause(String why) {
        if (state.isClosing()) {
            // PROJ-34: there is nothing to resume, so the settlement policy ends the project.
            openAttempt();
            return;
        }
        record(new ProjectEvent.Paused(why));
        releaseLeaving();
    }

    /** PROJ-34: an open attempt runs to its usual end, so closing changes nobody's pay or penalty for it. */
    void close() {
        if (state.stage() instanceof Stage.Complete) {
            sweep();
        } else if (!state.stage().hasAttempt()) {
            if (state.stage().isJoiningTime() && RulesFeature.CANCELLATION.isEnacted(context.law())) {
                record(new ProjectEvent.Gathering());
            }
            RoundPolicies.settlement(state.terms()).close(this);
        } else if (!state.isClosing()) {
            record(new ProjectEvent.CloseRequested());
        }
    }

    /** PROJ-18: nothing follows; what the escrow still has returns to the owner. */
    public void complete() {
        record(new ProjectEvent.Completed());
        releaseLeaving();
        sweep();
    }

    /** CHAL-02: does what waited for a pending round. A running attempt does that when it ends. */
    public void afterSettlement() {
        if (state.stage() instanceof Stage.Gathering) {
            openAttempt();
        } else if (state.stage() instanceof Stage.Paused) {
            releaseLeaving();
        } else if (state.stage() instanceof Stage.Complete) {
            releaseLeaving();
            sweep();
        }
    }

    void sweep() {
        RoundPolicies.pay(state.terms()).beforeSweep(this);
        JurorFees.lockBeforeSweep(this);
        send(escrow(), new AccountCommand.Sweep(state.owner().address()));
    }
}
