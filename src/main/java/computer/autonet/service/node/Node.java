package computer.autonet.service.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.JournalException;
import computer.autonet.adapter.journal.RestoreMark;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.KindCodec;
import computer.autonet.engine.awareness.Awareness;
import computer.autonet.engine.survival.PaidKeeping;
import computer.autonet.engine.survival.SnapshotCollector;
import computer.autonet.engine.survival.Survival;
import computer.autonet.engine.sync.ProofSource;
import computer.autonet.engine.sync.StateServer;
import computer.autonet.entity.Entities;
import computer.autonet.gateway.Backlog;
import computer.autonet.gateway.Backpressure;
import computer.autonet.gateway.ClusterMembers;
import computer.autonet.gateway.ClusterProcesses;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.gateway.grpc.OperatorEndpoint;
import computer.autonet.gateway.grpc.OperatorToken;
import computer.autonet.gateway.http.HttpBinding;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.state.StatePeers;
import computer.autonet.port.Evaluators;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.port.training.Trainer;
import computer.autonet.process.access.FollowedHorizon;
import computer.autonet.process.access.FollowedLaws;
import computer.autonet.process.access.Processes;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.log.LogFile;
import computer.autonet.service.log.LogOptions;
import computer.autonet.service.settings.RetentionTime;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.v1.NodeMember;
import computer.autonet.wire.NetworkCheck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.remote.RemoteTransportException;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One running node: cluster member, processes, gateway, operator, blobs. Engines work on {@link #client}. */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    /** All nodes of a cluster carry this name in their addresses. */
    public static final String SYSTEM = "autonet";

    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private static final Duration SCRAPE_PATIENCE = Duration.ofMillis(500);

    private static final Duration PROCESSES_PATIENCE = Duration.ofSeconds(4);

    /** How often Survival looks at disk and journal. */
    private static final Duration LOOK = Duration.ofSeconds(10);

    private static final Duration WAKE_AGAIN = Duration.ofSeconds(5);

    private final Config config;
    private final ActorSystem<Void> system;
    private final Genesis genesis;
    private final Pkcs12Keys keys;
    private final OwnIdentities identities;
    private final GatewayEndpoint endpoint;
    private final GatewayApi api;
    private final NetworkClient client;
    private final NodeStorage storage;
    private final Overlay overlay;
    private final PaidKeeping keeping;
    private final SnapshotCollector images;
    private final NodeRedundancy redundancy;
    private final BlobMaintenance maintenance;
    private final NodeSpores spores;
    private final ExecutorService threads;
    private final LogFile log;
    private final FormationRule.Standing standing;
    private final CompletableFuture<Done> ended;
    private Optional<GrpcBinding> gateway = Optional.empty();
    private Optional<HttpBinding> http = Optional.empty();
    private Optional<GrpcBinding> operator = Optional.empty();
    private final Trainer trainer;
    private final Awareness awareness;
    private final Survival survival;
    private final Readiness readiness;
    private final Metrics metrics = new Metrics();
    private final ProcessRegions regions;
    private final Processes processes;
    private final FollowedLaws laws;
    private final FollowedHorizon horizon;
    private Optional<MetricsServer> metricsServer = Optional.empty();

    private Node(
            Config config,
            ActorSystem<Void> system,
            Genesis genesis,
            Pkcs12Keys keys,
            OwnIdentities identities,
            Trainer trainer,
            NodeStorage storage,
            ExecutorService threads,
            LogFile log,
            JournalWatch journal,
            FormationRule.Standing standing,
            Supplier<List<String>> strangers,
            Function<ProcessId, InstantSource> stamps)
            throws IOException {
        this.config = config;
        this.system = system;
        this.genesis = genesis;
        this.keys = keys;
        this.identities = identities;
        this.trainer = metrics.metered(trainer);
        this.storage = storage;
        this.threads = threads;
        this.log = log;
        this.standing = standing;
        this.ended = SystemEnd.of(system);
        this.laws = FollowedLaws.start(
                system, genesis, InstantSource.system(), lacking -> TurnedAway.lacks(system, lacking.why()));
        ProcessId committee = ProcessId.committee(genesis.networkId());
        this.horizon = new FollowedHorizon(system, committee, laws, InstantSource.system());
        this.regions = ProcessRegions.start(
                system,
                Entities.ALL,
                genesis,
                laws,
                horizon,
                new ConstitutionGuard(),
                InstantSource.system(),
                stamps,
                journal,
                storage::blobs);
        this.processes = new Processes(system, regions);
        ProcessId constitution = GatewayEndpoint.constitution(genesis.networkId());
        this.survival = new Survival(
                () -> probe(processes, constitution),
                // Before this node is in its cluster nobody promises that they answer.
                () -> isUp() ? regions.answer(system, PROCESSES_PATIENCE) : CompletableFuture.completedFuture(null),
                () -> new Survival.Disk(storage.usedBytes(), storage.freeBytes()),
                LOOK);
        var access = new ClusterProcesses(processes, () -> survival.health().journalAnswers());
        NodeStorage.Joined joined = storage.join(genesis.networkId(), access);
        this.overlay = joined.overlay();
        this.endpoint = new GatewayEndpoint(
                system,
                genesis,
                laws,
                InstantSource.system(),
                access,
                joined.access(),
                this.trainer,
                identities::node,
                new ClusterMembers(system, regions, ClusterView::name, this::disk)::list);
        endpoint.limitSigners(config.getInt("autonet.gateway.messages-per-signer"));
        endpoint.allowFreeInference(config.getBoolean("autonet.gateway.free-inference"));
        Duration retention = RetentionTime.of(config);
        endpoint.announceRetention(() -> ClusterView.longestRetention(
                retention, Cluster.get(system).state().getAllRoles()));
        this.awareness = new Awareness(this::surroundings);
        this.readiness = new Readiness(
                awareness, survival, journal, horizon::allowsNow, regions.host().monitor(), strangers);
        this.api = new NodeGateway(endpoint, Materializer.createMaterializer(system));
        this.client = new NetworkClient(api);
        horizon.follow(processes, () -> client.submit(storage.key(), committee, new CommitteeCommand.MarkTime()));
        this.keeping = new PaidKeeping(
                client,
                storage.key(),
                joined.shards().shards(),
                NodeStorage.amount(config, "autonet.overlay.least-pay"),
                awareness::fresh);
        this.images = new SnapshotCollector(
                client,
                storage.replicated(),
                storage.catalog().inventory()::snapshots,
                awareness::fresh,
                config.getDuration("autonet.overlay.sweep-every"));
        this.maintenance = new BlobMaintenance(config, storage, metrics);
        this.redundancy = new NodeRedundancy(storage.replicated(), joined.shards(), overlay);
        this.spores = new NodeSpores(
                config,
                genesis.networkId(),
                storage.key().identity(),
                new NodeSporeSource(config, this, storage, joined.access().storage()));
    }

    /** Offers a snapshot to the cluster, and the cluster's snapshots at this gateway. Call it once. */
    public StatePeers serveStates(SnapshotStore snapshot, ProofSource proofs) {
        var peers = new StatePeers(system, new StateServer(List.of(snapshot), proofs)::answer);
        endpoint.serveStates(peers::ask);
        return peers;
    }

    /**
     * Checks, before anything is written or started, whether a node can listen at its configured addresses.
     *
     * @throws UserError if a port is out of range or in use, an address is not this machine's, or strangers could join
     */
    public static void check(Config config) {
        Ports.check(config);
        ClusterPort.requireGuarded(config);
    }

    /**
     * Starts a node and waits until its ports listen.
     *
     * @throws UserError if the data directory or a port is in use, or a file cannot be read
     */
    public static Node start(Config config, Genesis genesis, Trainer trainer) {
        return start(config, genesis, trainer, process -> InstantSource.system());
    }

    /** @param stamps by which each process is stamped that it hosts: the machine's clock, unless the node cheats */
    public static Node start(
            Config config, Genesis genesis, Trainer trainer, Function<ProcessId, InstantSource> stamps) {
        KindCodec.requireComplete();
        List<Address> seeds = SeedNodes.of(config);
        check(config);
        NodeSpores.check(config);
        JournalSettings journalSettings = JournalSettings.of(config, genesis.networkId());
        String run = UUID.randomUUID().toString();
        config = Database.await(config, () -> JournalWatch.requireUnused(journalSettings))
                .withValue(JoinCheck.RUN, ConfigValueFactory.fromAnyRef(run));
        NodeFiles files = NodeFiles.of(config, genesis.networkId());
        Pkcs12Keys keys = NodeKeystore.open(files.keystore(), files.password());
        LogFile log = LogFile.open(files.data(), LogOptions.of(config));
        ActorSystem<Void> system = system(config, genesis.networkId(), log);
        ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-node"));
        try {
            DatabaseMonitor database = DatabaseMonitor.start(config, system);
            claimJournal(config, system, genesis.networkId().toHex());
            Optional<RestoreMark> restored = Restore.begun(system);
            NodeFiles.own(files.data(), system);
            JournalWatch journal = JournalWatch.start(journalSettings, system, run, database::refusal);
            if (restored.isPresent() || journal.followsRestore()) {
                BlobCatalog.discardRetention(files.data());
            }
            CertificateRenewal.schedule(config, system);
            Evaluators.keepIn(files.data().resolve("computed"));
            NodeKeystore.drawMissing(
                    keys,
                    Stream.concat(
                                    Stream.of(NodeKeystore.OWN),
                                    ParticipantConfig.all(config).stream().map(ParticipantConfig::identity))
                            .toList());
            Ed25519Key own = NodeStorage.key(keys);
            OwnIdentities identities = OwnIdentities.claim(config, system, keys);
            JoinCheck.register(system, journal.heartbeats());
            FormationRule.Standing standing = journal.standing(restored.isPresent());
            Supplier<List<String>> strangers = Joining.start(system, seeds, standing);
            NodeStorage storage = NodeStorage.open(config, files.data(), own, system);
            var node = new Node(
                    config,
                    system,
                    genesis,
                    keys,
                    identities,
                    trainer,
                    storage,
                    threads,
                    log,
                    journal,
                    standing,
                    strangers,
                    stamps);
            try {
                node.endpoint.keepProjectsIn(files.data().resolve("projects.index"));
                node.measure(database);
                node.listen(files.data());
                restored.ifPresent(mark -> node.joined().thenRun(() -> node.wake(mark)));
            } catch (IOException | RuntimeException e) {
                node.spores.close();
                node.survival.close();
                node.keeping.close();
                node.images.close();
                node.maintenance.close();
                node.redundancy.close();
                node.metrics.close();
                throw e;
            }
            return node;
        } catch (JournalException e) {
            stop(system, threads, log);
            throw e.toUserError();
        } catch (IOException e) {
            stop(system, threads, log);
            throw NodeFiles.unusable(e);
        } catch (Exception e) {
            // Turned away while it was still starting: whatever failed then is not the cause. A system that has ended
            // throws
            // a TimeoutException, which Scala need not declare.
            Optional<RuntimeException> turnedAway = TurnedAway.whileStarting(system, e);
            stop(system, threads, log);
            if (turnedAway.isPresent()) {
                throw turnedAway.get();
            }
            throw e;
        }
    }

    /** JRN-13, and the directory is this process's (JRN-05): nothing is decided before the journal is known to be the right one. */
    static void claimJournal(Config config, ActorSystem<?> system, String networkId) throws IOException {
        if (config.getString("autonet.journal").equals("embedded")) {
            EmbeddedJournal.claim(system, networkId);
        } else {
            Database.claim(system, networkId);
        }
    }

    static ActorSystem<Void> system(Config config, Hash network, LogFile log) {
        try {
            return ActorSystem.create(
                    Behaviors.empty(),
                    SYSTEM,
                    config.withValue(NetworkCheck.NETWORK_ID, ConfigValueFactory.fromAnyRef(network.toHex())));
        } catch (RemoteTransportException e) {
            log.close();
            throw Ports.failed(
                    "cluster", config.getString("autonet.cluster.host"), config.getInt("autonet.cluster.port"), e);
        }
    }

    private static void stop(ActorSystem<?> system, ExecutorService threads, LogFile log) {
        terminate(system);
        threads.shutdownNow();
        log.close();
    }

    /** Waits, because the journal and the data folder stay locked until the system has ended. */
    private static void terminate(ActorSystem<?> system) {
        system.terminate();
        try {
            system.getWhenTerminated().toCompletableFuture().get(30, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            LOG.warn("the node did not stop cleanly; its journal is safe", e);
        }
    }

    /** NODE-10: at its configured address. */
    private void listen(Path data) throws IOException {
        String host = config.getString("autonet.gateway.host");
        int port = config.getInt("autonet.gateway.port");
        var wires = NodeFiles.wires(config);
        NodeMeters.countRefusals(wires, metrics);
        if (port >= 0) {
            gateway = Optional.of(bound(
                    "gateway",
                    host,
                    port,
                    GrpcBinding.bind(system, host, port, wires, endpoint, overlay, this::isServing)));
            overlay.reachableAt(NodeStorage.reachable(config, gateway.get().address()));
        }
        int httpPort = config.getInt("autonet.http.port");
        if (httpPort >= 0) {
            String httpHost = config.getString("autonet.http.host");
            List<String> origins = config.getStringList("autonet.http.origins");
            http = Optional.of(bound(
                    "http",
                    httpHost,
                    httpPort,
                    HttpBinding.bind(system, httpHost, httpPort, wires, origins, endpoint)));
        }
        int operatorPort = config.getInt("autonet.operator.port");
        if (operatorPort >= 0) {
            var token = OperatorToken.create(data.resolve("operator-token"));
            var acts = new OperatorEndpoint(
                    endpoint,
                    keys,
                    genesis.networkId(),
                    InstantSource.system(),
                    threads,
                    new ClusterView(system, regions, laws, client));
            operator = Optional.of(bound(
                    "operator",
                    "127.0.0.1",
                    operatorPort,
                    GrpcBinding.bindOperator(system, operatorPort, acts, token)));
        }
    }

    /** JRN-17: no shard remembers the processes of a restored journal. */
    private void wake(RestoreMark mark) {
        processes.wake().thenCompose(all -> mark.clear()).whenComplete((done, failure) -> {
            if (failure != null && !hasEnded()) {
                LOG.warn("some processes of the restored journal have not responded; retrying");
                system.scheduler().scheduleOnce(WAKE_AGAIN, () -> wake(mark), system.executionContext());
            }
        });
    }

    private void measure(DatabaseMonitor database) {
        database.register(metrics);
        readiness.register(metrics);
        redundancy.start(metrics);
        maintenance.start(client, awareness::fresh);
        spores.start(metrics);
        new NodeMeters(
                        endpoint,
                        awareness,
                        survival,
                        this::isServing,
                        () -> laws.get().knownUntilMillis() > 0,
                        () -> laws.lacking().isEmpty(),
                        this::hosted,
                        regions.host().settings().shards(),
                        this::certifiedMillis,
                        () -> NodeFiles.certificatesEnd(config))
                .register(metrics);
        int port = config.getInt("autonet.metrics.port");
        if (port >= 0) {
            String host = config.getString("autonet.metrics.host");
            metricsServer = Optional.of(bound(
                    "metrics",
                    host,
                    port,
                    MetricsServer.bind(system, host, port, metrics, this::isServing, () -> remarks(database))));
        }
    }

    private List<String> remarks(DatabaseMonitor database) {
        Stream<String> warnings = Stream.concat(database.warnings().stream(), readiness.warnings().stream());
        return Stream.of(
                        readiness.problems().stream().map(problem -> "because " + problem),
                        warnings.map(warning -> "warning " + warning),
                        spores.lines().stream())
                .flatMap(lines -> lines)
                .toList();
    }

    /** NODE-04: a disk that takes no more is still read. A database's writes are asked for all the time, by the leases. */
    private CompletionStage<?> probe(Processes processes, ProcessId any) {
        CompletionStage<?> read = processes.entries(any, 0).runWith(Sink.headOption(), system);
        return config.getString("autonet.journal").equals("embedded")
                ? read.thenCompose(entry -> EmbeddedJournal.probe(system))
                : read;
    }

    private Optional<NodeMember.Disk> disk() {
        return survival.disk()
                .map(disk -> NodeMember.Disk.newBuilder()
                        .setBlobBytes(disk.blobBytes())
                        .setFreeBytes(disk.freeBytes())
                        .build());
    }

    /** Asked at a scrape. */
    private List<ProcessRegions.HostedShard> hosted() {
        return regions.hosted(system, SCRAPE_PATIENCE);
    }

    /** The same of the committee. */
    private long certifiedMillis() {
        return client.committee()
                .thenApply(seen -> seen.state()
                        .certification()
                        .last()
                        .map(SignedCertificate::atMillis)
                        .orElse(0L))
                .toCompletableFuture()
                .completeOnTimeout(0L, SCRAPE_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(silent -> 0L)
                .join();
    }

    static <T> T bound(String topic, String host, int port, CompletionStage<T> binding) {
        try {
            return binding.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Ports.failed(topic, host, port, e);
        }
    }

    FormationRule.Standing standing() {
        return standing;
    }

    /** Whether this node is a full member of its cluster. */
    public boolean isUp() {
        return Cluster.get(system).selfMember().status().equals(MemberStatus.up());
    }

    /** Of those that host processes: gateways come and go. */
    private Awareness.Surroundings surroundings() {
        var state = Cluster.get(system).state();
        int members = 0;
        int up = 0;
        String hosts = config.getString("autonet.process.role");
        for (Member member : state.getMembers()) {
            if (!member.hasRole(hosts)) {
                continue;
            }
            members++;
            if (member.status().equals(MemberStatus.up())) {
                up++;
            }
        }
        long unreachable = state.getUnreachable().stream()
                .filter(member -> member.hasRole(hosts))
                .count();
        return new Awareness.Surroundings(isUp(), members, up, (int) unreachable);
    }

    public Awareness awareness() {
        return awareness;
    }

    public Survival survival() {
        return survival;
    }

    /** What gRPC health answers (NODE-04): a member within reach of a majority, whose journal and disk answer, and which may record. */
    public boolean isServing() {
        return readiness.problems().isEmpty();
    }

    /** Where other nodes reach this one. */
    public Address address() {
        return Cluster.get(system).selfMember().address();
    }

    /** Completes when this node is a full member of its cluster. */
    public CompletionStage<Void> joined() {
        var joined = new CompletableFuture<Void>();
        org.apache.pekko.cluster.Cluster.get(system).registerOnMemberUp(() -> joined.complete(null));
        return joined;
    }

    /** Completes when the node has ended, with the reason if it was not {@link #close}. */
    public CompletionStage<Optional<UserError>> ended() {
        return ended.thenApply(done -> TurnedAway.reason(system));
    }

    /** Whether {@link #ended} has completed. */
    public boolean hasEnded() {
        return ended.isDone();
    }

    public ActorSystem<Void> system() {
        return system;
    }

    public Genesis genesis() {
        return genesis;
    }

    public Pkcs12Keys keys() {
        return keys;
    }

    public Trainer trainer() {
        return trainer;
    }

    /** GATE-28: from now on, slows outside senders while checkpoints are overdue. */
    public void applyBackpressure() {
        var backlog = new Backlog(InstantSource.system());
        new BacklogMonitor(system, client, backlog).start(metrics);
        endpoint.holdBack(new Backpressure(backlog, identities::has));
    }

    /** The network as everybody sees it, through this node's own gateway. */
    public NetworkClient client() {
        return client;
    }

    /** The same, call by call. */
    public GatewayApi api() {
        return api;
    }

    Overlay overlay() {
        return overlay;
    }

    public Metrics metrics() {
        return metrics;
    }

    /** Where Prometheus reads, if that is on. */
    public Optional<InetSocketAddress> metricsAddress() {
        return metricsServer.map(MetricsServer::address);
    }

    /** Where strangers reach the network, if this node lets them: {@link #client} needs no port. */
    public Optional<InetSocketAddress> gateway() {
        return gateway.map(GrpcBinding::address);
    }

    /** Where the same is offered as JSON, if that is on. */
    public Optional<InetSocketAddress> http() {
        return http.map(HttpBinding::address);
    }

    public Optional<InetSocketAddress> operator() {
        return operator.map(GrpcBinding::address);
    }

    /** Ends work in progress, leaves the cluster, and closes the journal. */
    @Override
    public void close() {
        spores.close();
        redundancy.handOver(config.getDuration("autonet.overlay.leave-time"));
        Stream.of(gateway, operator)
                .flatMap(Optional::stream)
                .forEach(binding ->
                        binding.unbind(STOP_PATIENCE).toCompletableFuture().exceptionally(e -> null));
        http.ifPresent(
                binding -> binding.unbind(STOP_PATIENCE).toCompletableFuture().exceptionally(e -> null));
        survival.close();
        keeping.close();
        maintenance.close();
        images.close();
        metrics.close();
        terminate(system);
        storage.close();
        threads.shutdownNow();
        log.close();
    }
}
