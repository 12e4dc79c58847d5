package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DATA-45 */
class ExampleLengthTest {
    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();

    private static Path withPositions(Path model, int positions) throws IOException {
        Path config = model.resolve("config.json");
        Files.writeString(config, Files.readString(config).replaceFirst("(?<=embeddings\": )\\d+", "" + positions));
        return model;
    }

    @ParameterizedTest
    @CsvSource({
        "126, 512, SIXTH, 128, false",
        "200, 512, SIXTH, 256, false",
        "400, 300, SIXTH, 300, true",
        "600, 8192, SIXTH, 512, true",
        "200, 512, FIFTH, 128, true"
    })
    void textsAreReadWholeUpToTheEncodersLimit(int words, int positions, ReaderRevision revision, int read, boolean cut)
            throws IOException {
        Path encoder = withPositions(LocalModels.tinyEncoder(folder.resolve("encoder")), positions);
        Path data = Files.writeString(
                folder.resolve("t.csv"),
                ColumnFixture.table(
                        "text,x,y", 12, i -> "good ".repeat(i == 7 ? words : 3) + "," + i % 3 + ",c" + i % 2));
        try (var importer = new DataImporter(LocalModels.TEXT.atMost(revision), notes::add)) {
            EncodedExamples examples = importer.whole(importer.analyze(data, () -> encoder, TextUse.WITH_COLUMNS));

            assertThat(examples.schema().input().textPart().orElseThrow().maxLength())
                    .isEqualTo(read);
            assertThat(notes.stream().anyMatch(note -> note.contains("are cut")))
                    .isEqualTo(cut);
        }
    }

    private static String chat(int bytes) {
        return "{\"prompt\": \"" + "a".repeat(bytes) + "\", \"completion\": \"yes\"}\n";
    }

    private SavedModel start(String corpus, ReaderRevision revision, Optional<Path> from) throws IOException {
        Optional<String> base = Optional.of(
                withPositions(TinyLlama.write(folder.resolve("base")), 1_200).toString());
        var choice = new ModelDesigner.Choice(base.filter(any -> from.isEmpty()), 0, from, 1, List.of());
        var selection = new ModelSelection(choice, Set.of(), ModelSelection.ProjectKind.OWNER_DATA, notes::add);
        try (var importer = new DataImporter(ReadOptions.DEFAULTS.atMost(revision), notes::add)) {
            DataAnalysis analysis = selection.analyze(importer, Files.writeString(folder.resolve("data"), corpus));
            EncodedExamples examples = importer.whole(analysis);
            SavedModel model = selection.create(analysis, examples, examples.count());
            assertThat(model.open(1)
                            .evaluate(model.parameters().toArray(), examples)
                            .loss())
                    .isPositive();
            return model;
        }
    }

    private static int length(SavedModel model) {
        return model.manifest().schema().input().textPart().orElseThrow().maxLength();
    }

    @ParameterizedTest
    @CsvSource({"100, SIXTH, 512, false", "600, SIXTH, 1024, false", "1300, SIXTH, 1200, true", "600, FIFTH, 512, true"
    })
    void chatsAreReadWholeUpToTheModelsContext(int bytes, ReaderRevision revision, int read, boolean cut)
            throws IOException {
        assertThat(length(start(chat(5) + chat(bytes), revision, Optional.empty())))
                .isEqualTo(read);
        assertThat(notes.stream().anyMatch(note -> note.contains("were cut"))).isEqualTo(cut);
    }

    @Test
    void aModelOfShortWindowsContinuesOnWholeChatsAndPairs() throws IOException {
        SavedModel first = start("plain text ".repeat(20), ReaderRevision.SIXTH, Optional.empty());
        Path saved = folder.resolve("first");
        ModelFolder.write(saved, first, LocalModels.CARD);
        String pair = chat(100).replace("\"completion\"", "\"rejected\": \"no\", \"chosen\"");

        assertThat(length(first)).isEqualTo(64);
        assertThat(length(start(chat(100), ReaderRevision.SIXTH, Optional.of(saved))))
                .isEqualTo(512);
        assertThat(length(start(pair, ReaderRevision.SIXTH, Optional.of(saved))))
                .isEqualTo(2 * 512);
        assertThat(notes).noneMatch(note -> note.contains("were cut"));
    }
}
