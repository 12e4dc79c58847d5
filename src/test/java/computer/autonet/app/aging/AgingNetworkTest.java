package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Verifier;
import computer.autonet.protocol.role.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short {@link YearSoak}, and proof that its checks can fail. */
@Tag("faults")
@Tag("computing")
class AgingNetworkTest {
    @TempDir
    Path folder;

    @Test
    void workersFinishProjectAfterProjectOnOneGrantThroughEveryIncident() throws IOException {
        assertThat(new Workload(6, 36, 2).verify(1, folder, 4))
                .startsWith("6 days, 36 projects")
                .contains("new validators");
    }

    @Test
    void stakesAreRenewedOverAYearWithIdleMonths() throws IOException {
        assertThat(new Workload(400, 4, 2).verify(1, folder, 1)).contains("renewed stakes");
    }

    @Test
    void batchJobsBountiesAndCancellationsPayForFinishedWorkAndRefundTheRest() throws IOException {
        assertThat(new Workload(1, 1, 2, 6, false).verify(1, folder, 1))
                .contains(
                        "1 batch jobs",
                        "1 bounties",
                        "1 upheld reports",
                        "1 cancelled bounties",
                        "1 cancellations (joining)",
                        "1 cancellations (training)");
    }

    @Test
    void workersThatSleepEveryNightGainWhileTheNodeRestarts() throws IOException {
        assertThat(new Workload(8, 32, 4, 0, true).verify(1, folder, 1)).contains("sleeps", "node restarts");
    }

    @Test
    void aJobsCostMayVaryButNotGrow() {
        var costs = new JobCosts();
        for (int job = 0; job < 12; job++) {
            costs.add("bounties", Map.of("entries", job % 5 == 0 ? 900.0 : 200.0));
            costs.add("batch jobs", Map.of("entries", 80.0 + 20 * job));
        }
        assertThatThrownBy(costs::assertLevel)
                .hasMessageContaining("batch jobs: 120.0 to 280.0 entries")
                .hasMessageNotContaining("bounties");
    }

    @Test
    void theTrafficOfTrainDoesNotGrowWithEarlierProjects() throws IOException, InterruptedException {
        try (var network = new AgingNetwork(1, folder)) {
            var owner = new OwnerActions(network, false);
            List<Long> bytes = new ArrayList<>();
            for (int project = 0; project < 16; project++) {
                bytes.add(owner.train().bytes());
            }
            // By the eighth, the owner's log and the earlier checkpoints are cached.
            assertThat((double) bytes.get(15)).as("%s", bytes).isLessThan(1.05 * bytes.get(7));
            try (Stream<Path> files = Files.walk(network.folder.resolve("runs"))) {
                assertThat(files.filter(file -> file.endsWith("checkpoints")))
                        .hasSize(bytes.size())
                        .allSatisfy(file -> {
                            var export = new ExportFolder(file.resolveSibling(""));
                            var newest =
                                    new Verifier(export).verify().certified().orElseThrow();
                            assertThat(newest.entries()).isPositive();
                            assertThat(new Verifier(export, Optional.of(newest.id()), false)
                                            .verify()
                                            .problem())
                                    .isEmpty();
                        });
            }
        }
    }

    @Test
    void aStallIsReportedWithItsCause() throws IOException {
        try (var network = new AgingNetwork(1, folder)) {
            network.workers.stream()
                    .filter(worker -> worker.role == Role.SOLVER)
                    .forEach(WorkerMachine::stop);
            network.launch(1);
            assertThatThrownBy(network::finishProjects).hasMessageContaining("stalled");
            assertThat(network.diagnosis()).containsPattern("round 1: .*solver");
        }
    }

    @Test
    void aPenaltyWithoutAKnownOutageIsAViolation() throws IOException {
        var network = new AgingNetwork(1, folder);
        network.launch(1);
        network.finishProjects();
        // A validator's fine follows its pay, which the next project's first checkpoint orders.
        network.pass(Duration.ofHours(2));
        network.launch(1);
        network.finishProjects();
        network.settle();
        network.workers.get(0).stop();
        network.launch(1);
        network.finishProjects();
        assertThatThrownBy(network::close).hasMessageContaining("without an outage");
    }
}
