package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.image.SampleRange;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.TinyLlama;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Heads and adapters on tiny models with random weights. */
class FederatedPretrainedTest {
    @TempDir
    Path folder;

    private Path encoder(String name, long seed) throws IOException {
        return ByteLevelBert.write(folder.resolve(name), seed);
    }

    /** Texts of a's and b's, labelled by the prevailing letter and by the count of a's. */
    private Path texts(String name, int count, int fewest, int most) throws IOException {
        var random = new Random(name.hashCode());
        List<String> lines = new ArrayList<>(List.of("note,letter,amount"));
        for (int i = 0; i < count; i++) {
            int as = fewest + random.nextInt(most - fewest + 1);
            lines.add("a".repeat(as) + "b".repeat(9 - as) + "," + (as > 4 ? "a" : "b") + "," + (500 + 100 * as));
        }
        return Files.write(folder.resolve(name), lines);
    }

    /** The members' common model, as it is read from a folder. */
    private SavedModel train(List<Path> files, String... settings) throws Exception {
        List<StudyResult> results = new InMemorySums(files.size(), 1).train(Studies.of(settings), files, folder);
        assertThat(results.get(1).model().id()).isEqualTo(results.get(0).model().id());
        assertThat(results.get(1).model().manifest())
                .isEqualTo(results.get(0).model().manifest());
        assertThat(results.get(0).local().joint()).isFinite();
        results.get(0).save(folder.resolve("out"));
        return ModelFolder.read(folder.resolve("out"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rounds=30", "epsilon=8", "lora=2"})
    void fedl05ATextClassifierLearnsFromMembersWithOneClassEach(String setting) throws Exception {
        SavedModel model = train(
                List.of(texts("a.csv", 200, 5, 9), texts("b.csv", 200, 0, 4)),
                "model=" + encoder("bert", 1),
                "text=note",
                "label=letter",
                "classes=a,b",
                setting);
        assertThat(StudyResult.score(model, texts("test.csv", 200, 0, 9))).isGreaterThan(0.85);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rounds=60", "epsilon=8", "lora=2;steps=60"})
    void fedl03ATextRegressionPredictsInTheLabelsUnit(String settings) throws Exception {
        SavedModel model = train(
                List.of(texts("a.csv", 200, 2, 9), texts("b.csv", 200, 0, 7)),
                ("model=" + encoder("bert", 1) + ";text=note;label=amount;" + settings).split(";", -1));
        // The mean alone has an error of 290.
        assertThat(StudyResult.score(model, texts("test.csv", 200, 0, 9))).isLessThan(120);
    }

    @Test
    void fedl01MembersWhoseCopiesOfAModelDifferHaveDifferentColumns() throws IOException {
        Path data = texts("a.csv", 5, 0, 9);
        List<List<String>> columns = new ArrayList<>();
        for (Path model : List.of(encoder("first", 1), encoder("copy", 1), encoder("other", 2))) {
            StudySettings study = Studies.of("model=" + model, "text=note", "label=amount");
            try (var learner = FederatedLearner.open(study, data, ReadOptions.DEFAULTS, folder, 1, line -> {})) {
                columns.add(learner.columns());
            }
        }
        assertThat(columns.get(0)).contains("note").isEqualTo(columns.get(1)).isNotEqualTo(columns.get(2));
    }

    private Path images(String name, int count, String... colours) throws IOException {
        var random = new Random(name.hashCode());
        for (String colour : colours) {
            Path files = Files.createDirectories(folder.resolve(name).resolve(colour));
            for (int i = 0; i < count; i++) {
                var image = new BufferedImage(16, 16, BufferedImage.TYPE_INT_RGB);
                int tint = colour.equals("red") ? 0xC00000 : 0x0000C0;
                IntStream.range(0, 256)
                        .forEach(at -> image.setRGB(at % 16, at / 16, tint | (random.nextInt() & 0x3F3F3F)));
                ImageIO.write(image, "bmp", files.resolve(i + ".bmp").toFile());
            }
        }
        return folder.resolve(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rounds=20", "epsilon=8"})
    void fedl05AnImageClassifierLearnsFromMembersWithOneClassEach(String setting) throws Exception {
        SavedModel model = train(
                List.of(images("a", 80, "red"), images("b", 80, "blue")),
                "model=" + TinyBackbone.write(folder.resolve("backbone")),
                "classes=red,blue",
                setting);
        assertThat(StudyResult.score(model, images("test", 20, "red", "blue"))).isGreaterThan(0.9);
    }

    @Test
    void fedl16ImagesKeepTheStudysSampleRangeAndCanBeEvaluatedDespiteUnusableOnes() throws Exception {
        StudySettings study = Studies.of(
                        "model=" + TinyBackbone.write(folder.resolve("backbone")), "classes=red,blue", "rounds=5")
                .withOptions(StudyOptions.NONE.withSampleRange(new StudyOptions.Range(0, 4095)));
        Path both = images("a", 12, "red", "blue");
        Path out = folder.resolve("out");
        new InMemorySums(2, 1).train(study, List.of(both, both), folder).get(0).save(out);
        var input = (Preprocessing.ImageInput)
                Preprocessing.from(ModelFolder.read(out).preprocessing()).input();
        assertThat(input.range()).isEqualTo(new SampleRange(0, 4095));

        StudySettings evaluation = Studies.of("model=" + out, "epsilon=50")
                .withOptions(StudyOptions.NONE.withEvaluate(ModelFolder.configHash(out)));
        Path faulty = images("b", 5, "red", "green");
        Files.write(faulty.resolve("red/cut.bmp"), Arrays.copyOf(Files.readAllBytes(faulty.resolve("red/0.bmp")), 80));
        StudyResult result = new InMemorySums(2, 2)
                .train(evaluation, List.of(faulty, both), folder)
                .get(0);
        assertThat(result.local().rows()).isEqualTo(5);
        assertThat(result.json()).containsKey("baseline");
    }

    @Test
    void fedl04ALanguageModelsAdaptersLearnEveryMembersTexts() throws Exception {
        List<Path> files = new ArrayList<>();
        for (String text : List.of("abababab", "xyzxyzxyz")) {
            files.add(Files.write(
                    folder.resolve(text + ".jsonl"), Collections.nCopies(60, "{\"text\": \"" + text + "\"}")));
        }
        SavedModel model = train(files, "model=" + TinyLlama.write(folder.resolve("llama")), "rounds=2", "steps=20");
        var untrained = new SavedModel(
                model.manifest(),
                model.frozen(),
                model.preprocessing(),
                Parameters.of(model.open(1).initial(StudyRows.SEED)));
        for (Path file : files) {
            assertThat(StudyResult.score(model, file)).isLessThan(0.9 * StudyResult.score(untrained, file));
        }
    }

    @Test
    void data41AStudyOfTextsWarnsOfASkewedLabel() throws IOException {
        StudySettings study = Studies.of("model=" + encoder("bert", 1), "text=note", "label=amount");
        Path data = Files.writeString(folder.resolve("costs.csv"), "note,amount\na,1\nb,2\nc,4\nd,900\n");
        List<String> lines = new ArrayList<>();
        FederatedLearner.open(study, data, ReadOptions.DEFAULTS, folder, 1, lines::add)
                .close();
        assertThat(lines).anyMatch(line -> line.startsWith("warning: ") && line.contains("is skewed"));
    }

    @Test
    void fedl01AStudyOfTextsReadsDurationsAndTotals() throws IOException {
        StudySettings study = Studies.of("model=" + encoder("bert", 1), "text=note", "label=amount");
        Path plain = Files.writeString(folder.resolve("plain"), "note,amount\na,90\nb,3600\n");
        Path sheet =
                Files.writeString(folder.resolve("sheet"), "note,amount\na,PT90S\nb,1:00:00\nTotal,1:01:30\nc,inf\n");
        try (var first = FederatedLearner.open(study, plain, ReadOptions.DEFAULTS, folder, 1, line -> {});
                var second = FederatedLearner.open(study, sheet, ReadOptions.DEFAULTS, folder, 1, line -> {})) {
            assertThat(second.fingerprint()).isEqualTo(first.fingerprint());
        }
    }
}
