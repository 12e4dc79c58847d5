package computer.autonet.ml.data.dataset.encode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.dataset.ColumnFixture;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-30, DATA-31. */
@Tag("computing")
@Tag("integration")
class TreeEncodingTest {
    @TempDir
    Path folder;

    private SplitTable trees(String table) throws IOException {
        return new SplitTable(folder, table, "trees", SplitOptions.RANDOM);
    }

    /** The class alternates in six bands of a uniform number, of which the table has only the transform. It has rows enough for all 256 bins. */
    private static String bands(long seed, DoubleUnaryOperator transform) {
        var random = new SplittableRandom(seed);
        return ColumnFixture.table("x,noise,y", 3_000, i -> {
            double u = random.nextDouble();
            return transform.applyAsDouble(u) + "," + random.nextInt(50) + ",c" + (int) (6 * u) % 2;
        });
    }

    private double accuracy(long seed, DoubleUnaryOperator transform) throws IOException {
        SplitTable table = trees(bands(seed, transform));
        return table.score(table.read(bands(-seed, transform)));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void aStrictlyIncreasingTransformChangesTheAccuracyByAtMostAPoint(long seed) throws IOException {
        var random = new SplittableRandom(seed);
        double pivot = random.nextDouble(0.2, 0.8);
        double unit = Math.pow(10, random.nextInt(-12, 12));
        Map<String, DoubleUnaryOperator> transforms = Map.of(
                "exponential", u -> unit * Math.pow(1e12, u),
                "negative", u -> -unit * Math.pow(1e12, -u),
                "both signs", u -> unit * Math.sinh(56 * (u - pivot)),
                "towards one", u -> 1 - Math.pow(1e12, -u),
                "two clusters", u -> u < pivot ? u : 1e12 + 100 * u,
                "outliers", u -> u < 0.98 ? u : 1e12 * u,
                "below floats", u -> Math.pow(1e300, u - 1));
        double plain = accuracy(seed, u -> u);

        assertThat(plain).isGreaterThan(0.98);
        for (var transform : transforms.entrySet()) {
            assertThat(accuracy(seed, transform.getValue()))
                    .as("%s, seed %d", transform.getKey(), seed)
                    .isCloseTo(plain, within(0.01));
        }
    }

    @Test
    void outliersThatDecideTheLabelStayApart() throws IOException {
        String rows = ColumnFixture.table(
                "x,y", 1_000, i -> i < 40 ? (1e6 + 1e3 * i) + (i < 20 ? ",a" : ",b") : 0.5 * i + ",a");
        SplitTable table = trees(rows);

        assertThat(table.score(table.read("x,y\n1005500,a\n1035500,b\n"))).isEqualTo(1);
        assertThat(table.notes).anyMatch(note -> note.contains("'x' by rank"));
    }

    @Test
    void ranksIncreaseBeyondTheTrainingDataAndStayFinite() {
        var ranks = new RankScale(List.of(1e-300, 2e-300, 1.0, 5.0));

        assertThat(Arrays.stream(new double[] {-1e38, -1, 1e-300, 2e-300, 3, 5, 6, 1e38})
                        .mapToObj(value -> (float) ranks.encode(value)))
                .isSorted()
                .doesNotHaveDuplicates()
                .contains(-1.75f, 0.75f)
                .allMatch(Float::isFinite);
    }

    @Test
    void anOrdinaryTableAndARunOfTheEarlierReleaseKeepTheirEncoding() throws IOException {
        try (var importer = new DataImporter(ReadOptions.labelled("species"), line -> {})) {
            DataAnalysis penguins = importer.analyze(LocalModels.PENGUINS, () -> folder);
            assertThat(importer.forTrees(penguins).preprocessing()).isEqualTo(penguins.preprocessing());
        }
        try (var importer = new DataImporter(ReadOptions.labelled("y"), line -> {})) {
            DataAnalysis shops =
                    importer.analyze(Files.writeString(folder.resolve("s.csv"), shops(1, 4_800, 100)), () -> folder);
            assertThat(importer.previous().forTrees(shops).preprocessing())
                    .isEqualTo(shops.preprocessing())
                    .isNotEqualTo(importer.forTrees(shops).preprocessing());
        }
    }

    /** 800 shops whose levels have this deviation, under noise of deviation 20. */
    private static String shops(long seed, int rows, double deviation) {
        var random = new Random(seed);
        var levels = new Random(0);
        double[] level = IntStream.range(0, 800)
                .mapToDouble(shop -> 500 + deviation * levels.nextGaussian())
                .toArray();
        return ColumnFixture.table(
                "shop,rain,y",
                rows,
                i -> "shop " + i % 800 + "," + (float) Math.pow(1e-20, random.nextDouble()) + ","
                        + (float) (level[i % 800] + 20 * random.nextGaussian()));
    }

    @Test
    void treesLearnEveryShopAndAnotherFamilyNamesItsLoss() throws IOException {
        SplitTable table = trees(shops(1, 9_600, 100));

        assertThat(table.score(table.read(shops(2, 1_600, 100)))).isLessThan(24);
        assertThat(table.notes)
                .filteredOn(note -> note.contains("'shop'"))
                .singleElement()
                .asString()
                .endsWith("--split-by shop");
        assertThat(table.read("shop,rain,y\nnew,0.5,1\n").numeric(0, 1)).isZero();
        assertThat(table.notes).anyMatch(note -> note.contains("unknown to the model") && note.contains("1 row"));
        assertThat(new SplitTable(folder, shops(1, 4_800, 100), "mlp", SplitOptions.RANDOM).notes)
                .anyMatch(note -> note.contains("545 of the 800 values of 'shop' are read as missing, in 3,270"));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10})
    void aSingleColumnOfManyCategoriesGivesItsClass(int classes) throws IOException {
        SplitTable table =
                trees(ColumnFixture.table("shop,y", 3_200, i -> "shop " + i % 400 + ",c" + i % 400 % classes));

        assertThat(table.score(table.validation)).isGreaterThan(0.99);
    }

