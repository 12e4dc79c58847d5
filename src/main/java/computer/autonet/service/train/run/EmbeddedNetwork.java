package computer.autonet.service.train.run;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.local.EmbeddedHost;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/** A private network with every role, inside this JVM. Its keys are well known, so it opens no gateway. */
public final class EmbeddedNetwork implements AutoCloseable {
    /**
     * A phase ends as soon as everyone has acted. No deadline may pass, or the model would depend on the machine's speed.
     * With much longer phases, a year's stake would not outlast a round's checks.
     */
    private static final Duration PHASE = Duration.ofDays(3);

    private static final Duration PATIENCE = Duration.ofDays(1);
    private static final Amount FUNDS = Amount.ofTokens(1_000_000);
    private static final long CLOSE_SECONDS = 5;
    private static final long REWARD_ATN = 100;
    private static final SigningKey OWNER = key("owner");

    /** Parameters times rounds, where each tree is sent only once. Smaller jobs do not repay loading the native cipher. */
    private static final int NATIVE_SEALING_SIZE = 100_000;

    private record LocalWorker(Role role, SigningKey key) {}

    private record Staff(int solvers, int coordinators, Optional<TaskProposers> proposers) {}

    private final List<LocalWorker> workers = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-work"));
    private final RunTimer timer = new RunTimer();
    /** Empty if it continues a journal without its command. */
    private final Optional<TrainingOrder> order;

    private final EmbeddedHost host;
    private final Session session;
    private final Function<Role, WorkEngine> engineFor;
    private final Map<Trainer, WorkEngine> engines = new ConcurrentHashMap<>();

    /** Participants that get the same trainer share one engine, and so compute identical work only once. */
    public EmbeddedNetwork(Path folder, TrainingOrder order, Function<Role, Trainer> trainers, WorkListener events) {
        this(folder, order, trainers, events, EmbeddedHost::open);
    }

    public EmbeddedNetwork(
            Path folder,
            TrainingOrder order,
            Function<Role, Trainer> trainers,
            WorkListener events,
            BiFunction<Path, Genesis, EmbeddedHost> hosts) {
        this(
                RunFolder.claim(folder, order.fingerprint(), Optional.empty()),
                Optional.of(order),
                new Staff(
                        order.first().solvers(),
                        order.first().coordinators(),
                        order.first().proposers()),
                trainers,
                events,
                hosts);
    }

    /** Opens a run whose journal has a project with these terms. */
    EmbeddedNetwork(RunFolder run, ProjectTerms terms, Function<Role, Trainer> trainers, WorkListener events) {
        this(
                run,
                Optional.empty(),
                new Staff(
                        terms.solvers(), terms.coordinators(), terms.ownerData().flatMap(OwnerData::taskProposers)),
                trainers,
                events,
                EmbeddedHost::open);
    }

    private EmbeddedNetwork(
            RunFolder run,
            Optional<TrainingOrder> order,
            Staff staff,
            Function<Role, Trainer> trainers,
            WorkListener events,
            BiFunction<Path, Genesis, EmbeddedHost> hosts) {
        this.order = order;
        add(Role.SOLVER, staff.solvers());
        add(Role.COORDINATOR, staff.coordinators());
        add(Role.AGGREGATOR, 1);
        staff.proposers().ifPresent(terms -> add(Role.PROPOSER, terms.proposers()));
        Path folder = run.path();
        WorkingFolder.protect(folder);
        if (order.map(EmbeddedNetwork::repaysNativeCipher).orElse(true)) {
            // Java's cipher gives the same bytes, so nothing has to wait for the library.
            DaemonThreads.start("autonet-cipher", NativeBulk::useForSealing);
        }
        host = hosts.apply(folder, genesis(run));
        session = new Session(host.api(), new HostPort("localhost", 0), PATIENCE, () -> {});
        var store = new WorkFolder(run.work());
        var client = new NetworkClient(host.api(), Witness.NONE, timer);
        engineFor = role -> engines.computeIfAbsent(
                trainers.apply(role),
                trainer -> new WorkEngine(client, trainer, store, threads, () -> true, events)
                        .withoutSpeedTest()
                        .withLocalShards());
        host.certifyWith(() -> engines.values().stream()
                .flatMap(engine -> engine.members().stream())
                .toList());
    }

