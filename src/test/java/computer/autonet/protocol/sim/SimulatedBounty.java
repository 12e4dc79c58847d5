package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.coordinator.CoordinatorCommand;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.project.DeclaredModel;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.scoring.FittedWeights;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import computer.autonet.testkit.LedgerCapture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A bounty of 1,000 ATN under the real rules and lock times, with scripted members that fit real weights on a {@link BountyTable}. */
final class SimulatedBounty {
    static final Amount BOUNTY = Amount.ofTokens(1_000);
    static final BountyTerms OFFER = new BountyTerms(BOUNTY, 2, 5_000, "y", List.of("x"), Optional.empty());
    static final Law LAW = ScriptedProject.LAW.with(Parameter.RULES_VERSION, 5);

    private static final Amount FUNDS = Amount.ofTokens(10_000);
    private static final Hash SALT = Hash.digest("salt");
    private static final BlobId BLOB = new BlobId(SALT);

    final World world;
    final BountyTable table;
    final Party owner;
    final Party aggregator;
    final List<Party> holders;
    final List<Party> seats;

    /** Jurors, or further identities of the owner. */
    final List<Party> outsiders;

    /** From the base to a solver's step. */
    final Map<Party, UnaryOperator<double[]>> solvers = new LinkedHashMap<>();

    final Map<Party, UnaryOperator<Vote>> lies = new HashMap<>();
    final Set<Party> silent = new HashSet<>();
    final ProcessId id;
    boolean withholdsUselessUpdates = true;
    boolean revealsTestRows = true;
    boolean repeatsTestRows;
    boolean resumes;

    private final long seed;
    private final Party validator;
    private final Map<Integer, double[]> models = new HashMap<>(Map.of(0, new double[BountyTable.ROWS]));
    private final Map<Identity, double[]> steps = new HashMap<>();
    private final Map<ProcessId, Vote> votes = new HashMap<>();

    SimulatedBounty(long seed, int rounds) {
        this(seed, court -> terms(rounds, Optional.empty(), OFFER));
    }

    /** @param termsWithCourt is given the network's court */
    SimulatedBounty(long seed, Function<ProcessId, ProjectTerms> termsWithCourt) {
        this(seed, termsWithCourt, all -> World.withRealLockTimes(seed, all, FUNDS, LAW));
    }

    /** @param network is given the identities to fund */
    SimulatedBounty(
            long seed, Function<ProcessId, ProjectTerms> termsWithCourt, Function<List<Identity>, World> network) {
        this.seed = seed;
        table = new BountyTable(seed);
        List<Identity> all = IntStream.range(0, 13)
                .mapToObj(i -> LedgerCapture.identity(seed + " bounty " + i))
                .toList();
        world = network.apply(all);
        List<Party> parties =
                all.stream().map(who -> new Party(world, who, Party.Vices.NONE)).toList();
        owner = parties.get(0);
        validator = parties.get(1);
        aggregator = parties.get(2);
        holders = parties.subList(3, 7);
        seats = parties.subList(7, 10);
        outsiders = parties.subList(10, 13);
        IntStream.range(0, BountyTable.HOLDERS)
                .forEach(i -> solvers.put(holders.get(i), base -> table.train(base, i, i)));
        id = ((Outcome.Record) create(termsWithCourt.apply(court())))
                .draft()
                .created(world.account(owner.identity))
                .get(0);
        pass(1_000);
    }

    /** Under rules version 6, where a floor is this share of the loss. */
    static SimulatedBounty withFloor(long seed, int rounds, double floor) {
        BountyTerms offer = OFFER.withFloor(new BountyFloor(Math.round(floor * Law.WHOLE), BountyTable.ROWS));
        return new SimulatedBounty(
                seed,
                court -> terms(rounds, Optional.empty(), offer),
                all -> World.withRealLockTimes(seed, all, FUNDS, LAW.with(Parameter.RULES_VERSION, 6)));
    }

    static ProjectTerms terms(int rounds, Optional<ChallengeTerms> challenges, BountyTerms offer) {
        var model = new DeclaredModel(Bytes.of(new byte[1]), 1, 1, List.of());
        return ProjectTerms.withBounty(
                "bounty",
                new Recipe("trees", 0, 0, 0, 1, 1, 1, 1, 1, Optional.of(model)),
                BLOB,
                rounds,
                8,
                3,
                2,
                PhaseTimes.each(300_000),
                Aggregation.APPEND,
                challenges,
                offer);
    }

    /** A network in which an update is withheld, for the table of states. */
    static World played() {
        var bounty = new SimulatedBounty(1, 1);
        bounty.solvers.put(bounty.holders.get(0), base -> new double[base.length]);
        return bounty.start().finish().world;
    }

