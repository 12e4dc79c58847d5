package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.error;
import static computer.autonet.service.serve.ServerUnderTest.ok;
import static computer.autonet.service.serve.ServerUnderTest.send;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.SampleFiles;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The endpoints of {@code serve}, with tiny models of every kind. */
class ServeCommandTest {
    private static final String CHAT =
            "{'model':'llama','messages':[{'role':'user','content':'Grüße'}],'max_tokens':12,";

    @TempDir
    static Path folder;

    private static ServerUnderTest server;

    @BeforeAll
    static void start() throws IOException {
        Path encoder = LocalModels.tinyEncoder(folder.resolve("bert"));
        Path reviews = Files.writeString(folder.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        server = ServerUnderTest.start(
                TinyLlama.write(folder.resolve("llama")),
                encoder,
                save("reviews", LocalModels.train(reviews, LocalModels.TEXT, Optional.of(encoder))),
                train("penguins", LocalModels.PENGUINS, Optional.of("species")),
                train("mass", LocalModels.PENGUINS, Optional.of("body_mass_g")),
                train("colours", LocalModels.images(folder.resolve("images")), Optional.empty()));
    }

    private static Path train(String name, Path data, Optional<String> label) throws IOException {
        return save(
                name,
                LocalModels.train(data, ReadOptions.of(label, Optional.empty(), Optional.empty()), Optional.empty()));
    }

    private static Path save(String name, SavedModel model) throws IOException {
        ModelFolder.write(folder.resolve(name), model, LocalModels.CARD);
        return folder.resolve(name);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void listsModelsWithTheirEndpoints() throws IOException {
        assertThat(ok(send(server.request("/models"))).findValuesAsText("id"))
                .containsExactly("llama", "bert", "reviews", "penguins", "mass", "colours");
        assertThat(ok(send(server.request("/models/reviews"))).get("endpoints"))
                .map(JsonNode::asText)
                .containsExactly("/v1/embeddings", "/v1/predict");
        assertThat(error(send(server.request("/models/a%2Fb")))).isEqualTo("404 model_not_found model");
        assertThat(error(send(server.request("/embeddings")))).isEqualTo("405 method_not_allowed null");
    }

    @Test
    void chatGivesTheGeneratorsTextAndLogprobsWholeOrStreamed() throws IOException {
        String request = CHAT + "'seed':7,'temperature':0.8,'top_p':0.9,'logprobs':true,'top_logprobs':3";
        JsonNode whole = server.answer("/chat/completions", request + "}");
        List<JsonNode> events =
                server.events("/chat/completions", request + ",'stream':true,'stream_options':{'include_usage':true}}");
        try (TextGenerator generator = TinyLlama.open(folder.resolve("reference"))) {
            int[] prompt = generator.encodeChat(List.of(new ChatTurn("user", "Grüße")));
            GeneratedText expected = generator.generate(prompt, new GenerationSettings(12, 0.8, 0.9, 7, List.of(), 3));
            assertThat(whole.at("/choices/0/message/content").asText())
                    .isEqualTo(expected.text())
                    .isEqualTo(events.stream()
                            .map(event -> event.at("/choices/0/delta/content").asText())
                            .collect(Collectors.joining()));
            assertThat(whole.at("/choices/0/logprobs/content"))
                    .map(token -> token.get("logprob").asDouble())
                    .isEqualTo(expected.tokens().stream()
                            .map(GeneratedToken::logprob)
                            .toList());
            assertThat(whole.get("usage")).map(JsonNode::asInt).containsExactly(prompt.length, 12, prompt.length + 12);
        }
        assertThat(whole.at("/choices/0/logprobs/content/0/top_logprobs")).hasSize(3);
        assertThat(events.get(0).at("/choices/0/delta/role").asText()).isEqualTo("assistant");
        assertThat(events.get(12).at("/choices/0/finish_reason").asText()).isEqualTo("length");
        assertThat(events.get(13).get("usage")).isEqualTo(whole.get("usage"));
    }

    @Test
    void completionsTakeBatchesTokenIdsAndStopStrings() throws IOException {
        String request = "{'model':'llama','seed':1,'max_tokens':40,";
        JsonNode batch = server.answer("/completions", request + "'prompt':['xyz','ab'],'n':2,'logprobs':2}");
        assertThat(batch.findValuesAsText("text")).hasSize(4).doesNotHaveDuplicates();
        assertThat(batch.at("/usage/prompt_tokens").asInt()).isEqualTo(5);
        assertThat(batch.at("/choices/0/logprobs/top_logprobs")).isNotEmpty().allMatch(top -> top.size() >= 2);
        String text = batch.at("/choices/2/text").asText();
        String letter = text.replaceAll("[^a-zA-Z]", "").substring(1, 2);
        JsonNode stopped = server.answer("/completions", request + "'prompt':[97,98],'stop':'" + letter + "'}");
        assertThat(stopped.at("/choices/0/text").asText()).isEqualTo(text.substring(0, text.indexOf(letter)));
        assertThat(stopped.at("/choices/0/finish_reason").asText()).isEqualTo("stop");
    }

    @Test
    void aJsonSchemaRestrictsTheOutput() throws IOException {
        String request = """
        {'model':'llama','prompt':'a','n':16,'seed':1,'temperature':2,'max_tokens':40,'response_format':{'type':'json_schema',
         'json_schema':{'schema':{'properties':{'k':{'enum':[1,10,'é']},'b':{'type':'boolean'}}}}}}
        """;
        JsonNode answer = server.answer("/completions", request);
        assertThat(Set.copyOf(answer.findValuesAsText("text")))
                .hasSizeGreaterThan(2)
                .allMatch(text -> text.matches("[{]\"k\": (1|10|\"é\"), \"b\": (true|false)}"));
        assertThat(answer.findValuesAsText("finish_reason")).containsOnly("stop");
        assertThat(error(server.post("/completions", request.replace("'type':'boolean'", "'not':{}"))))
                .isEqualTo("400 unsupported_parameter response_format");
    }

    @Test
    void neutralParametersAndContentPartsChangeNothing() throws IOException {
        assertThat(server.answer("/chat/completions", """
                {'model':'llama','messages':[{'role':'user','content':[{'type':'text','text':'Grüße'}]}],'seed':1,
                 'max_completion_tokens':12,'frequency_penalty':0.0,'tools':[],'stop':null,'audio':null,'user':'u',
                 'verbosity':'low','modalities':['text'],'prompt_cache_retention':'24h'}
                """).get("choices"))
                .isEqualTo(
                        server.answer("/chat/completions", CHAT + "'seed':1}").get("choices"));
    }

    @Test
    void embeddingsHaveUnitLengthAndDoNotDependOnBatchOrEncoding() throws IOException {
        JsonNode batch =
                server.answer("/embeddings", "{'model':'bert','input':['bad','good good good good good bad']}");
        String alone = server.answer("/embeddings", "{'model':'reviews','input':'bad','encoding_format':'base64'}")
                .at("/data/0/embedding")
                .asText();
        ByteBuffer floats = ByteBuffer.wrap(Base64.getDecoder().decode(alone)).order(ByteOrder.LITTLE_ENDIAN);
        assertThat(batch.at("/data/0/embedding"))
                .isNotEqualTo(batch.at("/data/1/embedding"))
                .map(JsonNode::floatValue)
                .isEqualTo(Stream.generate(floats::getFloat).limit(16).toList());
        assertThat(batch.at("/data/1/embedding")
                        .valueStream()
                        .mapToDouble(x -> x.asDouble() * x.asDouble())
                        .sum())
                .isCloseTo(1, within(1e-6));
        assertThat(batch.at("/usage/total_tokens").asInt()).isEqualTo(11);
    }

    @ParameterizedTest
    @CsvSource({"penguins,probabilities", "penguins,class", "mass,value"})
    void tablesGiveWhatPredictGives(String model, String field) throws IOException {
        List<JsonNode> expected =
                LocalModels.predict(folder.resolve(model), LocalModels.PENGUINS).findValues(field);
        assertThat(ok(server.post("/predict?model=" + model, "text/csv", Files.readAllBytes(LocalModels.PENGUINS)))
                        .findValues(field))
                .isEqualTo(expected);
        List<String[]> lines = Files.readAllLines(LocalModels.PENGUINS).stream()
                .map(line -> line.split(","))
                .toList();
        ObjectNode row = ServerUnderTest.JSON.createObjectNode();
        IntStream.range(0, lines.get(0).length).forEach(i -> row.put(lines.get(0)[i], lines.get(1)[i]));
        assertThat(server.answer("/predict", "{'model':'" + model + "','input':[" + row + "]}")
                        .findValues(field))
                .containsExactly(expected.get(0));
    }

    @Test
    void anUnknownCategoryIsReported() throws IOException {
        byte[] table = Files.readString(LocalModels.PENGUINS)
                .replace("Torgersen", "Atlantis")
                .getBytes(UTF_8);
        assertThat(ok(server.post("/predict?model=penguins", "text/csv", table))
                        .get("warnings")
                        .toString())
                .contains("island");
    }

    @Test
    void aTableIsReadInItsDeclaredCharsetAndAnUnreadValueIsMarkedInItsItem() throws IOException {
        List<String> lines = Files.readAllLines(LocalModels.PENGUINS);
        String table =
                String.join("\n", lines.get(0), lines.get(1), lines.get(2).replace("Torgersen", "Łódź"));
        byte[] latin = table.getBytes(Charset.forName("iso-8859-2"));

        JsonNode answer = ok(server.post("/predict?model=penguins", "text/csv; charset=iso-8859-2", latin));

        assertThat(answer.get("warnings").toString()).contains("Łódź");
        assertThat(answer.get("data"))
                .map(item -> item.path("warning").asText())
                .containsExactly("", "column 'island' has a category that the model does not know");
        assertThat(server.post("/predict?model=penguins", "text/csv", latin).body())
                .contains("line 3", "charset");
    }

    @Test
    void aTableWithAnUnusableColumnIsAnsweredOnlyWithKeepGoing() throws IOException {
        byte[] grams = Files.readString(LocalModels.PENGUINS)
                .replaceAll(",(\\d)(\\d{3}),", ",$1.$2,")
                .getBytes(UTF_8);

        assertThat(server.post("/predict?model=penguins", "text/csv", grams).body())
                .contains("body_mass_g", "keep_going=true");
        assertThat(ok(server.post("/predict?model=penguins&keep_going=true", "text/csv", grams))
                        .findValues("warning"))
                .hasSize(342);
    }

    @Test
    void aSkippedRowIsNamedAndTheOthersHaveTheirLines() throws IOException {
        List<String> lines = Files.readAllLines(LocalModels.PENGUINS);
        String table = String.join("\n", lines.get(0), lines.get(1), "", ",,,,,,,", lines.get(2));
        JsonNode answer = ok(server.post("/predict?model=penguins", "text/csv", table.getBytes(UTF_8)));
        assertThat(answer.findValuesAsText("line")).containsExactly("2", "4", "5");
        assertThat(answer.get("warnings").toString()).contains("1 empty row left out (line 3)");
    }

    @Test
    void imagesAndTextsAreClassifiedInOrder() throws IOException {
        byte[] red = Files.readAllBytes(folder.resolve("images/red/1.png"));
        byte[] blue = Files.readAllBytes(folder.resolve("images/blue/0.png"));
        assertThat(server.answer(
                                "/predict",
                                "{'model':'colours','input':['data:image/png;base64,"
                                        + Base64.getEncoder().encodeToString(red) + "','"
                                        + Base64.getEncoder().encodeToString(blue) + "']}")
                        .findValuesAsText("class"))
                .containsExactly("red", "blue");
        assertThat(ok(server.post("/predict?model=colours", "image/png", red)).findValuesAsText("class"))
                .containsExactly("red");
        assertThat(server.answer("/predict", "{'model':'reviews','input':['good','bad']}")
                        .findValuesAsText("class"))
                .containsExactly("up", "down");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /completions | {'model':'gpt','prompt':'a'} | 404 model_not_found model
            /completions | {'prompt':'a'} | 400 missing_required_parameter model
            /completions | {'model':'bert','prompt':'a'} | 400 model_not_supported model
            /completions | {'model':'llama'} | 400 missing_required_parameter prompt
            /completions | {'model':'llama','prompt':''} | 400 invalid_value prompt
            /completions | {'model':'llama','prompt':[258]} | 400 invalid_value prompt
            /completions | {'model':'llama','prompt':['a','LONG'],'stream':true} | 400 context_length_exceeded prompt
            /chat/completions | {'model':'llama','messages':[{'role':'user','content':'a'}],'echo':true} | 400 unsupported_parameter echo
            /completions | {'model':'llama','prompt':'a','temperature':'1'} | 400 invalid_value temperature
            /completions | {'model':'llama','prompt':'a','max_tokens':0} | 400 invalid_value max_tokens
            /completions | {'model':'llama','prompt':'a','seed':1e99} | 400 invalid_value seed
            /completions | {'model':'llama','prompt':'a','stop':['']} | 400 invalid_value stop
            /completions | {'model':'llama','prompt':'\\ud800'} | 400 invalid_json null
            /completions | {'model':'llama' | 400 invalid_json null
            /chat/completions | {'model':'llama','messages':[]} | 400 invalid_value messages
            /chat/completions | {'model':'llama','messages':[{'role':'tool'}]} | 400 invalid_value messages[0].role
            /chat/completions | {'model':'llama','messages':[{'role':'user','content':[{'type':'image_url'}]}]} | 400 invalid_value messages[0].content
            /chat/completions | {'model':'llama','messages':[{'role':'user','content':'LONG'}]} | 400 context_length_exceeded messages
            /chat/completions | {'model':'llama','messages':[{'role':'user','content':'a'}],'tools':[{}]} | 400 unsupported_parameter tools
            /embeddings | {'model':'bert','input':[[1,2]]} | 400 invalid_value input
            /embeddings | {'model':'bert','input':'a','dimensions':0} | 400 invalid_value dimensions
            /predict | {'model':'penguins','input':[{'wings':2}]} | 400 invalid_value input
            /predict | {'model':'colours','input':['AAAA']} | 400 invalid_value input
            /predict | {'model':'colours','input':['photo.png']} | 400 invalid_value input
            /assistants | {} | 404 unknown_url null
            """)
    void badRequestsGetOpenAiErrors(String path, String body, String expected) throws IOException {
        var response = server.post(path, body.replace("LONG", "a".repeat(256)));
        assertThat(error(response)).isEqualTo(expected);
        assertThat(response.body()).doesNotContain(System.getProperty("java.io.tmpdir"));
    }

    @Test
    void requestsPastTheLimitsAreRefused() throws IOException {
        byte[] large = new byte[ApiRoutes.MAX_BODY_BYTES + 1];
        assertThat(error(server.post("/completions", "application/json", large)))
                .isEqualTo("413 request_too_large null");
        assertThat(error(send(server.request("/completions")
                        .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large))))))
                .isEqualTo("413 request_too_large null");
        assertThat(error(server.post(
                        "/predict?model=reviews", "text/csv", ("text\n" + "good\n".repeat(1_025)).getBytes(UTF_8))))
                .isEqualTo("400 invalid_value input");
    }

    @Test
    void webPagesNeedAKeyAndAWrongKeyIsRefused() throws IOException {
        assertThat(error(send(server.request("/models").header("Origin", "null"))))
                .isEqualTo("403 origin_not_allowed null");
        Path key = Files.writeString(folder.resolve("key.txt"), "\uFEFFsk-secret\r\n");
        try (var locked = ServerUnderTest.start(folder.resolve("mass"), "--api-key-file", key, "--name=a/b")) {
            assertThat(error(locked.post("/predict", "{}"))).isEqualTo("401 invalid_api_key null");
            assertThat(error(send(locked.request("/models").header("Authorization", "Bearer sk-secre"))))
                    .isEqualTo("401 invalid_api_key null");
            var allowed = send(locked.request("/models/a%2Fb")
                    .header("Authorization", "Bearer sk-secret")
                    .header("Origin", "null"));
            assertThat(ok(allowed).get("id").asText()).isEqualTo("a/b");
            assertThat(allowed.headers().firstValue("Access-Control-Allow-Origin"))
                    .contains("*");
        }
    }

    @Test
    void badFlagsAreRefusedBeforeAModelIsLoaded() {
        assertThatThrownBy(() -> ServerUnderTest.start("absent", "--host=0.0.0.0"))
                .hasMessageStartingWith("API_KEY_REQUIRED");
        assertThatThrownBy(() ->
                        ServerUnderTest.start("absent", "--port=" + server.url().getPort()))
                .hasMessageStartingWith("PORT_IN_USE");
        assertThatThrownBy(() -> ServerUnderTest.start("absent", "--project=ab"))
                .hasMessageStartingWith("OPTIONS_INVALID");
        assertThatThrownBy(() -> ServerUnderTest.start("absent")).hasMessageStartingWith("MODEL_NOT_FOUND");
    }

    @Test
    void everyFileFormatIsServed() throws IOException {
        List<List<Object>> table = List.of(List.of("text"), List.of("good"), List.of("bad"));
        byte[] csv = "text\ngood\nbad\n".getBytes(UTF_8);
        for (byte[] file : List.of(
                SampleFiles.xlsx(table),
                SampleFiles.parquet(table),
                SampleFiles.compress("zstd", csv),
                SampleFiles.zip(Map.of("t", csv)))) {
            assertThat(ok(server.post("/predict?model=reviews", "application/octet-stream", file))
                            .findValuesAsText("class"))
                    .containsExactly("up", "down");
        }
        for (String name : List.of("cmyk.jpg", "plain.bmp", "frames.gif", "turned.tif", "lossy.webp")) {
            Path image = SampleFiles.FIXTURES.resolve(name);
            byte[] file = Files.readAllBytes(image);
            assertThat(error(
                            server.post("/predict?model=colours", "application/octet-stream", Arrays.copyOf(file, 60))))
                    .as(name)
                    .isEqualTo("400 invalid_value input");
            assertThat(server.answer(
                                    "/predict",
                                    "{'model':'colours','input':['"
                                            + Base64.getEncoder().encodeToString(file) + "']}")
                            .findValues("probabilities"))
                    .isEqualTo(LocalModels.predict(folder.resolve("colours"), image)
                            .findValues("probabilities"));
        }
    }
}
