package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Autonet;
import computer.autonet.api.ParsedFlags;
import computer.autonet.api.TrainOptions;
import computer.autonet.api.TrainResult;
import computer.autonet.app.Main;
import computer.autonet.base.Hash;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalResumeTest {
    private static final Path PENGUINS = Path.of(TrainRuns.PENGUINS);
    private static final Hash JOB = Hash.digest("job");
    private static final Hash COMMAND = Hash.digest("command");
    private static final Hash OTHER = Hash.digest("other");

    @TempDir
    Path folder;

    private TrainOptions penguins(String name) {
        return TrainOptions.of(PENGUINS)
                .label("species")
                .rounds(2)
                .steps(4)
                .out(folder.resolve(name))
                .dataDir(folder.resolve(name + "-run"));
    }

    private TrainOptions resuming(String name) {
        return TrainOptions.withoutData()
                .resume(folder.resolve(name + "-run").toString())
                .out(folder.resolve(name));
    }

    private static void interrupt(TrainOptions options, String line) {
        assertThatThrownBy(() -> Autonet.train(options, event -> {
                    if (event.text().startsWith(line)) {
                        throw new IllegalStateException("stopped");
                    }
                }))
                .hasMessage("stopped");
    }

    @Test
    @Tag("integration")
    void learn18ARunContinuesFromItsFolderToAModelThatVerifies() {
        interrupt(penguins("model"), "    1 ");

        assertThatThrownBy(() -> Autonet.train(penguins("model")
                        .seed(2)
                        .resume(folder.resolve("model-run").toString())))
                .hasMessageStartingWith("DATA_DIR_IN_USE");
        assertThat(Autonet.train(resuming("model")).hash())
                .isEqualTo(Autonet.train(penguins("whole")).hash());
        assertThat(Autonet.verify(folder.resolve("model"), PENGUINS).reproduced())
                .isTrue();
    }

    @Test
    @Tag("integration")
    void aFinishedRunKeepsNoFrozenWeightsAndStillDeliversAndVerifies() throws IOException {
        Path text = Files.writeString(
                folder.resolve("text.txt"),
                IntStream.range(0, 300).mapToObj(i -> "line " + i).collect(Collectors.joining(" ")));
        Path run = folder.resolve("tuned-run");
        TrainOptions options = TrainOptions.of(text)
                .model(TinyLlama.write(folder.resolve("base")).toString())
                .rounds(1)
                .steps(2)
                .solvers(1)
                .out(folder.resolve("tuned"))
                .dataDir(run);

        TrainResult first = Autonet.train(options);

        List<String> frozen = ModelFolder.read(first.folder()).manifest().frozen().values().stream()
                .map(blob -> blob.id().toString())
                .toList();
        try (Stream<Path> files = Files.walk(run)) {
            assertThat(files.map(file -> String.valueOf(file.getFileName())).toList())
                    .doesNotContainAnyElementsOf(frozen)
                    .doesNotContain("work");
        }
        assertThat(Main.run(
                        "verify",
                        JsonMappers.JSON
                                .readTree(first.json())
                                .required("export")
                                .asText()))
                .isZero();
        assertThat(Autonet.train(options).hash()).isEqualTo(first.hash());
        assertThatThrownBy(() -> Autonet.train(resuming("tuned"))).hasMessageStartingWith("DATA_MISSING");
    }

    @Test
    @Tag("integration")
    void aSearchNeedsItsCommand() {
        interrupt(penguins("model").search(2).solvers(1), "rung ");

        assertThatThrownBy(() -> Autonet.train(resuming("model")))
                .hasMessageContainingAll("DATA_MISSING", "to the command that began it");
    }

    @Test
    @Tag("integration")
    void func06ARunOnBoughtFeaturesNeedsItsCommand() throws Exception {
        try (var orders = new PenguinOrders()) {
            TrainWorkflow workflow =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), folder, Optional.empty());
            JobPlanner planner = PenguinOrders.flags("--rounds=1", "--steps=2", "--solvers=1");
            TrainWorkflow.Prepared plain = workflow.prepare(PENGUINS, planner, JobPlanner.Scaling.ON);
            workflow.embedded(
                    new TrainWorkflow.Prepared(plain.order(), plain.inputs().with(new BoughtFeatures(2, 1))), planner);
        }

        for (TrainOptions options : List.of(resuming("other"), penguins("other"))) {
            assertThatThrownBy(() ->
                            Autonet.train(options.resume(folder.resolve("run").toString())))
                    .hasMessageContainingAll("FLAG_INVALID", "with --buy-features and without --resume");
        }
    }

    @Test
    @Tag("integration")
    void data43AnEarlierModelWithIdentifiersIsSavedOnlyIfAFlagNamesThem() throws IOException {
        Path data = Files.writeString(
                folder.resolve("visits.csv"),
                IntStream.range(0, 300)
                        .mapToObj(i -> "p" + i % 25 + "@example.org," + i % 50 + ".5,c" + i % 2)
                        .collect(Collectors.joining("\n", "contact,dose,species\n", "\n")));
        TrainSettings settings = ParsedFlags.of("--label=species", "--model=trees", "--rounds=1", "--steps=2");
        Path run = Files.createDirectory(folder.resolve("old-run"));
        try (var orders = new PenguinOrders()) {
            TrainWorkflow today =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), folder, Optional.empty());
            Hash job = today.silent(today.importer().earlier(ReaderRevision.FIFTH))
                    .prepare(data, JobPlanner.local(settings), JobPlanner.Scaling.ON)
                    .order()
                    .fingerprint();
            Files.createFile(run.resolve("job-" + job.brief() + "-rules-6"));
        }
        TrainOptions command = TrainOptions.of(data)
                .label("species")
                .model("trees")
                .rounds(1)
                .steps(2)
                .resume(run.toString());

        List<String> models = new ArrayList<>();
        for (TrainOptions options : List.of(command, resuming("old"))) {
            Path out = folder.resolve("out-" + models.size());
            assertThatThrownBy(() -> Autonet.train(options.out(out))).hasMessageContaining("--categorical contact");
            assertThat(out).doesNotExist();
            models.add(Autonet.train(options.out(out).categorical("contact")).hash());
        }

        assertThat(models.get(1)).isEqualTo(models.get(0));
        assertThat(Autonet.verify(folder.resolve("out-0"), data).problem()).isEmpty();
    }

    @Test
    void func06OnlyARunWithoutACommandBesideSavedFeaturesMayHaveBoughtThem() throws IOException {
        RunFolder marked = RunFolder.claim(folder.resolve("new"), JOB, Optional.of(COMMAND));
        RunFolder unmarked = RunFolder.claim(folder.resolve("old"), JOB, Optional.empty());
        assertThat(unmarked.mayHaveBoughtFeatures()).isFalse();

        Files.createFile(FeatureFile.choose(folder, JOB, 0));

        assertThat(unmarked.mayHaveBoughtFeatures()).isTrue();
        assertThat(marked.mayHaveBoughtFeatures()).isFalse();
    }

    @Test
    void aFolderWithoutARunAndOptionsThatAreFixedOrRemoteAreRefused() {
        assertThatThrownBy(() -> Autonet.train(resuming("none"))).hasMessageContaining("holds no training run");
        assertThatThrownBy(() -> Autonet.train(resuming("none").rounds(3))).hasMessageContaining("options are fixed");
        assertThatThrownBy(() -> Autonet.train(resuming("none").budget("5")))
                .hasMessageContaining("--budget does not apply");
        assertThatThrownBy(() -> Autonet.train(resuming("none").resume("train-1a2b3c4d")))
                .hasMessageContainingAll("train-1a2b3c4d is no folder", ".autonet/");
    }

    @Test
    void learn18OnlyAnUnfinishedRunThatMayBeTheSameCommandsStopsANewJob() throws IOException {
        List<Path> same = List.of(RunFolder.claim(folder.resolve("same"), JOB, Optional.of(COMMAND))
                .path());
        List<Path> unknown = List.of(RunFolder.claim(folder.resolve("unknown"), JOB, Optional.empty())
                .path());

        RunFolder.requireNoneUnfinished(same, OTHER, OTHER);
        for (List<Path> runs : List.of(same, unknown)) {
            RunFolder.requireNoneUnfinished(runs, JOB, COMMAND);
            assertThatThrownBy(() -> RunFolder.requireNoneUnfinished(runs, OTHER, COMMAND))
                    .hasMessageContainingAll("RUN_UNFINISHED", "train --resume " + runs.get(0));
            Files.createDirectory(runs.get(0).resolve("export-1"));
            RunFolder.requireNoneUnfinished(runs, OTHER, COMMAND);
        }
    }

    @Test
    void learn18ACommandsFingerprintDependsOnItsOptionsAndNotOnTheReader() {
        try (var orders = new PenguinOrders()) {
            TrainWorkflow today =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), folder, Optional.empty());
            TrainWorkflow earlier = today.silent(today.importer().earlier(ReaderRevision.FIFTH));
            JobPlanner planner = PenguinOrders.flags("--model=auto");
            TrainWorkflow.Prepared one = today.prepare(PENGUINS, planner, JobPlanner.Scaling.ON);
            TrainWorkflow.Prepared other = earlier.prepare(PENGUINS, planner, JobPlanner.Scaling.ON);

            assertThat(one.order().fingerprint()).isNotEqualTo(other.order().fingerprint());
            assertThat(one.command(planner.settings()))
                    .isEqualTo(other.command(planner.settings()))
                    .isNotEqualTo(one.command(planner.settings().with(TrainOption.SEED, 2L)));
        }
    }
}
