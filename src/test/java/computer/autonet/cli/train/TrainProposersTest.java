package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TinyGrpo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code train --proposers} and {@code worker --auto --role proposer}, as a user runs them. */
@Timeout(600)
class TrainProposersTest {
    @TempDir
    Path folder;

    private List<Object> job(String lua) throws IOException {
        return List.of(
                "--environment",
                Files.writeString(folder.resolve("my.lua"), lua),
                "--tasks=96",
                "--model",
                TinyTask.writeModel(folder.resolve("base")),
                "--rounds=2",
                "--steps=4",
                "--batch=4",
                "--learning-rate=0.01");
    }

    private String refused(Object... arguments) {
        return SingleNode.refused(new TrainRuns(folder).command("model", arguments));
    }

    private static List<Double> proposersPay(JsonNode result) {
        List<Double> pay = new ArrayList<>();
        for (JsonNode paid : result.get("participants")) {
            if (paid.get("role").asText().equals("proposer")) {
                pay.add(paid.get("earned").asDouble());
            }
        }
        return pay;
    }

    @Test
    @Tag("integration")
    void aLocalRunPaysItsProposersIsReproducibleAndItsExportVerifies() throws IOException {
        var runs = new TrainRuns(folder);
        List<Object> job = List.of(job(TinyGrpo.LARGEST_DIGIT), "--proposers=2");

        JsonNode result = runs.train("model", job);

        assertThat(proposersPay(result)).hasSize(2).allMatch(pay -> pay > 0 && pay < 10);
        assertThat(result.get("rounds").findValuesAsText("hiddenTasks")).containsExactly("64", "64");
        assertThat(result.at("/metrics/hiddenReward").isNumber()).isTrue();
        runs.assertReproduced("model", folder.resolve("my.lua"));
        assertThat(Main.run("verify", result.get("export").asText())).isZero();
        assertThat(Printed.by(runs.command("again", job)))
                .contains("on 64 hidden tasks; proposers score", "which proposers chose to be hard");
        assertThat(ModelFolder.read(folder.resolve("again")).id())
                .isEqualTo(ModelFolder.read(folder.resolve("model")).id());
    }

    @Test
    @Tag("integration")
    void combinationsThatCannotWorkAreRefusedByName() throws IOException {
        List<Object> job = job(TinyGrpo.LARGEST_DIGIT);

        assertThat(refused(job, "--proposers=17")).contains("--proposers 17 is out of range");
        assertThat(refused(job, "--proposers=1", "--search=2")).contains("--search does not apply");
        assertThat(refused(job, "--proposers=1", "--member=" + "1".repeat(64), "--estimate"))
                .contains("the tasks of --proposers are published", "--publish-model");
        assertThat(refused(TrainRuns.PENGUINS, "--proposers=1")).contains("--proposers applies only");
        assertThat(refused("questions.jsonl", "--reward=exact", "--proposers=1"))
                .contains("--proposers applies only to --environment");
        assertThat(refused(job(TinyGrpo.LARGEST_DIGIT + "\nlevels = 1"), "--proposers=1"))
                .contains("--proposers chooses among levels");
    }

    /** The project needs a fourth solver, which starts only when the proposer has staked. */
    @Test
    @Tag("faults")
    void anAutomaticWorkerProposesWithoutDataAndTheQuoteHasItsPay() throws Exception {
        Path network = folder.resolve("net");
        Printed.by(TrainRuns.words("network", "create", "--out", network, "--nodes", "a,b"));
        var runs = new TrainRuns(folder);
        try (Forked node = start(
                "node",
                "node",
                "--config",
                network.resolve("a.node.conf"),
                "--gateway-port=0",
                "--operator-port=-1",
                "--auto")) {
            node.await("joined", 90);
            String gateway = "--gateway=" + node.await("gateway", 1);
            try (Forked proposer = worker(network, gateway, "proposer", "proposer")) {
                List<Object> order = List.of(
                        job(TinyGrpo.LARGEST_DIGIT),
                        "--proposers=2",
                        "--solvers=4",
                        "--budget=90",
                        "--publish-data",
                        "--publish-model",
                        "--wait-for-workers",
                        gateway,
                        TrainRuns.identity(network, "owner", "owner"));
                assertThat(Printed.by(runs.command("model", order, "--detach")))
                        .contains("proposers  earn at most 6.00 ATN of the cost");
                proposer.await("staked", 120);
                try (Forked solver = worker(network, gateway, "solver", "solver-1")) {
                    JsonNode result = runs.train("model", order);

                    assertThat(proposersPay(result)).hasSize(1).allMatch(pay -> pay > 0 && pay < 3);
                    assertThat(result.get("rounds").findValuesAsText("hiddenTasks"))
                            .containsExactly("32", "32");
                    assertThat(Main.run("verify", result.get("export").asText()))
                            .isZero();
                    assertThat(proposer.text()).contains("committed to hidden tasks");
                }
            }
        }
    }

    private Forked worker(Path network, String gateway, String role, String key) throws IOException {
        return start(
                role,
                "worker",
                "--auto",
                "--role=" + role,
                gateway,
                TrainRuns.identity(network, "b", key),
                "--work-dir",
                folder.resolve(role));
    }

    private Forked start(String name, Object... words) throws IOException {
        return Forked.start(folder.resolve(name + ".txt"), List.of(), TrainRuns.words(words));
    }
}
