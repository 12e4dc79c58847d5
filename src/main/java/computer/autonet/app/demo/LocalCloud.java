package computer.autonet.app.demo;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Timer;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.ReplicaLease;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.service.cloud.CheckpointFindings;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.ComputeOffer;
import computer.autonet.service.cloud.ComputeProvider;
import computer.autonet.service.cloud.ReplicaIngress;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A one-node network on loopback with validators, a circle of three and compute providers. Its keys are well known. */
public final class LocalCloud implements AutoCloseable {
    public static final List<String> MEMBERS = List.of("alice", "bob", "carol");
    public static final List<String> NAMES =
            List.of("alice", "bob", "carol", "bot", "farm1", "farm2", "farm3", "farm4", "ann", "ben");
    public static final Amount TREASURY = Amount.ofTokens(100);

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path folder;
    private final Sandbox sandbox;
    private final Citizens people;
    private final Certifier certifier;
    private final ProcessId circle;
    private final Map<String, Farm> farms = new TreeMap<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private volatile boolean certifying = true;

    private record Farm(ComputeProvider provider, ReplicaIngress ingress, CertifiedPast past, RemoteGateway gateway) {}

    /** @param signatures how many of the three members must approve */
    public LocalCloud(Path folder, Sandbox sandbox, int signatures, Screen screen) throws InterruptedException {
        this.folder = folder;
        this.sandbox = sandbox;
        SortedMap<Identity, Amount> funds = new TreeMap<>();
        NAMES.forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(1_000)));
        var genesis = new Genesis(
                "cloud",
                KnownVersions.latest().with(Parameter.CERTIFICATE_PAUSE, 2_000),
                1,
                funds,
                Tables.empty(),
                key("treasury").identity(),
                List.of(key("ann").identity()));
        Node node = Node.start(
                ConfigFactory.parseString("autonet.http.port = 0")
                        .withFallback(NodeConfig.embedded(folder.resolve("node"), 0)),
                genesis,
                DispatchingTrainer.withThreads(1));
        Citizens.await(node.joined());
        people = new Citizens(
                NAMES.stream().collect(Collectors.toMap(name -> name, LocalCloud::key)), genesis, node, screen);
        new BeaconMakers(people).enrol();
        List<SigningKey> validators = List.of(key("ann"), key("ben"));
        certifier = new Certifier(
                        node.client(),
                        () -> validators,
                        () -> certifying,
                        new SnapshotDatabase(folder.resolve("certified")))
                .start();
        circle = people.found(
                "alice",
                "operators",
                Citizens.charter(new Electorate.Named(), new Procedure.Signatures(signatures, PATIENCE.toMillis())),
                MEMBERS.stream().map(people::who).toList(),
                TREASURY);
        await("the circle's funds", () -> treasury().equals(TREASURY));
    }

    public static Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(Hash.digest("autonet/demo/cloud/" + name).toArray());
    }

    /** Copies the shipped example's files into a folder. */
    public static Path copyExample(Path target) throws IOException {
        Files.createDirectories(target);
        for (String name : List.of("cloud.json", "server.py", "workload.py")) {
            Files.copy(examples().resolve("cloud").resolve(name), target.resolve(name));
        }
        return target;
    }

    static Path examples() {
        return Path.of(System.getProperty("autonet.home", "."), "examples");
    }

    public Node node() {
        return people.node();
    }

    public HostPort gateway() {
        return new HostPort("127.0.0.1", node().gateway().orElseThrow().getPort());
    }

    public CloudClient client() {
        return new CloudClient(node().client());
    }

    public ProcessId circle() {
        return circle;
    }

    /** The circle's free balance. */
    public Amount treasury() {
        return Citizens.await(node().client().account(circle.hash())).state().balance();
    }

    /** Pauses or resumes the validators. */
    public void certify(boolean enabled) {
        certifying = enabled;
    }

    public ProcessId create() {
        return people.create("alice", new DeploymentCommand.Found(people.who("alice"), circle), Amount.ZERO);
    }

    /** Proposes a deployment's first version, watched by {@code bot}, and returns the proposal. */
    public ProcessId propose(ProcessId deployment, BlobId manifest, int replicas, Duration period, Amount budget)
            throws InterruptedException {
        var terms = new ApprovedTerms(
                manifest,
                replicas,
                replicas,
                Amount.parseTokens("0.1"),
                Amount.ofTokens(1),
                period.toMillis(),
                PATIENCE.toMillis(),
                Optional.of(people.who("bot")),
                List.of());
        return propose(DeploymentCommand.Approve.lock(
                deployment, 1, terms, budget, people.now() + Duration.ofDays(1).toMillis()));
    }

    ProcessId propose(AccountCommand.Lock lock) throws InterruptedException {
        ProcessId proposal = people.act(
                        "alice", circle, Citizens.proposal("Deployment " + lock.purpose(), new Measure.Entrust(lock)))
                .created()
                .get(0);
        people.until(proposal, ProposalState.Voting.class);
        return proposal;
    }

    public void approve(String member, ProcessId proposal) {
        people.vote(member, proposal, 1);
    }

    public void startProvider(String name) throws IOException {
        startProvider(name, Optional.empty(), Map.of());
    }

    /** Starts a provider in this JVM, with its own connection and its own check of the checkpoints. */
    public void startProvider(String name, Optional<Path> tls, Map<String, Path> folders) throws IOException {
        Consumer<String> events = line -> people.say("    %s %s", name, line);
        var past = new CertifiedPast(
                Optional.empty(), Timer.MACHINE::millis, new CheckpointFindings(checkpoint -> {}, events, events));
        RemoteGateway gateway = GrpcConnector.open(GatewayAddress.of(gateway()), PATIENCE);
        var network = new NetworkClient(gateway, past.witness());
        past.follow(network);
        var ingress = new ReplicaIngress(new HostPort("127.0.0.1", 0), tls);
        var offer = new ComputeOffer(Set.of(circle), folders, 4, 1_024, 2, 4, Amount.ZERO, Amount.ofTokens(1));
        var setup = new ComputeProvider.Setup(
                new CloudClient(network),
                key(name),
                sandbox,
                ingress,
                new HostPort("127.0.0.1", ingress.port()),
                offer,
                folder.resolve(name),
                Optional.of(past::certifiedEntries),
                Map.of(),
                events);
        farms.put(name, new Farm(new ComputeProvider(setup).start(), ingress, past, gateway));
    }

    /** Ends a provider and its sandboxes without telling the network. */
    public void kill(String name) {
        Farm farm = Objects.requireNonNull(farms.remove(name));
        farm.provider().close();
        farm.ingress().close();
        farm.past().close();
        farm.gateway().close();
    }

    Path cache(String provider, ProcessId deployment) {
        return folder.resolve(provider).resolve(deployment.hash().toHex()).resolve("cache");
    }

    /** Waits for a provider's replica, and returns its URL. */
    public String awaitReplica(ProcessId deployment, String provider) throws InterruptedException {
        await(
                "the replica of " + provider,
                () -> Optional.ofNullable(client().state(deployment).leases().get(people.who(provider)))
                        .filter(ReplicaLease::isReady)
                        .isPresent());
        return client().state(deployment).bill(people.who(provider)).endpoint().url(deployment);
    }

    /** Returns the body of a successful response. */
    public String post(String url, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(PATIENCE)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(response.statusCode() + " " + response.body());
        }
        return response.body();
    }

    public static void await(String what, BooleanSupplier reached) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!reached.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw CliException.ours(
                        "TIMED_OUT", "waited three minutes for " + what, "see the providers' messages above");
            }
            Thread.sleep(200);
        }
    }

    @Override
    public void close() {
        List.copyOf(farms.keySet()).forEach(this::kill);
        certifier.close();
        node().close();
    }
}