    Outcome create(ProjectTerms terms) {
        return owner.act(
                        world.account(owner.identity),
                        new AccountCommand.Create(
                                new ProjectCommand.Found(owner.identity, terms),
                                ProjectBudget.needed(terms, LAW),
                                Asset.ATN))
                .orElseThrow();
    }

    ProcessId court() {
        return NetworkCourt.id(world.genesis.networkId());
    }

    SimulatedBounty start() {
        join(owner, Role.PROPOSER);
        join(aggregator, Role.AGGREGATOR);
        for (Party seat : seats) {
            seat.act(
                    world.owned(Kind.COORDINATOR, seat.identity.address()), new CoordinatorCommand.Enlist(List.of(id)));
            join(seat, Role.COORDINATOR);
        }
        solvers.keySet().forEach(this::joinAsSolver);
        return this;
    }

    void joinAsSolver(Party solver) {
        solver.act(world.owned(Kind.SOLVER, solver.identity.address()), new SolverCommand.Declare(2, List.of(id)));
        join(solver, Role.SOLVER);
    }

    private void join(Party party, Role role) {
        party.act(
                world.account(party.identity),
                ProjectCommand.Join.stake(id, role, state().terms().minimumStake(role, LAW), world.nowMillis()));
        pass(200);
    }

    void pass(long millis) {
        long until = world.nowMillis() + millis;
        world.after(millis, () -> {});
        while (world.step(until)) {
            // Each step checks that the money adds up.
        }
    }

    void until(BooleanSupplier reached) {
        long limit = world.nowMillis() + 20_000_000;
        while (!reached.getAsBoolean()) {
            if (world.nowMillis() > limit) {
                throw new AssertionError("seed " + seed + " is stuck: " + state().stage());
            }
            if (world.read(world.committee(), CommitteeState.class).stream()
                    .allMatch(committee -> committee.members().isEmpty()
                            || !committee.waiting().isEmpty())) {
                validator.sit(true);
            }
            play();
            pass(2_000);
        }
    }

    private void play() {
        ProjectState.Founded state = state();
        if (state.stage() instanceof Stage.Proposing) {
            owner.act(
                    id,
                    new ProjectCommand.Propose(
                            state.round(),
                            Commitments.truth(id, state.round(), owner.identity, BLOB, testSet(), SALT),
                            BLOB,
                            state.terms().recipe()));
        } else if (state.stage() instanceof Stage.Running running) {
            if (revealsTestRows && task(TaskState.AwaitingTruth.class).isPresent()) {
                owner.act(running.task(), new TaskCommand.RevealTruth(testSet(), SALT));
            }
            solvers.keySet().stream()
                    .filter(party -> !silent.contains(party))
                    .forEach(party -> solve(party, running.task()));
            seats.stream().filter(party -> !silent.contains(party)).forEach(party -> vote(party, running.task()));
        } else if (state.stage() instanceof Stage.Paused && resumes) {
            owner.act(id, new ProjectCommand.Resume());
        } else if (state.stage() instanceof Stage.Averaging) {
            Stream.concat(seats.stream(), Stream.of(aggregator)).forEach(party -> party.play(Set.of(id)));
        }
    }

    private BlobId testSet() {
        return repeatsTestRows ? BLOB : new BlobId(Commitments.reference(id, state().round(), state().attempt()));
    }

    private double[] base() {
        return Tables.at(models, state().latestRound());
    }

    private void solve(Party party, ProcessId task) {
        Identity me = party.identity;
        if (task(TaskState.Committing.class)
                .filter(s ->
                        s.terms().solvers().contains(me) && !s.commitments().containsKey(me))
                .isPresent()) {
            steps.put(me, Tables.at(solvers, party).apply(base()));
            party.act(task, new TaskCommand.Commit(Commitments.update(task, me, BLOB, BLOB, SALT, SALT)));
        } else if (task(TaskState.AwaitingSolutions.class)
                .filter(s -> s.evidence().commitments().containsKey(me))
                .isPresent()) {
            boolean helps = table.fit(state().round(), base(), List.of(Tables.at(steps, me)))
                    .admitted()
                    .get(0);
            party.act(task, helps || !withholdsUselessUpdates ? reveal() : new TaskCommand.WithholdSolution());
        }
    }

    static TaskCommand reveal() {
        return new TaskCommand.RevealSolution(BLOB, BLOB, SALT, SALT);
    }

    private void vote(Party seat, ProcessId task) {
        UnaryOperator<Vote> lie = lies.getOrDefault(seat, vote -> vote);
        task(TaskState.Opening.class)
                .ifPresent(s -> seat.act(task, new TaskCommand.OpenVote(lie.apply(Tables.at(votes, task)), SALT)));
        task(TaskState.Sealing.class).ifPresent(s -> {
            Vote vote = votes.computeIfAbsent(
                    task,
                    first -> measure(
                            List.copyOf(s.seating().evidence().solutions().keySet())));
            seat.act(task, new TaskCommand.SealVote(Commitments.vote(task, seat.identity, lie.apply(vote), SALT)));
        });
    }

