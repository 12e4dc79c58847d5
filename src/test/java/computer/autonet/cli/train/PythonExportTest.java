package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.compat.Released;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import java.awt.color.ColorSpace;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageTypeSpecifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Python reads a model folder with the usual libraries, and gets the predictions of {@code predict}. */
@Tag("models")
class PythonExportTest {
    @TempDir
    Path temp;

    private void assertSamePredictions(Path data, ReadOptions options, Optional<Path> pretrained, String... loaders)
            throws Exception {
        Path model = temp.resolve("model");
        ModelFolder.write(model, LocalModels.train(data, options, pretrained), LocalModels.CARD);
        JsonNode ours = LocalModels.predict(model, data).get("predictions");
        for (Path script : List.of(
                Path.of("src/test/python/model_folder.py"),
                Released.AEA9C0EA.file("python/model_folder.py"),
                Released.D98CDFE3.file("python/model_folder.py"),
                Released.V0_4.file("python/model_folder.py"),
                Released.V0_5.file("python/model_folder.py"))) {
            JsonNode python = new ObjectMapper()
                    .readTree(PythonPeer.run(
                            script,
                            Stream.concat(Stream.of(model, data), pretrained.stream())
                                    .map(Path::toString)
                                    .toArray(String[]::new)));
            for (String loader : loaders) {
                assertAgree(script + " with " + loader, ours, python.path(loader));
            }
        }
    }

    private static void assertAgree(String source, JsonNode ours, JsonNode python) {
        assertThat(python).as(source).hasSameSizeAs(ours);
        for (int i = 0; i < ours.size(); i++) {
            JsonNode row = ours.get(i);
            double[] expected =
                    row.has("value") ? new double[] {row.get("value").asDouble()} : numbers(row.get("probabilities"));
            assertThat(numbers(python.get(i)))
                    .as("%s, input %d", source, i)
                    .containsExactly(expected, within(row.has("value") ? 0.01 : 1e-4));
        }
    }

    private static double[] numbers(JsonNode array) {
        return array.valueStream().mapToDouble(JsonNode::asDouble).toArray();
    }

