package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.ParsedFlags;
import computer.autonet.cli.train.TrainCommand;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.hub.PretrainedBackbone;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What {@code --model auto} stands for, and which options each family takes. */
class ModelSelectionTest {
    @TempDir
    Path folder;

    private final List<String> printed = new ArrayList<>();

    private String family(Path data, JobPlanner.Scaling scaling, String... flags) {
        try (var importer = new DataImporter(ReadOptions.labelled("species"), note -> {})) {
            ModelSelection selection = PenguinOrders.flags(flags).selection(scaling, printed::add);
            DataAnalysis analysis = selection.analyze(importer, data);
            EncodedExamples examples = importer.whole(analysis);
            selection.suggestAuto(importer, data, analysis);
            return selection
                    .create(analysis, examples, examples.count())
                    .manifest()
                    .family();
        }
    }

    @Test
    void aTableGetsTreesWithAutoAndOtherwiseTheReleasedModelAndOneTip() {
        assertThat(family(LocalModels.PENGUINS, JobPlanner.Scaling.ON, "--model=auto", "--samples=0", "--lora=0"))
                .isEqualTo("trees");
        assertThat(family(LocalModels.PENGUINS, JobPlanner.Scaling.ON, "--model=mlp"))
                .isEqualTo("mlp");
        assertThat(printed).noneMatch(line -> line.contains("--model auto"));

        assertThat(family(LocalModels.PENGUINS, JobPlanner.Scaling.ON, "--batch=8", "--aggregation=median"))
                .isEqualTo("mlp");
        assertThat(printed).filteredOn(line -> line.contains("--model auto")).hasSize(1);
    }

    @Test
    void autoSaysWhyItFallsBackToAnMlp() throws IOException {
        Path manyClasses = Files.writeString(
                folder.resolve("many.csv"),
                IntStream.range(0, 1_500)
                        .mapToObj(i -> i % 7 + ",kind" + i / 5)
                        .collect(Collectors.joining("\n", "x,species\n", "\n")));

        assertThat(family(manyClasses, JobPlanner.Scaling.ON, "--model=auto")).isEqualTo("mlp");
        assertThat(family(LocalModels.PENGUINS, JobPlanner.Scaling.OFF, "--model=auto"))
                .isEqualTo("mlp");
        assertThat(forSolversData("auto").manifest().family()).isEqualTo("mlp");
        assertThat(String.join("\n", printed))
                .contains("because trees take at most", "rules version 3", "solvers' own data");
        assertThatThrownBy(() -> family(manyClasses, JobPlanner.Scaling.ON, "--model=trees"))
                .hasMessageContaining("--model mlp");
        assertThatThrownBy(() -> forSolversData("trees")).hasMessageContaining("train --gateway");
    }

