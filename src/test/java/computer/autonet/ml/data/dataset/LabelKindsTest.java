package computer.autonet.ml.data.dataset;

import static computer.autonet.ml.data.dataset.ColumnFixture.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.port.training.Distribution;
import computer.autonet.port.training.ExampleSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DATA-40, DATA-41 */
class LabelKindsTest {
    @TempDir
    Path folder;

    /** Repeats the cells, which have {@code #} between them, in 240 rows. */
    private ColumnFixture labels(String cells, String... flags) throws IOException {
        return new ColumnFixture(folder, rows(cells), flags);
    }

    private static String rows(String cells) {
        String[] each = cells.replace("\"", "\"\"").split("#", -1);
        return table("x,y", 240, i -> i % 7 + ".5,\"" + each[i % each.length] + "\"");
    }

    private ColumnFixture tags(String table, ReaderRevision revision) throws IOException {
        return new ColumnFixture(folder, SampleFiles.utf8(table), revision, "--task=tags");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[0, 1, 1]#[0, 0, 1]#[0, 0, 0]",
                "[0. 1. 1.]#[0. 0. 1.]#[]",
                "(False, True, True)#[false,false,true]#",
                "0,1,1#0,0,1#0,0,0",
                "[np.int64(0), np.int64(1), np.int64(1)]#[np.False_, np.False_, np.True_]#array([0, 0, 0], dtype=int8)",
                "0 1 1#0 0 1#0 0 0",
                "[\"0.0\",\"1.0\",\"1.0\"]#c(0, 0, 1)#{0,0,0}"
            })
    void aVectorOfZerosAndOnesHasATagForEachPosition(String cells) throws IOException {
        List<String> lists = List.of("0,1,1", "0,0,1", "0,0,0");
        String json = table("", 240, i -> "{\"x\":" + i % 7 + ".5,\"y\":[" + lists.get(i % 3) + "]}");
        ColumnFixture read = tags(rows(cells), ReaderRevision.FIFTH);

        assertThat(read.model.outputNames()).containsExactly("2", "1", "0");
        assertThat(read.examples).isEqualTo(tags(json, ReaderRevision.FIFTH).examples);
        assertThat(IntStream.range(0, 240).mapToObj(i -> read.examples.tags(i).toString()))
                .containsOnly("{0, 1}", "{0}", "{}");
    }

    @Test
    void numberedTagsAreNoVectorsAndAMalformedVectorIsRefused() throws IOException {
        ColumnFixture numbered = tags(rows("[0,1]#[0,1]#[1]"), ReaderRevision.FIFTH);
        assertThat(numbered.model.toJson().at("/target/positions").isMissingNode())
                .isTrue();
        assertThat(tags(rows("[0,1]#[1,0]"), ReaderRevision.FIFTH)
                        .examples
                        .tags(0)
                        .cardinality())
                .isOne();
        for (String odd : List.of("[0,1]", "[0,-1,1]", "[0,0.5,1]")) {
            assertThatThrownBy(() -> tags(rows("[0,1,1]#[1,0,0]#" + odd), ReaderRevision.FIFTH))
                    .hasMessageContainingAll("line 4", "not a vector of 3 zeros and ones");
        }
    }

    @Test
    void aModelReadsVectorsAsItsTrainingDid() throws IOException {
        ColumnFixture read = tags(rows("[0,1,1]#[0,0,1]#NA"), ReaderRevision.FIFTH);
        read.read("x,y\n1,[1 0 1]\n2,[0 0 0]\n3,1;2\n4,[0 0 1 1]\n");
        assertThat(read.truths).containsExactly("2;0", "[]", "2;1", "");
        assertThat(read.notes()).contains("line 5", "does not have 3 zeros and ones");

        ColumnFixture earlier = tags(rows("[0,1,1]#[0,0,1]"), ReaderRevision.FOURTH);
        earlier.read("x,y\n1,[1 0 1]\n");
        assertThat(earlier.truths).containsExactly("0;1");
        assertThat(earlier.notes()).contains("knows tags by name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bug;log in#bug#café; Bug;bug;#",
                "log in|bug#bug#bug | café#[]",
                "bug, log in#bug#café,bug#",
                "bug\nlog in#bug#café\nbug#",
                "['bug', 'log in']#['bug']#['café', 'bug']#[]",
                "['bug' 'log in']#('bug',)#{'café', 'bug'}#set()",
                "[\"bug\",\"log in\"]#[\"bug\",null]#[\"caf\\u00e9\",\"bug\"]#[]",
                "{bug,\"log in\"}#{bug}#{café,bug}#{}",
                "c(\"bug\", \"log in\")#bug#c(\"café\", \"bug\")#character(0)"
            })
    void everySpellingOfAListGivesTheExamplesOfJsonLists(String cells) throws IOException {
        List<String> lists = List.of("'bug','log in'", "'bug'", "'café','bug'", "");
        String json = table("", 240, i -> "{'x':" + i % 7 + ".5,'y':[" + lists.get(i % 4) + "]}")
                .replace('\'', '"');
        ColumnFixture read = labels(cells, "--task=tags");

        assertThat(read.model.outputNames()).containsExactly("bug", "café", "log in");
        assertThat(read.examples).isEqualTo(new ColumnFixture(folder, json, "--task=tags").examples);
        assertThat(IntStream.range(0, 240).mapToObj(i -> read.examples.tags(i).toString()))
                .containsOnly("{0, 2}", "{0}", "{0, 1}", "{}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            value = {
                "1,2#2#1,3#2 = 2/1/3",
                "[1 2]#[2] = 2/1",
                "haze road#haze = haze/road",
                "a, b;c#a, b = a, b/c",
                "[a];[b]#[b];c = [b]/[a]/c"
            })
    void numbersSpacesAndPunctuationInTags(String cells, String tags) throws IOException {
        assertThat(String.join("/", labels(cells, "--task=tags").model.outputNames()))
                .isEqualTo(tags);
    }

    @Test
    void tagsBeyondOneWordKeepTheirRows() throws IOException {
        var read = new ColumnFixture(
                folder, table("x,y", 140, i -> "k" + (100 + i % 70) + ",all;t" + (100 + i % 70)), "--task=tags");

        for (int row = 0; row < 140; row++) {
            assertThat(read.examples.tags(row).stream()).containsExactly(0, 1 + read.examples.category(row, 0));
        }
    }

    @Test
    void newDataMayHaveOtherSeparatorsUnknownTagsOrNoLabels() throws IOException {
        ColumnFixture read = labels("a;b#a#NA", "--task=tags");
        assertThat(read.examples.count()).isEqualTo(160);

        read.read("x,y\n1,B|a\n2,\n3,NA\n4,new;b\n5,new\n");
        assertThat(read.truths).containsExactly("a;b", "[]", "", "b", "");
        assertThat(read.notes()).contains("line 5", "unknown to the model");
        read.read("x,y\n1,\n2,\n");
        assertThat(read.truths).containsExactly("", "");
    }

    @ParameterizedTest
    @CsvSource({"0#1#5, count, POISSON", "0#1#5, amount, TWEEDIE", "0.5#0.5#5, amount, GAMMA"})
    void theTaskAndAnyZeroChooseTheDistribution(String cells, String task, Distribution expected) throws IOException {
        Preprocessing model = labels(cells, "--task=" + task).model;

        assertThat(model.schema().target()).isEqualTo(new ExampleSchema.Regression(0, 2, expected));
        assertThat(model.toJson().at("/target/type").asText()).isEqualTo("log-regression");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5#2#3#4#6#9#14#25#60#200", "1.5#2#3#4#5#6#7#8#9#10#11#5000"})
    void anyPlainRegressionOfASkewedLabelIsReported(String cells) throws IOException {
        assertThat(labels(cells).notes()).contains("--task amount");
        assertThat(labels(cells).model.schema().hasLogLink()).isFalse();
        assertThat(labels(cells, "--task=regression").notes()).contains("--task amount");
        assertThat(labels(cells, "--task=amount").notes()).doesNotContain("skewed");
    }

    @Test
    void aZeroIsReportedToAModelThatLearnedNone() throws IOException {
        ColumnFixture read = labels("0.5#5", "--task=amount");
        read.read("x,y\n1,2\n1,0\n");

        assertThat(read.notes()).contains("line 3", "inflates");
    }

    @Test
    void unsuitableLabelsAreRefused() {
        assertThatThrownBy(() -> labels("1#-2#5", "--task=amount"))
                .hasMessageContainingAll("negative value -2", "--task regression");
        assertThatThrownBy(() -> labels("a#", "--task=tags")).hasMessageContaining("a single tag");
        assertThatThrownBy(() -> new ColumnFixture(folder, table("x,y", 1_025, i -> i % 3 + ",t" + i), "--task=tags"))
                .hasMessageContaining("remove rare tags");
        assertThatThrownBy(() -> new ColumnFixture(folder, "{\"x\":1,\"y\":[\"a\"]}\n".repeat(2)))
                .hasMessageContaining("--task tags");
        assertThatThrownBy(() -> new ColumnFixture(folder, "{\"x\":1,\"y\":[[1]]}\n".repeat(2), "--task=tags"))
                .hasMessageContaining("holds lists");
        assertThatThrownBy(() -> labels("0.5#2").read("x\n1\n", "--task=count"))
                .hasMessageContaining("the model predicts a number");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '=',
            value = {
                "0#0#0#0#0#0#0#0#0#0#0#0#1#1#1#1#1#2#2#3 = classification = count",
                "bug;login#login;bug#bug = classification = tags",
                "[1, 2]#[2]#[1] = classification = tags"
            })
    void aMisunderstoodLabelKeepsItsTaskAndIsReportedUnlessThatWasAskedFor(String cells, String kept, String advised)
            throws IOException {
        ColumnFixture read = labels(cells);

        assertThat(read.model.task()).hasToString(kept);
        assertThat(read.notes()).contains("warning: ", "--task " + advised);
        ColumnFixture declared = labels(cells, "--task=" + kept);
        assertThat(declared.notes()).doesNotContain("--task");
        assertThat(declared.examples).isEqualTo(read.examples);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0#1#2#3#4",
                "0#0#0#1",
                "1#2#2#3#3#3#4#5",
                "10.5#12#30",
                "-1.5#2#3#200",
                "Salem, OR#Salem, MA#Portland, OR#Portland, MA",
                "good#not good#not"
            })
    void otherLabelsGetNoAdvice(String cells) throws IOException {
        assertThat(labels(cells).notes()).doesNotContain("--task");
    }

    @ParameterizedTest
    @CsvSource({
        "0#0#0#0#0#0#0#0#0#0#0#0#1#1#1#1#1#2#2#3, looks like a count",
        "a;b#b;a#a, cannot learn tags",
        "0#1#2#3, ''"
    })
    void aMemberOfAStudyIsWarnedOfClassesThatAreCountsOrLists(String cells, String warning) throws IOException {
        List<String> each = List.of(cells.split("#", -1));
        List<String> notes = new ArrayList<>();
        Path data = Files.writeString(
                folder.resolve("m.csv"), table("x,y", 60, i -> i % 7 + "," + each.get(i % each.size())));
        var classes =
                new Preprocessing.ClassTarget("y", each.stream().distinct().toList());
        MemberTable.read(data, ReadOptions.DEFAULTS, List.of(), classes, notes::add);
        assertThat(notes).hasSize(warning.isEmpty() ? 0 : 1).allMatch(note -> note.contains(warning));
    }

    @Test
    void aMemberOfAStudyIsWarnedOfASkewedLabel() throws IOException {
        List<String> notes = new ArrayList<>();
        Path data = Files.writeString(folder.resolve("m.csv"), table("x,y", 40, i -> i % 7 + "," + (1 << (i % 10))));
        MemberTable.read(
                data, ReadOptions.DEFAULTS, List.of(), new Preprocessing.NumberTarget("y", 0, 1, null), notes::add);

        assertThat(String.join("\n", notes)).contains("is skewed").doesNotContain("--task");
    }
}
