package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.cli.train.TrainRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchSpaceTest {
    private final PenguinOrders penguins = new PenguinOrders();

    @AfterEach
    void close() {
        penguins.close();
    }

    @Test
    void trialsAreDistinctAndRepeatableAndNoneWorksLongerThanTheDefault() {
        TrainingOrder order = penguins.order("--search=16");

        assertThat(order.first().fingerprint()).isEqualTo(penguins.order().fingerprint());
        assertThat(order.fingerprint()).isEqualTo(penguins.order("--search=16").fingerprint());
        assertThat(order.jobs()).extracting(TrainingJob::plan).hasSize(16).doesNotHaveDuplicates();
        assertThat(order.jobs().stream().map(job -> job.initial().manifest()).distinct())
                .hasSizeGreaterThan(3);
        assertThat(order.jobs()).allMatch(job -> work(job) < 1.05 * work(order.first()));
    }

    private static double work(TrainingJob job) {
        return (double) job.plan().steps()
                * job.plan().batch()
                * job.initial().manifest().costPerExample();
    }

    @Test
    void givenOptionsStayFixed() {
        TrainingOrder order = penguins.order(
                "--search=4",
                "--learning-rate=0.00123",
                "--batch=7",
                "--steps=11",
                "--rounds=5",
                "--solvers=2",
                "--samples=1");

        assertThat(order.jobs())
                .extracting(job -> List.of(
                        job.plan().learningRateMicros(),
                        job.plan().batch(),
                        job.plan().steps(),
                        job.rounds(),
                        job.solvers(),
                        job.samples()))
                .containsOnly(List.of(1_230, 7, 11, 5, 2, 1));
    }

    @Test
    void moreTrialsThanTheOptionsLeaveAreRefusedWithTheNumberThatFits() {
        assertThatThrownBy(() -> penguins.order("--search=8", "--learning-rate=0.01", "--batch=8"))
                .hasMessageContainingAll("FLAG_INVALID", "use --search 7");
        assertThat(penguins.order("--search=7", "--learning-rate=0.01", "--batch=8")
                        .jobs())
                .hasSize(7);
    }

    @Test
    void moreTrialsOrSolversThanTheDataFillsAreRefusedWithTheNumberThatFits(@TempDir Path folder) throws IOException {
        Path thirty = new TrainRuns(folder).penguins("few.csv", row -> row % 10 == 0 && row <= 300);

        assertThatThrownBy(() -> penguins.order(thirty, JobPlanner.Scaling.ON, "--search=16"))
                .hasMessageContainingAll("DATASET_TOO_SMALL", "use --search 6");
        assertThatThrownBy(() -> penguins.order(thirty, JobPlanner.Scaling.ON, "--solvers=64"))
                .hasMessageContainingAll("DATASET_TOO_SMALL", "--solvers 15");
    }
}
