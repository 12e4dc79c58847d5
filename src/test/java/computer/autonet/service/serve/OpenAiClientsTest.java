package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.llm.ChatEndpoint;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unmodified clients use real models through {@code serve}. */
@Tag("models")
@Tag("computing")
class OpenAiClientsTest {
    private static final String MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";
    private static final String KEY = "sk-test";
    private static final Path CLIENTS = Path.of(System.getProperty("user.home"), ".cache/autonet/openai");

    private static ServerUnderTest server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isDirectory(CLIENTS.resolve("node_modules")), "left out: run src/test/openai/install");
        server = ServerUnderTest.start(
                MODEL, PretrainedModel.DEFAULT, "--api-key-file", Files.writeString(folder.resolve("key"), KEY));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(server).ifPresent(ServerUnderTest::close);
    }

    private static JsonNode run(String... client) throws IOException, InterruptedException {
        return ServerUnderTest.JSON.readTree(Subprocess.output(Stream.concat(
                        Stream.of(client), Stream.of(server.url().toString(), KEY, MODEL, PretrainedModel.DEFAULT))
                .toList()));
    }

    private static JsonNode python(String script, ServerUnderTest target, String... models)
            throws IOException, InterruptedException {
        return ServerUnderTest.JSON.readTree(Subprocess.output(Stream.concat(
                        Stream.of(
                                CLIENTS.resolve("bin/python").toString(),
                                "src/test/openai/" + script,
                                target.url().toString(),
                                KEY),
                        Stream.of(models))
                .toList()));
    }

    private static Path modelFolder() {
        return PretrainedDecoder.fetch(MODEL, note -> {}).folder();
    }

    private static double[] numbers(JsonNode list) {
        return list.valueStream().mapToDouble(JsonNode::asDouble).toArray();
    }

    @Test
    void bothOpenAiPackagesListChatStreamAndEmbed() throws Exception {
        JsonNode python = run(CLIENTS.resolve("bin/python").toString(), "src/test/openai/client.py");
        assertThat(python.get("text").asText()).contains("Paris");
        assertThat(run("env", "NODE_PATH=" + CLIENTS.resolve("node_modules"), "node", "src/test/openai/client.cjs"))
                .isEqualTo(python);

        String reference = PythonPeer.run(
                Path.of("src/test/python/sentence_embedding.py"),
                PretrainedModel.fetch(PretrainedModel.DEFAULT, note -> {}).toString(),
                "The cat sits outside");
        assertThat(numbers(python.get("embedding")))
                .containsExactly(numbers(ServerUnderTest.JSON.readTree(reference)), within(1e-5));
    }

    @Test
    void parseFillsANestedPydanticModel() throws Exception {
        JsonNode person = python("structured.py", server, MODEL);
        assertThat(List.of(person.get("name"), person.get("age"), person.at("/home/name")))
                .as(person.toString())
                .map(JsonNode::asText)
                .containsExactly("Alice", "31", "Paris");
    }

    @Test
    void llamaIndexBuildsAndQueriesItsDefaultIndex() throws Exception {
        JsonNode result = python("index.py", server, MODEL, PretrainedModel.DEFAULT);
        assertThat(result.get("longestChunk").asInt()).isGreaterThan(512);
        assertThat(result.get("found").asText()).contains("flour");
        assertThat(result.get("answer").asText()).contains("Marta");
    }

    @Test
    void theEvaluationHarnessRanksChoicesByLikelihood() throws Exception {
        JsonNode result = python("likelihood.py", server, MODEL, modelFolder().toString());
        assertThat(result.get("questions").asInt()).isEqualTo(3);
        assertThat(result.get("accuracy").asDouble()).isEqualTo(1);
    }

    /** This model's own template has no tools, and it was not trained to call any. So it gets another, and must call. */
    @Test
    void aToolCallMakesItsRoundTrip(@TempDir Path folder) throws Exception {
        Path base = modelFolder();
        for (String file : List.of("config.json", "model.safetensors", "tokenizer.json", "tokenizer_config.json")) {
            Files.copy(base.resolve(file), folder.resolve(file));
        }
        Files.copy(Path.of("src/test/openai/tools.jinja"), folder.resolve("chat_template.jinja"));
        try (var withTools = ServerUnderTest.start(folder, "--name=tools")) {
            JsonNode result = python("tool_calls.py", withTools, "tools");
            assertThat(result.get("name").asText()).isEqualTo("get_weather");
            assertThat(result.at("/arguments/city").asText()).contains("Paris");
            assertThat(result.get("answer").asText()).contains("23");
        }
    }

    @Test
    void theJudgePassesItsCheckOfTheEndpoint() {
        List<String> notices = new ArrayList<>();
        var endpoint = new ChatEndpoint(server.url(), MODEL, Optional.of(KEY), Duration.ofMinutes(10));
        new ChatJudge(List.of(endpoint), notices::add).check();
        // So small a model may rule wrongly, but nothing may be wrong with the endpoint.
        assertThat(notices).allMatch(notice -> notice.contains("easy trial question"));
    }
}
