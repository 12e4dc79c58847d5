package computer.autonet.service.batch;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Documents and split cells through tiny models. The encoders read 16 tokens, of which two are special. */
class DocumentJobsTest {
    private static final String PAGE =
            "# Good \ud83d\ude00\n\ngood film\n\n## Bad\n\n" + "bad films, ann in paris.\n".repeat(5);

    @TempDir
    Path folder;

    private Path docs;
    private Path model;

    @BeforeEach
    void prepare() throws IOException {
        docs = folder.resolve("docs");
        model = TinyHeads.classifier(folder.resolve("model"));
    }

    private Path file(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), content);
    }

    private List<JsonNode> rows(Path input, Object... flags) throws IOException {
        Path out = folder.resolve("out.jsonl");
        LocalModels.predict(Stream.concat(Stream.of(model, input, "--no-cache", "--out", out), Stream.of(flags))
                .toArray());
        return JSON.readerFor(JsonNode.class)
                .<JsonNode>readValues(Files.readString(out))
                .readAll();
    }

    private static List<String> column(List<JsonNode> rows, String name) {
        return rows.stream().map(row -> row.path(name).asText()).toList();
    }

    private static void assertSlices(List<JsonNode> rows, String text) {
        for (JsonNode row : rows) {
            int start = text.offsetByCodePoints(0, row.get("start").asInt());
            int end = text.offsetByCodePoints(0, row.get("end").asInt());
            assertThat(row.get("text").asText()).isEqualTo(text.substring(start, end));
            assertThat(row.path("warning").asText()).doesNotContain("cut");
        }
        assertThat(String.join("", column(rows, "text")).replaceAll("\\s", "")).isEqualTo(text.replaceAll("\\s", ""));
    }

    @Test
    void batch20AFolderGivesItsVisibleDocumentsInTheOrderOfTheirBytes() throws IOException {
        for (String name : List.of(
                "b.md",
                "a/z.TXT",
                "a.md",
                "Z.markdown",
                ".git/x.md",
                "._a.md",
                "node_modules/x.md",
                "logo.png",
                "data.csv")) {
            file("docs/" + name, "good film\n");
        }
        file("docs/empty.md", " \n");
        Files.createSymbolicLink(docs.resolve("link.md"), file("secret.md", "bad"));
        Files.createSymbolicLink(docs.resolve("loop"), docs);
        var job = new EncoderJob(model, folder);

        assertThat(column(job.run(docs), "file")).containsExactly("Z.markdown", "a.md", "a/z.TXT", "b.md");
        assertThat(String.join("\n", job.notes)).contains("'link.md', 'loop'", "'data.csv', 'logo.png'", "'empty.md'");
    }

    @Test
    void batch21OffsetsIndexTheFileAndHowItWasSavedChangesNoAnswer() throws IOException {
        List<JsonNode> clean = rows(file("page.md", PAGE), "--embed");
        assertSlices(clean, PAGE);
        assertThat(column(clean, "line")).containsExactly("1", "5", "8", "9", "10", "11");
        assertThat(column(clean, "heading")).startsWith("Good \ud83d\ude00", "Good \ud83d\ude00 > Bad");

        String windows = PAGE.replace("\n", "\r\n");
        for (Path saved : List.of(
                file("bom.md", "\ufeff" + windows), Files.writeString(folder.resolve("wide.md"), windows, UTF_16))) {
            List<JsonNode> rows = rows(saved, "--embed");
            assertSlices(rows, windows);
            assertThat(column(rows, "line")).isEqualTo(column(clean, "line"));
            assertThat(rows)
                    .map(row -> row.get("embedding"))
                    .isEqualTo(clean.stream().map(row -> row.get("embedding")).toList());
        }
    }

    @Test
    void tablesAndFilesOfLinesAreNoDocuments() throws IOException {
        file("table/README.md", "# About\n");
        file("table/data.csv", "text\ngood\nbad\n");
        file("tsv/data.txt", "id\tbody\n1\tgood\n2\tbad\n");
        Path lines = file("lines.txt", "good\nbad\n");

        assertThat(column(rows(folder.resolve("table")), "line")).containsExactly("2", "3");
        assertThat(column(rows(folder.resolve("tsv"), "--text=body"), "line")).containsExactly("2", "3");
        assertThat(column(rows(lines), "line")).containsExactly("1", "2");
        assertThat(column(rows(lines, "--split"), "text")).containsExactly("good\nbad");
    }

    @Test
    void aTrainedModelRefusesDocuments() throws IOException {
        model = folder.resolve("trees");
        ModelFolder.write(model, LocalModels.trees(LocalModels.PENGUINS, "species"), LocalModels.CARD);

        assertThatThrownBy(() -> rows(file("docs/a.md", PAGE))).hasMessageContaining("is a Markdown document");
        assertThatThrownBy(() -> rows(LocalModels.PENGUINS, "--split")).hasMessageContaining("--split needs");
        assertThatThrownBy(() -> rows(docs)).hasMessageContaining("is not a table");
    }

    @Test
    void aResultInTheFolderIsNeverItsInput() throws IOException {
        Path readme = file("docs/README.md", "good film");
        for (int run = 0; run < 2; run++) {
            LocalModels.predict(model, docs, "--out", docs.resolve("out.csv"));
            assertThat(docs.resolve("out.csv"))
                    .content()
                    .startsWith(
                            "input,line,file,heading,start,end,text,class,probability\n0,1,README.md,,0,9,good film,");
        }
        Files.delete(docs.resolve("out.csv"));
        assertThatThrownBy(() -> LocalModels.predict(model, docs, "--out", folder.resolve("out.npy"), "--embed"))
                .hasMessageContaining("OPTIONS_INVALID");

        assertThatThrownBy(() -> LocalModels.predict(model, docs, "--out", readme))
                .hasMessageContaining("one of the documents");
        assertThat(readme).hasContent("good film");
    }

    @Test
    void anUnreadableDocumentIsNamedAndWithKeepGoingGetsARow() throws IOException {
        file("docs/b.md", "good");
        Files.writeString(docs.resolve("a.md"), "good\ncaf\u00e9", ISO_8859_1);

        assertThatThrownBy(() -> rows(docs)).hasMessageContainingAll("a.md, line 2", "--encoding");
        List<JsonNode> rows = rows(docs, "--keep-going");
        assertThat(column(rows, "file")).containsExactly("a.md", "b.md");
        assertThat(column(rows, "error")).map(String::isEmpty).containsExactly(false, true);
        assertThat(column(rows(docs, "--encoding=latin1"), "text")).containsExactly("good\ncaf\u00e9", "good");
        assertThatThrownBy(() -> rows(docs, "--keep=id")).hasMessageContaining("have no columns");
    }

    @Test
    void splitCellsNameTheirSourceRowAlsoAfterABadOne() throws IOException {
        String windows = PAGE.replace("\n", "\r\n");
        Path table = file("in.csv", "id,text\n7,good\n8,a,b,c\n9,\"" + windows + "\"\n10,\n");

        List<JsonNode> rows = rows(table, "--split", "--keep=id", "--keep-going");

        assertThat(column(rows, "row")).containsExactly("0", "1", "2", "2", "2", "2", "2", "2", "3");
        assertThat(rows.get(1).has("error")).isTrue();
        assertSlices(rows.subList(2, 8), windows);
        assertThat(rows.subList(2, 8))
                .allMatch(row -> row.get("line").asInt() == 4
                        && row.at("/kept/id").asText().equals("9"));
    }

    @Test
    void aQueryAPrefixAndSplitTokensShortenThePassages() throws IOException {
        String text = "good ".repeat(28);
        Path table = file("in.csv", "query,text\nbad film in paris," + text + "\n");
        assertThat(rows(table, "--split")).hasSize(2);
        assertThat(rows(table, "--split-tokens=8")).hasSize(4);
        assertThat(rows(table, "--split", "--embed", "--prefix=ann ann ")).hasSize(3);

        model = TinyHeads.reranker(folder.resolve("reranker"));
        assertSlices(rows(table, "--split"), text);
        assertThat(rows(table, "--split")).hasSize(4);
        assertThatThrownBy(() -> rows(file("a.md", text))).hasMessageContaining("no queries");
    }

    @Test
    void aTaggersOffsetsCountFromItsPassage() throws IOException {
        model = TinyHeads.tagger(folder.resolve("tagger"));
        List<JsonNode> rows = rows(file("a.md", "ann in\r\nparis.\r\n".repeat(9)));

        assertThat(rows)
                .hasSize(3)
                .allSatisfy(row -> assertThat(row.get("entities"))
                        .isNotEmpty()
                        .allSatisfy(entity -> assertThat(row.get("text")
                                        .asText()
                                        .substring(
                                                entity.get("start").asInt(),
                                                entity.get("end").asInt()))
                                .isEqualTo(entity.get("text").asText())));
    }

    @Test
    void aLanguageModelsPassageLeavesRoomForTheTemplateAndTheAnswer() throws IOException {
        model = TinyLlama.write(folder.resolve("llama"));
        String text = "# Title\n\n" + "A short sentence. ".repeat(30);

        List<JsonNode> rows =
                rows(file("a.md", text), "--template={file}, {heading}: {text}", "--no-chat", "--max-tokens=20");

        assertSlices(rows, text);
        assertThat(rows)
                .hasSize(3)
                .allSatisfy(row -> assertThat(row.get("prompt_tokens").asInt())
                        .isBetween(
                                "a.md, Title: ".length()
                                        + row.get("text").asText().length(),
                                256 - 20));
        Path table = file("in.csv", "id,body\n1,\"" + text + "\"\n");
        assertSlices(rows(table, "--template=Sum up: {body}", "--split", "--max-tokens=2"), text);
        assertThatThrownBy(() -> rows(table, "--template={id} {body}", "--split"))
                .hasMessageContaining("only the column to split");
    }
}
