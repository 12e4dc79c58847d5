package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.hub.PretrainedDecoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LLAMA-06 */
class CorpusImportTest {
    private static final String CHAT = """
            {"messages": [{"role": "user", "content": "1+1"}, {"role": "assistant", "content": "2"},
                          {"role": "user", "content": [{"type": "text", "text": "+1"}]}, {"role": "assistant", "content": "3"}]}
            """;

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();

    private List<String> read(String content, int maxTokens) throws IOException {
        return read(content.getBytes(StandardCharsets.UTF_8), maxTokens, Optional.empty());
    }

    /** Each example as text, with brackets for the special tokens and a bar before the first scored token. */
    private List<String> read(byte[] content, int maxTokens, Optional<String> column) throws IOException {
        String model = TinyLlama.write(folder.resolve("model")).toString();
        var options = new ReadOptions(
                Optional.empty(),
                column,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(maxTokens));
        try (var importer = new DataImporter(options, notes::add)) {
            EncodedExamples examples = importer.whole(importer.analyzeCorpus(
                    Files.write(folder.resolve("data"), content), () -> PretrainedDecoder.fetch(model, notes::add)));
            return IntStream.range(0, examples.count())
                    .mapToObj(i -> {
                        var text = new StringBuilder();
                        Arrays.stream(examples.tokens(i))
                                .forEach(id -> text.append(id < 256 ? (char) id : "[]".charAt(id - TinyLlama.START)));
                        return text.insert(examples.label(i) + 1, '|').toString();
                    })
                    .toList();
        }
    }

    @Test
    void textIsCutIntoWindowsHoweverItWasSaved() throws IOException {
        assertThat(read("To be,\nor not", 8))
                .containsExactlyInAnyOrder("T|o be,\no", "r| not]")
                .isEqualTo(read("To be,\r\nor not\r\n".getBytes(StandardCharsets.UTF_16), 8, Optional.empty()))
                .isEqualTo(read("\uFEFF[{\"text\": \"To be,\\nor not\"}]", 8))
                .isEqualTo(read(
                        "id,line\n1,\"To be,\nor not\"\n".getBytes(StandardCharsets.UTF_8), 8, Optional.of("line")));
    }

    @Test
    void aLongTextLosesNothingBetweenItsPieces() throws IOException {
        assertThat(read("abcde fg".repeat(10_000), 8)).hasSize(10_000).containsOnly("a|bcde fg");
    }

    @Test
    void eachReplyIsAnExampleInWhichOnlyTheReplyIsScored() throws IOException {
        assertThat(read(CHAT, 99))
                .containsExactlyInAnyOrder(
                        "[user\n1+1]\n[assistant\n|2]\n", "[user\n1+1]\n[assistant\n2]\n[user\n+1]\n[assistant\n|3]\n");
    }

    @Test
    void aLongChatKeepsTheEndOfItsPromptAndTheStartOfItsReply() throws IOException {
        assertThat(read(CHAT.replace("3", "3456789"), 8)).containsExactlyInAnyOrder("[ant\n|2]\n", "[nt\n|3456");
        assertThat(notes).anyMatch(note -> note.contains("2 of the examples") && note.contains("--max-tokens"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"prompt": "a"} | neither a list
            null | neither a list
            {"messages": [{"role": "user", "content": "a"}]} | no reply
            {"messages": [{"role": "robot", "content": "a"}]} | robot
            {"messages": [{"role": "user", "content": [{"type": "image_url"}]}]} | is not text
            {"messages": [ | invalid JSON
            """)
    void aBadRowIsNamedByItsLine(String row, String message) {
        assertThatThrownBy(() -> read(CHAT + row, 99)).hasMessageContainingAll("DATASET_MALFORMED", "line 3", message);
    }

    @Test
    void inspectionNeedsNoModel() throws IOException {
        var options = new ReadOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.of(LearningTask.GENERATION),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        try (var importer = new DataImporter(options, notes::add)) {
            assertThat(importer.inspect(Files.writeString(folder.resolve("data"), CHAT + CHAT))
                            .overview())
                    .startsWith("2 chats");
        }
    }

    @Test
    void aChatWithTooManyMessagesIsRefused() {
        assertThatThrownBy(() -> read("{\"messages\": [" + "{},".repeat(256) + "{}]}", 8))
                .hasMessageContaining("more than 256 messages");
    }

    @Test
    void chatsInACodeFenceAreNotTakenForPlainText() {
        assertThatThrownBy(() -> read("```jsonl\n" + CHAT, 99)).hasMessageContainingAll("line 1", "invalid JSON");
    }

    @Test
    void anEmptyFileAndAWindowBeyondTheContextAreRefused() {
        assertThatThrownBy(() -> read(" \n", 8)).hasMessageContaining("has no text");
        assertThatThrownBy(() -> read("a", 257)).hasMessageContaining("at most 256 tokens");
    }
}
