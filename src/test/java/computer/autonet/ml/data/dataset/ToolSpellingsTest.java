package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.ReaderRevision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Truth values and tags mean the same however a tool spells them. Models of earlier readers keep their results. */
class ToolSpellingsTest {
    private static final List<String> TRUTHS =
            List.of("True False", "TRUE FALSE", "1 0", "1.0 0.0", "t f", "Yes No", "Y N", "WAHR FALSCH");

    @TempDir
    Path folder;

    private ColumnFixture train(ReaderRevision revision, IntFunction<String> row, String... flags) throws IOException {
        return new ColumnFixture(folder, SampleFiles.utf8(table("x,y", 120, row)), revision, flags);
    }

    private ColumnFixture column(String values, ReaderRevision revision, String... flags) throws IOException {
        String[] each = values.split(" ", -1);
        return train(revision, i -> each[i % each.length] + "," + (i % 5 < 2 ? "a" : "b"), flags);
    }

    private static String cells(String values) {
        return "x\n" + values.replace(' ', '\n') + "\n";
    }

    @ParameterizedTest
    @ValueSource(strings = {"True False", "t f", "yes no", "1 0"})
    void aCategoryOfTruthValuesTakesEveryOtherSpelling(String learned) throws IOException {
        ColumnFixture model = column(learned, ReaderRevision.SIXTH, "--categorical=x");
        List<List<Float>> expected = model.read(cells(learned));

        assertThat(expected).doesNotHaveDuplicates();
        for (String other : TRUTHS) {
            assertThat(model.read(cells(other))).as(other).isEqualTo(expected);
        }
        assertThat(model.read("{\"x\":1}\n{\"x\":0.0}")).isEqualTo(expected);
        assertThat(model.read("{\"x\":true}\n{\"x\":false}")).isEqualTo(expected);
    }

    @Test
    void zerosAndOnesTakeTrueAndFalseAndOtherNumbersRefuseThem() throws IOException {
        ColumnFixture flags = column("1 0 0", ReaderRevision.SIXTH);
        assertThat(flags.read(cells("True FALSE"))).isEqualTo(flags.read(cells("1 0")));

        ColumnFixture ages = column("31 45 62", ReaderRevision.SIXTH);
        assertThatThrownBy(() -> ages.read(cells("True"))).hasMessageContaining("not a finite number");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes no maybe", "F M", "N S", "Y T N"})
    void otherCategoriesAreNoTruthValues(String learned) throws IOException {
        ColumnFixture model = column(learned, ReaderRevision.SIXTH);
        assertThat(model.read(cells("1 0"))).isEqualTo(model.read(cells("other other")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"F M", "1 2"})
    void otherCodesAreNotReadAsAModelsTruthValues(String codes) throws IOException {
        ColumnFixture model = column("True False", ReaderRevision.SIXTH);
        assertThat(model.read(cells(codes))).isEqualTo(model.read(cells("other other")));
    }

    @Test
    void joinedExportsOfTwoToolsHaveTwoClasses() throws IOException {
        List<String> labels = List.of("True", "False", "True", "False", "1", "0");
        ColumnFixture model = train(ReaderRevision.SIXTH, i -> i % 7 + ".5," + labels.get(i % 6));

        assertThat(model.model.labels()).containsExactly("false", "true");
        model.read("x,y\n1.5,1\n1.5,f\n");
        assertThat(model.truths).containsExactly("true", "false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<sql><web> <c++> <web><c++><sql>",
                "[sql][web] [c++] [web][c++][sql]",
                "|sql|web| |c++| |web|c++|sql|"
            })
    void data40TagsInBracketsAreTheTagsOfAList(String spelled) throws IOException {
        String plain = "sql;web c++ web;c++;sql";
        ColumnFixture bracketed = tags(spelled, ReaderRevision.SIXTH);
        ColumnFixture separated = tags(plain, ReaderRevision.SIXTH);

        assertThat(bracketed.model.outputNames()).containsExactly("c++", "sql", "web");
        assertThat(bracketed.examples).isEqualTo(separated.examples);
        bracketed.read("x,y\n1," + plain.replace(" ", "\n1,"));
        separated.read("x,y\n1," + spelled.replace(" ", "\n1,"));
        assertThat(separated.truths).isEqualTo(bracketed.truths).containsExactly("sql;web", "c++", "c++;sql;web");
    }

    private ColumnFixture tags(String cells, ReaderRevision revision) throws IOException {
        String[] each = cells.split(" ", -1);
        return train(revision, i -> i % 7 + ".5," + each[i % each.length], "--task=tags");
    }

    @Test
    void anEarlierReaderKeepsItsResults() throws IOException {
        ColumnFixture model = column("True False", ReaderRevision.FIFTH);
        assertThat(model.read(cells("1 0"))).isEqualTo(model.read(cells("other other")));
        assertThat(tags("<a><b> <b>", ReaderRevision.FIFTH).model.outputNames()).containsExactly("<a><b>", "<b>");
    }
}
