package computer.autonet.ml.data.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-06, LLAMA-20: tools, ratings and preferences. In files, single quotes stand for double quotes. */
class ChatImportTest {
    private static final String TOOLS = "{% for t in tools or [] %}{{ t.function.name }} {% endfor %}";
    private static final String CALLS =
            "{% for c in m.tool_calls or [] %}{{ c.function.name }}{{ c.function.arguments | tojson }}{% endfor %}";
    private static final String TEMPLATE = TOOLS + "{% for m in messages %}{{ m.role[0] }}:{{ m.content }}" + CALLS
            + "{{ m.tool_call_id }};{% endfor %}{{ 'a:' if add_generation_prompt }}";
    private static final String TOOL_CHAT = """
            {'tools': [{'type': 'function', 'function': {'name': 'f'}}], 'messages': [ASK,
             {'role': 'assistant', 'content': null, 'tool_calls': [{'id': 'x', 'function': {'name': 'f', 'arguments': '{\\'n\\':1}'}}]},
             {'role': 'tool', 'tool_call_id': 'x', 'content': '7'}, YES]}""";

    private static final String REASONED =
            "{'messages': [ASK, {'role': 'assistant', 'reasoning_content': 'hm ', 'content': 'yes'}]}";

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();
    private String template = TEMPLATE;
    private ReaderRevision revision = ReaderRevision.FIFTH;
    private boolean prefersPairs;
    private int maxTokens = 200;

    /** Each example as text, with a bar before its first scored token, or between the sides of a pair. */
    private List<String> read(String content) throws IOException {
        return read(Files.writeString(
                folder.resolve("data"),
                content.replace("ASK", "{'role': 'user', 'content': 'q'}")
                        .replace("YES", "{'role': 'assistant', 'content': 'yes'}")
                        .replace("NO", "{'role': 'assistant', 'content': 'no'}")
                        .replace('\'', '"')));
    }

    private List<String> read(Path file) throws IOException {
        Path model = TinyLlama.write(folder.resolve("model"));
        Files.writeString(model.resolve("chat_template.jinja"), template);
        var options = new ReadOptions(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(maxTokens),
                FileOptions.DEFAULTS,
                List.of(),
                Optional.empty(),
                prefersPairs);
        try (var importer = new DataImporter(options.atMost(revision), notes::add)) {
            EncodedExamples examples = importer.whole(
                    importer.analyzeCorpus(file, () -> PretrainedDecoder.fetch(model.toString(), notes::add)));
            if (revision.compareTo(ReaderRevision.FOURTH) >= 0) {
                assertThat(importer.kind(file)).isEqualTo(DataKind.CORPUS);
            }
            return IntStream.range(0, examples.count())
                    .mapToObj(i -> {
                        var text = new StringBuilder();
                        Arrays.stream(examples.tokens(i))
                                .forEach(id -> text.append(id == TinyLlama.END ? '$' : (char) id));
                        return text.insert(
                                        examples.label(i)
                                                + (examples.schema().hasPreferences() ? text.length() / 2 : 1),
                                        '|')
                                .toString();
                    })
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                TOOL_CHAT,
                "{'functions': [{'name': 'f'}], 'messages': [ASK, {'role': 'assistant', 'function_call': {'name': 'f', 'arguments': {'n': 1}}}, {'role': 'function', 'name': 'f', 'content': 7}, YES]}",
                "{'tools': '[{\\'name\\': \\'f\\'}]', 'conversations': [ASK, {'from': 'function_call', 'value': '{\\'name\\': \\'f\\', \\'arguments\\': {\\'n\\': 1}}'}, {'from': 'observation', 'value': '7'}, YES]}"
            })
    void callsAreLearnedAndResultsAreContext(String chat) throws IOException {
        assertThat(read(chat))
                .containsExactlyInAnyOrder("f u:q;a:|f{\"n\": 1};", "f u:q;a:f{\"n\": 1};t:7call00001;a:|yes;");
        assertThat(notes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"structs.parquet", "json.parquet", "strings.parquet", "padded.jsonl"})
    void chatsThatArrowStoredGiveTheExamplesOfTheirOriginal(String form) throws IOException {
        template = TEMPLATE.replace("t.function.name", "t.function.parameters | tojson");
        List<String> original = read(SampleFiles.FIXTURES.resolve("chats.jsonl"));

        assertThat(String.join("", original))
                .contains(
                        "|f{\"n\": 1, \"at\": {\"x\": 0.5}};",
                        "|g{\"at\": {\"on\": true}, \"id\": \"07\"};",
                        "|h{\"id\": null};");
        assertThat(read(SampleFiles.FIXTURES.resolve("chats-" + form))).isEqualTo(original);
        assertThat(notes).isEmpty();
    }

