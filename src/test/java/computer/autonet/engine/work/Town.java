package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.StallReport;
import computer.autonet.testkit.VirtualNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** A project and its participants on a {@link VirtualNetwork}. They work only while the test waits in one of its methods. */
public final class Town implements AutoCloseable {
    public static final ModelSpec MODEL = new ModelSpec(ModelSpec.Architecture.MLP, 4, 4, 4);
    public static final Stake STAKE = Stake.fixed(Amount.ofTokens(2_000));

    private static final int PEOPLE = 24;

    /** Longer than any pause between a participant's retries. */
    private static final long IDLE_MILLIS = 11_000;

    public final Executor executor;
    public final SoftmaxTrainer trainer;
    public final ConcurrentLinkedQueue<String> events = new ConcurrentLinkedQueue<>();
    final AtomicBoolean fresh = new AtomicBoolean(true);
    final Genesis genesis;
    public final VirtualNetwork network;
    public final NetworkClient client;
    public ProcessId project;

    private final List<WorkEngine> engines = new ArrayList<>();

    private final long privateWeight;

    /** Of the projects that are founded from now on. */
    public PhaseTimes phases = PhaseTimes.each(60_000);

    public WorkListener listener = (who, role, event) -> {};

    public Town(int rounds, int solvers, int coordinators) {
        this(rounds, solvers, coordinators, false);
    }

    public Town(int rounds, int solvers, int coordinators, boolean privateData) {
        this(rounds, solvers, coordinators, privateData, 1, 0);
    }

    Town(int rounds, int solvers, int coordinators, boolean privateData, int truths) {
        this(rounds, solvers, coordinators, privateData, truths, 0);
    }

    /**
     * @param truths with one, anybody's serves
     * @param samples segments of six steps that committees repeat; 0: all
     */
    public Town(int rounds, int solvers, int coordinators, boolean privateData, int truths, int samples) {
        this(rounds, solvers, coordinators, privateData, truths, samples, ProjectTerms.USUAL_SHARE);
    }

    /** @param privateWeight counts where data is private */
    Town(int rounds, int solvers, int coordinators, boolean privateData, int truths, int samples, long privateWeight) {
        this("town", rounds, solvers, coordinators, privateData, truths, samples, privateWeight);
    }

    /** @param name of the network, from which all draws and salts follow */
    Town(
            String name,
            int rounds,
            int solvers,
            int coordinators,
            boolean privateData,
            int truths,
            int samples,
            long privateWeight) {
        this(name, KnownVersions.latest(), rounds, solvers, coordinators, privateData, truths, samples, privateWeight);
    }

    Town(Law law, int rounds, int solvers, int coordinators) {
        this("town", law, rounds, solvers, coordinators, false, 1, 0, ProjectTerms.USUAL_SHARE);
    }

    private Town(
            String name,
            Law law,
            int rounds,
            int solvers,
            int coordinators,
            boolean privateData,
            int truths,
            int samples,
            long privateWeight) {
        this.privateWeight = privateWeight;
        var allocations = new TreeMap<Identity, Amount>();
        for (int i = 0; i < PEOPLE; i++) {
            allocations.put(key(i).identity(), Amount.ofTokens(10_000));
        }
        genesis = new Genesis(
                name, law, 1_000_000, allocations, Tables.empty(), key(PEOPLE).identity(), List.of());
        network = new VirtualNetwork(genesis);
        executor = network.clock;
        trainer = new SoftmaxTrainer(executor);
        client = network.client();
        project = found(
                Parameters.of(trainer.initial(MODEL, 0)), rounds, solvers, coordinators, privateData, truths, samples);
    }

    public static SigningKey key(int person) {
        return Ed25519Key.ofSeed(Hash.digest("person " + person).toArray());
    }