    /** The correlation between the shop's mean and the label. */
    private static double leak(EncodedExamples rows) {
        double product = IntStream.range(0, rows.count())
                .mapToDouble(i -> rows.numeric(i, 1) * rows.target(i))
                .sum();
        double squares = IntStream.range(0, rows.count())
                .mapToDouble(i -> Math.pow(rows.numeric(i, 1), 2))
                .sum();
        return product / Math.sqrt(squares * rows.count());
    }

    @Test
    void noRowSeesItsOwnLabelAlsoWhenTrainingContinues() throws IOException {
        SplitTable first = trees(shops(1, 6_400, 0));
        Path saved = folder.resolve("model");
        ModelFolder.write(saved, first.initial, LocalModels.CARD);
        var from = new ModelDesigner.Choice(Optional.empty(), 0, Optional.of(saved), 1, List.of());
        var same = new SplitTable(folder, shops(1, 6_400, 0), from, SplitOptions.RANDOM);
        var more = new SplitTable(folder, shops(1, 7_200, 0), from, SplitOptions.RANDOM);
        var few = new SplitTable(folder, shops(2, 50, 0), from, SplitOptions.RANDOM);

        assertThat(leak(first.read(shops(1, 6_400, 0)))).isGreaterThan(0.25);
        assertThat(List.of(first.training, first.validation, more.training, more.validation))
                .allSatisfy(rows -> assertThat(leak(rows)).isLessThan(0.1));
        assertThat(same.training).isEqualTo(first.training);
        assertThat(same.initial.manifest()).isEqualTo(first.initial.manifest());
        assertThat(more.initial.manifest())
                .isEqualTo(more.initial.withPlainManifest().manifest());
        String absent = "shop,rain,y\nshop 700,0.5,1\n";
        assertThat(few.read(absent)).isEqualTo(first.read(absent));
    }

    @Test
    void rowsOfOneGroupDoNotSeeEachOthersLabels() throws IOException {
        var table = new SplitTable(
                folder,
                ColumnFixture.table("patient,bed,y", 2_400, i -> "p" + i % 400 + ",bed " + i % 400 + ",c" + i % 2),
                "trees",
                new SplitOptions(Optional.empty(), Optional.of("patient"), Optional.empty()));

        assertThat(table.analysis.preprocessing().toJson().at("/input/type").asText())
                .isEqualTo("tree-table");
        assertThat(List.of(table.training, table.validation))
                .allSatisfy(
                        rows -> assertThat(IntStream.range(0, rows.count())).allMatch(i -> rows.numeric(i, 0) == 0));
    }

    @Test
    void theOrderOfRowsDoesNotMatterAndDamagedConstantsAreRefused() throws IOException {
        List<String> lines = new ArrayList<>(shops(1, 9_000, 100).lines().toList());
        SplitTable table = trees(String.join("\n", lines));
        Collections.reverse(lines.subList(1, lines.size()));
        SplitTable reversed = trees(String.join("\n", lines));

        assertThat(reversed.training).isEqualTo(table.training);
        assertThat(reversed.initial.manifest()).isEqualTo(table.initial.manifest());
        for (String list : List.of("\"knots\":[", "\"counts\":[", "\"values\":[[")) {
            byte[] damaged = table.analysis
                    .preprocessing()
                    .toJson()
                    .toString()
                    .replace(list, list + "9,")
                    .getBytes(StandardCharsets.UTF_8);
            assertThatThrownBy(() -> Preprocessing.from(Map.of(Preprocessing.FILE, damaged)))
                    .hasMessageContaining("damaged");
        }
    }
}
