package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.JSON;
import static computer.autonet.service.serve.ServerUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tool calls over HTTP, by a tiny model with a short template in each format. */
class ToolCallsTest {
    private static final String TOOLS = """
            'tools':[{'type':'function','function':{'name':'now'}},{'type':'function','function':{'name':'add','strict':true,
             'parameters':{'type':'object','required':['n'],'properties':{'n':{'type':'integer','minimum':5,'maximum':20}}}}}]""";
    private static final String QUESTION = "{'role':'user','content':'Hi'}";

    @TempDir
    static Path folder;

    private static ServerUnderTest server;

    @BeforeAll
    static void start() throws IOException {
        String named = "{\"name\": \"{{ call.function.name }}\", \"%s\": {{ call.function.arguments | tojson }}}";
        server = ServerUnderTest.start(
                model("hermes", "", "<tool_call>\n" + named.formatted("arguments") + "</tool_call>"),
                model("smol", "<tool_call>\"arguments\"", ""),
                model("llama", "", named.formatted("parameters")),
                model("mistral", "", "[TOOL_CALLS][" + named.formatted("arguments") + "]{{ call.id }}"),
                model("other", "", "<function={{ call.function.name }}>{{ call.function.arguments | tojson }}"),
                TinyLlama.write(folder.resolve("plain")));
    }

