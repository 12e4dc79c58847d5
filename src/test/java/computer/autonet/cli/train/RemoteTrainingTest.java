package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.api.Autonet;
import computer.autonet.api.Keyring;
import computer.autonet.api.Progress;
import computer.autonet.api.RemoteNetwork;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.app.Main;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.base.Identity;
import computer.autonet.ml.weights.OnnxGraphBuilder;
import computer.autonet.ml.weights.OnnxTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.keys.Keys;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import computer.autonet.testkit.TinyProject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/network/projects.md against a node in another JVM. */
@Tag("models")
@Timeout(1_800)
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
            String project = runs.train(
                            "model", job, "--solvers", 4, "--publish-data", "--detach", "--wait-for-workers")
                    .get("project")
                    .asText();

            JsonNode result = runs.train("model", "--resume", project, gateway(node));

            assertThat(result.get("rounds").findValuesAsText("accepted")).containsExactly("4", "4");
            assertThat(result.at("/evaluation/examples").asInt()).isPositive();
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
    void aJavaProgramFundsAProjectOnceFetchesItsModelLaterAndCancelsAnother() throws Exception {
        try (Forked node = node("--auto")) {
            RemoteNetwork gateway = RemoteNetwork.at(gateway(node).get(1));
            char[] password = Files.readString(network().resolve("owner.password"))
                    .strip()
                    .toCharArray();
            TrainOptions job = TrainOptions.of(Path.of(TrainRuns.PENGUINS))
                    .label("species")
                    .model("auto")
                    .rounds(2)
                    .gateway(gateway)
                    .keystore(Keyring.open(network().resolve("owner.p12"), password))
                    .as("owner")
                    .budget("100")
                    .publishData(true)
                    .waitForWorkers(true);
            List<Progress> events = new ArrayList<>();

            String project = Autonet.submit(job, events::add).id();

            assertThat(events)
                    .anyMatch(event -> event instanceof Progress.Funded funded
                            && funded.project().equals(project));
            assertThat(Autonet.submit(job, event -> {}).id()).isEqualTo(project);
            TrainResult result = Autonet.train(TrainOptions.withoutData()
                    .resume(project)
                    .gateway(gateway)
                    .out(folder.resolve("model"))
                    .dataDir(folder.resolve("run")));
            assertThat(result.metrics().get("accuracy")).isGreaterThan(0.9);

            var owner = Keyring.open(network().resolve("owner.p12"), password).signer("owner");
            events.clear();
            Path cancelled = folder.resolve("cancelled");
            Autonet.train(
                    job.model("mlp").rounds(100).steps(2).out(cancelled).dataDir(folder.resolve("run")), event -> {
                        events.add(event);
                        if (event instanceof Progress.Round round && round.number() == 1) {
                            String id = events.stream()
                                    .filter(Progress.Funded.class::isInstance)
                                    .map(funded -> ((Progress.Funded) funded).project())
                                    .findFirst()
                                    .orElseThrow();
                            assertThat(Autonet.cancel(gateway, owner, id)).contains("unspent budget returns");
                        }
                    });
            assertThat(events).anyMatch(event -> event.text().matches("closed +after \\d\\d? of 100 rounds.*"));
            assertThat(Autonet.verify(cancelled, Path.of(TrainRuns.PENGUINS)).reproduced())
                    .isTrue();
        }
    }

    @Test
    void aNodeLearnsFromAnEnvironmentAfterCheckingItsSpeed() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked node = node("--auto")) {
            String project = runs.train(
                            "model",
                            "--environment",
                            Files.writeString(folder.resolve("largest.lua"), TinyGrpo.LARGEST_DIGIT),
                            "--model",
                            TinyTask.writeModel(folder.resolve("base")),
                            TinyTask.OPTIONS,
                            List.of(
                                    "--rounds=2",
                                    "--curriculum",
                                    "--budget=500",
                                    "--publish-data",
                                    "--publish-model",
                                    "--detach"),
                            gateway(node),
                            TrainRuns.identity(network(), "owner", "owner"))
                    .get("project")
                    .asText();

            JsonNode result = runs.train("model", "--resume", project, gateway(node));

            assertThat(result.get("rounds").findValuesAsText("accepted")).containsExactly("3", "3");
            assertThat(result.at("/metrics/reward").asDouble())
                    .isGreaterThan(result.at("/metrics/baselineReward").asDouble(1));
        }
    }

    @Test
    void oneNodeTrainsAndSearchesWithTheDefaultsAndRefusesWhatItCannotStaff() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked node = node("--auto")) {
            List<Object> job = List.of(
                    TrainRuns.PENGUINS,
                    "--label=species",
                    "--budget=500",
                    "--publish-data",
                    gateway(node),
                    TrainRuns.identity(network(), "owner", "owner"));

            JsonNode single = runs.train("model", job);
            assertThat(single.get("rounds").findValuesAsText("accepted")).containsOnly("3");
            assertThat(Printed.by(TrainRuns.words(
                            "project", "show", single.get("project").asText(), gateway(node))))
                    .contains("checkers replay all", "final");

            assertThat(runs.train("none", job, "--solvers=8", "--estimate")
                            .get("refusal")
                            .asText())
                    .contains("use --solvers 3");
            assertThat(Main.run(runs.command("none", job, "--solvers=8"))).isNotZero();

            JsonNode search = runs.train("best", job, "--search=3", "--rounds=2");
            assertThat(search.get("trials").findValuesAsText("rounds")).containsExactlyInAnyOrder("1", "2", "2");
            assertThat(search.get("paid").asDouble()).isPositive().isLessThanOrEqualTo(500);
            assertThat(Main.run("verify", search.get("export").asText())).isZero();
            assertThat(runs.train("again", job, "--search=3", "--rounds=2").get("trials"))
                    .isEqualTo(search.get("trials"));
            assertThat(Printed.by(TrainRuns.words("project", "list", gateway(node)))
                            .lines())
                    .filteredOn(line -> line.contains("project:"))
                    .hasSize(4);
        }
    }

    @Test
    void oneNodeEstimatesTrainsAndSearchesTrees() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked node = node("--auto")) {
            List<Object> job = List.of(
                    TrainRuns.PENGUINS,
                    "--label=species",
                    "--model=trees",
                    "--worker-speed=1000",
                    "--rounds=2",
                    "--budget=100",
                    "--publish-data",
                    "--wait-for-workers",
                    gateway(node),
                    TrainRuns.identity(network(), "owner", "owner"));
            JsonNode estimate = runs.train("none", job, "--estimate");
            assertThat(estimate.get("updates").asInt()).isEqualTo(6);
            assertThat(estimate.get("speed").doubleValue()).isPositive();

            String project = runs.train("model", job, "--detach").get("project").asText();
            JsonNode result = runs.train("model", "--resume", project, gateway(node));
            assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);

            JsonNode search = runs.train("best", job, "--search=2");
            assertThat(search.get("trials").findValuesAsText("family")).containsExactly("trees", "trees");
            assertThat(Main.run("verify", search.get("export").asText())).isZero();
        }
    }

    @Test
    void aSolverOnDjlTrainsAnEncoderOnPrivateUnlabelledImages() throws Exception {
        try (Forked node = staffedNode(Path.of("fashion"))) {
            String project = createProject(
                    node,
                    "--dataset=fashion",
                    "--model=jepa",
                    "--private-data",
                    "--solvers=1",
                    "--rounds=1",
                    "--steps=240",
                    "--phase-seconds=600");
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
                assertThat(worker.await("done", 1_200)).contains("worked in 1 round");
            }

            JsonNode result =
                    new TrainRuns(folder).train("model", "--resume", project, gateway(node), "--probe=fashion");
            assertThat(result.at("/rounds/0/accepted").asInt()).isOne();
            assertSolverIsPaid(result);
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
    void aLanguageModelIsTunedOnTheOwnersChats() throws Exception {
        try (Forked node = node("--auto")) {
            JsonNode result = new TrainRuns(folder)
                    .train(
                            "model",
                            chats(0),
                            "--model",
                            TinyLlama.write(folder.resolve("base")),
                            "--rounds=1",
                            "--steps=20",
                            "--batch=1",
                            "--learning-rate=0.02",
                            "--budget=100",
                            "--publish-data",
                            "--publish-model",
                            gateway(node),
                            TrainRuns.identity(network(), "owner", "owner"));

            assertThat(result.at("/rounds/0/accepted").asInt()).isEqualTo(3);
            assertLossFell(result);
        }
    }

    @Test
    void aLanguageModelIsTunedOnASolversChats() throws Exception {
        assertLossFell(trainOnSolverData(
                chats(0),
                chats(100),
                "--model",
                TinyLlama.write(folder.resolve("base")),
                "--max-tokens=48",
                "--steps=20",
                "--batch=1"));
        assertThat(folder.resolve("model/adapter_config.json")).exists();
    }

    @Test
    void aGraphIsTrainedOnASolversTexts() throws Exception {
        var graph = new OnnxGraphBuilder();
        String ids = graph.fixedInput("input_ids", OnnxTensor.ElementType.INT64, 1, 8);
        String embedded = graph.node("Flatten", graph.node("Gather", graph.weight("embed.weight", 5, 4), ids));
        Path file = Files.write(
                LocalModels.tinyEncoder(folder.resolve("base")).resolve("net.onnx"),
                graph.finish(graph.node("MatMul", embedded, graph.uniform("fc.weight", 0, 0, 32, 2)), 2));

        JsonNode result = trainOnSolverData(reviews(0), reviews(32), "--model", file, "--text=text", "--label=y");

        assertThat(result.at("/metrics/accuracy").asDouble()).isEqualTo(1);
        assertThat(folder.resolve("model/model.onnx")).hasSize(Files.size(file));
    }

    private static void assertLossFell(JsonNode result) {
        assertThat(result.at("/metrics/loss").asDouble())
                .isPositive()
                .isLessThan(result.at("/metrics/baselineLoss").asDouble() - 0.3);
    }

    private Path chats(int first) throws IOException {
        return Files.write(
                folder.resolve(first + ".jsonl"),
                IntStream.range(first, first + 60)
                        .mapToObj(i -> """
                {"messages": [{"role": "user", "content": "%d"}, {"role": "assistant", "content": "yes"}]}""".formatted(i))
                        .toList());
    }

    /** Distinct texts of six words, labelled by the first. */
    private Path reviews(int first) throws IOException {
        var table = new StringBuilder("text,y\n");
        for (int row = first; row < first + 32; row++) {
            for (int word = 0; word < 6; word++) {
                table.append((row >> word) % 2 == 0 ? "good " : "bad ");
            }
            table.append(row % 2 == 0 ? ",up\n" : ",down\n");
        }
        return Files.writeString(folder.resolve(first + ".csv"), table);
    }

    /** One replayed round with one solver, which must be paid. */
    private JsonNode trainOnSolverData(Path data, Path heldOut, Object... options) throws Exception {
        try (Forked node = staffedNode(heldOut, data)) {
            String project = createProject(
                    node,
                    "--dataset",
                    data,
                    "--solvers=1",
                    "--rounds=1",
                    "--phase-seconds=600",
                    "--learning-rate-micros=20000",
                    List.of(options));
            JsonNode result =
                    new TrainRuns(folder).train("model", "--resume", project, gateway(node), "--test", heldOut);
            assertSolverIsPaid(result);
            return result;
        }
    }

    private static void assertSolverIsPaid(JsonNode result) {
        assertThat(result.get("participants"))
                .anyMatch(paid -> paid.get("role").asText().equals("solver")
                        && paid.get("earned").asDouble() > 0);
    }

    /** A node with a proposer, a committee, an aggregator, and a solver for each data set. */
    private Forked staffedNode(Path heldOut, Path... solverData) throws IOException {
        var work = new StringBuilder("""
                { role = proposer, identity = proposer, data { set = "%s", share-data = true } }, { role = aggregator, identity = aggregator }
                { role = coordinator, identity = coordinator-1 }, { role = coordinator, identity = coordinator-2 }
                { role = coordinator, identity = coordinator-3 }
                """.formatted(heldOut));
        for (int i = 0; i < solverData.length; i++) {
            work.append("{ role = solver, identity = solver-%d, data { set = \"%s\", share-data = true } }%n"
                    .formatted(i + 1, solverData[i]));
        }
        return node("--work", work, "--sponsors", TinyProject.owner(network()).identity());
    }

    private String createProject(Forked node, Object... options) throws Exception {
        Identity proposer = NodeKeystore.existing(
                        network().resolve("a.p12"), network().resolve("a.password"))
                .signer("proposer")
                .identity();
        return new ObjectMapper()
                .readTree(Printed.by(TrainRuns.words(
                        "project",
                        "create",
                        "--name=test",
                        "--truths=1",
                        "--fund=300",
                        "--publish-data",
                        "--publish-model",
                        "--json",
                        "--proposer=" + proposer,
                        List.of(options),
                        gateway(node),
                        TrainRuns.identity(network(), "owner", "owner"))))
                .get("project")
                .asText();
    }

    @Test
    void solversTrainOnTheirOwnTables() throws Exception {
        var runs = new TrainRuns(folder);
        try (Forked node = staffedNode(
                runs.penguins("held-out.csv", row -> row % 3 == 0),
                runs.penguins("all.csv", row -> row % 3 == 1),
                runs.penguins("two-species.csv", row -> row % 3 == 2 && row < 270))) {
            String project = createProject(node, "--dataset", TrainRuns.PENGUINS, "--label=species", "--solvers=2");

            JsonNode result =
                    runs.train("model", "--resume", project, gateway(node), "--test", folder.resolve("held-out.csv"));
            assertThat(SingleNode.refused(
                            TrainRuns.words("verify", folder.resolve("model"), "--data", TrainRuns.PENGUINS)))
                    .contains("NOT_REPEATABLE", "their own data");

            assertThat(result.at("/metrics/accuracy").asDouble()).isGreaterThan(0.9);
            assertThat(node.text()).contains("each round's coordinators can read them");
            assertThat(Printed.by(TrainRuns.words("project", "show", project, gateway(node))))
                    .contains("3 classes", "accuracy");
        }
    }
}
