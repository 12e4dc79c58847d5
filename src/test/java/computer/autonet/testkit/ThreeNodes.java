package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.app.Main;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.file.Folders;
import computer.autonet.service.node.NodeKeystore;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Three forked nodes on one Cassandra, each with a proposer, an aggregator, two solvers and two coordinators. */
public final class ThreeNodes implements AutoCloseable {
    private static final long START_SECONDS = 90;
    private static final long LEAVE_SECONDS = 60;
    private static final int LINES_SHOWN = 12;
    public static final List<String> NAMES = List.of("a", "b", "c");

    /**
     * Where a node runs.
     *
     * @param host its address, for the cluster and the gateway
     * @param prefix what goes before {@code java}
     * @param changed folders with classes that its build has in place of ours
     * @param flags of its JVM, which count more than those that tests start nodes with
     * @param lenient whether it waits long before it gives up a member that does not answer
     */
    public record Place(String host, List<String> prefix, List<Path> changed, List<String> flags, boolean lenient) {
        /** For tests in which no node dies: beside other tests one may be slow for longer than a node usually waits. */
        public static final Place LENIENT = new Place("127.0.0.1", List.of(), List.of(), List.of(), true);

        public Place(String host, List<String> prefix, List<Path> changed) {
            this(host, prefix, changed, List.of(), false);
        }

        public Place(String host, List<String> prefix) {
            this(host, prefix, List.of());
        }
    }

    final Path folder;
    public final List<Forked> nodes = new ArrayList<>();
    public final List<Integer> gateways = new ArrayList<>();
    public final List<Integer> clusterPorts = new ArrayList<>();
    private final List<Place> places;
    private final IntFunction<String> work;

    /** The nodes that run an earlier release instead of this build. */
    private final Map<Integer, BuiltRelease> outdated = new HashMap<>();

    private ThreeNodes(Path folder, List<Place> places, IntFunction<String> work) {
        this.folder = folder;
        this.places = places;
        this.work = work;
    }

    /**
     * @param keyspace of its own, so that tests can share a database
     * @param law with which the network begins, such as {@code solver-stake=60}
     */
    public static ThreeNodes onLoopback(
            Path folder, CassandraServer cassandra, String keyspace, boolean working, String... law) throws Exception {
        var here = new Place("127.0.0.1", List.of());
        return start(folder, "127.0.0.1:" + cassandra.port(), keyspace, List.of(here, here, here), working, law);
    }

    /** The same in the place {@link Place#LENIENT}. */
    public static ThreeNodes lenient(
            Path folder, CassandraServer cassandra, String keyspace, boolean working, String... law) throws Exception {
        List<Place> places = Collections.nCopies(NAMES.size(), Place.LENIENT);
        return start(folder, "127.0.0.1:" + cassandra.port(), keyspace, places, working, law);
    }

    /**
     * @param cassandra HOST:PORT of the database's nodes, separated by commas; each has all rows
     * @param working false for nodes that only host
     */
    public static ThreeNodes start(
            Path folder, String cassandra, String keyspace, List<Place> places, boolean working, String... law)
            throws Exception {
        List<String> flags =
                Stream.of(law).map(parameter -> "--law=" + parameter).toList();
        return start(
                new ThreeNodes(folder, places, i -> "work = [" + (working ? work(i) : "") + "]"),
                cassandra,
                keyspace,
                flags);
    }

    /** Lenient nodes with {@code --auto}, on a network whose lock times are undivided. */
    public static ThreeNodes automatic(Path folder, CassandraServer cassandra, String keyspace) throws Exception {
        var cluster = new ThreeNodes(folder, Collections.nCopies(NAMES.size(), Place.LENIENT), i -> "auto = true");
        return start(cluster, "127.0.0.1:" + cassandra.port(), keyspace, List.of("--time-divisor=1"));
    }

