package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One seed of a project whose participants are the real engines, on machines that crash, with clocks that differ and a network that loses
 * and repeats. Some of them may cheat.
 */
final class Workshop {
    static {
        // Verifies signatures with the native library, as a node does.
        SignatureScheme.hasten();
    }

    /** The owner of the project first. */
    static final int PEOPLE = 18;

    private static final int MACHINES = 4;
    private static final int ROUNDS = 2;
    private static final long TRAINING_MILLIS = 300;

    /** What everybody has before it joins. */
    static final Amount BEGINNING = Amount.ofTokens(10_000);

    private static final Amount BUDGET = Amount.ofTokens(1_000);
    private static final long FAULTS_MILLIS = 240_000;
    /** Less than the life of a message, so that its account still takes what it signs. */
    private static final long AHEAD_MILLIS = 240_000;

    private static final long END_MILLIS = 3_600_000;

    /** A client waits for a lost answer for up to 25 s: whoever loses two or three in a row is not silent yet. */
    private static final PhaseTimes PHASES = PhaseTimes.each(120_000);

    /** Nor is a member of the committee: with the usual 20 s, two lost answers in a row cost it the charge for silence. */
    private static final Law LAW = KnownVersions.latest().with(Parameter.BEACON_TIME, 120_000);

    private final long seed;
    private final boolean peaceful;
    private final World world;
    private final Map<Hash, byte[]> blobs = new HashMap<>();
    private final List<Machine> machines = new ArrayList<>();
    private final List<String> told = new ArrayList<>();

    /** Who cheats, and how. */
    private final SortedMap<Integer, Behaviour> cheats;

    private final int rounds;

    /** Whether all solvers and coordinators have a seat in each round, so that chance pays nobody. */
    private final boolean seatsAll;

    private boolean halted;
    private @Nullable ProcessId project;

    Workshop(long seed) {
        this(seed, 0, Behaviour.HONEST, ROUNDS, TRAINING_MILLIS, LAW);
        // What this finds is rare, and it costs as much as all else.
        machines.forEach(machine -> machine.certifies = seed % 5 == 0);
    }

    Workshop(long seed, int person, Behaviour behaviour, int rounds) {
        this(seed, person, behaviour, rounds, TRAINING_MILLIS, LAW);
    }

    /**
     * @param person who cheats, and how; 0: whoever and however
     * @param trainingMillis how long training, or measuring a model, takes
     */
    Workshop(long seed, int person, Behaviour behaviour, int rounds, long trainingMillis, Law law) {
        this(
                seed,
                person == 0 ? anybody(seed) : new TreeMap<>(Map.of(person, behaviour)),
                rounds,
                false,
                trainingMillis,
                law);
    }

    /** A project in which these cheat, and everybody has a seat. */
    Workshop(long seed, SortedMap<Integer, Behaviour> cheats, int rounds) {
        this(seed, cheats, rounds, true, TRAINING_MILLIS, LAW);
    }

    private Workshop(
            long seed,
            SortedMap<Integer, Behaviour> cheats,
            int rounds,
            boolean seatsAll,
            long trainingMillis,
            Law law) {
        this.seed = seed;
        this.cheats = cheats;
        this.rounds = rounds;
        this.seatsAll = seatsAll;
        this.peaceful = seed % 3 == 0;
        this.world = new World(
                seed,
                IntStream.range(0, PEOPLE)
                        .mapToObj(place -> key(place).identity())
                        .toList(),
                BEGINNING,
                List.of(key(0).identity()),
                peaceful ? World.Faults.NONE : World.Faults.MANY,
                law,
                true);
        for (int i = 0; i < MACHINES; i++) {
            machines.add(new Machine(world, blobs, trainingMillis, (who, role, event) -> {
                told.add(world.nowMillis() + " " + role + " " + who.brief() + " " + event);
                halted |= event instanceof WorkEvent.Halted;
            }));
        }
        cheats.forEach((person, behaviour) -> {
            if (behaviour == Behaviour.CLOCK) {
                world.host(world.account(key(person).identity())).skewMillis = AHEAD_MILLIS;
            }
        });
    }

    private static SortedMap<Integer, Behaviour> anybody(long seed) {
        var random = new SplittableRandom(seed);
        int person = 1 + random.nextInt(PEOPLE - 1);
        return new TreeMap<>(Map.of(person, vice(person, random)));
    }

    /** One of the ways in which this participant can cheat alone. */
    static Behaviour vice(int person, SplittableRandom random) {
        List<Behaviour> vices = Arrays.stream(Behaviour.values())
                .filter(any -> any.partners() == 1 && any.fits(role(person)))
                .toList();
        return vices.get(random.nextInt(vices.size()));
    }

