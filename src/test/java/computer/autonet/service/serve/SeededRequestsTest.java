package computer.autonet.service.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A seeded request keeps its text across releases. Record a hash again only for a wrong result that the changelog names. */
class SeededRequestsTest {
    private static final String TOOLS = """
            'tools':[{'type':'function','function':{'name':'f','strict':true,
             'parameters':{'required':['b'],'properties':{'a':{'type':'boolean'},'b':{'enum':[1,2]}}}}}]""";

    private static ServerUnderTest server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        TinyLlama.write(folder);
        Files.writeString(folder.resolve("generation_config.json"), """
                {"temperature": 0.7, "top_p": 0.8, "top_k": 2, "min_p": 0.5, "repetition_penalty": 1.5}""");
        Files.writeString(folder.resolve("chat_template.jinja"), """
                {% for tool in tools or [] %}{{ tool.function.name }} <tool_call> "arguments"{% endfor %}
                {% for message in messages %}{{ message.content }}{% endfor %}
                {% if enable_thinking is defined and not enable_thinking %}<think></think>{% endif %}""");
        server = ServerUnderTest.start(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void llama23ASeededChoiceIsScoredWithoutReasoning() throws IOException {
        String request = "{'messages':[{'role':'user','content':'Hi'}],'temperature':0,'logprobs':true,"
                + "'structured_outputs':{'choice':['up','no']}";

        assertThat(server.answer("/chat/completions", request + ",'seed':1}").get("choices"))
                .isEqualTo(server.answer("/chat/completions", request + "}").get("choices"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            9e27cabcd52a3b21 | 'seed':1
            f5510bafa49d2259 | 'seed':2,'temperature':1.5,'top_p':1,'n':2
            3a1a47391bd31e15 | 'seed':3,'frequency_penalty':0.5,'presence_penalty':-1,'logit_bias':{'97':2}
            af76d2653d4d6383 | 'temperature':0
            62c61251f322ca3e | 'seed':1,'temperature':0,'response_format':{'type':'json_object'}
            1209b76890ca4f72 | 'seed':4,TOOLS
            b71116e9053e2efe | 'seed':5,TOOLS,'tool_choice':'required'
            """)
    void llama05ARepeatableRequestKeepsItsTextAndLogProbabilities(String hash, String fields) throws Exception {
        String choices = server.answer(
                        "/chat/completions",
                        "{'messages':[{'role':'user','content':'Hi'}],'max_tokens':80,'logprobs':true,"
                                + fields.replace("TOOLS", TOOLS) + "}")
                .get("choices")
                .toString()
                .replaceAll("call_\\p{XDigit}{32}", "");
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(choices.getBytes(UTF_8));
        assertThat(HexFormat.of().formatHex(digest, 0, 8)).isEqualTo(hash);
    }
}