    private Vote measure(List<Identity> revealed) {
        int round = state().round();
        FittedWeights fitted = table.fit(
                round,
                base(),
                revealed.stream().map(who -> Tables.at(steps, who)).toList());
        long removed = fitted.removedMicros(table.meanLoss(round, base()), fitted.loss());
        var weights = new TreeMap<Identity, Long>();
        var shares = new TreeMap<Identity, Long>();
        List<Identity> redundant = new ArrayList<>();
        double[] next = base();
        for (int i = 0; i < revealed.size(); i++) {
            Identity solver = revealed.get(i);
            long weight = fitted.weights().get(i);
            if (removed > 0 && weight > 0) {
                weights.put(solver, weight);
                shares.put(solver, fitted.shares().get(i));
                next = BountyTable.add(next, (double) weight / Law.WHOLE, Tables.at(steps, solver));
            } else if (fitted.admitted().get(i)) {
                redundant.add(solver);
            }
        }
        models.put(round, next);
        double loss = table.meanLoss(round, next);
        return new Vote(
                        List.of(),
                        List.of(),
                        shares,
                        List.of(),
                        TaskState.missing(revealed, weights),
                        List.of(),
                        List.of(),
                        Tables.empty(),
                        SALT,
                        Optional.empty(),
                        Tables.empty())
                .with(RoundReport.of("mse", loss, loss, List.of())
                        .withBounty(new BountyFit(removed, weights, shares, redundant)));
    }

    /** Has the owner close the project as soon as the rules allow it. */
    SimulatedBounty close() {
        until(() -> {
            owner.act(id, new ProjectCommand.Close());
            return state().stage() instanceof Stage.Complete;
        });
        return this;
    }

    /** Runs to the end, lets everyone leave, and checks the logs, the ledger, every lock and the limit on fees. */
    SimulatedBounty finish() {
        until(() -> state().stage() instanceof Stage.Complete
                && state().nonFinal().pending().isEmpty());
        world.calm();
        var aftermath = new Aftermath(world);
        until(() -> {
            owner.act(id, new ProjectCommand.Leave(Role.PROPOSER));
            aggregator.act(id, new ProjectCommand.Leave(Role.AGGREGATOR));
            seats.forEach(seat -> seat.act(id, new ProjectCommand.Leave(Role.COORDINATOR)));
            solvers.keySet().forEach(solver -> solver.act(id, new ProjectCommand.Leave(Role.SOLVER)));
            return state().roster().isEmpty() && aftermath.isOver(List.of(id));
        });
        aftermath.check(Set.of());
        var money = new MoneyInvariants(world);
        money.assertReleasedBy(id);
        money.assertPaymentsCovered(id);
        money.assertNotSlashed(
                holders.stream()
                        .filter(holder -> !silent.contains(holder))
                        .map(holder -> holder.identity)
                        .toList(),
                "solver");
        Amount spent = events(world.account(new Identity(id.hash())), AccountEvent.Paid.class)
                .map(AccountEvent.Paid::amount)
                .reduce(Amount.ZERO, Amount::plus);
        assertThat(BOUNTY.share(1, 10).covers(spent.minus(status().awarded())))
                .as("the fees of seed %d are at most a tenth", seed)
                .isTrue();
        return this;
    }

    ProjectState.Founded state() {
        return world.read(id, ProjectState.Founded.class).orElseThrow();
    }

    BountyStatus status() {
        return BountyStatus.of(state()).orElseThrow();
    }

    /** The running task, if it is in this phase. */
    <T> Optional<T> task(Class<T> phase) {
        return state().stage() instanceof Stage.Running running ? world.read(running.task(), phase) : Optional.empty();
    }

    private <E> Stream<E> events(ProcessId process, Class<E> type) {
        return world.host(process).journal.stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** The number of the four holders' updates that became public. */
    long disclosed() {
        return events(id, ProjectEvent.TaskCreated.class)
                .flatMap(created -> events(created.task(), TaskEvent.SolutionRevealed.class))
                .filter(revealed -> holders.stream()
                        .anyMatch(holder ->
                                holder.identity.equals(revealed.update().solver())))
                .count();
    }

    /** In ATN, including locked money. */
    double gain(Party party) {
        return ScriptedProject.tokens(world.read(world.account(party.identity), AccountState.class)
                        .orElseThrow()
                        .total())
                - ScriptedProject.tokens(FUNDS);
    }

    double gain(List<Party> parties) {
        return parties.stream().mapToDouble(this::gain).sum();
    }
}