    private SavedModel forSolversData(String model) {
        return InitialModel.design(
                        new ModelDesigner.SampleData(
                                LocalModels.PENGUINS,
                                Optional.of("species"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        new ModelDesigner.Choice(Optional.of(model), 0, Optional.empty(), 1, List.of()),
                        printed::add)
                .model();
    }

    private static DataKind kind(Path data, String... flags) {
        try (var importer = new DataImporter(ParsedFlags.of(flags).reading(), note -> {})) {
            return importer.kind(data);
        }
    }

    @Test
    void theLayoutAndTheOptionsDecideTheKindOfData() throws IOException {
        Path photos = LocalModels.images(folder.resolve("photos"));
        Path reviews = Files.writeString(folder.resolve("reviews.csv"), "text,y\ngood,1\nbad,0\n");
        Path prose =
                Files.writeString(folder.resolve("play.txt"), "HAMLET\nTo be, or not to be.\nThat is the question.\n");
        Path chats = Files.writeString(folder.resolve("chats.jsonl"), """
                {"messages": [{"role": "user", "content": "Hi"}, {"role": "assistant", "content": "Hello"}]}
                """);
        Path pairs = Files.writeString(folder.resolve("pairs.jsonl"), """
                {"prompt": [{"role": "user", "content": "Hi"}], "completion": [{"role": "assistant", "content": "Hello"}]}
                """.repeat(2));
        Path envelope = Files.writeString(folder.resolve("rows.json"), "{\"data\": [{\"x\": 1, \"y\": 2}]}");

        assertThat(kind(photos)).isEqualTo(DataKind.PHOTOS);
        assertThat(kind(photos.resolve("red"))).isEqualTo(DataKind.UNLABELLED_IMAGES);
        assertThat(kind(Path.of("digits"))).isEqualTo(DataKind.IDX_IMAGES);
        assertThat(List.of(kind(prose), kind(chats), kind(pairs), kind(reviews, "--task=GENERATION")))
                .containsOnly(DataKind.CORPUS);
        assertThat(kind(envelope)).isEqualTo(DataKind.TABLE);
        assertThat(kind(reviews)).as("a forgotten label").isEqualTo(DataKind.TABLE);
        assertThat(kind(reviews, "--text=text")).isEqualTo(DataKind.TABLE_WITH_TEXT);
    }

    @Test
    void aPlugInFamilyDecidesWhetherItTakesLora() {
        assertThatThrownBy(() -> family(LocalModels.PENGUINS, JobPlanner.Scaling.ON, "--model=toy-linear", "--lora=4"))
                .isInstanceOf(TrainingException.class)
                .hasMessageContaining("--lora");
    }

    @ParameterizedTest
    @CsvSource({
        "trees, --batch, 8",
        "trees, --lora, 4",
        "trees, --aggregation, fedavg",
        "trees, --samples, 2",
        "trees, --image-size, 32",
        "mlp, --train, fc",
        "vision, --lora, 4",
        "cnn, --probe, digits",
        "jepa, --search, 2"
    })
    void anOptionOfAnotherFamilyIsRefusedByNameBeforeDataIsRead(String family, String flag, String value) {
        String[] words = new TrainRuns(folder).command("model", "absent.csv", "--model", family, flag, value);
        var command = CommandLine.populateCommand(new TrainCommand(), Arrays.copyOfRange(words, 1, words.length));

        assertThatThrownBy(command::call)
                .hasMessageStartingWith("FLAG_INVALID: " + flag)
                .hasMessageContaining("does not apply to " + family);
    }

    @Test
    @Tag("models")
    void offlineAutoNamesTheMissingModelAndWhatWorks() throws Exception {
        assertThat(offline(LocalModels.images(folder.resolve("photos"))))
                .contains("could not fetch " + PretrainedBackbone.DEFAULT, "--model cnn");
        assertThat(offline(LocalModels.PENGUINS, "--label=species", "--text=island"))
                .contains("could not fetch " + PretrainedModel.DEFAULT, "leave out --text");
    }

    @Test
    @Tag("integration")
    void otherLanguagesGetTheEnglishEncoderOnlyByName() throws Exception {
        Path data = Files.write(
                folder.resolve("letters.csv"),
                Stream.concat(
                                Stream.of("letter,y"),
                                IntStream.range(0, 60)
                                        .mapToObj(i ->
                                                "Wir haben den Antrag für das Haus " + i + " geprüft," + (i % 2 == 0)))
                        .toList());
        Path cached = folder.resolve("models--" + PretrainedModel.DEFAULT.replace("/", "--"));
        String commit = "1".repeat(40);
        LocalModels.tinyEncoder(cached.resolve("snapshots").resolve(commit));
        Files.writeString(Files.createDirectory(cached.resolve("refs")).resolve("main"), commit);

        List<String> flags =
                List.of("--label=y", "--text=letter", "--rounds=1", "--solvers=1", "--steps=2", "--batch=8");

        for (List<String> model : List.of(List.of("--model=auto"), List.<String>of())) {
            try (Forked run = startOffline(data, model, flags)) {
                assertThat(run.status(120)).as(run.text()).isNotZero();
                assertThat(run.text()).contains("could not fetch " + PretrainedModel.MULTILINGUAL, "--model bert");
            }
        }
        try (Forked run = startOffline(data, "--model=bert", flags)) {
            assertThat(run.status(120)).as(run.text()).isZero();
            assertThat(run.text()).contains("warning: --model bert takes the English encoder");
        }
    }

    private Forked startOffline(Path data, Object... flags) throws IOException {
        return Forked.start(
                folder.resolve(data.getFileName() + ".txt"),
                List.of("env", "HF_HUB_OFFLINE=1", "HF_HOME=" + folder, "HF_HUB_CACHE=" + folder),
                new TrainRuns(folder).command("model", data, List.of(flags)));
    }

    private String offline(Path data, String... flags) throws Exception {
        try (Forked run = startOffline(data, "--model=auto", List.of(flags))) {
            assertThat(run.status(120)).isNotZero();
            return run.text();
        }
    }
}
