package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.run.EmbeddedNetwork;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectTitleTest {
    private static final String KEY = "train mlp 0123456789abcdef";

    @Test
    void aTitleIsOneBoundedLineOfPlainText() {
        assertThat(ProjectTitle.checked("  Größe (v2) 🐧 ")).isEqualTo("Größe (v2) 🐧");
        for (String bad : List.of(" ", "x".repeat(61), "a\nb", "a\tb", "\u001b[2J", "a\u202eb")) {
            assertThatThrownBy(() -> ProjectTitle.checked(bad)).hasMessageStartingWith("FLAG_INVALID: --name");
        }
    }

    @Test
    void theKeySurvivesAnyTitleAndAnEarlierNameIsItsOwnKey() {
        for (String title : List.of("x", "a (b)", "x (train trees fedcba9876543210)")) {
            var name = new ProjectName(Optional.of(title), KEY);
            assertThat(ProjectName.parse(name.stored())).isEqualTo(name);
            assertThat(ProjectName.display(name.stored())).isEqualTo(title);
        }
        assertThat(ProjectName.parse(KEY)).isEqualTo(new ProjectName(Optional.empty(), KEY));
        assertThat(ProjectName.display("digits (second try)")).isEqualTo("digits (second try)");
    }

    @Test
    @Tag("integration")
    void theModelDoesNotDependOnTheName(@TempDir Path folder) throws IOException {
        var runs = new TrainRuns(folder);
        List<String> job = List.of(TrainRuns.PENGUINS, "--label=species", "--rounds=2", "--steps=5");

        assertThat(Printed.by(runs.command("named", job, "--name=Pingüinos"))).contains("name       Pingüinos");
        runs.train("plain", job);

        assertThat(ModelFolder.read(folder.resolve("named")).id())
                .isEqualTo(ModelFolder.read(folder.resolve("plain")).id());
    }

    @Test
    @Tag("integration")
    void aSearchKeepsItsTrialsAndTheirNamesUnderAnotherName(@TempDir Path folder) {
        var offer = new TrainingOffer(
                Amount.ofTokens(40),
                List.of(),
                Optional.of(PhaseTimes.each(600_000)),
                Optional.empty(),
                Optional.empty());
        try (var penguins = new PenguinOrders()) {
            TrainingOrder order = penguins.order("--search=2", "--rounds=2", "--solvers=1");
            Trainer trainer = DispatchingTrainer.withThreads(1);
            try (var network = new EmbeddedNetwork(folder, order, role -> trainer, WorkListener.NONE)) {
                ProjectLauncher launcher = network.launcher(TrainingListener.NONE);
                String longest = "x".repeat(ProjectName.MAX_TITLE);

                List<ProcessId> trials = launcher.launch(order, offer, Optional.of(longest), true);

                assertThat(launcher.launch(order, offer, Optional.of("other"), true))
                        .isEqualTo(trials);
                assertThat(launcher.launch(order, offer, Optional.empty(), true))
                        .isEqualTo(trials);
                assertThat(trials)
                        .map(trial -> ProjectName.display(
                                launcher.session().project(trial).terms().name()))
                        .containsExactly(longest + ", trial 1", longest + ", trial 2");
            }
        }
    }

    @Test
    @Tag("integration")
    void learn18NoProjectIsPaidTwiceWhateverItsTitleOrRelease(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("keys.password"), "a long password");
        new Pkcs12KeyFiles()
                .create(folder.resolve("keys.p12"), "a long password".toCharArray())
                .add("owner", (Ed25519Key) Town.key(0));
        Genesis genesis = FirstGenesis.of(
                "titles",
                KnownVersions.latest(),
                1,
                new TreeMap<>(Map.of(Town.key(0).identity(), Amount.ofTokens(1_000))),
                Tables.empty(),
                Town.key(1).identity(),
                List.of());
        try (Node node = Node.start(
                NodeConfig.embedded(folder.resolve("node"), 0), genesis, DispatchingTrainer.withThreads(1))) {
            node.joined().toCompletableFuture().join();
            var runs = new TrainRuns(folder);
            String gateway =
                    "--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort();
            List<Object> job = List.of(
                    List.of(TrainRuns.PENGUINS, "--label=species", "--rounds=2", "--steps=5", "--budget=20"),
                    List.of("--publish-data", "--wait-for-workers", "--detach", gateway),
                    TrainRuns.identity(folder, "keys", "owner"));

            JsonNode unnamed = runs.train("m", job).get("project");
            JsonNode named = runs.train("m", job, "--seed=7", "--name=Penguins").get("project");

            assertThat(runs.train("m", job, "--name=Late").get("project")).isEqualTo(unnamed);
            assertThat(runs.train("m", job, "--seed=7").get("project")).isEqualTo(named);
            assertThat(Printed.by("project", "show", unnamed.asText(), gateway, "--json"))
                    .containsPattern("\"train mlp [0-9a-f]{16}-[0-9a-f]{8}\"");
            assertThat(Printed.by("project", "show", named.asText(), gateway, "--json"))
                    .contains("\"Penguins\"");

            // Without a command's fingerprint, as release 0.6 named its projects.
            try (var penguins = new PenguinOrders()) {
                var session = new Session(node.api(), new HostPort("localhost", 0), Duration.ofMinutes(2), () -> {});
                var offer = new TrainingOffer(
                        Amount.ofTokens(20),
                        List.of(),
                        Optional.of(PhaseTimes.each(600_000)),
                        Optional.empty(),
                        Optional.empty());
                ProcessId earlier = new ProjectLauncher(session, Town.key(0), TrainingListener.NONE)
                        .launch(penguins.order("--rounds=2", "--steps=6"), offer, Optional.empty(), true)
                        .get(0);

                assertThat(SingleNode.refused(runs.command("m", job, "--seed=8")))
                        .contains("RUN_UNFINISHED", "train --resume " + earlier.brief());
                assertThat(Town.get(node.client().processes(Kind.PROJECT))).hasSize(3);
                assertThat(runs.train("m", job).get("project")).isEqualTo(unnamed);

                Printed.by(TrainRuns.words(
                        "project", "close", earlier, gateway, TrainRuns.identity(folder, "keys", "owner")));
                assertThat(runs.train("m", job, "--seed=8").get("project")).isNotIn(unnamed, named);
            }
        }
    }
}