    /** Blocks, and runs nothing on virtual time. For a stage that needs the executor or a timer, use {@link VirtualNetwork#result}. */
    public static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(30, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** @param model that round 1 starts from */
    public ProcessId found(
            Parameters model, int rounds, int solvers, int coordinators, boolean privateData, int truths, int samples) {
        // Enough data, steps and batch that no draw of batches leaves an honest solver without a score (τ = 0.01 nats).
        var plan = new TrainingPlan(MODEL, 7, 60, 64, 500_000, 6);
        return found(plan, model, rounds, solvers, coordinators, privateData, truths, samples);
    }

    public ProcessId found(
            TrainingPlan plan,
            Parameters model,
            int rounds,
            int solvers,
            int coordinators,
            boolean privateData,
            int truths,
            int samples) {
        SigningKey owner = key(0);
        BlobId initial = get(client.putBlob(owner, model.encode()));
        var recipe = Recipes.toProject(plan);
        var terms = new ProjectTerms(
                "stripes",
                recipe,
                initial,
                rounds,
                Amount.ofTokens(100),
                solvers,
                coordinators,
                truths,
                truths == 1
                        ? IntStream.rangeClosed(1, 10)
                                .mapToObj(person -> key(person).identity())
                                .toList()
                        : List.of(),
                5,
                phases,
                privateData,
                samples,
                privateData ? 0 : ProjectTerms.USUAL_SHARE,
                privateData ? privateWeight : 0,
                Optional.empty(),
                Optional.empty());
        ProcessId account = ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), owner.identity().address());
        var founding = new ProjectCommand.Found(owner.identity(), terms);
        var create = new AccountCommand.Create(founding, Amount.ofTokens(1_000), Asset.ATN);
        return ProcessId.created(
                Kind.PROJECT,
                account,
                get(client.submit(owner, account, create)).slot(),
                0);
    }

    /** Images with one bright row, which is the class, under noise. */
    public static GreyImages stripes(long seed, int count) {
        var random = new SplittableRandom(seed);
        byte[] labels = new byte[count];
        byte[] pixels = new byte[count * 16];
        for (int i = 0; i < count; i++) {
            labels[i] = (byte) random.nextInt(4);
            for (int p = 0; p < 16; p++) {
                pixels[i * 16 + p] = (byte) (random.nextInt(100) + (p / 4 == labels[i] ? 120 : 0));
            }
        }
        return GreyImages.of(4, 4, 4, 255, labels, pixels);
    }

    public static Examples truth(int round, int attempt, List<BlobId> revealed) {
        return stripes(1_000L * round + attempt, 64);
    }

    public WorkEngine engine() {
        return engine(new Folder());
    }

    public WorkEngine engine(WorkStore store) {
        return engine(store, trainer);
    }

    public WorkEngine engine(WorkStore store, SoftmaxTrainer machine) {
        return engine(client, store, machine);
    }

    /** One that reaches the network by a client of its own. */
    public WorkEngine engine(GatewayApi gateway) {
        return engine(new NetworkClient(gateway, Witness.NONE, network.clock), new Folder(), trainer);
    }

    WorkEngine engine(NetworkClient reached, WorkStore store, SoftmaxTrainer machine) {
        machine.runOn(executor);
        var engine = new WorkEngine(reached, machine, store, executor, fresh::get, (who, role, event) -> {
            events.add(role.label() + " " + who.brief() + " " + event);
            listener.on(who, role, event);
        });
        engines.add(engine);
        return engine;
    }

    /** Honest people in all roles: proposer 1, aggregator 2, solvers from 3 on, coordinators from 13 on. */
    public void staff(WorkEngine engine, int solvers, int coordinators) {
        proposer(engine, 1, Behaviour.HONEST);
        aggregator(engine, 2);
        for (int i = 0; i < solvers; i++) {
            solver(engine, 3 + i, Behaviour.HONEST);
        }
        for (int i = 0; i < coordinators; i++) {
            coordinator(engine, 13 + i, Behaviour.HONEST);
        }
    }

    public Participant proposer(WorkEngine engine, int person, Behaviour behaviour) {
        return engine.proposer(key(person), project, STAKE, Town::truth, behaviour);
    }

    public Participant aggregator(WorkEngine engine, int person) {
        return engine.aggregator(key(person), project, STAKE, Duties.OWED);
    }

    public Participant solver(WorkEngine engine, int person, Duties duties) {
        return engine.solver(key(person), project, STAKE, stripes(person, 400), duties);
    }

    public Participant coordinator(WorkEngine engine, int person, Behaviour behaviour) {
        return engine.coordinator(key(person), project, STAKE, behaviour);
    }

    public ProjectState.Founded state() {
        return (ProjectState.Founded) network.state(project);
    }

    public Member member(Role role, int person) {
        return Tables.at(state().roster(), new MemberKey(role, key(person).identity()));
    }

    ProcessId owned(Kind kind, int person) {
        return ProcessId.owned(kind, genesis.networkId(), key(person).identity().address());
    }

    /** Fails unless the role has members, and none of them was charged. */
    public void chargedNobody(Role role) {
        assertThat(state().roster().entrySet())
                .filteredOn(member -> member.getKey().role() == role)
                .isNotEmpty()
                .allSatisfy(member -> assertThat(member.getValue().charged()).isEqualTo(Amount.ZERO));
    }

    /** Runs the project, and fails unless it is complete then. */
    public void finishes() {
        run();
        assertThat(state().stage()).as(String.join("\n", events)).isInstanceOf(Stage.Complete.class);
    }

    /** Lets time pass, whenever all are idle, until the project is complete or has paused. */
    void run() {
        run(state -> state.stage() instanceof Stage.Complete || state.stage() instanceof Stage.Paused);
    }

    /** Lets time pass, whenever all are idle, until the project is like that. */
    public void run(Predicate<ProjectState.Founded> until) {
        await(network::run, until);
    }

    /** Runs the participants until the project is like that, and fails if a deadline would have to pass first. */
    public void await(Predicate<ProjectState.Founded> until) {
        await(network::await, until);
    }

    private void await(BiConsumer<String, BooleanSupplier> wait, Predicate<ProjectState.Founded> until) {
        try {
            wait.accept("the project to reach the state", () -> until.test(state()));
        } catch (AssertionError stalled) {
            throw StallReport.of(stalled, client, project, () -> String.join("\n", events));
        }
    }

    /** Gives pending retries time to finish, and fails if anything is logged or reported after that. */
    void awaitIdle() {
        network.elapse(IDLE_MILLIS);
        long entries = network.entries();
        List<String> reported = List.copyOf(events);
        network.elapse(IDLE_MILLIS);
        assertThat(events).containsExactlyElementsOf(reported);
        assertThat(network.entries()).isEqualTo(entries);
    }

    /** Awaits an event that contains this text. */
    public void awaitEvent(String part) {
        await(state -> event(part).isPresent());
    }

    public Optional<String> event(String... parts) {
        return events.stream()
                .filter(e -> java.util.Arrays.stream(parts).allMatch(e::contains))
                .findFirst();
    }

    @Override
    public void close() {
        engines.forEach(WorkEngine::close);
        network.clock.stop();
    }

    /** A work folder in memory. */
    public static final class Folder implements WorkStore {
        public final Map<String, byte[]> files = new ConcurrentHashMap<>();
        public volatile long freeBytes = Long.MAX_VALUE;

        @Override
        public Optional<byte[]> load(String key) {
            return Optional.ofNullable(files.get(key)).map(byte[]::clone);
        }

        @Override
        public void save(String key, byte[] content) {
            files.putIfAbsent(key, content.clone());
        }

        @Override
        public void remove(String key) {
            files.remove(key);
        }

        @Override
        public long freeBytes() {
            return freeBytes;
        }
    }
}
