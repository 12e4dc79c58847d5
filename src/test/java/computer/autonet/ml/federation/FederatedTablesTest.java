package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.AdultMembers;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.testkit.TestData;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Public tables among five uneven members. Errors are the RMSE or log loss on the test rows. */
@Tag("models")
@Tag("computing")
class FederatedTablesTest {
    @TempDir
    Path folder;

    private static void assertWithin(TableStudy study, Path test, double maxError) {
        double error = study.error(test);
        System.out.println(test + ": error " + error + ", " + study.sums() + " sums, " + study.bytesSent() + " bytes");
        assertThat(error).isLessThan(maxError);
        assertThat(study.sums()).isLessThanOrEqualTo(205);
        assertThat(study.bytesSent()).isLessThan(64 << 20);
    }

    @ParameterizedTest
    @EnumSource
    void theDefaultModelBeatsAConstant(SharedTable table) throws Exception {
        assertThat(TableStudy.run(table, StudySettings.AUTO, folder, 1).error(table.test()))
                .isLessThan(table.constantError());
    }

    @ParameterizedTest
    @CsvSource({"HOTEL, 16.5", "HPC, 0.46", "LENDING, 0.190", "DIAMONDS, 600"})
    void treesComeCloseToPooledTraining(SharedTable table, double maxError) throws Exception {
        assertWithin(TableStudy.run(table, "trees", folder, 1), table.test(), maxError);
    }

    @ParameterizedTest
    @CsvSource({"false, 0.283, 0.869", "true, 0.29, 0.86"})
    void treesFitAdultEvenIfTheLargestMemberLeaves(boolean leaves, double maxLoss, double minAccuracy)
            throws Exception {
        AdultMembers.Split split = AdultMembers.write(
                TestData.require("data/adult"), folder, Integer.MAX_VALUE, AdultMembers.FIVE_SHARES, 1);
        TableStudy study = TableStudy.run(
                new InMemorySums(5, 1, (member, sum) -> leaves && member == 0 && sum >= 30),
                Studies.of(
                        "label=" + AdultMembers.LABEL,
                        "classes=" + String.join(",", AdultMembers.CLASSES),
                        "model=trees"),
                split.members(),
                folder);
        double accuracy = StudyResult.score(study.largest().model(), split.test());
        System.out.println("accuracy " + accuracy);
        assertWithin(study, split.test(), maxLoss);
        assertThat(accuracy).isGreaterThanOrEqualTo(minAccuracy);
    }
}
