package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.cassandra.CassandraServer;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Payments;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on one database, with payments all the time: what their memory and the journal come to. Projects are founded before,
 * since under this load each would take seconds. After each third the senders rest until all is certified, and heaps are compared then: a project that waits needs memory, and so
 * does a message until a certificate covers it, but afterwards it must need none.
 */
@Tag("soak")
class LoadSoak {
    /** Only stakes are lowered, so that the nodes can join every project. All timing parameters are the defaults. */
    private static final String[] LAW = {
        "proposer-stake=1", "solver-stake=1", "coordinator-stake=1", "aggregator-stake=1", "committee-stake=1"
    };

    private static final PhaseTimes PHASES = PhaseTimes.each(300_000);

    /** A thousand in half an hour. */
    private static final long PROJECT_MILLIS = 1_800;

    /** Where the alert AutonetCheckpointsLag begins: a fifth of the default heartbeat. */
    private static final long MAX_LAG_SECONDS = 120;

    private static final long SAMPLE_SECONDS = 3;

    /** Two cores have no time to train more than one in so many; the others wait for participants. */
    private static final int TRAINED = 20;

    /** Each waits for its receipt before it pays again. A short run has a quarter of them. */
    private static final int SENDERS = 256;

    private static final int THIRDS = 3;
    private static final int MAX_EXTRA_MINUTES = 15;
    private static final String CERTIFIED = "autonet_certified_timestamp_seconds";
    private static final String LAG = "autonet_checkpoint_lag_seconds";

    /**
     * Heap and compiler as the launcher starts nodes; tests start them with less of both, since they are short. By default the collector
     * also leaves some garbage in place, as arrays of int that would count as used.
     */
    private static final List<String> FLAGS = List.of("-Xmx2g", "-XX:TieredStopAtLevel=4", "-XX:MarkSweepDeadRatio=0");

    /**
     * In a session of its own a node has its share of the processors as a whole, as it has under systemd or in a pod. Else its
     * collector competes with every thread of the others, and a full collection takes seconds. It ends with the test.
     */
    private static final List<String> OWN_SHARE = System.getProperty("os.name").equals("Linux")
            ? List.of("setsid", "setpriv", "--pdeathsig", "KILL")
            : List.of();

    /** From when all projects are founded to the end. */
    private static final double GROWTH = 1.25;

    /** Before then a heap grows because the node warms up. A shorter run has one part, and shows only that all is acknowledged, trained and certified. */
    private static final long WARM_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** Lines about what takes most of a heap. */
    private static final int CLASSES_SHOWN = 16;

    @TempDir
    private Path folder;

