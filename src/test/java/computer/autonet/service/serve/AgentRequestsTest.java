package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.JSON;
import static computer.autonet.service.serve.ServerUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.testkit.ScriptedLlama;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reasoning, tools that are not strict, and the Responses API, with scripted models. */
class AgentRequestsTest {
    private static final String ARGUMENTS = "{\"query\": \"cats\", \"limit\": 3}";
    private static final String SEARCH = """
            'name':'search','parameters':{'type':'object','required':['query'],
             'properties':{'limit':{'type':'integer'},'query':{'type':'string','pattern':'^c'}}}""";
    private static final String AGENT = "{'model':'agent','tools':[{'type':'function'," + SEARCH + "}],";
    private static final String QUESTION = "{'role':'user','content':'Hi'}";

    private static ServerUnderTest server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        List<String> thinking = List.of("<think>", "\nHm.\n", "</think>", "{\"n\": 1}");
        Path opened = ScriptedLlama.write(
                folder.resolve("opened"), List.of("<think>", "\nHm.\n", "</think>", "\n\n", "{\"n\": 1}"), List.of());
        Files.writeString(
                opened.resolve("chat_template.jinja"), "{{ messages[0].content }}{{ note }}<|im_start|><think>");
        server = ServerUnderTest.start(
                ScriptedLlama.write(folder.resolve("thinker"), thinking, List.of()),
                opened,
                withSpecialTags(folder.resolve("thinker")),
                withSpecialTags(opened),
                ScriptedLlama.write(
                        folder.resolve("agent"),
                        List.of(
                                "<think>",
                                "A <tool_call> helps.",
                                "</think>",
                                "One ",
                                "moment.",
                                ScriptedLlama.call("search", ARGUMENTS)),
                        List.of("Three ", "found.")));
    }

    static Path withSpecialTags(Path model) throws IOException {
        Path copy = Files.createDirectory(Path.of(model + "-special"));
        for (String name : model.toFile().list()) {
            Files.copy(model.resolve(name), copy.resolve(name));
        }
        JsonNode tokenizer = JSON.readTree(copy.resolve("tokenizer.json").toFile());
        for (JsonNode token : tokenizer.get("added_tokens")) {
            if (token.get("content").asText().endsWith("think>")) {
                ((ObjectNode) token).put("special", true);
            }
        }
        Files.writeString(copy.resolve("tokenizer.json"), tokenizer.toString());
        return copy;
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String chat(String model, String more) {
        return "{'model':'" + model + "','messages':[" + QUESTION + "]," + more + "}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Hm. | 'n':1
            ""  | 'reasoning_effort':'none'
            ""  | 'reasoning_effort':'high','chat_template_kwargs':{'enable_thinking':false}
            ""  | 'response_format':{'type':'json_object'}
            Hm. | 'response_format':{'type':'json_object'},'reasoning_effort':'low'
            """)
    void reasoningIsSeparateAndCanBeTurnedOff(String reasoning, String fields) throws IOException {
        for (String model : List.of("thinker", "opened", "thinker-special", "opened-special")) {
            JsonNode whole = server.answer("/chat/completions", chat(model, fields + ",'max_tokens':9"));
            JsonNode streamed = JSON.valueToTree(
                    server.events("/chat/completions", chat(model, fields + ",'max_tokens':9,'stream':true")));
            for (JsonNode answer : List.of(whole, streamed)) {
                assertThat(String.join("", answer.findValuesAsText("reasoning_content")))
                        .as(model)
                        .isEqualTo(reasoning);
                assertThat(String.join("", answer.findValuesAsText("content")))
                        .as(model)
                        .isEqualTo("{\"n\": 1}");
            }
        }
    }

    private static int promptTokens(String request) throws IOException {
        return server.answer("/chat/completions", request)
                .at("/usage/prompt_tokens")
                .asInt();
    }

    @Test
    void aSpecialTokenInATemplateVariableStaysText() throws IOException {
        assertThat(promptTokens(chat("opened", "'chat_template_kwargs':{'note':'<|im_end|>'}")))
                .isEqualTo(promptTokens(chat("opened", "'n':1")) + "<|im_end|>".length());
    }

    @Test
    void aCallMakesTheSameRoundTripInBothApis() throws IOException {
        String tools = "'tools':[{'type':'function','function':{" + SEARCH + "}}]";
        JsonNode message = server.answer("/chat/completions", chat("agent", tools + ",'seed':1"))
                .at("/choices/0/message");
        assertThat(message.get("reasoning_content").asText()).isEqualTo("A <tool_call> helps.");
        assertThat(message.findValuesAsText("arguments")).containsExactly(ARGUMENTS);

        JsonNode first = server.answer("/responses", AGENT + "'input':'Hi'}");
        assertThat(first.get("output").findValuesAsText("text")).containsExactly("A <tool_call> helps.", "One moment.");
        assertThat(first.at("/output/2/arguments").asText()).isEqualTo(ARGUMENTS);
        assertThat(first.at("/usage/output_tokens_details/reasoning_tokens").asInt())
                .isEqualTo(3);

        JsonNode second = server.answer(
                "/responses",
                AGENT + "'input':[" + QUESTION + ","
                        + first.get("output").toString().replaceAll("^.|.$", "")
                        + ",{'type':'function_call_output','output':[{'type':'input_text','text':'3'}],'call_id':"
                        + first.at("/output/2/call_id") + "}]}");
        assertThat(second.at("/output/0/content/0/text").asText()).isEqualTo("Three found.");
        String history = QUESTION + "," + message + ",{'role':'tool','content':'3','tool_call_id':"
                + message.at("/tool_calls/0/id") + "}";
        assertThat(second.at("/usage/input_tokens").asInt())
                .isEqualTo(promptTokens(chat("agent", tools).replace(QUESTION, history)));
    }

    @Test
    void aStoredResponseIsContinuedByItsIdOrByItsItems() throws IOException {
        JsonNode first = server.answer("/responses", AGENT + "'input':'Hi'}");
        String result =
                "{'type':'function_call_output','output':'3','call_id':" + first.at("/output/2/call_id") + "}]}";
        String start = AGENT + "'input':[" + QUESTION + ",";
        String references = first.get("output")
                .valueStream()
                .map(item -> "{'type':'item_reference','id':" + item.get("id") + "},")
                .collect(Collectors.joining());
        JsonNode usage = server.answer(
                        "/responses", start + first.get("output").toString().replaceAll("^.|.$", "") + "," + result)
                .get("usage");

        assertThat(server.answer("/responses", start + references + result).get("usage"))
                .isEqualTo(usage);
        JsonNode unstored = server.answer(
                "/responses",
                AGENT + "'store':false,'previous_response_id':" + first.get("id") + ",'input':[" + result);
        assertThat(unstored.get("usage")).isEqualTo(usage);
        assertThat(error(server.post(
                        "/responses", AGENT + "'input':'a','previous_response_id':" + unstored.get("id") + "}")))
                .isEqualTo("400 unsupported_parameter previous_response_id");
    }

    @Test
    void aStreamOpensFillsAndClosesEachItemInNumberedEvents() throws IOException {
        List<String> types = new ArrayList<>();
        for (String event : server.post("/responses", AGENT + "'input':'Hi','stream':true}")
                .body()
                .strip()
                .split("\n\n", -1)) {
            JsonNode data = JSON.readTree(event.substring(event.indexOf('{')));
            assertThat(event).startsWith("event: " + data.get("type").asText() + "\ndata: {");
            assertThat(data.get("sequence_number").asInt()).isEqualTo(types.size());
            types.add(data.get("type").asText().substring("response.".length()));
        }
        assertThat(String.join(" ", types)).isEqualToNormalizingWhitespace("""
                created in_progress
                output_item.added content_part.added reasoning_text.delta reasoning_text.done content_part.done output_item.done
                output_item.added content_part.added output_text.delta output_text.delta output_text.done content_part.done output_item.done
                output_item.added function_call_arguments.delta function_call_arguments.done output_item.done
                completed""");
    }

    @Test
    void aResponseThatIsCutInItsReasoningIsIncompleteAndHasNoAnswer() throws IOException {
        JsonNode response = server.answer("/responses", "{'model':'thinker','input':'Hi','max_output_tokens':2}");
        assertThat(response.get("status").asText()).isEqualTo("incomplete");
        assertThat(response.at("/incomplete_details/reason").asText()).isEqualTo("max_output_tokens");
        assertThat(response.get("output"))
                .map(item -> item.get("type").asText())
                .containsExactly("reasoning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'instructions':'a' | missing_required_parameter input
            'input':[] | invalid_value input
            'input':[{'role':'user','content':[{'type':'input_image'}]}] | invalid_value input[0].content
            'input':[{'type':'function_call_output','call_id':'x','output':''}] | invalid_value input[0].call_id
            'input':[{'type':'function_call','call_id':'x','name':'f','arguments':'{'}] | invalid_value input[0].arguments
            'input':[{'type':'item_reference','id':'x'}] | unsupported_parameter input[0]
            'input':'a','previous_response_id':'x' | unsupported_parameter previous_response_id
            'input':'a','background':true | unsupported_parameter background
            'input':'a','tools':[{'type':'web_search'}] | invalid_value tools[0].type
            'input':'a','tools':[{'type':'function','strict':true,'name':'f','parameters':{'not':{}}}] | unsupported_parameter tools[0].parameters
            'input':'a','tools':[{'type':'function',SEARCH}],'tool_choice':{'type':'function','name':'x'} | invalid_value tool_choice.name
            'input':'a','text':{'format':{'type':'json_schema'}} | invalid_value text.format.schema
            'input':'a','reasoning':{'effort':'some'} | invalid_value reasoning.effort
            'input':'a','chat_template_kwargs':{'messages':[]} | unsupported_parameter chat_template_kwargs.messages
            'input':'a','chat_template_kwargs':{'enable_thinking':'no'} | invalid_value chat_template_kwargs.enable_thinking
            """)
    void aRefusalNamesTheParameterAsItWasSent(String fields, String expected) throws IOException {
        assertThat(error(server.post(
                        "/responses", "{'model':'agent','stream':true," + fields.replace("SEARCH", SEARCH) + "}")))
                .isEqualTo("400 " + expected);
    }

    @Test
    @Tag("models")
    void theOpenAiPackageValidatesEveryResponseAndEvent() throws Exception {
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/openai/bin/python");
        assumeTrue(Files.isExecutable(python), "left out: run src/test/openai/install");
        assertThat(Subprocess.output(List.of(
                        python.toString(),
                        "src/test/openai/responses_api.py",
                        server.url().toString())))
                .isEqualToIgnoringNewLines("Three found.");
    }
}