    /**
     * Lenient nodes of an earlier release, on a network that it has created.
     *
     * @param work each node's list of participants
     * @param flags of {@code network create}
     */
    public static ThreeNodes ofRelease(
            BuiltRelease release, Path folder, CassandraServer cassandra, String keyspace, String work, String... flags)
            throws Exception {
        var cluster = new ThreeNodes(folder, Collections.nCopies(NAMES.size(), Place.LENIENT), i -> "work = " + work);
        for (int i = 0; i < NAMES.size(); i++) {
            cluster.outdated.put(i, release);
        }
        return start(cluster, "127.0.0.1:" + cassandra.port(), keyspace, List.of(flags));
    }

    /** @param flags of {@code network create} */
    private static ThreeNodes start(ThreeNodes cluster, String cassandra, String keyspace, List<String> flags)
            throws Exception {
        var create =
                new ArrayList<>(List.of("network", "create", "--out", cluster.network("") + "", "--name", keyspace));
        // Tests kill members of the committee, and do not wait a minute for them.
        if (flags.stream().noneMatch(flag -> flag.startsWith("--law=beacon-time="))) {
            create.add("--law=beacon-time=20s");
        }
        create.addAll(flags);
        cluster.create(create.toArray(String[]::new));
        for (int i = 0; i < NAMES.size(); i++) {
            cluster.clusterPorts.add(Local.freePort());
            cluster.gateways.add(Local.freePort());
        }
        try {
            for (int i = 0; i < NAMES.size(); i++) {
                cluster.configure(i, cassandra, keyspace);
                cluster.nodes.add(cluster.fork(i));
            }
            for (Forked node : cluster.nodes) {
                node.await("joined", START_SECONDS);
            }
            return cluster;
        } catch (Exception | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private void create(String... command) throws IOException, InterruptedException {
        BuiltRelease release = outdated.get(0);
        if (release != null) {
            release.run(folder.resolve("create.txt"), command);
        } else {
            assertThat(Main.run(command)).as("the status of network create").isZero();
        }
    }

    /** Starts a node of an earlier release that has ended with this build, on the same data. */
    public void upgrade(int i, String version) throws Exception {
        outdated.remove(i);
        // Pekko moves shards to the members with the highest version, which only a packaged program knows by itself.
        Files.writeString(settings(i), "pekko.cluster.app-version = \"" + version + "\"\n", StandardOpenOption.APPEND);
        start(i);
    }

    /** Starts a node again that has ended, with its own settings and folder, and waits until all are one cluster again. */
    public void again(int i) throws Exception {
        start(i);
        joined(i);
    }

    public void start(int i) throws Exception {
        nodes.set(i, fork(i));
    }

    public void joined(int i) throws Exception {
        nodes.get(i).await("joined", START_SECONDS);
        whole();
    }

    /** Until each of the three has the three of them as members. */
    public void whole() throws IOException, InterruptedException {
        long deadline = Patience.until(START_SECONDS);
        var never = new CountDownLatch(1);
        // A node that was given up starts anew, and has its figures at another port then.
        while (!isWhole()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("no cluster of three in " + Patience.seconds(START_SECONDS) + " s\n" + said());
            }
            never.await(100, TimeUnit.MILLISECONDS);
        }
    }

    /** The same after a node may have been given up. If it cannot start anew by itself, it ends (NODE-02) and is started here. */
    public void wholeAgain() throws Exception {
        long deadline = Patience.until(START_SECONDS);
        var never = new CountDownLatch(1);
        while (!isWhole() && System.nanoTime() < deadline) {
            for (int i = 0; i < nodes.size(); i++) {
                if (!nodes.get(i).isAlive()) {
                    assertThat(nodes.get(i).text()).contains("CUT_OFF: ");
                    start(i);
                }
            }
            never.await(100, TimeUnit.MILLISECONDS);
        }
        whole();
    }

    /** BLOB-14: the operator's signal to take the next node. */
    public void awaitNothingAtRisk() throws IOException, InterruptedException {
        whole();
        long deadline = Patience.until(LEAVE_SECONDS);
        for (int node = 0; node < nodes.size(); node++) {
            while (!metrics(node).contains("autonet_blobs_at_risk 0.0")) {
                Patience.pauseBefore(deadline, "no blob depends on node " + NAMES.get(node));
            }
        }
    }

    /** All that the nodes have printed, which includes their participants' errors, and their threads. */
    public String report() throws IOException, InterruptedException {
        var all = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            Forked node = nodes.get(i);
            if (node.isAlive()) {
                node.dumpThreads();
            }
            all.append("node ").append(NAMES.get(i)).append(":\n").append(node.text());
        }
        return all.toString();
    }