    /** What there is at one moment: messages acknowledged, bytes in use in each node's heap, and on the database's disk. */
    private record Sizes(long messages, List<Long> heaps, long disk) {
        static Sizes of(ThreeNodes cluster, CassandraServer cassandra, List<Payments> senders)
                throws IOException, InterruptedException {
            List<Long> heaps = new ArrayList<>();
            for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
                // It collects garbage first, and counts what is left at that moment.
                Process jcmd =
                        new ProcessBuilder("jcmd", cluster.nodes.get(node).pid() + "", "GC.class_histogram").start();
                List<String> classes =
                        jcmd.inputReader(StandardCharsets.UTF_8).lines().toList();
                assertThat(jcmd.waitFor()).as("%s", classes).isZero();
                String total = classes.get(classes.size() - 1);
                heaps.add(Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)));
                System.out.println("heap of node " + node + ", " + total);
                classes.stream().skip(1).limit(CLASSES_SHOWN).forEach(System.out::println);
            }
            long messages = senders.stream().mapToLong(Payments::count).sum();
            try (Stream<Path> files = Files.walk(cassandra.log().resolveSibling("data"))) {
                return new Sizes(
                        messages,
                        heaps,
                        files.map(Path::toFile).mapToLong(File::length).sum());
            }
        }
    }

    /** Lets the senders run, prints a line each minute, and returns the highest checkpoint lag of any node in seconds (GATE-28). */
    private static long highestLag(ThreeNodes cluster, List<Payments> senders, long nanos) throws Exception {
        long begun = System.nanoTime();
        var never = new CountDownLatch(1);
        long highest = 0;
        for (int minute = 1; System.nanoTime() - begun < nanos; minute++) {
            long lag = 0;
            while (System.nanoTime() - begun < Math.min(nanos, TimeUnit.MINUTES.toNanos(minute))) {
                never.await(SAMPLE_SECONDS, TimeUnit.SECONDS);
                for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
                    lag = Math.max(lag, gauge(cluster, node, LAG));
                }
            }
            System.out.println("minute " + minute + ": "
                    + senders.stream().mapToLong(Payments::count).sum() + " payments so far, checkpoint lag up to "
                    + lag + " s");
            highest = Math.max(highest, lag);
        }
        return highest;
    }

    /**
     * An account keeps its latest receipts, so heaps grow until every sender has that many. On a slow machine this prolongs the first
     * third. Returns the highest checkpoint lag meanwhile.
     */
    private static long untilReceiptsAreFull(ThreeNodes cluster, List<Payments> senders) throws Exception {
        long highest = 0;
        for (int minutes = 0; senders.stream().anyMatch(sender -> sender.count() < Kernel.MAX_APPLIED); minutes++) {
            assertThat(minutes).as("extra minutes to fill the receipts").isLessThan(MAX_EXTRA_MINUTES);
            highest = Math.max(highest, highestLag(cluster, senders, TimeUnit.MINUTES.toNanos(1)));
        }
        return highest;
    }

    @Test
    void memoryStaysFlatHoweverMuchIsRecorded() throws Exception {
        Campaign.run("load", seed -> run(folder.resolve(seed + ""), "load" + seed));
    }

    private static String run(Path folder, String keyspace) throws Exception {
        CassandraServer cassandra = TestCassandra.shared();
        long length = Campaign.lengthNanos();
        boolean warm = length / THIRDS >= WARM_NANOS;
        long part = warm ? length / THIRDS : length;
        var here = new ThreeNodes.Place("127.0.0.1", OWN_SHARE, List.of(), warm ? FLAGS : List.of(), !warm);
        try (ThreeNodes cluster = ThreeNodes.start(
                        Files.createDirectories(folder),
                        "127.0.0.1:" + cassandra.port(),
                        keyspace,
                        List.of(here, here, here),
                        true,
                        LAW);
                var stranger = new Local()) {
            List<NetworkClient> clients = cluster.gateways.stream()
                    .map(port -> stranger.client(stranger.gateway("127.0.0.1", port)))
                    .toList();
            SigningKey owner = TinyProject.owner(cluster.network(""));
            SigningKey customer = endowed(clients.get(0), owner, "customer", "200000");
            List<SigningKey> payers = IntStream.range(0, warm ? SENDERS : SENDERS / 4)
                    .mapToObj(number -> endowed(clients.get(0), owner, "sender " + number, "100"))
                    .toList();
            var kind = new TinyProject(
                    1,
                    2,
                    3,
                    PHASES,
                    Optional.of(cluster.keys(0).signer("proposer").identity()));
            long projects = length / TimeUnit.MILLISECONDS.toNanos(PROJECT_MILLIS);
            List<ProcessId> trained = new ArrayList<>();
            for (int founded = 0; founded < projects; founded++) {
                // Nodes work for the owner. By one client: two that act for the same identity at once take each other's
                // nonces.
                if (founded % TRAINED == 0) {
                    trained.add(kind.found(clients.get(0), owner));
                } else {
                    kind.found(clients.get(0), customer);
                }
            }
            List<Payments> all = new ArrayList<>();
            List<Sizes> sizes = new ArrayList<>();
            List<Long> lags = new ArrayList<>();
            long busyNanos = 0;
            while (sizes.size() < (warm ? THIRDS : 1)) {
                List<Payments> senders = IntStream.range(0, payers.size())
                        .mapToObj(number -> new Payments(clients.get(number % clients.size()), payers.get(number), 1))
                        .toList();
                all.addAll(senders);
                long begun = System.nanoTime();
                long lag = highestLag(cluster, all, part);
                lags.add(warm && sizes.isEmpty() ? Math.max(lag, untilReceiptsAreFull(cluster, senders)) : lag);
                Payments.stop(senders);
                busyNanos += System.nanoTime() - begun;
                complete(clients.get(0), trained);
                certified(cluster, clients.get(0), owner);
                sizes.add(Sizes.of(cluster, cassandra, all));
            }
            Sizes first = sizes.get(0);
            Sizes last = sizes.get(sizes.size() - 1);
            // Each payment is one message in the payer's log and one in the payee's.
            String figures = 2 * last.messages() + " messages of payments in "
                    + TimeUnit.NANOSECONDS.toSeconds(busyNanos) + " s and " + projects + " projects, " + trained.size()
                    + " of them trained; heaps of "
                    + sizes.stream()
                            .map(then -> megabytes(then.heaps()) + " MB after " + 2 * then.messages())
                            .collect(Collectors.joining(", "))
                    + (warm
                            ? "; " + (last.disk() - first.disk()) / (last.messages() - first.messages())
                                    + " bytes a payment on the database's disk"
                            : "")
                    + "; highest checkpoint lag " + lags + " s"
                    + "; nodes were given up " + cluster.said("cut off")
                    + " times";
            System.out.println(figures);
            assertThat(lags).as(figures).allMatch(lag -> lag < MAX_LAG_SECONDS);
            assertThat(all).as("payments that were given up").allMatch(sender -> sender.failed() == 0);
            if (warm) {
                // One node at a time has some 23 MB more than the others, each time another: heaps are compared by
                // rank.
                List<Long> before = first.heaps().stream().sorted().toList();
                List<Long> after = last.heaps().stream().sorted().toList();
                for (int rank = 0; rank < after.size(); rank++) {
                    assertThat((double) after.get(rank)).as(figures).isLessThan(GROWTH * before.get(rank));
                }
            }
            return figures;
        }
    }

    /** Until each node has a certificate of all that was recorded before. */
    private static void certified(ThreeNodes cluster, NetworkClient client, SigningKey owner) throws Exception {
        long before = Instant.now().getEpochSecond();
        // Without a later entry no later certificate is made.
        endowed(client, owner, "latest", "0.001");
        long deadline = Patience.until(300);
        var never = new CountDownLatch(1);
        for (int node = 0; node < ThreeNodes.NAMES.size(); node++) {
            while (gauge(cluster, node, CERTIFIED) < before) {
                assertThat(System.nanoTime())
                        .as("node %d has a certificate", node)
                        .isLessThan(deadline);
                never.await(1, TimeUnit.SECONDS);
            }
        }
    }

    private static long gauge(ThreeNodes cluster, int node, String name) throws Exception {
        Matcher line = Pattern.compile("(?m)^" + name + " (.*)$").matcher(cluster.metrics(node));
        assertThat(line.find()).as(name).isTrue();
        return (long) Double.parseDouble(line.group(1));
    }

    /** Somebody new with so many ATN. */
    private static SigningKey endowed(NetworkClient client, SigningKey owner, String name, String tokens) {
        SigningKey key = Ed25519Key.ofSeed(Hash.digest(name).toArray());
        Hash network = Local.await(client.network(), 60).id();
        var account = ProcessId.owned(Kind.ACCOUNT, network, owner.identity().address());
        var gift = new AccountCommand.Transfer(key.identity().address(), Amount.parseTokens(tokens));
        Local.await(client.submit(owner, account, gift), 60);
        return key;
    }

    private static List<Long> megabytes(List<Long> bytes) {
        return bytes.stream().map(one -> one / 1_000_000).toList();
    }

    private static void complete(NetworkClient client, List<ProcessId> projects) throws InterruptedException {
        long deadline = Patience.until(300);
        var never = new CountDownLatch(1);
        List<ProcessId> left = new ArrayList<>(projects);
        while (!left.isEmpty()) {
            assertThat(System.nanoTime())
                    .as("%d projects are left", left.size())
                    .isLessThan(deadline);
            left.removeIf(
                    project -> Local.await(client.project(project), 60).state() instanceof ProjectState.Founded founded
                            && founded.stage() instanceof Stage.Complete);
            never.await(1, TimeUnit.SECONDS);
        }
    }
}
