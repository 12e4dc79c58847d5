package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link Workshop} for owner-supplied data: the real engines on virtual time. Tests set the fields, then call {@link #start}. */
class OwnerDataWorkshop {
    static final int OWNER = 0;
    static final List<Integer> SOLVERS = List.of(1, 2, 3);
    static final List<Integer> COORDINATORS = List.of(4, 5, 6);
    static final int AGGREGATOR = 7;
    static final List<Integer> WORKERS = List.of(1, 2, 3, 4, 5, 6, 7);

    /** They have money, and work only if a test employs them. */
    static final List<Integer> OUTSIDERS = List.of(8, 9, 10);

    static final int SEGMENTS = 12;
    static final int ATTEMPTS = 2;

    /** An update earns a third of 70% of it: 7 ATN. */
    static final Amount REWARD = Amount.ofTokens(30);

    static final Examples VALIDATION = Town.stripes(99, 64);
    static final long PHASE_MILLIS = 300_000;

    static final Law LAW =
            KnownVersions.latest().with(Parameter.BEACON_TIME, PHASE_MILLIS).with(Parameter.HEARTBEAT, 60_000);
    private static final long PATIENCE_MILLIS = 3_600_000;

    final World world;

    /** The gateway looks a small blob up twice per download: for its only chunk, and for the end. */
    final Map<Hash, Integer> lookups = new HashMap<>();

    final Map<Hash, byte[]> blobs = new HashMap<>() {
        @Override
        public byte @Nullable [] get(Object id) {
            lookups.merge((Hash) id, 1, Integer::sum);
            return super.get(id);
        }
    };
    final List<Machine> machines = new ArrayList<>();
    final List<WorkEvent> events = new ArrayList<>();
    final Map<Integer, Duties> duties = new HashMap<>();
    final List<Examples> shards =
            new ArrayList<>(List.of(Town.stripes(1, 60), Town.stripes(2, 60), Town.stripes(3, 60)));
    PhaseTimes phases = PhaseTimes.each(PHASE_MILLIS);
    Examples validation = VALIDATION;
    ModelDefinition model = Town.MODEL;
    Optional<Parameters> initialModel = Optional.empty();
    Stake solverStake = Stake.USUAL;
    Amount reward = REWARD;
    int rounds = 1;

    /** The project gets exactly what its terms need, and its reserve this many times. */
    int reserves = 1;

    /** If set, the project gets this instead. */
    Optional<Amount> funded = Optional.empty();

    int samples;
    boolean reproducible;
    int slots = SOLVERS.size();
    List<Integer> solvers = SOLVERS;
    List<Integer> workers = WORKERS;
    Optional<ScalingTerms> scaling = Optional.empty();
    List<Integer> members = List.of();
    boolean confidential;
    Optional<TaskProposers> taskProposers = Optional.empty();
    List<Integer> proposers = List.of();
    Function<ModelDefinition, TrainingPlan> plan = chosen -> new TrainingPlan(chosen, 7, 2 * SEGMENTS, 16, 500_000, 2);
    Safeguards safeguards = Safeguards.NONE;
    final List<ProcessId> acceptedCourts = new ArrayList<>();
    Stake seatStake = Stake.USUAL;

    /** If set, each solver brings its own data instead, and the owner proposes. */
    boolean solverData;

    boolean privateData;

    private final long seed;
    private final Machine ownersMachine;
    private @Nullable ProcessId project;

    OwnerDataWorkshop(long seed) {
        this(seed, World.Faults.NONE, 300);
    }

    OwnerDataWorkshop(long seed, World.Faults faults, long trainingMillis) {
        this(seed, faults, trainingMillis, 10);
    }

    OwnerDataWorkshop(long seed, World.Faults faults, long trainingMillis, int lastPerson) {
        this(seed, faults, trainingMillis, lastPerson, LAW.rulesVersion());
    }

    OwnerDataWorkshop(long seed, World.Faults faults, long trainingMillis, int lastPerson, int rulesVersion) {
        // The seed changes the genesis, and with it every id, beacon and draw.
        this(
                seed,
                faults,
                trainingMillis,
                lastPerson,
                LAW.with(Parameter.RULES_VERSION, rulesVersion),
                new Identity(Hash.digest("guardian " + seed)));
    }

    OwnerDataWorkshop(long seed, World.Faults faults, long trainingMillis, int lastPerson, Law law, Identity guardian) {
        this.seed = seed;
        world = new World(
                seed,
                identities(IntStream.rangeClosed(0, lastPerson).boxed().toList()),
                Workshop.BEGINNING,
                List.of(guardian),
                faults,
                law,
                true);
        for (int i = 0; i < 3; i++) {
            machines.add(new Machine(world, blobs, trainingMillis, (who, role, event) -> events.add(event)));
        }
        ownersMachine = new Machine(world, blobs, 0, WorkListener.NONE);
    }

    static Identity identity(int person) {
        return key(person).identity();
    }

    static List<Identity> identities(List<Integer> people) {
        return people.stream().map(OwnerDataWorkshop::identity).toList();
    }

    NetworkClient client() {
        return ownersMachine.client();
    }

    Machine machine(int person) {
        return machines.get(person % machines.size());
    }

    void registerEncryptionKey(int person) {
        await(client().submit(
                        key(person),
                        world.account(identity(person)),
                        AccountCommand.RegisterKey.derived(
                                KeyUse.ENCRYPTION, key(person), world.genesis.networkId(), 0)));
    }

    /** Uploads the data, creates the project and starts the workers. The owner does nothing afterwards. */
    OwnerDataWorkshop start() {
        OwnerData data = await(new DatasetUpload(client(), key(OWNER), Runnable::run)
                .upload(shards.size(), shards::get, validation, identities(members), confidential));
        BlobCipher cipher = ciphers(data, OWNER).models();
        BlobId initial = await(client().putBlob(
                        key(OWNER),
                        cipher.encrypt(initialModel
                                .orElseGet(() -> Parameters.of(
                                        model instanceof ModelManifest manifest
                                                ? new float[manifest.parameterCount()]
                                                : ownersMachine.trainer().initial(model, 0)))
                                .encode())));
        ProjectTerms terms = ProjectTerms.withOwnerData(
                "stripes",
                plan.apply(model).toRecipe(),
                initial,
                rounds,
                reward,
                slots,
                COORDINATORS.size(),
                ATTEMPTS,
                phases,
                samples,
                scaling.map(data::with)
                        .orElse(data)
                        .withSchedule(reproducible, false)
                        .withProposers(taskProposers));
        ProjectTerms offered = (solverData ? onSolverData(terms) : terms).with(safeguards);
        Amount funds = ProjectBudget.needed(offered, world.genesis.law())
                .plus(ProjectBudget.reserve(offered).share(reserves, 1));
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(identity(OWNER), offered), funded.orElse(funds), Asset.ATN);
        project = await(client().submit(key(OWNER), world.account(identity(OWNER)), create))
                .created()
                .get(0);
        until(() -> world.read(project(), ProjectState.Founded.class).isPresent());
        if (solverData) {
            employ(OWNER);
        }
        workers.forEach(this::employ);
        return this;
    }

    /** The ciphers with which a person reads the models. */
    ProjectCiphers ciphers(OwnerData data, int person) {
        return await(ProjectCiphers.unlock(
                client(), data.access(identity(OWNER)).forModels(), () -> Optional.of(key(person)), Runnable::run));
    }

    private ProjectTerms onSolverData(ProjectTerms terms) {
        return new ProjectTerms(
                terms.name(),
                terms.recipe(),
                terms.initialModel(),
                rounds,
                reward,
                terms.solvers(),
                terms.coordinators(),
                1,
                List.of(),
                ATTEMPTS,
                phases,
                privateData,
                samples,
                privateData ? 0 : ProjectTerms.USUAL_SHARE,
                privateData ? ProjectTerms.USUAL_SHARE : 0,
                Optional.empty(),
                Optional.empty());
    }

    /** The events of this type in a process's log. */
    <E> List<E> logged(ProcessId process, Class<E> type) {
        return world.host(process).journal.stream()
                .flatMap(stored -> stored.draft().events().stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    void employ(int person) {
        Duties own = duties.getOrDefault(person, Duties.OWED);
        machine(person).employ(engine -> {
            engine.acceptCourts(acceptedCourts);
            if (person == OWNER) {
                engine.proposer(key(person), project(), Stake.USUAL, Town::truth, own);
            } else if (proposers.contains(person)) {
                engine.proposer(key(person), project(), Stake.USUAL, own);
            } else if (solverData && SOLVERS.contains(person)) {
                engine.solver(key(person), project(), solverStake, shards.get(person - 1), own);
            } else if (solvers.contains(person)) {
                engine.solver(key(person), project(), solverStake, own);
            } else if (person == AGGREGATOR) {
                engine.aggregator(key(person), project(), Stake.USUAL, own);
            } else {
                engine.coordinator(key(person), project(), seatStake, own);
            }
        });
    }

    /** Runs until the project is complete or paused, then verifies every log and the ledger. */
    OwnerDataWorkshop finish() {
        until(() -> state().stage() instanceof Stage.Complete || state().stage() instanceof Stage.Paused);
        world.calm();
        var aftermath = new Aftermath(world);
        until(() -> aftermath.isOver(Set.of(project())));
        aftermath.check(Set.of());
        new MoneyInvariants(world).assertPaymentsCovered(project());
        return this;
    }

    void until(BooleanSupplier condition) {
        long end = world.nowMillis() + PATIENCE_MILLIS;
        while (!condition.getAsBoolean()) {
            if (!world.step(end)) {
                throw new AssertionError("seed " + seed + " is stuck after "
                        + events.subList(Math.max(0, events.size() - 10), events.size()));
            }
        }
    }

    void untilTaskIs(Class<? extends TaskState> phase) {
        until(() -> state().stage() instanceof Stage.Running running
                && world.read(running.task(), phase).isPresent());
    }

    void pass(long millis) {
        long end = world.nowMillis() + millis;
        until(() -> world.nowMillis() >= end);
    }

    <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> result = stage.toCompletableFuture();
        until(result::isDone);
        return result.join();
    }

    ProcessId project() {
        return Objects.requireNonNull(project);
    }

    ProjectState.Founded state() {
        return world.read(project(), ProjectState.Founded.class).orElseThrow();
    }

    OwnerData data() {
        return state().terms().ownerData().orElseThrow();
    }

    RoundSummary attempt(int index) {
        return state().summaries().get(index);
    }

    Member member(int person) {
        return state().roster().entrySet().stream()
                .filter(entry -> entry.getKey().identity().equals(identity(person)))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Earnings less charges in ATN, from the ledger. The project's network fee is added back, and pay as a validator is left out. */
    double profit(int person) {
        Amount total = world.read(world.account(identity(person)), AccountState.class)
                .orElseThrow()
                .total();
        Amount others = Workshop.BEGINNING.plus(validatorPay(person));
        return total.plus(fees(person)).units().subtract(others.units()).doubleValue() / 1e18;
    }

    private Amount fees(int person) {
        return Stream.concat(
                        logged(project(), ProjectEvent.AttemptEnded.class).stream()
                                .map(ProjectEvent.AttemptEnded::earnings),
                        logged(project(), ProjectEvent.RoundSettled.class).stream()
                                .map(ProjectEvent.RoundSettled::earnings))
                .flatMap(List::stream)
                .filter(earning -> earning.member().identity().equals(identity(person)))
                .map(earning -> state().escrow().fee().on(earning.amount()))
                .reduce(Amount.ZERO, Amount::plus);
    }

    private Amount validatorPay(int person) {
        return logged(world.account(new Identity(NetworkFee.collector(world.genesis))), AccountEvent.Sent.class)
                .stream()
                .filter(sent -> sent.to().equals(identity(person).address()))
                .map(AccountEvent.Sent::amount)
                .reduce(Amount.ZERO, Amount::plus);
    }

    List<String> troubles() {
        return events.stream()
                .filter(WorkEvent.Troubled.class::isInstance)
                .map(event -> ((WorkEvent.Troubled) event).what())
                .toList();
    }

    /** Removes everything that the owner uploaded from the network. */
    void withhold() {
        data().blobs().forEach(id -> blobs.remove(id.hash()));
        blobs.remove(state().terms().initialModel().hash());
        state().terms()
                .recipe()
                .manifest()
                .ifPresent(manifest -> manifest.blobs().forEach(id -> blobs.remove(id.hash())));
    }

    /** Restarts every machine without its copies of the owner's blobs. */
    void loseCopies() {
        for (Machine machine : machines) {
            machine.folder.files.keySet().removeIf(key -> key.startsWith("blob-"));
            machine.crash(1_000);
        }
    }

    void assertChargedOnly(Integer... people) {
        assertThat(workers)
                .as("seed %s: who was charged", seed)
                .filteredOn(person -> !member(person).charged().isZero())
                .containsExactly(people);
    }
}
