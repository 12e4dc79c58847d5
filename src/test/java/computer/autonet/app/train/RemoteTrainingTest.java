package computer.autonet.app.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.weights.Safetensors;
import computer.autonet.app.node.NodeKeystore;
import computer.autonet.base.Identity;
import computer.autonet.port.keys.Keys;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/training.md against a node in another JVM. */
@Tag("models")
@Timeout(900)
class RemoteTrainingTest {
    @TempDir
    Path folder;

    private Path network() {
        return folder.resolve("net");
    }

    @BeforeEach
    void createNetwork() {
        Printed.by(TrainRuns.words("network", "create", "--out", network(), "--nodes", "a,b"));
    }

    private Forked node(Object... flags) throws IOException {
        return Forked.start(
                folder.resolve("node.txt"),
                List.of(),
                TrainRuns.words(
                        "node",
                        "--config",
                        network().resolve("a.node.conf"),
                        "--gateway-port",
                        0,
                        "--operator-port",
                        -1,
                        List.of(flags)));
    }

    private static List<String> gateway(Forked node) throws Exception {
        node.await("joined", 90);
        return List.of("--gateway", node.await("gateway", 1));
    }

    @Test
    void anAutomaticNodeAndWorkerTrainADetachedProjectThatIsPaidForOnce() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked node = node("--auto");
                Forked worker = Forked.start(
                        folder.resolve("worker.txt"),
                        List.of(),
                        TrainRuns.words(
                                "worker",
                                "--auto",
                                gateway(node),
                                TrainRuns.identity(network(), "b", "solver-1"),
                                "--work-dir",
                                folder.resolve("work")))) {
            List<Object> job = List.of(
                    TrainRuns.PENGUINS,
                    "--label",
                    "species",
                    "--rounds",
                    2,
                    "--budget",
                    500,
                    gateway(node),
                    TrainRuns.identity(network(), "owner", "owner"));
            String project = runs.train("model", job, "--solvers", 4, "--publish-data", "--detach")
                    .get("project")
                    .asText();

            JsonNode result = runs.train("model", "--resume", project, gateway(node));

            assertThat(result.get("rounds").findValuesAsText("accepted")).containsExactly("4", "4");
            assertThat(worker.await("metric", 30)).contains("accuracy");
            assertThat(runs.train("again", job, "--solvers", 4, "--publish-data")
                            .get("project")
                            .asText())
                    .isEqualTo(project);

            Keys keys =
                    NodeKeystore.existing(network().resolve("a.p12"), network().resolve("a.password"));
            List<String> members = Stream.of(
                            "solver-1",
                            "solver-2",
                            "solver-3",
                            "coordinator-1",
                            "coordinator-2",
                            "coordinator-3",
                            "aggregator")
                    .map(name -> keys.signer(name).identity().toString())
                    .toList();
            JsonNode encrypted = runs.train("members", job, "--from", folder.resolve("model"), "--member", members);
            assertThat(encrypted.get("participants").findValuesAsText("identity"))
                    .containsExactlyInAnyOrderElementsOf(members);
        }
    }

    @Test
    void aSolverOnDjlTrainsAnEncoderOnPrivateUnlabelledImages() throws Exception {
        String work = """
                { role = proposer, identity = proposer, data.set = fashion }, { role = aggregator, identity = aggregator }
                { role = coordinator, identity = coordinator-1 }, { role = coordinator, identity = coordinator-2 }
                { role = coordinator, identity = coordinator-3 }
                """;
        Identity proposer = NodeKeystore.existing(
                        network().resolve("a.p12"), network().resolve("a.password"))
                .signer("proposer")
                .identity();
        try (Forked node =
                node("--work", work, "--sponsors", TinyProject.owner(network()).identity())) {
            String options =
                    "project create --name=encoder --dataset=fashion --model=jepa --private-data --solvers=1 --truths=1 --rounds=1 --steps=40 --batch=8 --phase-seconds=600 --fund=300 --json";
            String project = new ObjectMapper()
                    .readTree(Printed.by(TrainRuns.words(
                            List.of(options.split(" ", -1)),
                            "--proposer",
                            proposer,
                            gateway(node),
                            TrainRuns.identity(network(), "owner", "owner"))))
                    .get("project")
                    .asText();
            try (Forked worker = Forked.start(
                    folder.resolve("worker.txt"),
                    List.of(),
                    TrainRuns.words(
                            "worker",
                            "--engine=djl",
                            "--data=fashion",
                            "--project=" + project,
                            "--work-dir=" + folder.resolve("work"),
                            gateway(node),
                            TrainRuns.identity(network(), "b", "solver-1")))) {
                assertThat(worker.await("done", 400)).contains("worked in 1 round");
            }

            JsonNode result =
                    new TrainRuns(folder).train("model", "--resume", project, gateway(node), "--probe=fashion");
            assertThat(result.at("/rounds/0/accepted").asInt()).isOne();
            assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.5);
            assertOneLayerIsFetched(gateway(node), project, "target.patches");
        }
    }

    private void assertOneLayerIsFetched(List<String> gateway, String project, String name) throws IOException {
        Path file = folder.resolve("layer.safetensors");
        Printed.by(TrainRuns.words("model", "get", project, gateway, "--layer", name, "--out", file));
        var layer = Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(file)));
        var whole = Safetensors.read(ByteBuffer.wrap(Files.readAllBytes(folder.resolve("model/model.safetensors"))));
        assertThat(layer.names())
                .hasSize(2)
                .allSatisfy(tensor -> assertThat(layer.tensor(tensor))
                        .usingRecursiveComparison()
                        .isEqualTo(whole.tensor(tensor)));
    }

    @Test
    void solversTrainOnTheirOwnTables() throws Exception {
        var runs = new TrainRuns(folder);
        String work = """
                { role = proposer, identity = proposer, data.set = "%s" }, { role = aggregator, identity = aggregator }
                { role = solver, identity = solver-1, data.set = "%s" }, { role = solver, identity = solver-2, data.set = "%s" }
                { role = coordinator, identity = coordinator-1 }, { role = coordinator, identity = coordinator-2 }
                { role = coordinator, identity = coordinator-3 }
                """.formatted(
                        runs.penguins("held-out.csv", row -> row % 3 == 0),
                        runs.penguins("all.csv", row -> row % 3 == 1),
                        runs.penguins("two-species.csv", row -> row % 3 == 2 && row < 270));
        Identity proposer = NodeKeystore.existing(
                        network().resolve("a.p12"), network().resolve("a.password"))
                .signer("proposer")
                .identity();
        try (Forked node =
                node("--work", work, "--sponsors", TinyProject.owner(network()).identity())) {
            String project = new ObjectMapper()
                    .readTree(Printed.by(TrainRuns.words(
                            "project",
                            "create",
                            gateway(node),
                            TrainRuns.identity(network(), "owner", "owner"),
                            "--name",
                            "penguins",
                            "--dataset",
                            TrainRuns.PENGUINS,
                            "--label",
                            "species",
                            "--solvers",
                            2,
                            "--truths",
                            1,
                            "--proposer",
                            proposer,
                            "--fund",
                            300,
                            "--json")))
                    .get("project")
                    .asText();

            JsonNode result =
                    runs.train("model", "--resume", project, gateway(node), "--test", folder.resolve("held-out.csv"));

            assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
            assertThat(node.text()).contains("each round's coordinators can read them");
            assertThat(Printed.by(TrainRuns.words("project", "show", project, gateway(node))))
                    .contains("3 classes", "accuracy");
        }
    }
}