    private static Path model(String name, String instructions, String call) throws IOException {
        Path config = TinyLlama.write(folder.resolve(name)).resolve("tokenizer_config.json");
        String template = "{% for tool in tools or [] %}{{ tool.function.name }}{% endfor %}" + instructions
                + "{% for message in messages %}{{ message.content }}{% for call in message.tool_calls or [] %}" + call
                + "{% endfor %}{% endfor %}";
        Files.writeString(
                config,
                ((ObjectNode) JSON.readTree(config.toFile()))
                        .put("chat_template", template)
                        .toString());
        return folder.resolve(name);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String chat(String model, String messages, String more) {
        return "{'model':'" + model + "','seed':1,'messages':[" + messages + "]," + more + "}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"hermes", "smol", "llama", "mistral"})
    void aNamedCallFollowsItsSchemaWholeOrStreamedAndItsResultGoesBack(String model) throws IOException {
        String named =
                TOOLS + ",'parallel_tool_calls':false,'tool_choice':{'type':'function','function':{'name':'add'}}";
        JsonNode choice =
                server.answer("/chat/completions", chat(model, QUESTION, named)).at("/choices/0");
        JsonNode call = choice.at("/message/tool_calls/0");
        String arguments = call.at("/function/arguments").textValue();
        assertThat(choice.get("finish_reason").asText()).isEqualTo("tool_calls");
        assertThat(choice.at("/message/content").isNull()).isTrue();
        assertThat(choice.at("/message/tool_calls")).hasSize(1);
        assertThat(call.fieldNames()).toIterable().containsExactly("id", "type", "function");
        assertThat(call.at("/function/name").asText()).isEqualTo("add");
        assertThat(JSON.readTree(arguments).get("n").intValue()).isBetween(5, 20);

        List<JsonNode> events = server.events("/chat/completions", chat(model, QUESTION, named + ",'stream':true"));
        assertThat(events.stream().flatMap(event -> event.findValuesAsText("name").stream()))
                .containsExactly("add");
        assertThat(events.stream()
                        .flatMap(event -> event.findValuesAsText("arguments").stream())
                        .collect(Collectors.joining()))
                .isEqualTo(arguments);
        assertThat(events)
                .allMatch(event -> event.at("/choices/0/delta/content").asText().isEmpty());
        assertThat(events.get(events.size() - 1).at("/choices/0/finish_reason").asText())
                .isEqualTo("tool_calls");

        String result = "{'role':'tool','tool_call_id':" + call.get("id") + ",'content':'42'}";
        String shortAnswer = TOOLS + ",'max_tokens':1";
        int added = promptTokens(chat(model, QUESTION + "," + choice.get("message") + "," + result, shortAnswer))
                - promptTokens(chat(model, QUESTION, shortAnswer));
        assertThat(added).isGreaterThan(("{'name': 'add'}" + arguments + "42").length());
    }

    private static int promptTokens(String request) throws IOException {
        return server.answer("/chat/completions", request)
                .at("/usage/prompt_tokens")
                .asInt();
    }

    @Test
    void aRequiredCallMayNameAnyToolAndACutOneSaysSo() throws IOException {
        String required = TOOLS + ",'tool_choice':'required','n':16,'temperature':2";
        assertThat(server.answer("/chat/completions", chat("llama", QUESTION, required))
                        .findValuesAsText("name"))
                .hasSize(16)
                .containsOnly("now", "add");
        assertThat(server.answer("/chat/completions", chat("llama", QUESTION, required + ",'max_tokens':20"))
                        .findValuesAsText("finish_reason"))
                .containsOnly("length");
    }

    @Test
    void optionalToolsLeaveTextAsItIs() throws IOException {
        JsonNode offered = server.answer("/chat/completions", chat("hermes", QUESTION, TOOLS + ",'max_tokens':20"));
        assertThat(offered.at("/choices/0/message/content").asText())
                .isEqualTo(
                        server.answer("/completions", "{'model':'hermes','seed':1,'max_tokens':20,'prompt':'nowaddHi'}")
                                .at("/choices/0/text")
                                .asText());
        assertThat(offered.findValues("tool_calls")).isEmpty();
    }

    @Test
    void aModelWithoutToolsIgnoresOptionalOnesOnlyIfTheServerIsToldTo() throws IOException {
        JsonNode expected = server.answer("/chat/completions", chat("plain", QUESTION, "'max_tokens':9"))
                .get("choices");
        String offer = TOOLS + ",'max_tokens':9";
        assertThat(server.answer("/chat/completions", chat("plain", QUESTION, offer + ",'tool_choice':'none'"))
                        .get("choices"))
                .isEqualTo(expected);
        assertThat(server.post("/chat/completions", chat("plain", QUESTION, offer))
                        .body())
                .contains("unsupported_parameter", "--ignore-optional-tools");
        try (var lenient = ServerUnderTest.start(folder.resolve("plain"), "--ignore-optional-tools")) {
            assertThat(lenient.answer("/chat/completions", chat("plain", QUESTION, offer))
                            .get("choices"))
                    .isEqualTo(expected);
            assertThat(error(lenient.post(
                            "/chat/completions", chat("plain", QUESTION, offer + ",'tool_choice':'required'"))))
                    .isEqualTo("400 unsupported_parameter tools");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            other  | "" | TOOLS | unsupported_parameter tools
            hermes | "" | 'tool_choice':'required' | invalid_value tool_choice
            hermes | "" | TOOLS,'tool_choice':'any' | invalid_value tool_choice
            hermes | "" | TOOLS,'tool_choice':{'type':'function','function':{'name':'x'}} | invalid_value tool_choice.function.name
            hermes | "" | 'tools':[{'type':'web_search'}] | invalid_value tools[0].type
            hermes | "" | 'tools':[{'type':'function','function':{'name':'a b'}}] | invalid_value tools[0].function.name
            hermes | "" | 'tools':[{'type':'function','function':{'name':'a','strict':true,'parameters':{'type':'string'}}}] | unsupported_parameter tools[0].function.parameters
            hermes | ,{'role':'tool','tool_call_id':'x','content':''} | TOOLS | invalid_value messages[1].tool_call_id
            hermes | ,{'role':'assistant','tool_calls':[{'id':'x','function':{'name':'now','arguments':'{'}}]} | TOOLS | invalid_value messages[1].tool_calls[0].function.arguments
            plain  | ,{'role':'assistant','tool_calls':[{'id':'x','function':{'name':'now'}}]} | 'n':1 | unsupported_parameter messages[1].tool_calls
            """)
    void badToolRequestsNameTheirParameter(String model, String messages, String more, String expected)
            throws IOException {
        assertThat(error(server.post(
                        "/chat/completions", chat(model, QUESTION + messages, more.replace("TOOLS", TOOLS)))))
                .isEqualTo("400 " + expected);
    }
}