    /** As many as do this together, from the first who have its role. */
    static SortedMap<Integer, Behaviour> partners(Behaviour behaviour) {
        var partners = new TreeMap<Integer, Behaviour>();
        IntStream.range(1, PEOPLE)
                .filter(person -> behaviour.fits(role(person)))
                .limit(behaviour.partners())
                .forEach(person -> partners.put(person, behaviour));
        return partners;
    }

    static SigningKey key(int person) {
        return Ed25519Key.ofSeed(Hash.digest("worker " + person).toArray());
    }

    static Role role(int person) {
        return person <= 4
                ? Role.PROPOSER
                : person <= 9 ? Role.SOLVER : person <= 15 ? Role.COORDINATOR : Role.AGGREGATOR;
    }

    private static long all(Role role) {
        return IntStream.range(1, PEOPLE).filter(person -> role(person) == role).count();
    }

    /** What somebody has in the end, stakes included. */
    Amount worth(int person) {
        return world.read(world.account(key(person).identity()), AccountState.class)
                .orElseThrow()
                .total();
    }

    /** Which of the machines certify what happens. */
    void certify(Integer... which) {
        for (int i = 0; i < MACHINES; i++) {
            machines.get(i).certifies = List.of(which).contains(i);
        }
    }

    Machine machine(int person) {
        return machines.get(person % MACHINES);
    }

    World world() {
        return world;
    }

    /** @return what happened */
    String run() {
        found();
        long start = world.nowMillis();
        if (!peaceful) {
            crashSometimes(start + FAULTS_MILLIS);
        }
        while (world.step(start + FAULTS_MILLIS)) {
            // every step checks its invariants
        }
        world.calm();
        var aftermath = new Aftermath(world);
        long next = world.nowMillis();
        while (project == null || !aftermath.isOver(Set.of(project))) {
            if (next > start + END_MILLIS) {
                throw new AssertionError("it does not end: " + state().stage() + "\n" + said());
            }
            // Time goes on also while nothing happens.
            next += 1_000;
            while (world.step(next)) {
                // every step checks its invariants
            }
        }
        aftermath.check(Set.of());
        new MoneyInvariants(world).assertPaymentsCovered(project);
        int charged = honestPayOnlyForTheirOwnSilence();
        return cheats.entrySet().stream()
                        .map(cheat -> cheat.getValue().label(role(cheat.getKey())))
                        .collect(Collectors.joining(" and "))
                + ", " + published() + " of " + rounds + " rounds, "
                + state().summaries().size() + " attempts, "
                + machines.stream().mapToInt(machine -> machine.crashes).sum() + " crashes, " + charged
                + " charged for their silence";
    }

    /** Lets time pass until this holds. */
    void until(long mostMillis, BooleanSupplier holds) {
        long end = world.nowMillis() + mostMillis;
        while (!holds.getAsBoolean()) {
            assertThat(world.step(end))
                    .as(() -> "seed %s stands at %s\n%s"
                            .formatted(seed, project == null ? "nothing" : state().stage(), said()))
                    .isTrue();
        }
    }

    /** What participants told last. */
    String said() {
        return String.join("\n", told.subList(Math.max(0, told.size() - 40), told.size()));
    }

    boolean isFounded() {
        return project != null
                && world.read(project, ProjectState.Founded.class).isPresent();
    }

    /** Whether participants said that nothing is certified. */
    boolean hasHalted() {
        return halted;
    }

    CommitteeState committee() {
        return (CommitteeState) world.host(world.committee()).domain();
    }

    /** What somebody was paid by the project. */
    Amount earned(int person) {
        return world.host(Objects.requireNonNull(project)).journal.stream()
                .flatMap(stored -> stored.draft().events().stream())
                .filter(ProjectEvent.AttemptEnded.class::isInstance)
                .flatMap(ended -> ((ProjectEvent.AttemptEnded) ended).earnings().stream())
                .filter(earning ->
                        earning.member().identity().equals(key(person).identity()))
                .map(Earning::amount)
                .reduce(Amount.ZERO, Amount::plus);
    }

    int published() {
        return state().models().size();
    }

    ProjectState.Founded state() {
        return world.read(Objects.requireNonNull(project), ProjectState.Founded.class)
                .orElseThrow();
    }

    private void crashSometimes(long untilMillis) {
        world.after(10_000 + world.random.nextLong(20_000), () -> {
            if (world.nowMillis() < untilMillis) {
                // Who founds it does so once.
                if (isFounded() && world.chance(30)) {
                    machines.get(world.random.nextInt(MACHINES)).crash(world.random.nextLong(90_000));
                }
                crashSometimes(untilMillis);
            }
        });
    }

