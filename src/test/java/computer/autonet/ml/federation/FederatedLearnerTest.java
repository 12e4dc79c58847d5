package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ExampleBatches;
import computer.autonet.ml.data.dataset.MemberTable;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FederatedLearnerTest {
    private static final List<String> HEADER = List.of("Dose", "Site", "Admitted", "Ward", "Cost", "Outcome");
    private static final List<String> SITES = List.of("Zürich", "Genève", "Plantedville");
    private static final String[] OUTCOME = {"label=outcome", "classes=home,stay,moved", "ignore=cost"};

    @TempDir
    Path folder;

    /** The outcome and the cost follow from the dose and the site. Only odd seeds have the class "moved". */
    private static List<List<String>> rows(int count, long seed) {
        var random = new Random(seed);
        List<List<String>> rows = new ArrayList<>(List.of(HEADER));
        for (int i = 0; i < count; i++) {
            double dose = random.nextInt(400) / 4.0 - 20;
            int site = random.nextInt(seed % 2 == 1 ? 3 : 2);
            rows.add(List.of(
                    Double.toString(dose),
                    SITES.get(site),
                    random.nextInt(10) == 0
                            ? ""
                            : LocalDate.of(2021, 1, 1)
                                    .plusDays(random.nextInt(700))
                                    .toString(),
                    Integer.toString(random.nextInt(4)),
                    Double.toString(1_000 + 10 * dose + 300 * site + random.nextInt(20)),
                    site == 2 ? "moved" : dose + 20 * site > 40 ? "stay" : "home"));
        }
        return rows;
    }

    private Path write(String name, List<List<String>> rows) throws IOException {
        return Files.write(
                folder.resolve(name),
                rows.stream().map(row -> String.join(",", row)).toList());
    }

    private List<Path> members(int count) throws IOException {
        return List.of(write("a.csv", rows(count, 1)), write("b.csv", rows(count, 2)), write("c.csv", rows(count, 3)));
    }

    private static StudySettings outcome(String... more) {
        return Studies.of(Stream.concat(Stream.of(OUTCOME), Stream.of(more)).toArray(String[]::new));
    }

    private FederatedLearner open(StudySettings study, Path file) {
        return FederatedLearner.open(study, file, ReadOptions.DEFAULTS, folder.resolve("ledger-0"), 1, line -> {});
    }

    private Map<String, String> saved(StudyResult result, String name) throws IOException {
        result.save(folder.resolve(name));
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder.resolve(name))) {
            for (Path file : files.toList()) {
                contents.put(file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return contents;
    }

    @Test
    void fedl05MembersWithDifferentClassesSaveOneOrdinaryModel() throws Exception {
        List<StudyResult> results = new InMemorySums(3, 1).train(outcome(), members(200), folder);

        Map<String, String> files = saved(results.get(0), "first");
        assertThat(saved(results.get(1), "second")).isEqualTo(files);
        assertThat(files.get("README.md"))
                .contains("no differential privacy", "95% interval", "admitted: date", "site: categorical, 3 frequent")
                .doesNotContain("alone", "verified");
        assertThat(JsonMappers.JSON.readTree(files.get(ModelStatement.FILE)).get("predicate"))
                .asString()
                .matches("[{]\"origin\":\"federation\",\"cardBody\":\"\\w{64}\"}");
        assertThat(files.get("README.md")).contains("cannot take the hashed categories of 'site'");
        assertThat(String.join("", files.values())).contains("hashed-table").doesNotContainIgnoringCase("Plantedville");
        Path test = write("test.csv", rows(500, 9));
        assertThat(StudyResult.score(ModelFolder.read(folder.resolve("second")), test))
                .isGreaterThan(0.96);
        assertThat(StudyResult.score(results.get(1).alone(), test)).isLessThan(0.75);
        assertThat(results.get(1).lines()).anyMatch(line -> line.matches("here .*% together, .*% alone"));
    }

    @Test
    void fedl01TheWayInWhichAMemberSavedItsFileChangesNothing() throws Exception {
        List<Path> plain = members(100);
        List<String> european = new ArrayList<>();
        for (List<String> row : rows(100, 2)) {
            List<String> cells = new ArrayList<>(row);
            cells.replaceAll(cell -> cell.replace('.', ',')
                    .replaceFirst("(\\d{4})-(\\d\\d)-(\\d\\d)", "$3.$2.$1")
                    .toUpperCase(Locale.ROOT));
            Collections.reverse(cells);
            european.add(String.join(";", cells) + (european.isEmpty() ? ";id" : ";" + european.size()) + "\r");
        }
        Path other = Files.write(folder.resolve("european.csv"), european);

        StudySettings study = outcome("rounds=1", "steps=5", "categorical=ward");
        StudyResult expected =
                new InMemorySums(3, 1).train(study, plain, folder).get(0);
        StudyResult actual = new InMemorySums(3, 1)
                .train(study, List.of(plain.get(0), other, plain.get(2)), folder)
                .get(1);
        assertThat(saved(actual, "actual")).isEqualTo(saved(expected, "expected"));
        assertThat(StudyResult.score(actual.model(), other)).isEqualTo(StudyResult.score(actual.model(), plain.get(1)));
    }

    @Test
    void fedl02PredictEncodesARowAsTrainingDid() throws Exception {
        List<Path> files = members(100);
        SavedModel model = new InMemorySums(3, 1)
                .train(outcome("rounds=1", "steps=1", "categorical=ward"), files, folder)
                .get(0)
                .model();
        Preprocessing preprocessing = Preprocessing.from(model.preprocessing());
        ReadOptions options = StudyRowsOpener.options(outcome("categorical=ward"), ReadOptions.DEFAULTS);
        EncodedExamples trained = MemberTable.read(files.get(0), options, List.of(), preprocessing.target(), line -> {})
                .encode(preprocessing, IntStream.range(0, 100).toArray());

        List<EncodedExamples> predicted = new ArrayList<>();
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            ExampleBatches.forEach(importer.analyze(files.get(0), model.preprocessing()), line -> {}, predicted::add);
        }
        assertThat(predicted).containsExactly(trained);
        assertThat(preprocessing.schema().input()).isEqualTo(new ExampleSchema.Features(3, List.of(4, 5)));
    }

    @Test
    void fedl03TheStatisticsAreThoseOfAllMembersRowsAndUselessColumnsAreDropped() throws Exception {
        List<Path> files = new ArrayList<>();
        for (int member = 0; member < 2; member++) {
            List<List<String>> rows = new ArrayList<>(List.of(List.of("x", "name", "same", "y")));
            for (int i = 0; i < 300; i++) {
                rows.add(
                        List.of(i % 3 == 0 ? "" : member == 0 ? "-30" : "50", "p" + member + "x" + i, "7", "" + i % 2));
            }
            files.add(write(member + ".csv", rows));
        }
        StudyResult result = new InMemorySums(2, 1)
                .train(Studies.of("label=y", "classes=0,1", "rounds=1", "steps=1"), files, folder)
                .get(0);

        NumericColumn x = Preprocessing.from(result.model().preprocessing())
                .input()
                .tablePart()
                .orElseThrow()
                .numeric()
                .get(0);
        assertThat(x.mean()).isCloseTo(10, within(3.0));
        assertThat(x.scale()).isCloseTo(40, within(0.2));
        assertThat(x.missingFlag()).isTrue();
        assertThat(result.lines()).anyMatch(line -> line.startsWith("dropped    'name', 'same'"));
    }

    @ParameterizedTest
    @CsvSource({"steps=60, 30", "epsilon=8, 120"})
    void fedl08ARegressionReportsItsErrorInTheLabelsUnit(String setting, double bound) throws Exception {
        StudyResult result = new InMemorySums(3, 1)
                .train(Studies.of("label=cost", "ignore=outcome", setting), members(400), folder)
                .get(0);
        // The cost's deviation is about 370.
        double error = StudyResult.score(result.model(), write("test.csv", rows(500, 9)));
        assertThat(error).isLessThan(bound);
        assertThat(result.local().joint()).isCloseTo(error, withinPercentage(50));
        List<?> interval = (List<?>) Objects.requireNonNull(result.json().get("interval"));
        assertThat(error).isBetween(0.7 * (Double) interval.get(0), 1.3 * (Double) interval.get(1));
    }

    @Test
    void fedl10WithEpsilonTheFolderDependsOnlyOnTheTotalsAndStatesTheGuarantee() throws Exception {
        StudySettings study = outcome("epsilon=8", "rounds=10");
        var sums = new InMemorySums(3, 1);
        List<Path> files = members(400);
        Map<String, String> first = saved(sums.train(study, files, folder).get(0), "first");

        // The sums are closed, so these members contribute nothing.
        Path unrelated = write("unrelated.csv", rows(30, 8));
        assertThat(saved(
                        sums.train(study, List.of(unrelated, unrelated, unrelated), folder)
                                .get(2),
                        "again"))
                .isEqualTo(first);
        assertThat(first.get("README.md")).contains("epsilon 8.00 and delta 1.0e-06", "no independent audit", "about ");
        assertThat(sums.requests()).hasSize(15);
        assertThat(sums.requests())
                .filteredOn(SecureSums.Request::needsEveryone)
                .extracting(SecureSums.Request::number)
                .containsExactly(0, 1);
        assertThat(sums.requests())
                .filteredOn(SecureSums.Request::last)
                .extracting(SecureSums.Request::number)
                .containsExactly(14);
    }

    @Test
    void fedl06TheProductsNoiseIsFreshEachTime() throws Exception {
        try (FederatedLearner learner = open(outcome("epsilon=50", "rounds=1"), write("a.csv", rows(200, 1)))) {
            assertThat(learner.run(new SingleMemberSums()).model().id())
                    .isNotEqualTo(learner.run(new SingleMemberSums()).model().id());
        }
    }

    @Test
    void fedl09TheLedgerAddsUpStudiesOfTheSameDataAndCountsAResumedOneOnce() throws Exception {
        List<Path> files = members(300);
        var first = new InMemorySums(3, 1);
        var unused = first.train(outcome("epsilon=8", "rounds=1"), files, folder);
        assertThat(first.train(outcome("epsilon=8", "rounds=1"), files, folder)
                        .get(0)
                        .lines())
                .noneMatch(line -> line.startsWith("ledger"));

        List<Path> replaced = List.of(write("replaced.csv", rows(300, 7)), files.get(1), files.get(2));
        unused = first.train(outcome("epsilon=8", "rounds=1"), replaced, folder);

        List<Path> renamed = List.of(Files.copy(files.get(0), folder.resolve("copy.csv")), files.get(1), files.get(2));
        StudySettings second = Studies.of("name=second", "label=cost", "epsilon=8", "rounds=1");
        String total = String.format(
                Locale.ROOT,
                "2 studies: epsilon %.2f",
                PrivacyAccountant.epsilon(2 * PrivacyAccountant.rho(8, 1e-6), 1e-6));
        assertThat(new InMemorySums(3, 2).train(second, renamed, folder).get(0).lines())
                .anyMatch(line -> line.contains(total));

        var quorum = new SecureSums.Quorum(3, 3, 1);
        try (FederatedLearner grown = open(outcome("name=third"), write("a.csv", rows(310, 1)));
                FederatedLearner other = open(outcome("name=third"), write("other.csv", rows(10, 5)))) {
            assertThat(grown.disclosure(quorum)).anyMatch(line -> line.contains("3 studies, 1 without epsilon"));
            assertThat(other.disclosure(quorum)).noneMatch(line -> line.startsWith("ledger"));
            Files.writeString(folder.resolve("ledger-0/torn.json"), "{");
            assertThatThrownBy(() -> other.disclosure(quorum)).hasMessageContaining("torn.json");
        }
    }

    @Test
    void anEpsilonThatLeavesOnlyNoiseGetsAWarningBeforeAnySumAndThenAnError() throws Exception {
        List<Path> files = members(50);
        var quorum = new SecureSums.Quorum(3, 3, 1);
        try (FederatedLearner strict = open(outcome("epsilon=0.5"), files.get(0));
                FederatedLearner loose = open(outcome("epsilon=50"), files.get(0))) {
            assertThat(strict.disclosure(quorum)).anyMatch(line -> line.contains("little but noise"));
            assertThat(loose.disclosure(quorum)).noneMatch(line -> line.startsWith("warning"));
        }
        assertThatThrownBy(() -> new InMemorySums(3, 1).train(outcome("epsilon=0.5"), files, folder))
                .hasMessageContaining("no column is left")
                .hasMessageContaining("a larger epsilon");
    }

    @Test
    void theGuaranteeIsNotRoundedAndAMistypedIgnoredColumnIsNamed() throws IOException {
        StudySettings study = outcome("epsilon=1.234", "delta=1.24e-6", "ignore=Ward,cots");
        List<String> lines = new ArrayList<>();
        try (var learner = FederatedLearner.open(
                study, write("a.csv", rows(20, 1)), ReadOptions.DEFAULTS, folder.resolve("ledger"), 1, lines::add)) {
            assertThat(lines).anyMatch(line -> line.matches("warning: the study ignores .?cots.?, which .*"));
            assertThat(learner.disclosure(new SecureSums.Quorum(3, 3, 1)))
                    .anyMatch(line -> line.contains("epsilon 1.234 and delta 1.24E-6"));
        }
    }

    @Test
    void aMemberWithASingleRowTakesPart() throws Exception {
        List<Path> files = List.of(write("a.csv", rows(200, 1)), write("b.csv", rows(1, 2)));
        for (int seed = 0; seed < 12; seed++) {
            StudyResult small = new InMemorySums(2, seed)
                    .train(outcome("rounds=1", "steps=1"), files, folder)
                    .get(1);
            assertThat(small.local().alone()).isNaN();
            assertThat(small.lines()).anyMatch(line -> line.startsWith("result     accuracy"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "label=result | has no column 'result'",
                "columns=dose,weight | has no column 'weight'",
                "classes=home,stay | 'moved' is not a class of the study",
                "classes= | list them in the study file",
                "classes=home | 1 class",
                "classes=1,1.0 | repeated",
                "label= | the study has no label",
                "model=cnn | trains an MLP",
                "epsilon=0 | epsilon 0.0 is out of range",
                "epsilon=NaN | epsilon NaN is out of range",
                "delta=0.5 | delta 0.5 is out of range",
                "rounds=991 | rounds 991 is out of range",
                "text=site;lora=4;epsilon=3 | cannot be trained with epsilon",
                "epsilon=3;steps=5 | each round is one step"
            })
    void fedl01AMistakeIsNamedBeforeAnySum(String settings, String message) throws IOException {
        Path file = write("a.csv", rows(50, 1));
        assertThatThrownBy(() -> open(outcome(settings.split(";", -1)), file))
                .isInstanceOf(DataException.class)
                .hasMessageContaining(message);
    }

    @Test
    void fedl01LimitsAndChangedDataShowBeforeAnySum() throws IOException {
        List<List<String>> rows = rows(50, 1);
        try (FederatedLearner learner = open(outcome(), write("a.csv", rows));
                FederatedLearner shorter = open(outcome(), write("b.csv", rows.subList(0, 50)))) {
            assertThat(learner.columns()).containsExactly("admitted", "dose", "site", "ward");
            assertThat(learner.fingerprint()).isNotEqualTo(shorter.fingerprint());
            assertThatThrownBy(() -> learner.requireFits(10_000))
                    .hasMessageContaining("the limit for its number of members is 10,000");
        }
    }

    @Test
    void membersWithDifferentUnitsOfTimeTrainOneModel() throws Exception {
        List<LongFunction<Object>> spellings = List.of(
                Duration::ofMinutes, minutes -> minutes / 60 + "h " + minutes % 60 + "m", minutes -> 60 * minutes);
        List<Path> files = new ArrayList<>();
        for (LongFunction<Object> spelling : spellings) {
            files.add(Files.write(
                    folder.resolve(files.size() + ".csv"),
                    Stream.concat(
                                    Stream.of("took,late"),
                                    IntStream.range(10, 130)
                                            .mapToObj(i -> spelling.apply(i) + (i > 70 ? ",yes" : ",no")))
                            .toList()));
        }
        StudyResult result = new InMemorySums(3, 1)
                .train(Studies.of("label=late", "classes=no,yes"), files, folder)
                .get(0);
        assertThat(files)
                .allSatisfy(file ->
                        assertThat(StudyResult.score(result.model(), file)).isGreaterThan(0.9));
    }
}
