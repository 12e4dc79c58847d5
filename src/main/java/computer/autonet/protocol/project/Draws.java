package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.check.CheckDraws;
import computer.autonet.protocol.project.policy.DataPolicy;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.role.Service;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.VoidReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who takes part in an attempt: solvers and committees are drawn by stake, and asked in the drawn order. */
public final class Draws {
    /** PROJ-07: how many are asked at most for the places of one draw; eight times as many places as the law can give. */
    public static final int MAX_CANDIDATES = 512;

    private final ProjectTransition progress;
    private final Context context;
    private final AttemptFinisher finisher;

    Draws(ProjectTransition progress) {
        this.progress = progress;
        this.context = progress.context();
        this.finisher = new AttemptFinisher(progress);
    }

    /**
     * PROJ-21: from the frozen roster, whose order nobody changes by what it does once the seed is known.
     *
     * @param involved whose owners have a part in the task, and get no place
     */
    private List<Identity> draw(Role role, Law law, Hash seed, Collection<Identity> involved, int count) {
        ProjectState.Founded state = progress.state();
        Roster roster = state.drawable(role, law);
        Set<Hash> owners = state.ownersOf(involved);
        return ProjectTransition.DRAW.draw(
                seed,
                roster,
                who -> state.present(role, who)
                        && !owners.contains(Tables.at(roster.places(), who).owner()),
                count);
    }

    /** PROJ-07: solvers are drawn by stake and asked in that order. */
    void drawSolvers(Proposal proposal, Hash beacon) {
        Hash seed = Seeds.solvers(beacon, proposal.reference());
        List<Identity> order = Lineup.current(progress.state())
                .map(lineup -> confirm(lineup, proposal.law(), seed))
                .orElseGet(() ->
                        solverOrder(proposal.law(), seed, proposal.truths().keySet()));
        progress.record(new ProjectEvent.SolversDrawn(
                beacon, order, progress.state().terms().solvers()));
        progress.bound();
        var invitation = ((Stage.Drawing) progress.state().stage()).invitation();
        for (Identity solver : invitation.candidates().subList(0, invitation.asked())) {
            askSolver(proposal, solver);
        }
        solversIfComplete();
    }

    private List<Identity> solverOrder(Law law, Hash seed, Collection<Identity> involved) {
        return new CheckDraws(progress).idleFirst(draw(Role.SOLVER, law, seed, involved, MAX_CANDIDATES));
    }

    /** AHEAD-02: the committee's beacon came after the reveals, so no update can be made to suit the next round's seed. */
    private void drawLineup(Law law, Hash beacon) {
        ProjectState.Founded state = progress.state();
        int round = state.round() + 1;
        Hash seed = Seeds.solvers(beacon, Commitments.reference(context.self(), round, 1));
        List<Identity> solvers = solverOrder(law, seed, List.of()).stream()
                .limit(state.terms().solvers())
                .toList();
        List<Identity> eligible = state.drawable(Role.SOLVER, law).places().keySet().stream()
                .filter(who -> state.present(Role.SOLVER, who))
                .toList();
        progress.record(
                new ProjectEvent.LineupDrawn(new Lineup(round, beacon, context.timestampMillis(), solvers, eligible)));
    }

    /** AHEAD-03: a substitute takes the vacant slot itself, because the others have begun to train on the shards of theirs. */
    private List<Identity> confirm(Lineup lineup, Law law, Hash seed) {
        ProjectState.Founded state = progress.state();
        var load = new Workload(state);
        Roster roster = state.drawable(Role.SOLVER, law);
        // A member may have left and joined again under another's owner.
        Set<Hash> owners = new TreeSet<>();
        List<Identity> kept = new ArrayList<>();
        for (Identity who : lineup.solvers()) {
            Roster.Place place = roster.places().get(who);
            if (place != null
                    && state.present(Role.SOLVER, who)
                    && load.checksOf(who) == 0
                    && owners.add(place.owner())) {
                kept.add(who);
            }
        }
        List<Identity> order = new ArrayList<>(solverOrder(law, seed, kept));
        kept.forEach(who -> order.add(Math.min(lineup.solvers().indexOf(who), order.size()), who));
        return order.stream().limit(MAX_CANDIDATES).toList();
    }

