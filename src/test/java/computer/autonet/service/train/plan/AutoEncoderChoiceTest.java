package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.api.ParsedFlags;
import computer.autonet.base.Amount;
import computer.autonet.base.Tables;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --model auto} on unlabelled images. */
class AutoEncoderChoiceTest {
    private static final List<String> SHORT = List.of("--image-size=10", "--rounds=1", "--steps=2", "--solvers=1");

    @TempDir
    Path folder;

    private Path images;

    @BeforeEach
    void writeImages() throws IOException {
        images = LocalModels.images(folder.resolve("photos"));
    }

    private List<Object> job() {
        return List.of(images, "--task=embedding", SHORT);
    }

    @ParameterizedTest
    @CsvSource({"SECOND, jepa", "FOURTH, jepa", "FIFTH, conv-jepa"})
    void runsAndRecordsOfEarlierReleasesKeepTheirFamily(ReaderRevision revision, String family) {
        TrainSettings settings = ParsedFlags.of("--model=auto", "--task=embedding");
        try (var importer = new DataImporter(settings.reading(), note -> {})) {
            var workflow = new TrainWorkflow(
                    TrainingListener.NONE,
                    importer.earlier(revision),
                    DispatchingTrainer.withThreads(1),
                    TrainWorkflow.Locations.of(settings));

            TrainingInputs read = DataPreparation.of(
                            workflow, images, JobPlanner.local(settings), JobPlanner.Scaling.ON)
                    .inputs();

            assertThat(read.initial().manifest().family()).isEqualTo(family);
        }
    }

    @Test
    void convJepaTakesEveryImageThatJepaTakes() {
        List<Integer> sides = List.of(1, 4, 5, 6, 17, 28, 100, 224);
        for (int channels : List.of(1, 3)) {
            for (int height : sides) {
                for (int width : sides) {
                    var image = new ExampleSchema.Pixels(channels, height, width);
                    assertThat(takes("conv-jepa", image) || !takes("jepa", image))
                            .as(image.toString())
                            .isTrue();
                }
            }
        }
        assertThat(takes("jepa", new ExampleSchema.Pixels(1, 5, 5))).isTrue();
    }

    private static boolean takes(String family, ExampleSchema.Pixels image) {
        var examples = RandomExamples.of(new ExampleSchema(image, new ExampleSchema.Unlabelled()), 1, 1);
        try {
            return ModelFamily.named(family)
                            .design(RandomExamples.request(examples, 0))
                            .manifest()
                            .parameterCount()
                    > 0;
        } catch (TrainingException tooSmall) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"2, conv-jepa, false", "1, jepa, true"})
    @Tag("integration")
    void aLocalRunTakesConvJepaUnlessItsBatchIsOneAndVerifies(int batch, String family, boolean warns)
            throws IOException {
        var runs = new TrainRuns(folder);

        JsonNode result = runs.train("model", job(), "--model=auto", "--batch", batch);

        assertThat(ModelFolder.read(folder.resolve("model")).manifest().family())
                .isEqualTo(family);
        assertThat(result.get("notes").toString().contains("leave out --batch")).isEqualTo(warns);
        runs.assertReproduced("model", images);
    }

    @ParameterizedTest
    @CsvSource({"3, jepa, true", "4, conv-jepa, false"})
    @Tag("faults")
    void aNetworkGetsConvJepaOnceAllWorkersHaveItAndNothingIsPaidTwice(int version, String family, boolean warns)
            throws Exception {
        try (Node node = node(version)) {
            node.joined().toCompletableFuture().join();
            var runs = new TrainRuns(folder);
            String gateway =
                    "--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort();
            List<Object> owner = List.of(gateway, TrainRuns.identity(folder, "keys", "owner"));
            List<Object> order =
                    List.of(job(), "--budget=20", "--publish-data", "--wait-for-workers", "--detach", owner);

            // Release 0.5 launched this project for --model auto.
            JsonNode released = runs.train("m", order, "--model=jepa").get("project");
            JsonNode fresh = runs.train("m", order, "--model=auto", "--seed=2");
            String created = Printed.by(TrainRuns.words(
                    "project",
                    "create",
                    "--name=own",
                    "--publish-data",
                    "--model=auto",
                    "--dataset",
                    images.resolve("red"),
                    "--image-size=10",
                    "--fund=100",
                    "--json",
                    owner));

            assertThat(runs.train("m", order, "--model=auto").get("project")).isEqualTo(released);
            assertThat(fresh.get("notes").toString().contains("give --model conv-jepa"))
                    .isEqualTo(warns);
            for (JsonNode result : List.of(fresh, new ObjectMapper().readTree(created))) {
                assertThat(Printed.by("project", "show", result.get("project").asText(), gateway, "--json"))
                        .containsPattern("[\" ]" + family + "\\b");
            }
        }
    }

    private Node node(int rulesVersion) throws IOException {
        var key = (Ed25519Key) Town.key(0);
        Files.writeString(folder.resolve("keys.password"), "a long password");
        new Pkcs12KeyFiles()
                .create(folder.resolve("keys.p12"), "a long password".toCharArray())
                .add("owner", key);
        var law = KnownVersions.latest().with(Parameter.RULES_VERSION, rulesVersion);
        var funds = new TreeMap<>(Map.of(key.identity(), Amount.ofTokens(10_000)));
        Genesis genesis = FirstGenesis.of(
                "images", law, 1, funds, Tables.empty(), Town.key(1).identity(), List.of());
        return Node.start(NodeConfig.embedded(folder.resolve("node"), 0), genesis, DispatchingTrainer.withThreads(1));
    }
}
