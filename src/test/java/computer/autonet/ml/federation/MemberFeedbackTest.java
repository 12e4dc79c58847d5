package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.SavedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member is told about its columns and the joint model. */
class MemberFeedbackTest {
    @TempDir
    Path folder;

    private final Random random = new Random(1);

    private Path table(String name, String header, int rows, IntFunction<String> row) throws IOException {
        return Files.write(
                folder.resolve(name),
                Stream.concat(Stream.of(header), IntStream.range(0, rows).mapToObj(row))
                        .toList());
    }

    private static StudySettings study(String more) {
        return Studies.of(("label=y;classes=0,1;" + more).split(";", -1));
    }

    private FederatedLearner open(StudySettings study, Path file, List<String> lines) {
        return FederatedLearner.open(study, file, ReadOptions.DEFAULTS, folder.resolve("ledger"), 1, lines::add);
    }

    private static String local(StudyResult result) {
        return String.valueOf(result.json().get("local"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void fedl11IdentifiersEnterNoSumUnlessTheStudyNamesThem(int visits) throws Exception {
        List<Path> files = new ArrayList<>();
        for (int first : List.of(0, 7_000)) {
            files.add(table(
                    first + ".csv",
                    "code,contact,Patient ID,age,y",
                    400,
                    i -> "K#X,p#@example.org,#,".replace("#", "" + (first + i / visits)) + i % 60 + "," + i % 2));
        }
        var sums = new InMemorySums(2, 1);
        var others = new InMemorySums(2, 1);
        var unused = sums.train(study("rounds=1;steps=1"), List.of(files.get(0), files.get(0)), folder);
        unused = others.train(study("rounds=1;steps=1"), files, folder);
        assertThat(others.totals()).containsExactlyElementsOf(sums.totals());

        List<String> lines = new ArrayList<>();
        try (var named = open(study("identifiers=Code"), files.get(0), new ArrayList<>());
                var noisy = open(study("epsilon=3"), files.get(0), lines)) {
            assertThat(named.preview().used()).containsExactly("age", "code", "y");
            assertThat(named.preview().leftOut()).containsOnlyKeys("contact", "patient_id");
            assertThat(noisy.preview().leftOut()).isEmpty();
            assertThat(lines).filteredOn(line -> line.contains("identifier")).hasSize(3);
        }
    }

    /** For tables in which a column equals the label. */
    private String withoutLeaks(StudyResult result) {
        return local(result).replaceFirst("(each of )?the columns? ('\\w+',? )+alone gives the label away", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"steps=1", "epsilon=20"})
    void aMemberWithOtherCodesOrUnitsIsToldAndTheOthersAreNot(String setting) throws Exception {
        String header = "age,smoker,sex,creatinine,y";
        Path usual = table(
                "a.csv",
                header,
                600,
                i -> (20 + i % 60) + "," + i % 2 + (i % 3 == 0 ? ",f," : ",m,") + (0.6 + random.nextFloat()) + ","
                        + i % 2);
        Path odd = table(
                "b.csv",
                header,
                200,
                i -> (30 + i % 60) + (i % 2 == 0 ? ",no,female," : ",yes,male,") + 88 * (0.6 + random.nextFloat()) + ","
                        + i % 2);
        List<StudyResult> results =
                new InMemorySums(3, 1).train(study("rounds=1;" + setting), List.of(odd, usual, usual), folder);
        assertThat(withoutLeaks(results.get(0)))
                .contains("'smoker'", "'sex'", "'creatinine' has the mean")
                .doesNotContain("'age'");
        assertThat(withoutLeaks(results.get(1))).doesNotContain("'smoker'", "'sex'", "'age'");
    }

    @Test
    void fedl02DeclaredRangesAndCategoriesKeepRareValuesAndNeedNoHistogram() throws Exception {
        Path file = table(
                "a.csv",
                "level,ward,y",
                900,
                i -> i % 50 == 0 ? "8,ICU,1" : (i % 3 == 0 ? "" : "1." + i % 10) + ",2,0");
        StudySettings study = study("epsilon=3;rounds=1");
        StudyResult inferred =
                new InMemorySums(2, 1).train(study, List.of(file, file), folder).get(0);
        assertThat(local(inferred)).contains("'level' is clamped to 1 to 2, which changes 18 of your cells");

        var sums = new InMemorySums(2, 1);
        var range = new StudyOptions.Range(0, 10);
        StudyResult declared = sums.train(
                        study.withOptions(StudyOptions.NONE
                                .withRanges(Map.of("Level", range))
                                .withCategories(Map.of("Ward", List.of("2", "icu")))),
                        List.of(file, file),
                        folder)
                .get(0);
        assertThat(sums.requests().get(0).length()).isEqualTo(1);
        assertThat(withoutLeaks(declared)).doesNotContain("column");
        assertThat(declared.json().toString()).contains("clamped to 0 to 10 as declared", "2 declared values");
        NumericColumn level = Preprocessing.from(declared.model().preprocessing())
                .input()
                .tablePart()
                .orElseThrow()
                .numeric()
                .get(0);
        assertThat(level.mean()).isCloseTo(1.65, within(0.4));
        assertThat(level.missingFlag()).isTrue();
        assertThatThrownBy(() -> open(
                        study.withOptions(StudyOptions.NONE.withRanges(Map.of("levle", range))),
                        file,
                        new ArrayList<>()))
                .hasMessageContaining("'levle'");
    }

    @Test
    void fedl04TheSumOfClassesShowsNoMembersRowCountAndThePreviewNamesEverySum() throws Exception {
        List<Path> files =
                List.of(table("a.csv", "x,y", 70, i -> i + "," + i % 2), table("b.csv", "x,y", 56, i -> i + ",0"));
        var sums = new InMemorySums(2, 1);
        var unused = sums.train(study("name=a"), files, folder);
        assertThat(sums.totals().get(2)).endsWith(0, FixedPoint.ONE);
        try (var learner = open(study("name=a"), files.get(0), new ArrayList<>())) {
            assertThat(learner.preview().sums())
                    .extracting(StudyPreview.Sum::name)
                    .containsAll(sums.requests().stream()
                            .map(request -> request.name().replaceFirst(" .*", "s"))
                            .toList());
        }

        var chosen = new InMemorySums(2, 1);
        unused = chosen.train(
                study("name=b").withOptions(StudyOptions.NONE.withTraining(StudyOptions.Training.GRADIENTS)),
                files,
                folder);
        assertThat(chosen.requests().get(2).name()).isEqualTo("round 1 of 60");
    }

    @Test
    void fedl15TheSharedReportNamesAbsencesAndOnlyTheOwnReportComparesWithTheMember() throws Exception {
        Path usual = table("a.csv", "<i>x,y", 300, i -> i % 50 + "," + i % 50 / 25);
        Path opposite = table("b.csv", "<i>x,y", 900, i -> i % 50 + "," + (1 - i % 50 / 25));
        StudyResult result = new InMemorySums(5, 1, (member, number) -> member == 0 && (number == 2 || number == 3))
                .train(study("rounds=2;steps=30"), List.of(opposite, usual, usual, usual, usual), folder)
                .get(0);
        result.save(folder.resolve("out"));
        assertThat(folder.resolve("out/README.md")).content().contains("member0 missed 2 of 7 sums", "AUC");
        assertThat(folder.resolve("out/report.html"))
                .content()
                .contains(
                        "member0 missed 2",
                        "worse than a constant",
                        "Calibration",
                        "Recall",
                        "clamped to 0 to 64",
                        "&lt;i&gt;x")
                .doesNotContain("<i>", "worse than this member");
        assertThat(result.saveOwnReport(folder.resolve("work"))).content().contains("worse than this member");
        assertThat(result.json()).containsEntry("missedSums", Map.of("member0", 2));
    }

    @Test
    void fedl16AnEvaluationScoresAllRowsWithThePinnedModelInTwoSums() throws Exception {
        Path file = table("a.csv", "x,y", 200, i -> i + "," + (i + random.nextInt(80) > 140 ? 1 : 0));
        Path model = folder.resolve("model");
        new InMemorySums(2, 1)
                .train(study("rounds=1;steps=20"), List.of(file, file), folder)
                .get(0)
                .save(model);
        Hash pin = Hash.digest(Files.readAllBytes(model.resolve("config.json")));
        StudySettings study = Studies.of("name=check", "model=" + model);
        var sums = new InMemorySums(2, 2);
        StudyResult result = sums.train(
                        study.withOptions(StudyOptions.NONE.withEvaluate(pin)), List.of(file, file), folder)
                .get(0);

        assertThat(sums.requests()).hasSize(2);
        assertThat(result.json())
                .containsEntry("heldOutRows", 400L)
                .containsEntry("value", StudyResult.score(ModelFolder.read(model), file))
                .containsKey("auc");
        assertThat(result.lines()).anyMatch(line -> line.contains("2 studies"));
        result.save(folder.resolve("out"));
        assertThat(folder.resolve("out").toFile().list()).containsExactly("report.html");
        assertThatThrownBy(() -> result.save(model)).hasMessageContaining("would be replaced");
        assertThatThrownBy(() -> open(
                        study.withOptions(StudyOptions.NONE.withEvaluate(Hash.digest("other"))),
                        file,
                        new ArrayList<>()))
                .hasMessageContaining(pin.toHex());
    }

    @Test
    void fedl12WithEpsilonAFormatThatWouldBeInferredIsNamed() throws IOException {
        List<String> lines = new ArrayList<>();
        open(study("epsilon=3"), table("a.csv", "x;day;y", 28, i -> i + ",5;" + (i + 1) + "/03/2021;1"), lines)
                .close();
        assertThat(String.join("\n", lines)).contains("give --decimal", "give --date-order");
    }

    @Test
    void testDataIsReadWithTheMembersOptions() throws Exception {
        Path plain = table("a.csv", "x;y", 90, i -> 1 + i / 10 + ".125;" + i / 50);
        Path commas = Files.writeString(
                folder.resolve("b.csv"), Files.readString(plain).replace('.', ','));
        SavedModel model = new InMemorySums(2, 1)
                .train(study("rounds=1;steps=20"), List.of(plain, plain), folder)
                .get(0)
                .model();
        assertThat(StudyResult.score(
                        model,
                        commas,
                        ReadOptions.of(Optional.empty(), Optional.empty(), Optional.of(DecimalMark.COMMA))))
                .isEqualTo(StudyResult.score(model, plain))
                .isGreaterThan(0.8);
    }

    @Test
    void figuresThatTheNoiseHidesAreNamed() throws Exception {
        Path file = table("a.csv", "x,y", 2_000, i -> i % 50 + "," + (i % 100 == 0 ? 1 : 0));
        StudyResult result = new InMemorySums(2, 1)
                .train(study("epsilon=3;rounds=1"), List.of(file, file), folder)
                .get(0);
        assertThat(result.lines()).contains("unknown    the recall of '1': too few scored rows for this epsilon");
        assertThat(result.saveOwnReport(folder.resolve("own"))).content().contains("AUC: too few");
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes=0,1", "task=regression"})
    void theCurveOfTreesEndsWithTheLossOfTheSavedRound(String target) throws Exception {
        Path rows = table("a.csv", "x,y", 600, i -> i + "," + i / 300);
        StudyResult result = new InMemorySums(2, 1)
                .train(Studies.of("label=y", target, "model=trees", "rounds=5"), List.of(rows, rows), folder)
                .get(0);
        result.save(folder.resolve("out"));
        String point = Pattern.compile("round 5: ([0-9.]+)")
                .matcher(Files.readString(folder.resolve("out/report.html")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        // A regression's loss is the squared error over the label's variance, which is a quarter.
        double rmse = Double.parseDouble(String.valueOf(result.json().get("value")));
        assertThat(Double.parseDouble(point))
                .isCloseTo((double) result.json().getOrDefault("logLoss", 4 * rmse * rmse), withinPercentage(1));
    }
}
