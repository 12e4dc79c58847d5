package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Solvers in their own JVMs that come and go while they train through a node's gateway. */
@Tag("faults")
@Tag("alone")
@Timeout(900)
class WorkerChurnTest {
    private static final int WORKERS = 6;
    private static final int ROUNDS = 12;
    private static final String COMMITTEE = """
            { role = aggregator, identity = aggregator }, { role = coordinator, identity = coordinator-1 }
            { role = coordinator, identity = coordinator-2 }, { role = coordinator, identity = coordinator-3 }
            """;

    @TempDir
    Path folder;

    private final List<Forked> processes = new ArrayList<>();
    private List<String> gateway = List.of();

    @AfterEach
    void stopProcesses() throws InterruptedException {
        for (Forked process : processes) {
            process.close();
        }
    }

    @Test
    void work31SixWorkersFinishAProjectWhileOneIsKilledOneIsPausedAndANewOneJoins() throws Exception {
        startNode();
        List<Forked> workers = new ArrayList<>();
        for (int i = 0; i <= WORKERS; i++) {
            workers.add(startWorker(i));
        }
        for (Forked worker : workers) {
            worker.await("auto", 90);
        }
        // Held back until the project is under way, because a JVM starts more slowly than these rounds pass.
        Forked newcomer = workers.get(WORKERS);
        newcomer.suspend();
        var runs = new TrainRuns(folder);
        String project = runs.train(
                        "model",
                        TrainRuns.PENGUINS,
                        "--label=species",
                        "--solvers=" + WORKERS,
                        "--rounds=" + ROUNDS,
                        "--budget=800",
                        "--publish-data",
                        "--wait-for-workers",
                        "--detach",
                        gateway,
                        TrainRuns.identity(network(), "owner", "owner"))
                .get("project")
                .asText();

        Forked steady = workers.get(2);
        steady.await("round 1", 120);
        workers.get(0).kill();
        steady.await("round 2", 120);
        Forked paused = workers.get(1);
        paused.suspend();
        long trainedBefore = paused.said("trained and committed");
        newcomer.resume();
        newcomer.await("staked", 90);
        steady.await("round 4", 120);
        paused.resume();
        JsonNode result = runs.train("model", "--resume", project, gateway);

        assertThat(result.get("rounds")).hasSize(ROUNDS);
        assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
        assertThat(paused.said("trained and committed")).isGreaterThan(trainedBefore);
        newcomer.await("complete", 30);
        assertThat(newcomer.text()).contains("trained and committed", ": it replays", "ATN as solver");
        assertThat(steady.text()).doesNotContain("charged", "forged", "withdrawn");
        assertExportVerifies();
    }

    private void assertExportVerifies() throws IOException {
        Path export = folder.resolve("export");
        Printed.by(TrainRuns.words("export", "--out", export, gateway));
        JsonNode verdict = new ObjectMapper().readTree(Printed.by("verify", export.toString(), "--json"));
        assertThat(verdict.get("holds").asBoolean()).isTrue();
        assertThat(verdict.get("found")).isNotNull().isEqualTo(verdict.get("issued"));
    }

    private Path network() {
        return folder.resolve("net");
    }

    private void startNode() throws Exception {
        Printed.by(TrainRuns.words("network", "create", "--out", network(), "--nodes", "a,b,c,d"));
        Forked node = start(
                "node",
                "--config",
                network().resolve("a.node.conf"),
                "--gateway-port=0",
                "--operator-port=-1",
                "--work",
                COMMITTEE,
                "--sponsors",
                TinyProject.owner(network()).identity());
        node.await("joined", 90);
        gateway = List.of("--gateway", node.await("gateway", 1));
    }

    /** Each of the keystores b, c and d has three funded solvers. */
    private Forked startWorker(int index) throws IOException {
        return start(
                "worker",
                "--auto",
                gateway,
                "--work-dir",
                folder.resolve("work-" + index),
                TrainRuns.identity(network(), List.of("b", "c", "d").get(index / 3), "solver-" + (index % 3 + 1)));
    }

    private Forked start(Object... arguments) throws IOException {
        Forked process = Forked.start(folder.resolve(processes.size() + ".txt"), List.of(), TrainRuns.words(arguments));
        processes.add(process);
        return process;
    }
}
