package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.ScriptedLlama;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Batch lines beside the server. Each request is a path and the fields of a body, with single quotes. */
class BatchCompletionsTest {
    private static final String HI = "'messages':[{'role':'user','content':'Hi'}]";
    private static final String TOOL =
            "'name':'search','parameters':{'type':'object','properties':{'q':{'type':'string'}}}";
    private static final String SCHEMA = "'name':'n','schema':{'properties':{'n':{'enum':[1,2]}}}";

    private static final List<String> RANDOM = List.of(
            "/chat/completions " + HI + ",'n':3,'seed':5,'temperature':1,'top_p':0.8,'max_tokens':6,'stop':'e'",
            "/chat/completions " + HI + ",'seed':5,'temperature':1,'top_p':1,'max_tokens':6,'top_k':20,'min_p':0.01,"
                    + "'repetition_penalty':1.5,'frequency_penalty':0.5,'presence_penalty':-1,'logit_bias':{'66':4,'65':4},"
                    + "'logprobs':true,'top_logprobs':2",
            "/chat/completions " + HI + ",'max_tokens':30,'response_format':{'type':'json_schema','json_schema':{"
                    + SCHEMA + "}}",
            "/chat/completions " + HI + ",'max_tokens':9,'response_format':{'type':'json_object'}",
            "/chat/completions " + HI + ",'max_tokens':9,'structured_outputs':{'choice':['yes','no']}",
            "/completions 'prompt':['Hi','Ho'],'n':2,'max_tokens':3,'echo':true,'logprobs':1",
            "/completions 'prompt':[72,105],'max_tokens':0,'echo':true,'logprobs':0",
            "/completions 'prompt':'Hi','max_tokens':0,'echo':true",
            "/responses 'input':'Hi','instructions':'Be brief.','max_output_tokens':4");

    private static final List<String> SCRIPTED = List.of(
            "/chat/completions " + HI,
            "/chat/completions " + HI + ",'reasoning_effort':'none'",
            "/chat/completions " + HI + ",'tools':[{'type':'function','function':{" + TOOL + "}}]",
            "/chat/completions " + HI
                    + ",'response_format':{'type':'json_object'},'chat_template_kwargs':{'enable_thinking':true}",
            "/chat/completions 'messages':[{'role':'user','content':[{'type':'text','text':'Hi'}]},{'role':'assistant','tool_calls':"
                    + "[{'id':'x','type':'function','function':{'name':'search','arguments':'{}'}}]},"
                    + "{'role':'tool','tool_call_id':'x','content':'3'}]",
            "/responses 'input':'Hi','tools':[{'type':'function'," + TOOL + "}]",
            "/responses 'input':'Hi','text':{'format':{'type':'json_schema'," + SCHEMA + "}}");

    @TempDir
    Path folder;

    private Path model(String kind) throws IOException {
        Path model = folder.resolve(kind);
        if (kind.equals("random")) {
            return TinyLlama.write(model);
        }
        ScriptedLlama.write(
                model,
                List.of("<think>", "Hm.", "</think>", "One ", ScriptedLlama.call("search", "{\"q\": \"a\"}")),
                List.of("Three ", "found."));
        if (kind.equals("opened")) {
            Files.writeString(
                    model.resolve("chat_template.jinja"),
                    Files.readString(model.resolve("chat_template.jinja"))
                            .replaceFirst("\\{% if enable_thinking.*", "<think>"));
        }
        return kind.equals("special") ? AgentRequestsTest.withSpecialTags(model) : model;
    }

    private static ObjectNode body(String request) throws IOException {
        var body = (ObjectNode)
                JSON.readTree(("{'temperature':0,'top_p':1," + request.split(" ", 2)[1] + "}").replace('\'', '"'));
        String limit = request.startsWith("/responses") ? "max_output_tokens" : "max_tokens";
        return body.put("model", "m")
                .put("store", false)
                .put(limit, body.path(limit).asInt(40));
    }

    private Path predict(Path model, List<String> requests) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String request : requests) {
            lines.add(JSON.createObjectNode()
                    .put("custom_id", "r" + lines.size())
                    .put("url", "/v1" + request.split(" ", 2)[0])
                    .set("body", body(request))
                    .toString());
        }
        Path out = folder.resolve(model.getFileName() + ".jsonl");
        LocalModels.predict(model, Files.write(folder.resolve("in.jsonl"), lines), "--out", out);
        return out;
    }

    private static JsonNode withoutIds(JsonNode json) {
        if (json instanceof ObjectNode object) {
            object.remove(List.of("id", "call_id", "model", "created", "created_at"));
        }
        json.forEach(BatchCompletionsTest::withoutIds);
        return json;
    }

    @ParameterizedTest
    @ValueSource(strings = {"random", "scripted", "opened", "special"})
    void llama21ABatchLineGetsTheServersAnswer(String kind) throws IOException {
        Path model = model(kind);
        List<String> requests = kind.equals("random") ? RANDOM : SCRIPTED;
        List<String> lines = Files.readAllLines(predict(model, requests));

        assertThat(lines).hasSameSizeAs(requests);
        try (var server = ServerUnderTest.start(model, "--name=m")) {
            for (int i : IntStream.range(0, requests.size()).toArray()) {
                String request = requests.get(i);
                JsonNode served = ServerUnderTest.ok(server.post(
                        request.split(" ", 2)[0], "application/json", JSON.writeValueAsBytes(body(request))));
                assertThat(withoutIds(JSON.readTree(lines.get(i)).at("/response/body")))
                        .as(request)
                        .isEqualTo(withoutIds(served));
            }
        }
        if (!kind.equals("random")) {
            assertThat(lines.get(2)).contains("\"reasoning_content\":\"Hm.\"", "\"id\":\"call_3_1\"");
        }
    }

    @Test
    @Tag("models")
    void theOpenAiPackageValidatesEveryBody() throws Exception {
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/openai/bin/python");
        assumeTrue(Files.exists(python), "left out: run src/test/openai/install");
        // The package's type has no room for the null with which OpenAI's own echo begins.
        List<String> random = RANDOM.stream()
                .map(request -> request.contains("'logprobs':0")
                        ? request.replace(",'logprobs':0", "")
                        : request.replace("'echo':true,'logprobs':1", "'logprobs':1"))
                .toList();

        assertThat(Subprocess.output(List.of(
                        python.toString(),
                        "src/test/openai/check_batch.py",
                        predict(model("random"), random).toString(),
                        predict(model("scripted"), SCRIPTED).toString())))
                .contains(RANDOM.size() + SCRIPTED.size() + " lines are valid");
    }
}
