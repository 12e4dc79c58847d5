package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.ParsedFlags;
import computer.autonet.app.demo.TinyTask;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.model.llama.LoraAdapter;
import computer.autonet.ml.model.llama.grpo.GrpoFamily;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.testkit.TinyGrpo;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The local defaults of the families for images, text and rewards (LEARN-16). */
class NeuralDefaultsTest {
    @TempDir
    Path folder;

    private static TrainingOrder order(
            Function<TrainSettings, JobPlanner> planner, ReaderRevision revision, Object... arguments) {
        TrainSettings settings = ParsedFlags.of(TrainRuns.words(arguments));
        DispatchingTrainer trainer = DispatchingTrainer.withThreads(1);
        try (var importer = new DataImporter(settings.reading(), note -> {})) {
            return new TrainWorkflow(
                            TrainingListener.NONE,
                            importer.earlier(revision),
                            trainer,
                            TrainWorkflow.Locations.of(settings))
                    .prepare(settings.source().orElseThrow(), planner.apply(settings), JobPlanner.Scaling.ON)
                    .order();
        } finally {
            trainer.shutDown();
        }
    }

    private static TrainingOrder local(Object... arguments) {
        return order(JobPlanner::local, ReaderRevision.FIFTH, arguments);
    }

    private List<Object> rewards() throws IOException {
        return List.of(
                "--environment",
                Files.writeString(folder.resolve("my.lua"), TinyGrpo.LARGEST_DIGIT.replace("8, 1", "2, 5")),
                "--tasks=24",
                "--group-size=2",
                "--model",
                TinyTask.writeModel(folder.resolve("base")));
    }

    private List<Object> command(String family) throws IOException {
        return switch (family) {
            case "llama-grpo" -> rewards();
            case "llama" ->
                List.of(
                        Files.writeString(
                                folder.resolve("play.txt"), "To be, or not to be, that is the question.\n".repeat(40)),
                        "--max-tokens=16",
                        "--model",
                        TinyLlama.write(folder.resolve("base")));
            default -> List.of("digits", "--model", family);
        };
    }

    @ParameterizedTest
    @CsvSource({"cnn", "conv-jepa", "llama", "llama-grpo"})
    void learn16OneSolverDoesLessWorkAndEarlierRunsAndScheduleOptionsKeepTheirJob(String family) throws IOException {
        List<Object> command = command(family);
        TrainingOrder network = order(JobPlanner::new, ReaderRevision.FIFTH, command);
        TrainingOrder local = local(command);

        assertThat(local.first().initial().manifest().family()).isEqualTo(family);
        assertThat(local.first().solvers()).isOne();
        assertThat(millisAtOneExampleASecond(local)).isLessThan(millisAtOneExampleASecond(network));
        assertThat(order(JobPlanner::local, ReaderRevision.FOURTH, command).fingerprint())
                .isEqualTo(network.fingerprint());
        assertThat(local(command, "--solvers=3").fingerprint()).isEqualTo(network.fingerprint());
    }

    private static long millisAtOneExampleASecond(TrainingOrder order) {
        Duration step = Duration.ofSeconds(order.first().plan().batch());
        return TrainingEstimate.localMillis(order, new MachineSpeed(step, Duration.ZERO, Duration.ZERO));
    }

    private static List<String> adapted(SavedModel model) {
        return LoraAdapter.of(GrpoFamily.withoutEnvironment(model).manifest()).targetModules();
    }

    @Test
    void anAdapterOnAllLayersGetsALowerRate() throws IOException {
        List<Object> command = rewards();
        TrainingJob wide = local(command, "--lora-targets=all-linear").first();
        TrainingJob narrow = local(command).first();

        assertThat(adapted(wide.initial())).hasSize(7);
        assertThat(adapted(narrow.initial())).containsExactly("q_proj", "v_proj");
        assertThat(narrow.plan().learningRateMicros()).isEqualTo(4 * wide.plan().learningRateMicros());
    }

    @Test
    @Tag("integration")
    void aDefaultRunOnRewardsVerifiesAndDoesNotDependOnTheThreads() throws IOException {
        var runs = new TrainRuns(folder);
        List<Object> command = rewards();

        JsonNode one = runs.train("one", command, "--threads=1");
        JsonNode two = runs.train("two", command, "--threads=2");

        assertThat(two.get("model")).isEqualTo(one.get("model"));
        runs.assertReproduced("one", folder.resolve("my.lua"));
        runs.assertReproduced("one", folder.resolve("my.lua"), "--base", folder.resolve("base"));
    }
}
