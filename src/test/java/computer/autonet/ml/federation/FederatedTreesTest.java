package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.SavedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FederatedTreesTest {
    /** Histograms, moments, two of quantiles, the diagnostics and the metrics. */
    private static final int OTHER_SUMS = 6;

    @TempDir
    Path folder;

    /** The cost and the outcome follow from the site, the dose and whether it is missing. The noise follows from nothing. */
    private Path table(int rows, int seed) throws IOException {
        var random = new Random(seed);
        List<String> lines = new ArrayList<>(List.of("dose,site,cost,outcome,noise"));
        for (int row = 0; row < rows; row++) {
            int dose = random.nextInt(100);
            int site = random.nextInt(3);
            int level = dose < 10 ? 2 : dose > (site == 1 ? 30 : 70) ? 1 : 0;
            lines.add(String.join(
                    ",",
                    dose < 10 ? "" : Integer.toString(dose),
                    List.of("north", "south", "west").get(site),
                    Integer.toString(100 + 100 * level),
                    List.of("home", "stay", "moved").get(level),
                    Double.toString(random.nextGaussian())));
        }
        return Files.write(folder.resolve(seed + ".csv"), lines);
    }

    private List<Path> members() throws IOException {
        return List.of(table(400, 1), table(200, 2), table(200, 3), table(100, 4), table(1, 5));
    }

    private Path test() throws IOException {
        return table(300, 9);
    }

    private static StudySettings trees(String... more) {
        return Studies.of(Stream.concat(Stream.of("model=trees", "columns=dose,site"), Stream.of(more))
                .toArray(String[]::new));
    }

    private SavedModel train(InMemorySums sums, StudySettings study, List<Path> files) throws Exception {
        return TableStudy.run(sums, study, files, folder).largest().model();
    }

    private FederatedLearner open(StudySettings study) throws IOException {
        return FederatedLearner.open(study, test(), ReadOptions.DEFAULTS, folder.resolve("ledger"), 1, line -> {});
    }

    @Test
    void fedt04MembersWhoComeAndGoSaveOneOrdinaryModelAlsoWhenTheyResume() throws Exception {
        StudySettings study = trees("label=outcome", "classes=home,stay,moved,unseen", "rounds=30");
        var sums = new InMemorySums(5, 1, (member, sum) -> sum >= 4 && member == sum % 5);
        TableStudy first = TableStudy.run(sums, study, members(), folder);
        first.largest().save(folder.resolve("model"));

        SavedModel saved = ModelFolder.read(folder.resolve("model"));
        assertThat(saved.manifest().family()).isEqualTo("trees");
        assertThat(StudyResult.score(saved, test())).isGreaterThan(0.97);
        assertThat(folder.resolve("model/README.md")).content().contains("show single rows");
        assertThat(first.sums()).isEqualTo(30 + OTHER_SUMS);
        assertThat(train(sums, study, members()).id()).isEqualTo(saved.id());
        try (FederatedLearner learner = open(study)) {
            var quorum = new SecureSums.Quorum(5, 4, 1);
            assertThat(learner.maxUpload(quorum).orElseThrow()).isGreaterThan(first.bytesSent());
            assertThat(learner.disclosure(quorum)).anyMatch(line -> line.contains("show single rows"));
        }
    }

    @Test
    void fedt05TrainingOnNoiseStopsEarlyAndKeepsTheBestRound() throws Exception {
        var sums = new InMemorySums(5, 1);
        int kept = TreesFamily.usedSteps(train(sums, trees("label=noise"), members())) - 1;
        assertThat(kept).isLessThan(40);
        assertThat(sums.requests()).hasSize(kept + 21 + OTHER_SUMS);
    }

    /** Without the first member the summed loss is much lower, which must not make that round look the best. */
    @Test
    void fedt05AnAbsenceDoesNotChooseTheRound() throws Exception {
        var sums = new InMemorySums(5, 1, (member, sum) -> member == 0 && sum == 7);
        assertThat(TreesFamily.usedSteps(train(sums, trees("label=cost", "rounds=5"), members())))
                .isEqualTo(1 + 5);
    }

    @Test
    void fedt01AMistypedLabelDoesNotSpoilARegression() throws Exception {
        List<Path> files = members();
        Files.writeString(files.get(0), "50,west,1e12,home,0\n51,west,-1e9,home,0\n", StandardOpenOption.APPEND);
        SavedModel model = train(new InMemorySums(5, 1), trees("label=cost", "rounds=60"), files);
        assertThat(StudyResult.score(model, test())).isLessThan(20);
    }

    @Test
    void aSingleRoundOnCategoriesAloneGivesAModel() throws Exception {
        SavedModel model = train(new InMemorySums(5, 1), trees("label=cost", "columns=site", "rounds=1"), members());
        assertThat(TreesFamily.usedSteps(model)).isEqualTo(2);
    }

    @Test
    void fedt01SettingsThatTreesCannotHonourAreRefusedBeforeAnySum() {
        String many = IntStream.range(0, 65).mapToObj(i -> "c" + i).collect(Collectors.joining(","));
        assertRefused("epsilon=3", "model=mlp");
        assertRefused("steps=10", "leave out steps");
        assertRefused("classes=" + many, "at most 64 classes");
    }

    private void assertRefused(String setting, String message) {
        assertThatThrownBy(() -> open(trees("label=cost", setting)).close())
                .isInstanceOf(DataException.class)
                .hasMessageContaining(message);
    }
}
