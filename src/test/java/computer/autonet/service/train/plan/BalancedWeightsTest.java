package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.TrainWorkflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** KERNEL-11 with {@code --weight}. */
class BalancedWeightsTest {
    @TempDir
    Path temp;

    private static double fraudToHonest(TrainingOrder order) {
        ClassWeights weights = ClassWeights.of(order.first().initial().manifest());
        return weights.weight(0) / weights.weight(1);
    }

    @Test
    void classesGetEqualTotalWeightsUnlessAnEarlierReleaseStartedTheRun() throws IOException {
        List<String> lines = new ArrayList<>(List.of("a,w,species"));
        IntStream.range(0, 200).forEach(i -> lines.add(i + (i % 2 == 0 ? ".5,1,fraud" : ".5,50,honest")));
        Path data = Files.write(temp.resolve("t.csv"), lines);
        JobPlanner planner = PenguinOrders.flags("--weight=w", "--class-weight=balanced");
        try (var orders = new PenguinOrders("--weight=w")) {
            TrainWorkflow workflow =
                    orders.workflow(TrainingListener.NONE, DispatchingTrainer.withThreads(1), temp, Optional.empty());
            Function<TrainWorkflow, TrainWorkflow.Prepared> preparation =
                    reading -> reading.prepare(data, planner, JobPlanner.Scaling.ON);
            assertThat(fraudToHonest(preparation.apply(workflow).order())).isCloseTo(50, within(0.001));
            assertThat(fraudToHonest(preparation
                            .apply(workflow.silent(workflow.importer().earlier(ReaderRevision.THIRD)))
                            .order()))
                    .isEqualTo(1);
        }
    }
}
