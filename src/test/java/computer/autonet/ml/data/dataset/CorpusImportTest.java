package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.dataset.split.SplitOptions;
import computer.autonet.ml.hub.PretrainedDecoder;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-06 */
class CorpusImportTest {
    private static final String CHAT = """
            {"messages": [{"role": "user", "content": "1+1"}, {"role": "assistant", "content": "2"},
                          {"role": "user", "content": [{"type": "text", "text": "+1"}]}, {"role": "assistant", "content": "3"}]}
            """;

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();
    private Path model = Path.of("");

    @BeforeEach
    void writeModel() throws IOException {
        model = TinyLlama.write(folder.resolve("model"));
    }

    private List<String> read(String content, int maxTokens) throws IOException {
        return read(content.getBytes(StandardCharsets.UTF_8), maxTokens, Optional.empty());
    }

    /** Each example as text, with brackets for the special tokens and a bar before the first scored token. */
    private List<String> read(byte[] content, int maxTokens, Optional<String> column) throws IOException {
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
                    Files.write(folder.resolve("data"), content),
                    () -> PretrainedDecoder.fetch(model.toString(), notes::add)));
            return texts(examples);
        }
    }

    private static List<String> texts(EncodedExamples examples) {
        return IntStream.range(0, examples.count())
                .mapToObj(i -> {
                    var text = new StringBuilder();
                    Arrays.stream(examples.tokens(i))
                            .forEach(id -> text.append(id < 256 ? (char) id : "[]".charAt(id - TinyLlama.START)));
                    return text.insert(examples.label(i) + 1, '|').toString();
                })
                .toList();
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
        assertThat(notes)
                .anyMatch(note -> note.contains("2 of the examples")
                        && note.contains("(line 1)")
                        && note.contains("--max-tokens"));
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{'instruction': '1+1', 'input': '', 'output': '2.0'}]",
                "{'prompt': '1+1', 'completion': 2.0}",
                "{'Question': '1+1', 'context': null, 'Answer': '2.0'}",
                "{'input': '1+1', 'output': '2.0'}",
                "{'conversations': [{'from': 'human', 'value': '1+1'}, {'from': 'gpt', 'value': '2.0'}]}",
                "{'prompt': [{'role': 'user', 'content': '1+1'}], 'completion': [{'role': 'assistant', 'content': '2.0'}]}",
                "prompt,completion\n1+1,'2.0'\n",
                "Response;Instruction\r\n2.0;1+1\r\n"
            })
    void everyUsualFormOfAPairGivesTheSameExample(String content) throws IOException {
        assertThat(read(content.replace('\'', '"'), 99)).containsExactly("[user\n1+1]\n[assistant\n|2.0]\n");
        assertThat(notes).isEmpty();
    }

    @Test
    void everyFieldAndRecordIsReadOrNamed() throws IOException {
        assertThat(read("""
                {"system": "s", "history": [["a", "b"]], "instruction": "c", "input": "d", "output": "e", "text": "cde"}
                {"instruction": "f", "output": ""}
                {"conversations": [{"from": "human", "value": "g", "name": "Ann"}]}
                {"prompt": null, "completion": "h"}
                """, 99))
                .containsExactlyInAnyOrder(
                        "[system\ns]\n[user\na]\n[assistant\n|b]\n",
                        "[system\ns]\n[user\na]\n[assistant\nb]\n[user\nc\n\nd]\n[assistant\n|e]\n",
                        "h|]");
        assertThat(String.join("\n", notes))
                .contains(
                        "not learned: 'text', 'conversations.name'",
                        "2 of 4 records (lines 2, 3)",
                        "(line 4) have no prompt");
    }

    @Test
    void aTemplateThatDropsReasoningOrChangesThePromptIsRefused() throws IOException {
        String chat = "{\"prompt\": \"1+1\", \"completion\": \"<think>hm</think> 2\"}";
        Path template = model.resolve("chat_template.jinja");
        String turns = "{% for m in messages %}{{ m.role[0] }}:{{ CONTENT }};{% endfor %}";
        Files.writeString(template, turns.replace("CONTENT", "m.content.split('</think>')[-1]"));
        assertThatThrownBy(() -> read(chat, 99)).hasMessageContaining("leaves out part of the reply");
        Files.writeString(template, turns.replace("CONTENT", "m.content") + "{{ 'a:?' if add_generation_prompt }}");
        assertThatThrownBy(() -> read(chat, 99)).hasMessageContaining("does not append the reply");
        Files.writeString(template, turns.replace("CONTENT", "m.content.replace('> ', '>')"));
        assertThat(read(chat, 99)).containsExactly("u:1+1;|a:<think>hm</think>2;");
    }

    @Test
    void anEarlierReleasesRunIsStillReadWithATemplateThatDropsReasoning() throws IOException {
        Files.writeString(
                model.resolve("chat_template.jinja"),
                "{% for m in messages %}{{ m.role[0] }}:{{ m.content.split('</think>')[-1] }};{% endfor %}");
        Path data = Files.writeString(folder.resolve("chats.jsonl"), """
                {"messages": [{"role": "user", "content": "1+1"}, {"role": "assistant", "content": "<think>hm</think>2"}]}
                """);
        PretrainedDecoder decoder = PretrainedDecoder.fetch(model.toString(), notes::add);
        try (var current = new DataImporter(ReadOptions.DEFAULTS, notes::add)) {
            DataImporter earlier = current.legacy(
                    current.analyzeCorpus(data, () -> decoder).preprocessing().toBytes());
            assertThat(texts(earlier.whole(earlier.analyzeCorpus(data, () -> decoder))))
                    .containsExactly("u:1+1;|a:2;");
        }
    }

    @Test
    void anIgnoredStartTokenSettingIsNoted() throws IOException {
        Files.writeString(model.resolve("tokenizer_config.json"), "{\"add_bos_token\": true}");
        assertThat(read("Plain text.", 99)).hasSize(1);
        assertThat(notes).anyMatch(note -> note.contains("add_bos_token"));
    }

    @Test
    void aModelWithoutAChatTemplateLearnsToContinueThePrompt() throws IOException {
        Files.writeString(model.resolve("tokenizer_config.json"), "{}");
        assertThat(read("{\"prompt\": \"1+1=\", \"completion\": \" 2\"}", 99)).containsExactly("1+1=| 2]");
    }

    @Test
    void aTableIsNotLearnedAsRunningTextInSilence() throws IOException {
        assertThat(read("Well, then.\nNo.\nYes, and no, sir.\n", 99)).hasSize(1);
        assertThat(notes).isEmpty();
        assertThat(read("id,text\n1,\"a, b\"\n", 99)).containsExactly("a|, b]");
        assertThat(read("en,fr\none,un\ntwo,deux\n", 99)).hasSize(1);
        assertThat(notes).anyMatch(note -> note.contains("looks like a table with the columns 'en', 'fr'"));
        Path named = Files.copy(folder.resolve("data"), folder.resolve("words.csv"));
        assertThatThrownBy(() -> validationTexts(named, SplitOptions.RANDOM))
                .hasMessageContainingAll("OPTIONS_INVALID", "--text");
    }

    private List<String> validationTexts(Path file, SplitOptions splitting) {
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, splitting, notes::add)) {
            DataAnalysis data =
                    importer.analyzeCorpus(file, () -> PretrainedDecoder.fetch(model.toString(), notes::add));
            return texts(importer.split(data, Optional.empty(), 1, 1).validation());
        }
    }

    @Test
    void data10AChatAndItsCopiesStayOnOneSide() throws IOException {
        Path file = Files.write(
                folder.resolve("chats"),
                IntStream.range(0, 40)
                        .mapToObj(i -> CHAT.replace("1+1", "q" + (10 + i % 20))
                                .replace("{\"messages", "{\"day\": " + i % 20 + ", \"messages"))
                        .toList());
        assertThat(validationTexts(file, SplitOptions.RANDOM).stream()
                        .collect(Collectors.groupingBy(text -> text.substring(0, 9), Collectors.counting()))
                        .values())
                .containsExactly(4L, 4L, 4L, 4L);
        assertThat(validationTexts(file, new SplitOptions(Optional.empty(), Optional.empty(), Optional.of("day"))))
                .hasSize(16)
                .allMatch(text -> text.matches("(?s).*q2[6-9].*"));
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
