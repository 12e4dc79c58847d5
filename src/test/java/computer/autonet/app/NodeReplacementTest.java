package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "Replace or remove nodes" of docs/operate/servers.md, with three nodes and a database. */
@Tag("cassandra")
@Tag("alone")
class NodeReplacementTest {
    private static final int NODES = ThreeNodes.NAMES.size();

    /** One before, between and after the replacements. */
    private static final int ROUNDS = NODES + 1;

    /** It gets no hand-over, and has taken fragments from the node before it. */
    private static final int KILLED = 1;

    private static final Amount REWARD = Amount.ofTokens(100);
    private static final long SECONDS = 60;

    @TempDir
    private Path folder;

    @Test
    void blob13Stor20NothingIsLostWhenAllNodesAreReplacedByEmptyOnesDuringAProject() throws Exception {
        long begun = System.nanoTime();
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), "replaced", true);
                var stranger = new Local()) {
            SigningKey owner = TinyProject.owner(cluster.network(""));
            NetworkClient client = client(stranger, cluster, 0);
            ProcessId project = new TinyProject(ROUNDS, 2, 3, PhaseTimes.each(40_000)).found(client, owner, 1);
            awaitRound(client, owner, project, 1);
            List<Path> files = List.of(put(cluster, "2+1", 3_000_000), put(cluster, "1+1", 50_000));
            step("round 1 is published", begun);

            for (int node = 0; node < NODES; node++) {
                cluster.awaitNothingAtRisk();
                if (node == KILLED) {
                    cluster.nodes.get(node).kill();
                } else {
                    cluster.nodes.get(node).terminate();
                    assertThat(cluster.nodes.get(node).status(SECONDS)).isZero();
                }
                cluster.wipe(node);
                cluster.again(node);
                step("node " + ThreeNodes.NAMES.get(node) + " is replaced", begun);
                client = client(stranger, cluster, (node + 1) % NODES);
                awaitRound(client, owner, project, node + 2);
                step("round " + (node + 2) + " is published", begun);
            }

            List<RoundSummary> rounds = published(state(client, project));
            assertThat(rounds).hasSize(ROUNDS);
            for (RoundSummary round : rounds) {
                List<BlobId> blobs = new ArrayList<>(updates(client, round));
                assertThat(blobs).isNotEmpty();
                blobs.add(round.model().orElseThrow());
                for (BlobId blob : blobs) {
                    assertThat(BlobId.of(Local.await(client.getBlob(blob), SECONDS)))
                            .isEqualTo(blob);
                }
            }
            Path backup = folder.resolve("backup");
            assertThat(Printed.by("backup", gateway(cluster), "--out=" + backup, "--json"))
                    .containsPattern("\"absentBlobs\" ?: ?0");
            assertThat(Main.run("verify", backup.toString())).isZero();
            for (Path file : files) {
                assertThat(backup.resolve("stored/" + BlobId.of(Files.readAllBytes(file))))
                        .hasSameBinaryContentAs(file);
            }
        }
    }

    private static void step(String what, long begunNanos) {
        System.out.println(what + " after " + (System.nanoTime() - begunNanos) / 1_000_000 + " ms");
    }

    private static NetworkClient client(Local stranger, ThreeNodes cluster, int node) {
        return stranger.client(stranger.gateway("127.0.0.1", cluster.gateways.get(node)));
    }

    private static String gateway(ThreeNodes cluster) {
        return "--gateway=127.0.0.1:" + cluster.gateways.get(0);
    }

    private Path put(ThreeNodes cluster, String policy, int size) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        Path file = Files.write(folder.resolve("file-" + size), content);
        Printed.by(
                "blob",
                "put",
                "--public",
                file.toString(),
                "--policy=" + policy,
                "--as=owner",
                "--keystore=" + cluster.network("owner.p12"),
                "--password-file=" + cluster.network("owner.password"),
                gateway(cluster));
        return file;
    }

    private static ProjectState.Founded state(NetworkClient client, ProcessId project) {
        Patience.await(
                "the project is founded",
                SECONDS,
                () -> Local.await(
                        client.project(project)
                                .handle((seen, absent) -> seen != null && seen.state() instanceof ProjectState.Founded),
                        SECONDS));
        return (ProjectState.Founded)
                Local.await(client.project(project), SECONDS).state();
    }

    private static List<RoundSummary> published(ProjectState.Founded state) {
        return state.summaries().stream()
                .filter(summary -> summary.voided().isEmpty())
                .toList();
    }

    /** The owner pays for one round at a time, so that the project outlasts the replacements. */
    private static void awaitRound(NetworkClient client, SigningKey owner, ProcessId project, int round) {
        long deadline = Patience.until(SECONDS);
        for (var state = state(client, project); published(state).size() < round; state = state(client, project)) {
            if (state.stage() instanceof Stage.Paused) {
                topUp(client, owner, project);
                Local.await(client.submit(owner, project, new ProjectCommand.Resume()), SECONDS);
            }
            Patience.pauseBefore(deadline, "round " + round + " is published, after " + state.summaries());
        }
    }

    private static void topUp(NetworkClient client, SigningKey owner, ProcessId project) {
        Amount left = escrow(client, project);
        if (left.compareTo(REWARD) < 0) {
            ProcessId account = Local.await(client.network(), SECONDS)
                    .owned(Kind.ACCOUNT, owner.identity().address());
            Local.await(
                    client.submit(owner, account, new AccountCommand.Transfer(project.hash(), REWARD.minus(left))),
                    SECONDS);
            Patience.await(
                    "the escrow is credited",
                    SECONDS,
                    () -> escrow(client, project).compareTo(REWARD) >= 0);
        }
    }

    private static Amount escrow(NetworkClient client, ProcessId project) {
        return Local.await(client.account(project.hash()), SECONDS).state().balance();
    }

    private static Set<BlobId> updates(NetworkClient client, RoundSummary round) {
        Set<BlobId> updates = ConcurrentHashMap.newKeySet();
        Local.await(
                client.entries(
                        round.task().orElseThrow(),
                        () -> 0,
                        entry -> entry.draft().events().stream()
                                .filter(TaskEvent.SolutionRevealed.class::isInstance)
                                .map(TaskEvent.SolutionRevealed.class::cast)
                                .forEach(revealed ->
                                        updates.add(revealed.update().ciphertext()))),
                SECONDS);
        return updates;
    }
}
