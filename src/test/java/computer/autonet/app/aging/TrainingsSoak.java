package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.file.Folders;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on Cassandra finish 100 trainings with real lock times, while one is replaced and a validator joins. The property {@code
 * autonet.soak.projects} sets their number, and {@code autonet.soak.rounds} their length.
 */
@Tag("soak")
class TrainingsSoak {
    private static final int PROJECTS = Integer.getInteger("autonet.soak.projects", 100);
    private static final int COMPARED = Math.min(10, PROJECTS / 2);
    private static final double MAX_GROWTH = 1.2;
    private static final int REPLACED = 2;
    private static final long SECONDS = 300;

    @Test
    void theLastTrainingsTakeNoMoreBytesThanTheFirst(@TempDir Path parent) throws Exception {
        assertThat(PROJECTS).as("autonet.soak.projects").isGreaterThanOrEqualTo(2);
        Campaign.run("trainings", seed -> {
            Path folder = Files.createDirectory(parent.resolve("seed-" + seed));
            try (ThreeNodes cluster = ThreeNodes.automatic(folder, TestCassandra.shared(), "trainings" + seed);
                    var stranger = new Local()) {
                NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(0)));
                try {
                    return new Trial(seed, folder, cluster, client, new ArrayList<>()).run();
                } catch (RuntimeException | AssertionError e) {
                    Files.writeString(Path.of("target", "soak", "trainings-nodes.txt"), cluster.report());
                    throw new AssertionError(e.getMessage() + "; see target/soak/trainings-nodes.txt", e);
                }
            }
        });
    }

    /** @param traffic the bytes of each finished training */
    private record Trial(long seed, Path folder, ThreeNodes cluster, NetworkClient client, List<Long> traffic) {
        String run() throws Exception {
            var growth = new ClusterGrowth(client, cluster.data(0));
            trainUntil(Math.max(1, PROJECTS / 3));
            System.out.println("autonet.soak growth per project so far: " + growth.perProject(traffic.size()));
            Identity newcomer = NodeKeystore.signer(
                            NodeKeystore.open(folder.resolve("new.p12"), folder.resolve("new.password")), "new")
                    .identity();
            try (Forked validator = startValidator(newcomer)) {
                trainUntil(PROJECTS / 2);
                train(true);
                trainUntil(PROJECTS);
                assertThat(hasSigned(newcomer))
                        .as("the new validator has signed a checkpoint:%n%s", validator.text())
                        .isTrue();
            }
            double first = mean(traffic.subList(0, COMPARED));
            double last = mean(traffic.subList(PROJECTS - COMPARED, PROJECTS));
            String summary = String.format(
                    Locale.ROOT,
                    "%d trainings; the first %d took %.0f kB each and the last %.0f kB, %.2f times as much; growth per project: %s",
                    PROJECTS,
                    COMPARED,
                    first / 1e3,
                    last / 1e3,
                    last / first,
                    growth.perProject(PROJECTS));
            assertThat(last / first).as("%s", summary).isLessThanOrEqualTo(MAX_GROWTH);
            return summary;
        }

        private static double mean(List<Long> bytes) {
            return bytes.stream().mapToLong(Long::longValue).average().orElseThrow();
        }

        private void trainUntil(int projects) throws Exception {
            while (traffic.size() < projects) {
                train(false);
            }
        }

        private void train(boolean replacesNode) throws Exception {
            long began = System.nanoTime();
            Path user = folder.resolve("user");
            try (var relay = new CountingRelay(cluster.gateways.get(0))) {
                TrainOptions options = options(user).gateway(RemoteNetwork.at(relay.address()));
                if (replacesNode) {
                    // The project runs meanwhile, and the next call resumes it.
                    Autonet.submit(options, event -> {});
                    replaceNode();
                }
                TrainResult result = Local.await(CompletableFuture.supplyAsync(() -> Autonet.train(options)), SECONDS);
                assertThat(result.metrics().get("accuracy")).isGreaterThan(0.8);
                traffic.add(relay.bytes());
                System.out.printf(
                        Locale.ROOT,
                        "autonet.soak training %d: %.0f kB in %.0f s%s%n",
                        traffic.size(),
                        relay.bytes() / 1e3,
                        (System.nanoTime() - began) / 1e9,
                        replacesNode ? ", while a node was replaced" : "");
            }
            Folders.delete(user);
        }

        /** The number of rounds is given, because an early stop would make the jobs differ in size. */
        private TrainOptions options(Path user) throws IOException {
            char[] password =
                    Files.readString(cluster.network("owner.password")).strip().toCharArray();
            return TrainOptions.of(Path.of("examples/penguins.csv"))
                    .label("species")
                    .model("mlp")
                    .rounds(Integer.getInteger("autonet.soak.rounds", 2))
                    .seed(seed * PROJECTS + traffic.size())
                    .budget("100")
                    .publishData(true)
                    .waitForWorkers(traffic.isEmpty())
                    .keystore(Keyring.open(cluster.network("owner.p12"), password))
                    .as("owner")
                    .out(user.resolve("model"))
                    .dataDir(user.resolve("run"));
        }

        /** As in "Replace or remove nodes" of docs/operate/servers.md. */
        private void replaceNode() throws Exception {
            cluster.awaitNothingAtRisk();
            cluster.nodes.get(REPLACED).terminate();
            assertThat(cluster.nodes.get(REPLACED).status(SECONDS)).isZero();
            cluster.wipe(REPLACED);
            cluster.again(REPLACED);
        }

        private Forked startValidator(Identity newcomer) throws IOException {
            SigningKey owner = TinyProject.owner(cluster.network(""));
            ProcessId account = Local.await(client.network(), SECONDS)
                    .owned(Kind.ACCOUNT, owner.identity().address());
            Local.await(
                    client.submit(
                            owner, account, new AccountCommand.Transfer(newcomer.address(), Amount.ofTokens(3_000))),
                    SECONDS);
            return Forked.start(
                    folder.resolve("validator.txt"),
                    List.of(),
                    "worker",
                    "--auto",
                    "--role=coordinator",
                    "--as=new",
                    "--gateway=127.0.0.1:" + cluster.gateways.get(1),
                    "--keystore=" + folder.resolve("new.p12"),
                    "--password-file=" + folder.resolve("new.password"),
                    "--work-dir=" + folder.resolve("validator"));
        }

        private boolean hasSigned(Identity validator) {
            var found = new AtomicBoolean();
            ProcessId committee =
                    ProcessId.committee(Local.await(client.network(), SECONDS).id());
            Local.await(
                    client.entries(committee, () -> 0, entry -> {
                        if (entry.draft().events().stream()
                                .anyMatch(event -> event instanceof CommitteeEvent.Signed signed
                                        && signed.member().equals(validator))) {
                            found.set(true);
                        }
                    }),
                    SECONDS);
            return found.get();
        }
    }
}
