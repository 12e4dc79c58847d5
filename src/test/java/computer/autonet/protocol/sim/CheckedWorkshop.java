package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A project with eight slots, outer momentum, eight-bit updates, checkers and quorums. Every worker has its own machine. */
final class CheckedWorkshop extends OwnerDataWorkshop {
    static final int SLOTS = 8;
    static final int STEPS = 2 * SEGMENTS;
    static final long SEGMENT_MILLIS = 1_000;
    static final Optimization OPTIMIZATION = new Optimization(600_000, 0, true);
    static final int NEWCOMER = 23;

    /** Exceptions to {@link #SEGMENT_MILLIS}, by person. */
    final Map<Integer, Long> segmentMillis = new HashMap<>();

    long validationMillis;

    private boolean local;

    private final Map<Integer, Machine> own = new HashMap<>();
    private final Map<Identity, List<WorkEvent>> told = new HashMap<>();

    CheckedWorkshop(long seed, int solverCount) {
        this(seed, solverCount, World.Faults.NONE);
    }

    CheckedWorkshop(long seed, int solverCount, World.Faults faults) {
        super(seed, faults, 0, NEWCOMER);
        System.out.println("seed " + seed);
        slots = SLOTS;
        rounds = 4;
        solvers = IntStream.rangeClosed(1, NEWCOMER)
                .filter(person -> !COORDINATORS.contains(person) && person != AGGREGATOR)
                .boxed()
                .toList();
        workers = Stream.of(solvers.subList(0, solverCount), COORDINATORS, List.of(AGGREGATOR))
                .flatMap(List::stream)
                .toList();
        scaling = Optional.of(
                new ScalingTerms(OPTIMIZATION, true, Optional.of(new Quorum(2_000, SEGMENTS * SEGMENT_MILLIS, 0))));
    }

    /** Puts all workers on one fast machine and drops the quorum, as a local run does. */
    void runLocally(boolean checkers) {
        local = true;
        segmentMillis.put(1, 5L);
        scaling = Optional.of(new ScalingTerms(OPTIMIZATION, checkers, Optional.empty()));
    }

    @Override
    Machine machine(int person) {
        return own.computeIfAbsent(
                local ? 1 : person,
                host -> new Machine(
                        world,
                        blobs,
                        timer -> new PacedTrainer(
                                timer, () -> segmentMillis.getOrDefault(host, SEGMENT_MILLIS), validationMillis),
                        (who, role, event) -> {
                            events.add(event);
                            told.computeIfAbsent(who, any -> new ArrayList<>()).add(event);
                        }));
    }

    /** Runs to the end, where every round must be settled and the ledger must sum. */
    CheckedWorkshop complete() {
        finish();
        assertThat(state().stage()).isInstanceOf(Stage.Complete.class);
        assertThat(state().countedRounds()).isEqualTo(rounds);
        assertThat(state().nonFinal().pending()).isEmpty();
        return this;
    }

    void assertLeavingReleasesEveryLock() {
        assertThat(heldLocks()).isNotEmpty();
        for (int person : workers) {
            state().roster().keySet().stream()
                    .filter(member -> member.identity().equals(identity(person)))
                    .forEach(member -> await(
                            client().submit(Workshop.key(person), project(), new ProjectCommand.Leave(member.role()))));
        }
        until(world::isQuiet);
        assertThat(heldLocks()).isEmpty();
    }

    private Stream<Lock> heldLocks() {
        return world.all().stream()
                .flatMap(host -> world.read(host.id, AccountState.class).stream())
                .flatMap(account -> account.locks().values().stream())
                .filter(lock -> lock.holder().equals(project()) && !lock.released());
    }

    <E extends WorkEvent> List<E> told(int person, Class<E> type) {
        return told.getOrDefault(identity(person), List.of()).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    void untilRound(int round) {
        until(() -> state().round() >= round);
        untilTaskIs(TaskState.Committing.class);
    }

    TaskState.Decided task(RoundSummary round) {
        return world.read(round.task().orElseThrow(), TaskState.Decided.class).orElseThrow();
    }

    List<ProjectEvent.CheckRuled> rulings() {
        return logged(project(), ProjectEvent.CheckRuled.class);
    }

    int steps(int person) {
        return machine(person).trainer().steps.get();
    }
}
