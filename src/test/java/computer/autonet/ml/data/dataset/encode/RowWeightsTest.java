package computer.autonet.ml.data.dataset.encode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.ColumnFixture;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-32. */
class RowWeightsTest {
    private static final SplitOptions WEIGHTED = SplitOptions.RANDOM.weightedBy(Optional.of("w"));

    @TempDir
    Path folder;

    /** The input says nothing, and the two labels alternate with these weights. */
    private static String rows(String first, String second) {
        return ColumnFixture.table("x,y,w", 400, i -> "k" + i / 2 % 2 + "," + (i % 2 == 0 ? first : second));
    }

    private SplitTable split(String table) throws IOException {
        return new SplitTable(folder, table, "trees", WEIGHTED);
    }

    @ParameterizedTest
    @CsvSource({"trees,a,b,0.8,500000", "mlp,a,b,0.8,5000", "trees,0.5,1.5,0.7,500000", "mlp,0.5,1.5,0.7,5000"})
    void aModelLearnsTheWeightedMeanAndIsValidatedByIt(
            String family, String heavy, String light, float expected, int rate) throws IOException {
        var table = new SplitTable(folder, rows(heavy + ",4e6", light + ",1e6"), family, WEIGHTED);
        var model = table.initial.open(1);
        float[] trained = table.train(150, rate);
        EncodedExamples row = table.validation.select(new int[] {0});
        byte[] bytes = row.toBytes();
        var weighted = model.evaluate(trained, row);
        var plain = model.evaluate(trained, EncodedExamples.parse(Arrays.copyOf(bytes, bytes.length - Float.BYTES)));

        assertThat(table.analysis.preprocessing().input().columns()).containsExactly("x");
        assertThat(model.predict(trained, row)[0][0]).isCloseTo(expected, within(0.05f));
        assertThat(row.weight(0)).isIn(1.6f, 0.4f);
        assertThat(weighted.loss()).isEqualTo(row.weight(0) * plain.loss());
        assertThat(weighted.metric()).isEqualTo(plain.metric());
    }

    @Test
    void rowsOfWeightZeroAreCountedAndChangeNothingNorDoEqualWeights() throws IOException {
        String rows = rows("0.5,3", "1.5,3");
        SplitTable table = split(rows + "other,1e9,0\nk0,,\n");

        assertThat(table.analysis.summary().overview()).contains("400 rows", "1 row of weight 0 left out (line 402)");
        assertThat(table.training).isEqualTo(new SplitTable(folder, rows, "trees", SplitOptions.RANDOM).training);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "", "NA", "heavy", "inf", "2024-01-31"})
    void anInvalidWeightIsRefusedWithItsPosition(String cell) {
        assertThatThrownBy(() -> split(rows("a,1", "b,2") + "k0,a," + cell + "\n"))
                .isInstanceOf(DataException.class)
                .hasMessageContainingAll("line 402", "'w'", "--weight");
    }

    @Test
    void weightsNeedAColumnOfTheirOwnWithAPositiveNumber() throws IOException {
        assertThatThrownBy(() -> split(rows("a,0", "b,0"))).hasMessageContaining("every weight in 'w' is zero");
        assertThatThrownBy(() -> split("x,y\n1,a\n")).hasMessageContaining("no column 'w'");
        assertThatThrownBy(
                        () -> new SplitTable(folder, rows("1,1", "2,2"), "mlp", WEIGHTED.weightedBy(Optional.of("Y"))))
                .hasMessageContaining("cannot be the weight");
        Path images = LocalModels.images(folder.resolve("images"));
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, WEIGHTED, line -> {})) {
            assertThatThrownBy(() -> importer.inspect(images)).hasMessageContaining("--weight needs a table");
        }
    }

    @Test
    void aValidationFileIsWeightedIfItHasTheColumn() throws IOException {
        Path file = Files.writeString(folder.resolve("v.csv"), "x;y;w\nk0;a;0,5\nk1;b;1,5\nk1;a;0\n");
        var options = new SplitOptions(Optional.of(file), Optional.empty(), Optional.empty(), Optional.of("w"));
        EncodedExamples validation = new SplitTable(folder, rows("a,1", "b,2"), "mlp", options).validation;
        assertThat(IntStream.range(0, validation.count()).mapToObj(validation::weight))
                .containsExactlyInAnyOrder(0.5f, 1.5f);

        Files.writeString(file, "x,y\nk0,a\nk1,b\n");
        assertThat(new SplitTable(folder, rows("a,1", "b,2"), "mlp", options).notes)
                .anyMatch(note -> note.endsWith("so its rows count equally"));
    }

    @Test
    void weightsAreCheckedCommittedToAndAdmittedOnlyByTheManifest() throws IOException {
        SplitTable table = split(rows("a,1", "b,2"));
        EncodedExamples row = table.training.select(new int[] {0});
        ModelManifest plain = table.initial.manifest();
        ByteBuffer bytes = ByteBuffer.wrap(row.toBytes());
        int last = bytes.capacity() - Float.BYTES;

        assertThat(plain.accepts(row)).isFalse();
        assertThat(plain.withRowWeights(true).accepts(row)).isTrue();
        assertThat(plain.withRowWeights(true).maxBytes(1)).isEqualTo(bytes.capacity());
        assertThat(EncodedExamples.parse(bytes.putFloat(last, 7).array()).root())
                .isNotEqualTo(row.root());
        for (float weight : new float[] {0, -1, 1, Float.NaN, 1e30f}) {
            assertThatThrownBy(() ->
                            EncodedExamples.parse(bytes.putFloat(last, weight).array()))
                    .isInstanceOf(TrainingException.class)
                    .hasMessageContaining("weight");
        }
    }

    @Test
    void aTotalThatIncludesRowsOfWeightZeroIsLeftOut() throws IOException {
        String rows = ColumnFixture.table("shop,x,y,w", 40, i -> "k" + i % 2 + "," + 2 * i + "," + 3 * i + "," + i % 4);

        assertThat(split(rows + "Shops Total,1560,2340,1\n").analysis.summary().overview())
                .contains("30 rows", "10 rows of weight 0", "1 row of totals");
    }
}