    @Test
    void tablesAgreeInClassificationAndRegression() throws Exception {
        for (String label : List.of("sex", "body_mass_g")) {
            assertSamePredictions(
                    LocalModels.PENGUINS, ReadOptions.labelled(label), Optional.empty(), "onnx", "safetensors");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            en | M/d/yy h:mm a | $%,.2f | y
            de | dd.MM.yyyy | %,.2f € | stamp
            fr | yyyy-MM-dd'T'HH:mm:ss'+02:00' | %,(.1f kg | price
            """)
    void datesAmountsAndOutliersAgree(String language, String dates, String amounts, String label) throws Exception {
        Locale locale = Locale.forLanguageTag(language);
        Path data = table(
                "Sold at;price;share;stamp;weight;region;clock;y",
                i -> String.join(
                        ";",
                        LocalDateTime.of(2023, 1, 1, 0, 0)
                                .plusMinutes(7_001L * i)
                                .format(DateTimeFormatter.ofPattern(dates, Locale.US)),
                        String.format(locale, amounts, 37.25 * i - 90),
                        String.format(locale, "%.1f%%", 0.7 * i),
                        "" + (1_700_000_000_000L + i),
                        i < 6
                                ? List.of("999999", "72000", "<40", "-", "pending", "pending")
                                        .get(i)
                                : "" + (45 + i % 60),
                        List.of("NA", "EMEA", "", "7", "07").get(i % 5),
                        i % 24 + ":15",
                        "c" + i % 2));
        assertOnlyTheCurrentScriptReads(data, label);
    }

    /** Row {@code i} of a table in which gaps, zeros, categories and dates all matter. Rows from 100 on have new values and gaps. */
    private static String mixedRow(int i, int classes) {
        int y = (i % 7 == 0 ? 20 : i % 11) + 4 * (i % 4) + i % 5 + i / 25;
        return String.join(
                ",",
                i % 7 == 0 ? "" : "" + 1.5 * (i % 11),
                i > 180 ? "NA" : "" + (i % 5 - 2),
                i > 150 ? "new" : List.of("a", "b", "c", "").get(i % 4),
                i % 3 == 0 ? "north" : "south",
                LocalDate.of(2024, 1, 1).plusDays(5L * i).toString(),
                classes == 0 ? "" + (y + 0.01 * i) : "c" + Math.min(classes - 1, y * classes / 32));
    }

    private Path mixedTable(int rows, int classes) throws IOException {
        return Files.write(
                temp.resolve("mixed.csv"),
                Stream.concat(
                                Stream.of("x,z,kind,region,day,y"),
                                IntStream.range(0, rows).mapToObj(i -> mixedRow(i, classes)))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 4})
    void treesAgreeOnMissingValuesAndUnknownCategories(int classes) throws Exception {
        SavedModel model = LocalModels.trees(mixedTable(100, classes), "y");
        JsonNode result = assertCurrentScriptAgrees(model, mixedTable(200, classes));
        assertThat(result.get("warnings").toString()).contains("unknown to the model");
        assertThat(Set.copyOf(result.findValues(classes == 0 ? "value" : "probabilities")))
                .hasSizeGreaterThan(50);
    }

    @Test
    void treesAgreeOnRanksAndLabelMeans() throws Exception {
        IntFunction<String> row =
                i -> (1 + i % 7) + "e-" + i % 61 + ",shop " + i % 400 + ",c" + (i % 61 > 50 ? 0 : i % 400 % 3);
        Path data = Files.write(
                temp.resolve("shops.csv"),
                Stream.concat(Stream.of("p,shop,y"), IntStream.range(0, 3_200).mapToObj(row))
                        .toList());
        new TrainRuns(temp)
                .train("trained", data, "--label=y", "--model=trees", "--split=random", "--rounds=1", "--solvers=1");
        List<String> unusual = List.of(",shop 3,c0", "1e9,new,c1", "-5,,c2", "2.5e-55,SHOP 399,c0");

        assertThat(temp.resolve("trained/config.json")).content().contains("knots", "means");
        assertCurrentScriptAgrees(
                ModelFolder.read(temp.resolve("trained")),
                table("p,shop,y", i -> i < unusual.size() ? unusual.get(i) : row.apply(13 * i)));
    }

    @Test
    void treesThatTrainingRarelyGrowsAgree() throws Exception {
        Path data = table("x,kind,y", i -> (i % 5 - 2) * 1.5 + ",k" + i % 3 + ",c" + i % 2);
        SavedModel model = LocalModels.trees(data, "y");
        List<Tree> unusual = new ArrayList<>(List.of(new Tree.Builder(2).build(0.3f)));
        for (float threshold : new float[] {-1, -0.5f, -0f, 0, 1, 1.5f, 3, 4}) {
            for (int i = 0; i < 4; i++) {
                unusual.add(new Tree.Builder(2)
                        .split(0, i / 2, threshold, i % 2 == 0)
                        .build(0.01f * unusual.size(), -0.1f));
            }
        }
        for (List<Tree> trees : List.of(List.<Tree>of(), unusual)) {
            var ensemble = new TreeEnsemble(TreesFamily.shape(model.manifest()), trees);
            assertCurrentScriptAgrees(
                    new SavedModel(
                            model.manifest(), model.frozen(), model.preprocessing(), Parameters.of(ensemble.toArray())),
                    data);
        }
    }

    private JsonNode assertCurrentScriptAgrees(SavedModel saved, Path data) throws Exception {
        Path model = temp.resolve("model");
        ModelFolder.write(model, saved, LocalModels.CARD);
        JsonNode ours = LocalModels.predict(model, data);
        JsonNode python = new ObjectMapper()
                .readTree(
                        PythonPeer.run(Path.of("src/test/python/model_folder.py"), model.toString(), data.toString()));
        for (String loader : List.of("onnx", "safetensors")) {
            assertAgree(loader, ours.get("predictions"), python.path(loader));
        }
        return ours;
    }

    /** The released script can parse these cells, so only the model's type keeps it from a wrong answer. */
    @Test
    void theReleasedScriptFailsWhereItWouldBeWrong() throws Exception {
        assertOnlyTheCurrentScriptReads(table("x,y", i -> (i == 0 ? 999_999 : i % 30) + ",c" + i % 2), "y");
        assertOnlyTheCurrentScriptReads(
                table("x,y", i -> List.of("7", "07", "other").get(i % 3) + ",c" + i % 2), "y");
    }

    private Path table(String header, IntFunction<String> row) throws IOException {
        return Files.write(
                temp.resolve("t.csv"),
                Stream.concat(Stream.of(header), IntStream.range(0, 100).mapToObj(row))
                        .toList());
    }

    private void assertOnlyTheCurrentScriptReads(Path data, String label) throws Exception {
        assertOnlyTheCurrentScriptReads(data, ReadOptions.labelled(label));
    }

    private void assertOnlyTheCurrentScriptReads(Path data, ReadOptions options) throws Exception {
        Path model = temp.resolve("model");
        ModelFolder.write(model, LocalModels.train(data, options, Optional.empty()), LocalModels.CARD);
        String python = PythonPeer.run(Path.of("src/test/python/model_folder.py"), model.toString(), data.toString());
        assertAgree(
                "onnx",
                LocalModels.predict(model, data).get("predictions"),
                new ObjectMapper().readTree(python).path("onnx"));
        assertThatThrownBy(() -> PythonPeer.run(
                        Released.AEA9C0EA.file("python/model_folder.py"), model.toString(), data.toString()))
                .hasMessageContaining(Files.isDirectory(data) ? "IsADirectoryError" : "KeyError");
    }

    @Test
    void imagesAgree() throws Exception {
        assertSamePredictions(
                LocalModels.images(temp.resolve("images")), ReadOptions.DEFAULTS, Optional.empty(), "onnx");
    }

    @Test
    void textsAgreeWithMiniLmFetchedByName() throws Exception {
        PythonPeer.interpreter();
        // Each text has both labels, which keeps the probabilities away from 0 and 1.
        String rows = Stream.of("Where is my card?", "Café costs 3 € 🐧", "我的卡丢了", "a long complaint ".repeat(60))
                .map(text -> text + ",a\n" + text + ",b\n")
                .collect(Collectors.joining());
        Path pretrained = PretrainedModel.fetch(PretrainedModel.DEFAULT, System.out::println);
        assertSamePredictions(
                Files.writeString(temp.resolve("t.csv"), "text,y\n" + rows),
                LocalModels.TEXT,
                Optional.of(pretrained),
                "safetensors");
    }

    @Test
    void aTextWithColumnsAgrees() throws Exception {
        PythonPeer.interpreter();
        Path encoder = PretrainedModel.fetch(PretrainedModel.DEFAULT, System.out::println);
        Path data = table(
                "text,x,kind,y",
                i -> List.of("Fine", "Too late", "").get(i % 3) + "," + (i % 7 == 0 ? "" : "" + i % 7 * 1.5) + ",k"
                        + i % 2 + ",c" + (i % 3 + i % 5) / 3);
        Path model = temp.resolve("model");
        ModelFolder.write(model, LocalModels.textAndColumns(data, encoder), LocalModels.CARD);
        String python = PythonPeer.run(
                Path.of("src/test/python/model_folder.py"), model.toString(), data.toString(), encoder.toString());
        assertAgree(
                "safetensors",
                LocalModels.predict(model, data).get("predictions"),
                new ObjectMapper().readTree(python).path("safetensors"));
    }

    @Test
    void unusualAndInvalidDatesAgree() throws Exception {
        List<String> invalid = List.of("31.2.24", "2024-13-01", "soon", "5.3.24 25:00", "30 Feb 2024");
        assertOnlyTheCurrentScriptReads(
                table(
                        "day,at,y",
                        i -> (i < invalid.size() ? invalid.get(i) : (1 + i % 28) + "." + (1 + i % 12) + ".24")
                                + ",2024-" + (1 + i % 12) + "-05 " + i % 24 + ":30 Europe/Berlin,c" + i % 2),
                "y");
    }

    @Test
    void unusualDepthsOfColourAgree() throws Exception {
        var type = ImageTypeSpecifier.createInterleaved(
                ColorSpace.getInstance(ColorSpace.CS_sRGB), new int[] {0, 1, 2}, DataBuffer.TYPE_USHORT, false, false);
        for (int i = 0; i < 12; i++) {
            BufferedImage image = type.createBufferedImage(8, 8);
            int base = 1_000 + 50 * i;
            image.getRaster()
                    .setPixels(
                            0,
                            0,
                            8,
                            8,
                            IntStream.range(0, 192)
                                    .map(k -> base + k * 37 % 900)
                                    .toArray());

            assertThat(ImageIO.write(
                            image,
                            "png",
                            Files.createDirectories(temp.resolve("deep/c" + i / 6))
                                    .resolve((10 + i) + ".png")
                                    .toFile()))
                    .isTrue();
        }
        assertOnlyTheCurrentScriptReads(temp.resolve("deep"), ReadOptions.DEFAULTS);
    }
}