    void askSolver(Proposal proposal, Identity solver) {
        progress.ask(
                context.owned(Kind.SOLVER, solver.address()), new SolverCommand.Assign(proposal.reference(), solver));
    }

    /** PROJ-12: who is drawn and has no reason to decline is silent, and counts as away. */
    void declines(Role role, Identity who, Law law, Refusal refusal) {
        if (refusal.code() != Code.NO_CAPACITY) {
            progress.absent(new MemberKey(role, who), law);
        }
    }

    /** PROJ-07; who accepts what is no longer wanted is free at once (SOLV-05). */
    void solverAccepts(SolverCommand.Assign assign) {
        if (progress.state().stage() instanceof Stage.Drawing drawing
                && drawing.invitation().reference().equals(assign.reference())
                && drawing.invitation().awaits(assign.solver())) {
            progress.record(new ProjectEvent.SolverAccepted(new Seat(assign.solver(), Tables.empty())));
            solversIfComplete();
        } else {
            progress.send(context.sender(), new SolverCommand.Release(assign.reference(), Service.UNUSED));
        }
    }

    /** PROJ-08; who takes a seat that is no longer wanted is free at once (COORD-05). */
    void coordinatorAccepts(CoordinatorCommand.Seat seat, SortedMap<Identity, Integer> bonds) {
        if (progress.state().stage() instanceof Stage.Running running
                && running.invitation().isPresent()
                && running.invitation().get().reference().equals(seat.reference())
                && running.invitation().get().awaits(seat.coordinator())) {
            progress.record(new ProjectEvent.CoordinatorAccepted(new Seat(seat.coordinator(), bonds)));
            committeeIfComplete();
        } else {
            progress.send(
                    context.sender(), new CoordinatorCommand.Unseat(seat.reference(), Service.UNUSED, Tables.empty()));
        }
    }

    /** When everyone who was asked has answered: creates the task, or gives the reward back. */
    void solversIfComplete() {
        if (!(progress.state().stage() instanceof Stage.Drawing drawing)
                || !drawing.invitation().complete()) {
            return;
        }
        Proposal proposal = drawing.proposal();
        DataPolicy data = RoundPolicies.data(progress.state().terms());
        List<Identity> solvers = data.orderSolvers(progress.state(), drawing.invitation());
        if (solvers.size() < data.leastSolvers()) {
            solvers.forEach(solver -> progress.send(
                    context.owned(Kind.SOLVER, solver.address()),
                    new SolverCommand.Release(proposal.reference(), Service.UNUSED)));
            finisher.endVoid(proposal, Optional.empty(), VoidReason.NO_SOLUTION, List.of(), List.of());
            progress.retry(solvers.isEmpty() ? "no solver had free capacity" : "too few solvers had free capacity");
            return;
        }
        ProcessId task = progress.nextChild(Kind.TASK);
        progress.send(
                task,
                new TaskCommand.Open(
                        data.taskTerms(context.self(), progress.state(), drawing, solvers, context.timestampMillis())));
        progress.record(new ProjectEvent.TaskCreated(task, solvers));
    }

