package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.OutcomeJson;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.RoundLoss;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.EmbeddedNetwork;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class EarlyStoppingTest {
    @TempDir
    Path folder;

    /** The latest fifth has the opposite labels, so all training raises the validation loss. */
    private Path drifting() throws IOException {
        var random = new SplittableRandom(1);
        var table = new StringBuilder("a,b,c,d,day,species\n");
        for (int row = 0; row < 200; row++) {
            boolean high = row % 2 == 0;
            random.ints(4, 0, 30)
                    .forEach(cell -> table.append(high ? cell + 70 : cell).append(".5,"));
            table.append(row / 2).append(high == (row < 160) ? ",yes\n" : ",no\n");
        }
        return Files.writeString(folder.resolve("drifting.csv"), table);
    }

    @Test
    void best07GivenRoundsAllRunAndOlderRulesGetNoTerm() {
        try (var penguins = new PenguinOrders()) {
            TrainingJob usual = penguins.order().first();
            TrainingJob fixed = penguins.order("--rounds=" + usual.rounds()).first();
            TrainingJob old = penguins.order(Path.of(TrainRuns.PENGUINS), JobPlanner.Scaling.OFF)
                    .first();

            assertThat(term(usual)).contains(new BestRound(3));
            assertThat(term(fixed)).contains(new BestRound(0));
            assertThat(term(old)).isEmpty();
            assertThat(fixed.fingerprint()).isNotEqualTo(usual.fingerprint());
            assertThat(old.withoutEarlyStop().fingerprint()).isEqualTo(old.fingerprint());
        }
    }

    @Test
    void best07ADecayingRateWaitsForHalfOfItsRounds() {
        try (var penguins = new PenguinOrders()) {
            TrainingJob usual = penguins.order().first();
            var momentum = new ModelFamily.Hyperparameters(24, 40, 64, 28_000, 4).withOuterOptimizer(700_000, 0);

            assertThat(term(PenguinOrders.flags().job(usual.initial(), usual.data(), JobPlanner.Scaling.ON, momentum)))
                    .contains(new BestRound(12));
        }
    }

    private static Optional<BestRound> term(TrainingJob job) {
        TrainingOffer offer = PenguinOrders.offer("60");
        return offer.terms("test", job, offer.placeholder(job), job.rounds(), 1, PenguinOrders.LAW)
                .scalingOrNone()
                .bestRound();
    }

    @Test
    @Tag("models")
    void best04TrainDeliversTheBestRoundOfAStoppedProject() throws Exception {
        TrainingListener listener = TrainingListener.NONE;
        Trainer trainer = DispatchingTrainer.withThreads(1);
        try (var orders = new PenguinOrders("--split-time=day")) {
            TrainWorkflow workflow = orders.workflow(listener, trainer, folder, Optional.empty());
            var prepared = workflow.prepare(
                    drifting(),
                    PenguinOrders.flags("--split-time=day", "--solvers=1", "--steps=2", "--learning-rate=0.00002"),
                    JobPlanner.Scaling.ON);
            try (var network =
                    new EmbeddedNetwork(folder.resolve("run"), prepared.order(), role -> trainer, WorkListener.NONE)) {
                ProcessId project = network.start(listener).get(0);
                Session session = network.session();
                JsonNode result = OutcomeJson.of(workflow.follow(session, project, prepared.inputs()));
                int best = result.get("resultRound").asInt();
                JsonNode rounds = result.get("rounds");

                assertThat(result.get("stoppedEarly").asBoolean())
                        .as("%s", rounds)
                        .isTrue();
                assertThat(rounds).hasSize(best + 3);
                assertThat(ModelFolder.read(folder.resolve("model")).id().toString())
                        .isEqualTo(rounds.get(best - 1).get("model").asText())
                        .isNotEqualTo(rounds.get(best + 2).get("model").asText());

                assertThat(session.await(session.client().account(project.hash()))
                                .state()
                                .balance())
                        .isEqualTo(Amount.ZERO);
                List<RoundLoss> losses =
                        session.project(project).scaling().orElseThrow().losses();
                assertThat(losses.get(best).baseLossMicros())
                        .isEqualTo(losses.get(best - 1).lossMicros());
            }
        }
    }

    @Test
    @Tag("models")
    void aRepeatedCommandFindsItsStoppedProjects() throws IOException {
        var runs = new TrainRuns(folder);
        List<Object> job = List.of(drifting(), "--label=species", "--solvers=1", "--steps=5", "--split-time=day");
        JsonNode single = runs.train("model", job);
        assertThat(single.get("stoppedEarly").asBoolean()).isTrue();
        assertThat(runs.train("model", job).get("project")).isEqualTo(single.get("project"));

        JsonNode trials = runs.train("search", job, "--search=3").get("trials");
        assertThat(trials.findValuesAsText("status")).containsExactlyInAnyOrder("best", "finished", "dropped");
        assertThat(trials.findValuesAsText("rounds")).containsAnyOf("4", "5");
        assertThat(runs.train("search", job, "--search=3").get("trials")).isEqualTo(trials);
    }
}