    /** The last that each node told its user. */
    private String said() throws IOException {
        var all = new StringBuilder();
        for (Forked node : nodes) {
            List<String> lines = node.text().lines().toList();
            all.append(node.isAlive() ? "runs:\n" : "has ended:\n");
            lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())
                    .forEach(line -> all.append("  ").append(line).append('\n'));
        }
        return all.toString();
    }

    /** Whether each of the three has the three of them as members now, and reaches them. */
    public boolean isWhole() throws InterruptedException {
        try {
            for (Forked node : nodes) {
                if (!isWhole(URI.create(node.latest("metrics", START_SECONDS)))) {
                    return false;
                }
            }
            return true;
        } catch (IOException unanswered) {
            return false;
        }
    }

    private boolean isWhole(URI metrics) throws IOException, InterruptedException {
        String told = read(metrics);
        return told.contains("autonet_cluster_members " + (double) nodes.size())
                && told.contains("autonet_cluster_unreachable 0.0");
    }

    /** All end at once, and lose their disks and the database: when they start again they use an empty keyspace. */
    public void lose(String keyspace) throws IOException, InterruptedException {
        for (Forked node : nodes) {
            node.kill();
        }
        for (int i = 0; i < nodes.size(); i++) {
            wipe(i);
            String settings = Files.readString(settings(i));
            Files.writeString(
                    settings(i), settings.replaceFirst("keyspace = \"[^\"]*\"", "keyspace = \"" + keyspace + '"'));
        }
    }

    /** Deletes the data directory of a node that has ended. */
    public void wipe(int i) throws IOException {
        Folders.delete(data(i));
    }

    public Path data(int i) {
        return folder.resolve("data-" + NAMES.get(i));
    }

    /** Waits until the nodes have said this more than so many times, and says whether they have within this time. */
    public boolean awaitMore(String words, long before, Duration atMost) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        var never = new CountDownLatch(1);
        while (said(words) <= before && System.nanoTime() < deadline) {
            never.await(100, TimeUnit.MILLISECONDS);
        }
        return said(words) > before;
    }

    /** How often the nodes have said this since each was started. */
    public long said(String words) throws IOException {
        long lines = 0;
        for (Forked node : nodes) {
            lines += node.said(words);
        }
        return lines;
    }

    /** What a node tells Prometheus. */
    public String metrics(int i) throws IOException, InterruptedException {
        return read(URI.create(nodes.get(i).latest("metrics", START_SECONDS)));
    }

    /** What any node tells Prometheus. */
    public static String read(URI metrics) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(metrics)
                .timeout(Duration.ofSeconds(START_SECONDS))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The keys that {@code network create} wrote for a node. */
    public Pkcs12Keys keys(int i) {
        String name = NAMES.get(i);
        return NodeKeystore.existing(network(name + ".p12"), network(name + ".password"));
    }

    /** How long after the kill of a node until each of these was answered through every other node's gateway. */
    public Duration answerAgain(
            Local stranger, int dead, long killedNanos, Function<NetworkClient, List<CompletionStage<?>>> questions) {
        List<CompletionStage<?>> answers = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (i != dead) {
                NetworkClient client =
                        stranger.client(stranger.gateway(places.get(i).host(), gateways.get(i)));
                // A client gives up after eleven seconds of refusals, which is sooner than a cluster has to answer.
                answers.add(all(questions.apply(client)).exceptionallyCompose(late -> all(questions.apply(client))));
            }
        }
        answers.forEach(answer -> Local.await(answer, 60));
        return Duration.ofNanos(System.nanoTime() - killedNanos);
    }

    private static CompletionStage<Void> all(List<CompletionStage<?>> answers) {
        return CompletableFuture.allOf(
                answers.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new));
    }

    /** The settings of a node. */
    public Path settings(int i) {
        return folder.resolve(NAMES.get(i) + ".conf");
    }

    public Path network(String file) {
        return folder.resolve("network").resolve(file);
    }

    public Forked fork(int i) throws IOException {
        Path output = folder.resolve(NAMES.get(i) + "-" + System.nanoTime() + ".txt");
        String[] command = {"node", "--config", settings(i).toString()};
        BuiltRelease release = outdated.get(i);
        Place place = places.get(i);
        return release != null
                ? release.start(output, command)
                : Forked.start(output, place.prefix(), place.changed(), place.flags(), command);
    }

    private void configure(int i, String cassandra, String keyspace) throws IOException {
        String name = NAMES.get(i);
        StringBuilder seeds = new StringBuilder();
        for (int seed = 0; seed < NAMES.size(); seed++) {
            seeds.append('"')
                    .append(places.get(seed).host())
                    .append(':')
                    .append(clusterPorts.get(seed))
                    .append("\",");
        }
        Files.writeString(folder.resolve(name + ".conf"), """
            include required("network/network.conf")
            autonet {
              name = "%s"
              data-dir = "%s"
              journal = cassandra
              cassandra { contact-points = [%s], replication-factor = %d, keyspace = "%s" }
              cluster { host = "%s", port = %d, seeds = [%s], tls = "%s" }
              gateway { host = "%s", port = %d }
              operator.port = %d
              metrics { host = "%s", port = 0 }
              keystore { file = "%s", password-file = "%s" }
              %s
              %s
            }
            """.formatted(
                        name,
                        data(i),
                        '"' + cassandra.replace(",", "\",\"") + '"',
                        cassandra.split(",", -1).length,
                        keyspace,
                        places.get(i).host(),
                        clusterPorts.get(i),
                        seeds,
                        network(name + ".tls"),
                        places.get(i).host(),
                        gateways.get(i),
                        // Namespaces have a loopback interface each.
                        Local.freePort(),
                        places.get(i).host(),
                        network(name + ".p12"),
                        network(name + ".password"),
                        work.apply(i),
                        places.get(i).lenient() ? "cluster.stable-after = 15s" : ""));
    }

    private static String work(int i) {
        return """

              { role = proposer, identity = proposer, data { set = digits, seed = 1, share = %d, shares = 3 } }
              { role = aggregator, identity = aggregator }
              { role = solver, identity = solver-1, data { set = digits, seed = 1, share = %d, shares = 6 } }
              { role = solver, identity = solver-2, data { set = digits, seed = 1, share = %d, shares = 6 } }
              { role = coordinator, identity = coordinator-1 }
              { role = coordinator, identity = coordinator-2 }
            """.formatted(i, 2 * i, 2 * i + 1);
    }

    /**
     * Tells all to stop at the same time; each ends well, and none waits for what does not come.
     *
     * @return how long the slowest took
     */
    public Duration leave() throws IOException, InterruptedException {
        List<Integer> before = new ArrayList<>();
        for (String name : NAMES) {
            before.add(log(name).length());
        }
        long told = System.nanoTime();
        nodes.forEach(Forked::terminate);
        for (int i = 0; i < NAMES.size(); i++) {
            Forked node = nodes.get(i);
            assertThat(node.status(LEAVE_SECONDS)).as(node.text()).isZero();
            assertThat(node.text()).contains("stopped");
            // Whom a busy machine keeps from hearing that it may go, before the others have gone, waits for that in
            // vain.
            assertThat(log(NAMES.get(i))
                            .substring(before.get(i))
                            .lines()
                            .filter(line -> line.contains("timed out") && !line.contains("[cluster-exiting]")))
                    .as("what node %s waited for in vain", NAMES.get(i))
                    .isEmpty();
        }
        return Duration.ofNanos(System.nanoTime() - told);
    }

    /** What a node's libraries warned of. */
    public String log(String name) throws IOException {
        return Files.readString(data(NAMES.indexOf(name)).resolve("node.log"));
    }

    @Override
    public void close() throws InterruptedException {
        for (Forked node : nodes) {
            node.close();
        }
    }
}