    private static boolean repaysNativeCipher(TrainingOrder order) {
        long rounds = order.schedule().totalRounds();
        return order.jobs().stream()
                .anyMatch(job -> job.initial().manifest().parameterCount() * (job.growsTrees() ? 1 : rounds)
                        >= NATIVE_SEALING_SIZE);
    }

    private void add(Role role, int count) {
        for (int i = 1; i <= count; i++) {
            workers.add(new LocalWorker(role, key(role.label() + "-" + i)));
        }
    }

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest("autonet/train/" + name).toArray());
    }

    /** The protocol parameters of a new network. */
    public static Law defaultLaw() {
        return Law.FIRST.with(Parameter.RULES_VERSION, RulesFeature.LATEST_VERSION);
    }

    private Genesis genesis(RunFolder run) {
        SortedMap<Identity, Amount> allocations = new TreeMap<>();
        allocations.put(OWNER.identity(), FUNDS);
        workers.forEach(worker -> allocations.put(worker.key().identity(), FUNDS));
        Law law = Law.FIRST
                .with(Parameter.RULES_VERSION, run.rulesVersion())
                .with(Parameter.BEACON_TIME, PATIENCE.toMillis());
        return new Genesis(
                "train-" + run.job(),
                law,
                1,
                allocations,
                Tables.empty(),
                key("treasury").identity(),
                List.of(OWNER.identity()));
    }

    /** Creates the order's projects, unless the journal has them already, and starts all participants. */
    public List<ProcessId> start(TrainingListener listener) {
        return start(listener, Optional.empty());
    }

    List<ProcessId> start(TrainingListener listener, Optional<String> title) {
        TrainingOrder order = this.order.orElseThrow();
        var offer = new TrainingOffer(
                Amount.ofTokens(REWARD_ATN * order.schedule().totalRounds()),
                List.of(),
                Optional.of(PhaseTimes.each(PHASE.toMillis())),
                Optional.empty(),
                Optional.empty());
        List<ProcessId> projects = launcher(listener).launch(order, offer, title, true);
        projects.forEach(this::staff);
        return projects;
    }

    /** Starts all participants of the journal's project with these terms. */
    ProcessId resume(ProjectTerms terms) {
        ProcessId project = new OwnerPayments(session, OWNER.identity())
                .project(ProjectName.parse(terms.name()).key())
                .orElseThrow();
        launcher(TrainingListener.NONE).awaitCreation(project);
        staff(project);
        return project;
    }

    public ProjectLauncher launcher(TrainingListener listener) {
        return new ProjectLauncher(session, OWNER, listener);
    }

    private void staff(ProcessId project) {
        for (LocalWorker worker : workers) {
            WorkEngine engine = engineFor.apply(worker.role());
            var unused = switch (worker.role()) {
                case SOLVER -> engine.solver(worker.key(), project, Stake.USUAL, Duties.OWED);
                case COORDINATOR -> engine.coordinator(worker.key(), project, Stake.USUAL, Duties.OWED);
                case PROPOSER -> engine.proposer(worker.key(), project, Stake.USUAL, Duties.OWED);
                case AGGREGATOR -> engine.aggregator(worker.key(), project, Stake.USUAL, Duties.OWED);
            };
        }
    }

    public Session session() {
        return session;
    }

    /** Waits for running writes even after an interrupt, so that the caller can resume or delete the folder at once. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try {
            try (host;
                    timer) {
                engines.values().forEach(WorkEngine::close);
            } finally {
                threads.shutdownNow();
            }
            threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