    void found() {
        byte[] initial = Parameters.of(new SoftmaxTrainer(Runnable::run).initial(Town.MODEL, 0))
                .encode();
        blobs.put(BlobId.of(initial).hash(), initial);
        var terms = new ProjectTerms(
                "stripes",
                Recipes.toProject(new TrainingPlan(Town.MODEL, 7, 60, 64, 500_000, 6)),
                BlobId.of(initial),
                rounds,
                BUDGET.share(1, Math.max(10, rounds)),
                seatsAll ? (int) all(Role.SOLVER) : 3,
                seatsAll ? (int) all(Role.COORDINATOR) : 3,
                3,
                List.of(),
                10,
                PHASES,
                false,
                world.chance(30) ? 2 : 0,
                ProjectTerms.USUAL_SHARE,
                0,
                Optional.empty(),
                Optional.empty());
        SigningKey owner = key(0);
        ProcessId account = world.account(owner.identity());
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(owner.identity(), terms),
                ProjectBudget.needed(terms, world.genesis.law()),
                Asset.ATN);
        var unused = machines.get(0).client().submit(owner, account, create).thenAccept(receipt -> {
            ProcessId founded = ProcessId.created(Kind.PROJECT, account, receipt.slot(), 0);
            project = founded;
            for (int person = 1; person < PEOPLE; person++) {
                employ(founded, person, cheats.getOrDefault(person, Behaviour.HONEST));
            }
        });
    }

    private void employ(ProcessId founded, int person, Behaviour behaviour) {
        int before = Collections.frequency(cheats.headMap(person).values(), behaviour);
        Duties duties = behaviour.partner(before % behaviour.partners());
        machine(person).employ(engine -> start(engine, founded, person, behaviour, duties));
    }

    private static void start(WorkEngine engine, ProcessId project, int person, Behaviour behaviour, Duties duties) {
        SigningKey key = key(person);
        switch (role(person)) {
            case PROPOSER ->
                engine.proposer(
                        key,
                        project,
                        Stake.USUAL,
                        (round, attempt, revealed) -> Town.stripes(100_000L * person + 1_000L * round + attempt, 64),
                        duties);
            case SOLVER ->
                engine.solver(key, project, Stake.USUAL, behaviour.taught(Town.stripes(person, 400)), duties);
            case COORDINATOR -> engine.coordinator(key, project, Stake.USUAL, duties);
            case AGGREGATOR -> engine.aggregator(key, project, Stake.USUAL, duties);
        }
    }

    /** @return how often the project and the network's committee charged honest ones, all because their machine was away */
    int honestPayOnlyForTheirOwnSilence() {
        var people = new TreeMap<Identity, Integer>();
        IntStream.range(0, PEOPLE).forEach(person -> people.put(key(person).identity(), person));
        List<Identity> cheaters =
                cheats.keySet().stream().map(person -> key(person).identity()).toList();
        List<Identity> charged = new ArrayList<>(chargedByTheProject(cheaters));
        charged.addAll(chargedByTheCommittee(cheaters));
        charged.removeAll(cheaters);
        for (Identity honest : charged) {
            assertThat(machine(people.get(honest)).crashes)
                    .as("seed %s: the machine of %s, which was charged, was away", seed, honest)
                    .isPositive();
        }
        return charged.size();
    }

    private List<Identity> chargedByTheProject(List<Identity> cheaters) {
        List<Identity> charged = new ArrayList<>();
        for (Stored stored : world.host(Objects.requireNonNull(project)).journal) {
            for (Event event : stored.draft().events()) {
                if (event instanceof ProjectEvent.AttemptEnded ended) {
                    RoundSummary summary = ended.summary();
                    assertThat(summary.wrong())
                            .as("seed %s: who signed something false", seed)
                            .extracting(MemberKey::identity)
                            .isSubsetOf(cheaters);
                } else if (event instanceof ProjectEvent.Charged charge) {
                    charged.add(charge.member().identity());
                }
            }
        }
        return charged;
    }

    /** A charge that follows an agreement in its entry is for a false objection (CERT-07), any other for silence (COMM-08). */
    private List<Identity> chargedByTheCommittee(List<Identity> cheaters) {
        List<Identity> charged = new ArrayList<>();
        for (Stored stored : world.host(world.committee()).journal) {
            boolean agreed = false;
            for (Event event : stored.draft().events()) {
                agreed |= event instanceof CommitteeEvent.Agreed;
                if (event instanceof CommitteeEvent.Charged charge) {
                    if (agreed) {
                        assertThat(charge.member())
                                .as("seed %s: who objected to a certificate that holds", seed)
                                .isIn(cheaters);
                    }
                    charged.add(charge.member());
                }
            }
        }
        return charged;
    }
}