    @Test
    void aNullThatTheToolDeclaresStaysInAJsonFile() throws IOException {
        assertThat(read("""
                {'tools': [{'name': 'f', 'parameters': {'properties': {'n': {'default': null}}}}],
                 'messages': [ASK, {'role': 'assistant', 'tool_calls': [{'name': 'f', 'arguments': {'n': null}}]}]}""")).containsExactly("f u:q;a:|f{\"n\": null};");
    }

    @Test
    void theFourthReaderKeepsPaddingAndReadsNoReasoning() throws IOException {
        revision = ReaderRevision.FOURTH;
        assertThat(read(SampleFiles.FIXTURES.resolve("chats-structs.parquet")))
                .contains("f u:f;a:|f{\"n\": \"1\", \"at\": {\"x\": \"0.5\", \"on\": null}, \"id\": null};");
        template = TEMPLATE.replace("{{ m.content }}", "{{ m.reasoning_content }}{{ m.content }}");
        assertThat(read(REASONED)).containsExactly("u:q;a:|yes;");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reasoning_content", "reasoning", "thinking"})
    void reasoningIsLearnedWithItsReply(String field) throws IOException {
        template = TEMPLATE.replace("{{ m.content }}", "{{ m.reasoning_content }}{{ m.content }}");
        assertThat(read(REASONED.replace("reasoning_content", field))).containsExactly("u:q;a:|hm yes;");
        assertThat(notes).isEmpty();
    }

    @Test
    void aTemplateWithoutAFieldForReasoningGetsItInTagsOrIsReported() throws IOException {
        template = "<think>? " + TEMPLATE;
        assertThat(read(REASONED)).containsExactly("<think>? u:q;a:|<think>\nhm\n</think>\nyes;");
        assertThat(notes).isEmpty();
        template = TEMPLATE;
        assertThat(read(REASONED)).containsExactly("u:q;a:|yes;");
        assertThat(notes).singleElement().asString().contains("leaves out the reasoning of replies");
    }

    @Tag("models")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "llama3_1",
                "llama3_2",
                "mistral_7b_v0_3",
                "mistral_nemo",
                "qwen2_5",
                "qwen3",
                "qwen3_instruct_2507",
                "smollm3"
            })
    void aPublishedTemplateTeachesTheCallAndTheAnswer(String name) throws IOException {
        String published = System.getProperty("autonet.templates", "");
        Path file = Path.of(published, name + ".jinja");
        assumeTrue(Files.exists(file), "set -Dautonet.templates to TRL's chat_templates");
        template = "{% set bos_token = '<s>' %}" + Files.readString(file);

        assertThat(read(TOOL_CHAT))
                .map(example -> example.replace("<|", "<").replace("|>", ">"))
                .map(example -> example.substring(example.lastIndexOf('|')))
                .satisfiesExactlyInAnyOrder(
                        call -> assertThat(call).contains("\"name\": \"f\"", "{\"n\": 1}"),
                        answer -> assertThat(answer).contains("yes").doesNotContain("7"));
    }

    @Test
    void aTemplateThatWouldLoseCallsOrResultsIsRefusedUnlessItReadsTaggedCalls() throws IOException {
        template = TEMPLATE.replace("m.content", "m.content if m.role != 'tool'");
        assertThatThrownBy(() -> read(TOOL_CHAT)).hasMessageContaining("does not show the results");
        template = TEMPLATE.replace(CALLS, "");
        assertThatThrownBy(() -> read(TOOL_CHAT)).hasMessageContainingAll("line 1", "does not show tool calls");
        template = template.replace(TOOLS, "<tool_call>? ");
        assertThat(read(TOOL_CHAT))
                .contains(
                        "<tool_call>? u:q;a:|<tool_call>\n{\"name\": \"f\", \"arguments\": {\"n\": 1}}\n</tool_call>;");
        assertThat(notes).anyMatch(note -> note.contains("leaves out the definitions of tools"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'prompt': 'q', 'completion': 'yes', 'label': true}\n{'prompt': 'q', 'completion': 'no', 'label': false}",
                "{'prompt': [ASK], 'completion': [YES], 'label': 1}\n{'prompt': [ASK], 'completion': [NO], 'label': 0.0}",
                "{'messages': [ASK, YES]}\n{'messages': [ASK, NO], 'kto_tag': false}",
                "Prompt;Completion;Label\r\nq;yes;TRUE\r\nq;no;FALSE\r\n"
            })
    void aBadReplyIsLeftOutExceptByAnEarlierReader(String content) throws IOException {
        assertThat(read(content)).containsExactly("u:q;a:|yes;");
        assertThat(notes).singleElement().asString().contains("1 of 2 records", "bad");
        revision = ReaderRevision.THIRD;
        assertThat(read(content)).hasSize(2);
    }

    @Test
    void aCategoryIsNoRatingAndAReplyOfWeightZeroIsContext() throws IOException {
        assertThat(read("prompt,completion,label\na,x,0\nb,y,1\nc,z,2\n")).hasSize(3);
        assertThat(read("{'messages': [ASK, {'role': 'assistant', 'content': 'no', 'weight': 0}, ASK, YES]}"))
                .containsExactly("u:q;a:no;u:q;a:|yes;");
    }

    @Test
    void anEarlierReaderIgnoresToolsAndPreferences() throws IOException {
        revision = ReaderRevision.THIRD;
        assertThat(
                        read(
                                "{'messages': [ASK, YES], 'tools': [{'name': 'f'}], 'chosen': [ASK, YES], 'rejected': [ASK, NO]}"))
                .containsExactly("u:q;a:|yes;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'prompt': 'q', 'chosen': 'yes', 'rejected': 'no'}",
                "{'prompt': [ASK], 'chosen': [YES], 'rejected': [NO]}",
                "{'chosen': [ASK, YES], 'rejected': [ASK, NO]}",
                "{'messages': [ASK], 'chosen': YES, 'rejected': NO}",
                "{'conversations': [ASK], 'chosen': YES, 'rejected': NO}",
                "{'input': {'messages': [ASK], 'tools': []}, 'preferred_output': [YES], 'non_preferred_output': [NO]}",
                "Rejected;Question;Chosen\r\nno;q;yes\r\nsame;q;same\r\n;q;yes\r\n"
            })
    void everyUsualFormOfAPreferenceGivesTheSamePair(String content) throws IOException {
        assertThat(read(content)).containsExactly("u:q;a:yes;|u:q;a:no;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'prompt': 'q', 'chosen': [ASK, YES], 'rejected': [ASK, NO], 'messages': [ASK, YES]}",
                "{'conversations': [ASK, YES, ASK], 'chosen': YES, 'rejected': NO}",
                "{'text': 'both', 'prompt': 'q', 'chosen': 'yes', 'rejected': 'no'}",
                "prompt,response,chosen,rejected\nq,maybe,yes,no\n"
            })
    void aFileThatAnEarlierReaderLearnedGivesItsPairsOnlyOnRequest(String content) throws IOException {
        revision = ReaderRevision.THIRD;
        List<String> before = read(content);
        revision = ReaderRevision.FIFTH;
        assertThat(read(content)).isEqualTo(before);
        assertThat(notes).anyMatch(note -> note.contains("--beta 0.1"));
        prefersPairs = true;
        assertThat(read(content)).singleElement().asString().contains("a:yes;|").endsWith("a:no;");
    }

    @Test
    void oneUnansweredChatShowsThatAllArePrompts() throws IOException {
        assertThat(
                        read(
                                "{'messages': [ASK, YES, ASK], 'chosen': YES, 'rejected': NO} {'messages': [ASK], 'chosen': YES, 'rejected': NO}"))
                .hasSize(2)
                .allMatch(pair -> pair.endsWith("a:no;"));
    }

    @Test
    void bothSidesOfALongPairKeepTheSamePromptAndTheirDifference() throws IOException {
        maxTokens = 8;
        assertThat(read("{'chosen': '0123456789abcdefg', 'rejected': '0123456789z'}"))
                .containsExactly("0789abcd|0789z$");
        assertThat(notes).anyMatch(note -> note.contains("have no prompt"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'chosen': 'a', 'rejected': 'b'} {'text': 'c'} | mixes preference pairs
            {'chosen': [ASK, YES], 'rejected': [ASK, ASK, NO]} | to the same prompt
            {'prompt': 'q', 'completion': 'no', 'label': false} | marked as bad
            {'messages': [ASK, {'role': 'assistant', 'content': '', 'weight': 0.5}]} | neither 0 nor 1
            {'messages': [ASK, {'role': 'assistant', 'tool_calls': [{'name': 'f', 'arguments': '{'}]}]} | not a JSON object
            """)
    void unusableDataIsRefusedWithItsCause(String content, String message) {
        assertThatThrownBy(() -> read(content)).hasMessageContaining(message);
    }
}
