package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.testkit.IdxFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The id of a demo's project follows from that of its network, which follows from the images. */
class TrainingScenarioTest {
    private static Hash network(String dataset) {
        return network(dataset, KnownVersions.latest().rulesVersion());
    }

    private static Hash network(String dataset, long rulesVersion) {
        return new DemoParticipants(1, 3, 3, List.of())
                .genesis(TrainingScenario.of(dataset, "mlp", "iid", 3, 1, 1), rulesVersion)
                .networkId();
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 3000, 64", "5, 1, 5000, 64", "3, 100, 200000, 96"})
    void theCentralBaselineProcessesAsManyExamplesAsAllSolvers(int solvers, int stretch, int steps, int batch) {
        TrainingPlan central = TrainingScenario.of("digits", "mlp", "iid", solvers, 10, 1)
                .stretched(stretch)
                .centralPlan();

        assertThat(central.steps()).isEqualTo(steps);
        assertThat(central.batch()).isEqualTo(batch);
    }

    @Test
    void aDemoUnderAReleasedRulesVersionKeepsItsNetworkId() {
        assertThat(network("digits", 1).brief()).isEqualTo("c7ad69de");
        assertThat(network("digits", 2).brief()).isEqualTo("30988fa3");
        assertThat(network("digits", 3).brief()).isEqualTo("0d66ed27");
        assertThat(network("digits", 4).brief()).isEqualTo("7eb753b3");
    }

    @Test
    void otherImagesMakeAnotherNetworkAlsoInTheSameFolder(@TempDir Path folder) throws IOException {
        List<Hash> networks = new ArrayList<>(List.of(network("digits"), network("fashion")));
        IdxFiles.write(folder, "train", 500, 1);
        IdxFiles.write(folder, "t10k", 10, 1);
        networks.add(network(folder.toString()));
        assertThat(network(folder.toString())).as("the same images").isEqualTo(networks.get(2));
        for (String part : List.of("train", "t10k")) {
            IdxFiles.write(folder, part, part.equals("train") ? 500 : 10, 2);
            networks.add(network(folder.toString()));
        }
        assertThat(networks).hasSize(5).doesNotHaveDuplicates();
        assertThat(ShownDemo.inGuide()).contains("\nnetwork " + networks.get(0).brief() + ",");
    }
}