    /** PROJ-08: a failed committee is dissolved before the next one is drawn. */
    void wantCommittee(Stage.Running running, List<Identity> excluded, List<Identity> silent) {
        running.seats()
                .ifPresent(seats -> seats.accepted()
                        .forEach(seat -> finisher.unseat(
                                seats.reference(),
                                seat.coordinator(),
                                silent.contains(seat.coordinator()) ? Service.SILENT : Service.UNUSED,
                                Tables.empty())));
        // QUORUM-06: a late seat may still be computing its vote, and could not announce its return before the draw.
        MemberKey.all(Role.COORDINATOR, silent).stream()
                .filter(seat -> progress.state().scalingOrInitial().late().contains(seat)
                        && !excluded.contains(seat.identity()))
                .forEach(seat -> progress.record(new ProjectEvent.Attending(seat, true)));
        Hash reference = Commitment.tagged("autonet/seat/1")
                .with(running.proposal().reference())
                .with(running.committees() + 1)
                .hash();
        progress.record(new ProjectEvent.CommitteeWanted(reference, excluded));
        progress.askBeacon(reference);
    }

    /** PROJ-08. Aggregators are drawn at once, too: from now on each can compute its place, and must not choose by it (AGG-05). */
    void drawCommittee(Stage.Running running, Stage.Vacancy vacancy, Hash beacon) {
        Law law = running.proposal().law();
        List<Identity> order = draw(
                Role.COORDINATOR,
                law,
                Seeds.committee(beacon, vacancy.reference()),
                vacancy.excluded(),
                MAX_CANDIDATES);
        List<Identity> aggregators = draw(
                Role.AGGREGATOR,
                law,
                Seeds.aggregators(beacon, running.proposal().reference()),
                List.of(),
                law.count(Parameter.AGGREGATORS));
        progress.record(new ProjectEvent.CommitteeDrawn(
                beacon, order, progress.state().terms().coordinators(), aggregators));
        ProjectTerms terms = progress.state().terms();
        if (RoundPolicies.drawsLineups(terms)
                && running.committees() == 0
                && !progress.state().isClosing()
                && progress.state().scheduledRound() < terms.rounds()) {
            drawLineup(law, beacon);
        }
        progress.bound();
        var next = (Stage.Running) progress.state().stage();
        var invitation = next.invitation().orElseThrow();
        for (Identity coordinator : invitation.candidates().subList(0, invitation.asked())) {
            askCoordinator(next, coordinator);
        }
        committeeIfComplete();
    }

    void askCoordinator(Stage.Running running, Identity coordinator) {
        progress.ask(
                context.owned(Kind.COORDINATOR, coordinator.address()),
                new CoordinatorCommand.Seat(
                        running.invitation().orElseThrow().reference(), coordinator, running.solvers()));
    }

    void committeeIfComplete() {
        if (progress.state().stage() instanceof Stage.Running running
                && running.invitation().isPresent()
                && running.invitation().get().complete()) {
            List<Seat> seats = running.invitation().get().accepted().stream()
                    .sorted((a, b) -> a.coordinator().compareTo(b.coordinator()))
                    .toList();
            progress.record(new ProjectEvent.CommitteeSeated());
            progress.send(
                    running.task(),
                    new TaskCommand.Committee(
                            seats,
                            progress.state()
                                    .pledges(
                                            Role.COORDINATOR,
                                            seats.stream()
                                                    .map(Seat::coordinator)
                                                    .toList()),
                            RoundPolicies.verification(progress.state().terms())
                                    .scope()
                                    .sampleBeacon(running.beacon())));
        }
    }

    /** AGG-07: who decides a dispute about the average, and with what weight: the seats, and all others that are there. */
    SortedMap<Identity, Amount> weights(Stage.Running running, List<Identity> seated) {
        Proposal proposal = running.proposal();
        ProjectState.Founded state = progress.state();
        var weights = new TreeMap<>(ProjectTransition.DRAW.poll(
                Seeds.reserves(running.beacon(), proposal.reference()),
                state.drawable(Role.COORDINATOR, proposal.law()),
                proposal.law().count(Parameter.RESERVES)));
        weights.keySet().removeIf(who -> !seated.contains(who) && !state.present(Role.COORDINATOR, who));
        seated.forEach(who -> weights.putIfAbsent(who, Amount.ZERO));
        return weights;
    }
}
