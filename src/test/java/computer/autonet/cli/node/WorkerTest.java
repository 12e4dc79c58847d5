package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.Main;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TinyProject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker outside the cluster takes part over the gateway like anybody within. */
@Tag("faults")
@Tag("alone")
class WorkerTest {
    private static final long START_SECONDS = 90;
    private static final PhaseTimes PHASES = PhaseTimes.each(60_000);

    @TempDir
    private Path folder;

    @Test
    void node06_aSolverOnALaptopTrainsForAProjectOfTheClusterAndIsPaid() throws Exception {
        Path network = folder.resolve("network");
        assertThat(Main.run("network", "create", "--out", network + "", "--nodes", "a,laptop"))
                .isZero();
        int port = Local.freePort();
        try (Forked node = Forked.start(folder.resolve("a.txt"), List.of(), "node", "--config", config(port) + "");
                var stranger = new Local()) {
            node.await("joined", START_SECONDS);
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", port));
            Identity judge = NodeKeystore.existing(network.resolve("a.p12"), network.resolve("a.password"))
                    .signer("proposer")
                    .identity();
            ProcessId project =
                    new TinyProject(1, 2, 3, PHASES, Optional.of(judge)).found(client, TinyProject.owner(network));

            String[] solver = worker(network, port, project, "solver-1");
            String said = said(0, solver);
            assertThat(said)
                    .containsPattern("staked     \\d\\d:\\d\\d:\\d\\d  as solver")
                    .containsPattern("did        .*  round 1: trained and committed")
                    .containsPattern("done       .*  worked in 1 round, earned \\d.* ATN, charged 0 ATN");
            Identity laptop = NodeKeystore.existing(network.resolve("laptop.p12"), network.resolve("laptop.password"))
                    .signer("solver-1")
                    .identity();
            var state = (ProjectState.Founded)
                    Local.await(client.project(project), 30).state();
            assertThat(state.models()).hasSize(1);
            // Whether so short a training is worth something depends on the draw of its batches.
            RoundSummary round = state.summaries().get(state.summaries().size() - 1);
            assertThat(Stream.concat(round.accepted().stream(), round.rejected().stream()))
                    .as("those whose work was measured")
                    .contains(laptop);
            assertThat(said.contains("worked in 1 round, earned 0 ATN"))
                    .as("paid what it is worth")
                    .isEqualTo(!round.accepted().contains(laptop));
            assertThat(state.roster()).as("JOIN-09").doesNotContainKey(new MemberKey(Role.SOLVER, laptop));
            assertThat(said).containsPattern("(?s)locks 100 ATN.*staked.*left .*(withdrew|account withdraw)");

            assertThat(said(2, worker(network, port, project, "solver-2")))
                    .as("a worker that comes too late")
                    .contains(
                            "PROJECT_COMPLETE: " + project + " had published its last round before this worker started")
                    .contains("; name a project that is still running");
        }
    }

    @Test
    void node02_aWorkerThatWaitsForItsProjectSaysSoAndIsStoppedWithoutAWordOfItsEnd() throws Exception {
        Path network = folder.resolve("network");
        assertThat(Main.run("network", "create", "--out", network + "", "--nodes", "a,laptop"))
                .isZero();
        int port = Local.freePort();
        var nobodys = new ProcessId(Kind.PROJECT, Hash.digest("nobody's"));
        try (Forked node = Forked.start(folder.resolve("a.txt"), List.of(), "node", "--config", config(port) + "")) {
            node.await("joined", START_SECONDS);
            assertThat(said(2, worker(network, "a", port, nobodys, "solver-1")))
                    .as("LEASE-10: a worker with the node's own key")
                    .contains("IDENTITY_IN_USE: the node at 127.0.0.1:")
                    .contains("runs with the key of 'solver-1'; give this worker a key of its own");
            try (Forked worker =
                    Forked.start(folder.resolve("worker.txt"), List.of(), worker(network, port, nobodys, "solver-1"))) {
                assertThat(worker.await("waits for", START_SECONDS)).contains("nobody created " + nobodys);
                worker.terminate();
                assertThat(worker.status(START_SECONDS)).isZero();
                assertThat(worker.text()).doesNotContain("PROJECT_COMPLETE");
            }
            heldUp(node, network, port);
        }
    }

    /** WORK-15: it cannot say that it is away while its node stands still, and tells what it waits for. */
    private void heldUp(Forked node, Path network, int port) throws Exception {
        ProcessId project;
        try (var stranger = new Local()) {
            NetworkClient client = stranger.client(stranger.gateway("127.0.0.1", port));
            project = new TinyProject(1, 3, 3, PHASES).found(client, TinyProject.owner(network));
            try (Forked worker =
                    Forked.start(folder.resolve("held.txt"), List.of(), worker(network, port, project, "solver-2"))) {
                worker.await("staked", START_SECONDS);
                Identity laptop = NodeKeystore.existing(
                                network.resolve("laptop.p12"), network.resolve("laptop.password"))
                        .signer("solver-2")
                        .identity();
                node.suspend();
                try {
                    worker.terminate();
                    assertThat(worker.await("stopping", START_SECONDS))
                            .contains(
                                    "to finish pending work (solver " + laptop.brief() + ": an answer of the network)");
                } finally {
                    node.resume();
                }
                assertThat(worker.status(START_SECONDS)).isZero();
                assertThat(worker.text()).contains("stopped").doesNotContain("undone");
            }
        }
    }

    private String[] worker(Path network, int port, ProcessId project, String identity) {
        return worker(network, "laptop", port, project, identity);
    }

    private String[] worker(Path network, String keystore, int port, ProcessId project, String identity) {
        return new String[] {
            "worker",
            "--gateway",
            "127.0.0.1:" + port,
            "--role",
            "solver",
            "--project",
            project.toString(),
            "--keystore",
            network.resolve(keystore + ".p12") + "",
            "--password-file",
            network.resolve(keystore + ".password") + "",
            "--as",
            identity,
            "--data",
            "digits",
            "--share",
            "1/2",
            "--work-dir",
            folder.resolve("work") + ""
        };
    }

    /** Both streams of a command that ends with this status. */
    private static String said(int status, String... arguments) {
        PrintStream out = System.out;
        PrintStream err = System.err;
        var bytes = new ByteArrayOutputStream();
        var both = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        System.setOut(both);
        System.setErr(both);
        try {
            assertThat(Main.run(arguments)).isEqualTo(status);
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private Path config(int port) throws Exception {
        return Files.writeString(folder.resolve("a.conf"), """
            include required("network/network.conf")
            autonet {
              data-dir = "%1$s/data"
              gateway.port = %2$d
              operator.port = -1
              keystore { file = "%1$s/network/a.p12", password-file = "%1$s/network/a.password" }
              work = [
                { role = proposer, identity = proposer, data { set = digits, seed = 1 } }
                { role = aggregator, identity = aggregator }
                { role = solver, identity = solver-1, data { set = digits, seed = 1, share = 0, shares = 2 } }
                { role = coordinator, identity = coordinator-1 }
                { role = coordinator, identity = coordinator-2 }
                { role = coordinator, identity = solver-2 }
              ]
            }
            """.formatted(folder, port));
    }
}
