package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.Main;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Training survives the loss of the owner's process and of a node. */
@Tag("cassandra")
@Tag("alone")
@Timeout(1_200)
class TrainFaultsTest {
    private static final List<Object> JOB = List.of(TrainRuns.PENGUINS, "--label", "species", "--rounds", 6);

    @TempDir
    Path folder;

    @Test
    void aKilledRunContinuesToTheSameModel() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked first = Forked.start(folder.resolve("first.txt"), List.of(), runs.command("killed", JOB))) {
            first.await("    2 ", 90);
        }
        assertThat(folder.resolve("killed/model.safetensors")).doesNotExist();

        try (Forked second = Forked.start(folder.resolve("second.txt"), List.of(), runs.command("killed", JOB))) {
            second.await("resuming", 90);
        }
        JsonNode resumed = runs.train("killed", JOB);

        assertThat(resumed.get("rounds"))
                .isEqualTo(runs.train("undisturbed", JOB).get("rounds"));
    }

    @Test
    void aProjectFinishesAfterItsOwnerHasLeftAndTheNodeThatTookItsDataWasKilled() throws Exception {
        var runs = new TrainRuns(folder);
        try (ThreeNodes cluster = ThreeNodes.lenient(folder, TestCassandra.shared(), "owned", true)) {
            String project = runs.train(
                            "model",
                            JOB,
                            "--gateway",
                            "127.0.0.1:" + cluster.gateways.get(1),
                            TrainRuns.identity(cluster.network(""), "owner", "owner"),
                            "--budget",
                            600,
                            // Each round waits out the deadlines of the lost node's participants.
                            "--phase-seconds",
                            20,
                            "--publish-data",
                            "--detach")
                    .get("project")
                    .asText();
            cluster.nodes.get(1).await("round 1", 120);
            cluster.nodes.get(1).kill();
            assertThat(cluster.nodes.get(1).lines("complete")).isZero();
            cluster.nodes.get(0).await("complete", 240);

            JsonNode result =
                    runs.train("model", "--resume", project, "--gateway", "127.0.0.1:" + cluster.gateways.get(0));

            assertThat(result.get("rounds")).hasSize(6);
            assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.95);
            assertThat(Main.run("verify", result.get("export").asText())).isZero();
        }
    }
}
