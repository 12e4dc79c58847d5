package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.OutcomeJson;
import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.Stage;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.terminal.Session;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A search with the real engines on the embedded network. */
@Tag("integration")
@Timeout(600)
class ModelSearchTest {
    private static final Path DATA = Path.of(TrainRuns.PENGUINS);
    private static final String[] FLAGS = {"--search=4", "--rounds=2", "--solvers=1", "--steps=10"};

    @TempDir
    Path folder;

    @Test
    void anInterruptedSearchPaysOnceOutlivesADivergedTrialAndIgnoresTheTestSet() throws Exception {
        try (var penguins = new PenguinOrders()) {
            TrainingOrder order = penguins.order(DATA, JobPlanner.Scaling.ON, FLAGS);
            Trainer trainer = divergingOn(order.jobs().get(1).plan());
            assertThatThrownBy(
                            () -> penguins.workflow(stoppingAt("round 2 of 2, for"), trainer, folder, Optional.empty())
                                    .embedded(DATA, PenguinOrders.flags(FLAGS)))
                    .isInstanceOf(CancellationException.class);

            Path mislabelled = Files.writeString(
                    folder.resolve("test.csv"),
                    Files.readString(DATA)
                            .replace("Adelie", "Chinstrap")
                            .replace("Gentoo", "Adelie")
                            .replace(".", ".0"));
            var text = new ByteArrayOutputStream();
            TrainingListener listener = new PrintStream(text, true, StandardCharsets.UTF_8)::println;
            TrainWorkflow workflow = penguins.workflow(listener, trainer, folder, Optional.of(mislabelled));
            TrainWorkflow.Prepared prepared = workflow.prepare(DATA, PenguinOrders.flags(FLAGS), JobPlanner.Scaling.ON);
            try (var network =
                    new EmbeddedNetwork(folder.resolve("run"), prepared.order(), role -> trainer, WorkListener.NONE)) {
                ProjectLauncher launcher = network.launcher(listener);
                List<ProcessId> projects = network.start(listener);
                JsonNode result = OutcomeJson.of(
                        workflow.search(launcher, prepared, projects, new TrainingProgress(listener, () -> 0), folder));

                assertSelectedByValidation(result);
                assertPaidOnce(launcher, projects);
                assertThat(text.toString(StandardCharsets.UTF_8))
                        .contains("resuming")
                        .containsPattern("\n +2 +mlp .* diverged");
            }
        }
    }

    private void assertSelectedByValidation(JsonNode result) {
        JsonNode trials = result.get("trials");
        JsonNode best = trials.get(result.get("bestTrial").asInt() - 1);
        assertThat(trials.findValuesAsText("status"))
                .containsExactlyInAnyOrder("best", "finished", "dropped", "diverged");
        assertThat(trials.findValues("loss"))
                .allMatch(loss -> loss.asDouble() >= best.get("loss").asDouble());
        assertThat(best.get("accuracy").asDouble()).isGreaterThan(0.9);
        assertThat(result.at("/metrics/accuracy").asDouble()).isLessThan(0.3);
        assertThat(result.get("project")).isEqualTo(best.get("project"));
        assertThat(ModelFolder.read(folder.resolve("model")).id())
                .hasToString(result.at("/rounds/" + (result.get("resultRound").asInt() - 1) + "/model")
                        .asText());
    }

    private static void assertPaidOnce(ProjectLauncher launcher, List<ProcessId> projects) {
        Session session = launcher.session();
        var payments = new OwnerPayments(session, launcher.owner().identity());
        Amount reward = session.project(projects.get(0)).terms().reward();
        assertThat(projects.stream().map(payments::paid))
                .containsExactlyInAnyOrder(reward, reward, reward.plus(reward), reward.plus(reward));
        assertThat(session.await(session.client().processes()))
                .filteredOn(id -> id.kind() == Kind.PROJECT)
                .hasSize(4)
                .allMatch(id -> session.project(id).stage() instanceof Stage.Complete);
        assertThat(projects.stream()
                        .map(id -> session.project(id)
                                .terms()
                                .ownerData()
                                .orElseThrow()
                                .blobs())
                        .distinct())
                .hasSize(1);
    }

    private static TrainingListener stoppingAt(String text) {
        return line -> {
            if (line.contains(text)) {
                throw new CancellationException(line);
            }
        };
    }

    private static Trainer divergingOn(TrainingPlan doomed) {
        Trainer honest = DispatchingTrainer.withThreads(1);
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, (self, method, arguments) -> {
                    if (method.getName().equals("train")
                            && ((TrainingPlan) arguments[0]).model().equals(doomed.model())) {
                        return CompletableFuture.failedFuture(new TrainingException(
                                TrainingException.Reason.DIVERGED, "the loss overflowed", "lower the rate"));
                    }
                    return method.getName().equals("withBlobs") ? self : method.invoke(honest, arguments);
                });
    }
}
