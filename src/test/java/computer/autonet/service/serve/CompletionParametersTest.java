package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.JSON;
import static computer.autonet.service.serve.ServerUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.language.TextChoices;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Echo, formats, penalties and biases over HTTP, by a tiny model whose token ids are bytes. */
class CompletionParametersTest {
    @TempDir
    static Path folder;

    private static ServerUnderTest server;

    @BeforeAll
    static void start() throws IOException {
        server = ServerUnderTest.start(TinyLlama.write(folder.resolve("llama")));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode choice(String fields) throws IOException {
        return server.answer("/completions", "{" + fields + "}").at("/choices/0");
    }

    private static String text(String fields) throws IOException {
        return choice(fields).get("text").asText();
    }

    @Test
    void anEchoScoresThePromptAsGeneratingItWould() throws IOException {
        JsonNode generated = choice("'prompt':'a','max_tokens':3,'logprobs':1,'logit_bias':{'98':100}");
        String request = "'prompt':[[97,98,98]],'echo':true,'logprobs':1,'logit_bias':{'98':100},'max_tokens':";
        JsonNode echoed = choice(request + 1);
        assertThat(echoed.get("text").asText()).isEqualTo("abbb");
        for (String field : List.of("/logprobs/token_logprobs", "/logprobs/top_logprobs")) {
            assertThat(echoed.at(field))
                    .containsExactlyElementsOf(Stream.concat(
                                    Stream.of(JSON.nullNode()),
                                    generated.at(field).valueStream())
                            .toList());
        }
        assertThat(echoed.at("/logprobs/text_offset")).map(JsonNode::asInt).containsExactly(0, 1, 2, 3);

        JsonNode alone = server.answer("/completions", "{" + request + "0}");
        assertThat(alone.at("/choices/0/logprobs/tokens")).map(JsonNode::asText).containsExactly("a", "b", "b");
        assertThat(alone.at("/choices/0/finish_reason").asText()).isEqualTo("length");
        assertThat(alone.get("usage")).map(JsonNode::asInt).containsExactly(3, 0, 3);
    }

    @Test
    void anEchoThatWouldFillTheHeapIsRefused() throws IOException {
        Path model = TinyLlama.write(folder.resolve("long"));
        Path config = model.resolve("config.json");
        Files.writeString(
                config,
                ((ObjectNode) JSON.readTree(config.toFile()))
                        .put("max_position_embeddings", 1024)
                        .toString());
        String request = "{'prompt':'" + "a".repeat(800) + "','echo':true,'max_tokens':0,'n':32,'logprobs':";
        try (var longer = ServerUnderTest.start(model)) {
            assertThat(error(longer.post("/completions", request + "20}"))).isEqualTo("400 invalid_value logprobs");
            assertThat(longer.answer("/completions", request + "0}").get("choices"))
                    .hasSize(32);
        }
    }

    @Test
    void aStreamedEchoBeginsWithThePrompt() throws IOException {
        String request = "'prompt':'Grüße','echo':true,'seed':1";
        assertThat(server.events("/completions", "{" + request + ",'stream':true}").stream()
                        .map(event -> event.at("/choices/0/text").asText())
                        .collect(Collectors.joining()))
                .isEqualTo(text(request))
                .isEqualTo("Grüße" + text("'prompt':'Grüße','seed':1"));
    }

    @ParameterizedTest
    @CsvSource({"frequency_penalty", "presence_penalty"})
    void aPenaltyBreaksARepetition(String penalty) throws IOException {
        String request = "'prompt':'a','temperature':0,'max_tokens':8,'logit_bias':{'120':100,'121':100,'122':100},";
        assertThat(text(request + "'" + penalty + "':-2")).matches("([xyz])\\1{7}");
        assertThat(text(request + "'" + penalty + "':2")).matches("[xyz]{8}").doesNotMatch("(.)\\1+");
    }

    @Test
    void absentSamplingParametersAreTheModelsOwn() throws IOException {
        Path model = TinyLlama.write(folder.resolve("cool"));
        Files.writeString(model.resolve("generation_config.json"), "{\"temperature\": 0.3, \"top_p\": 0.5}");
        try (var cool = ServerUnderTest.start(model)) {
            assertThat(cool.answer("/completions", "{'prompt':'a','seed':1}")
                            .at("/choices/0/text")
                            .asText())
                    .isEqualTo(text("'prompt':'a','seed':1,'temperature':0.3,'top_p':0.5"))
                    .isNotEqualTo(text("'prompt':'a','seed':1"));
        }
    }

    @Test
    void topKMinPAndTheRepetitionPenaltyApplyAndTheModelRecommendsThem() throws IOException {
        String greedy = text("'prompt':'a','temperature':0");
        String seeded = "'prompt':'a','seed':1,'temperature':2";
        assertThat(text(seeded + ",'top_k':1"))
                .isEqualTo(text(seeded + ",'min_p':1"))
                .isEqualTo(greedy);
        assertThat(text(seeded + ",'top_k':-1,'min_p':0,'repetition_penalty':1"))
                .isEqualTo(text(seeded))
                .isNotEqualTo(greedy);

        Path model = TinyLlama.write(folder.resolve("narrow"));
        Files.writeString(model.resolve("generation_config.json"), "{\"top_k\": 1, \"repetition_penalty\": 5}");
        try (var narrow = ServerUnderTest.start(model)) {
            assertThat(narrow.answer("/completions", "{'prompt':'a'}")
                            .at("/choices/0/text")
                            .asText())
                    .isEqualTo(text("'prompt':'a','temperature':0,'repetition_penalty':5"))
                    .isNotEqualTo(greedy);
        }
    }

    @Test
    void jsonModeWritesObjectsForABatchOfTwentyPrompts() throws IOException {
        List<String> texts = server.answer(
                        "/completions",
                        "{'prompt':[" + "'a','bc','d','ef',".repeat(5).replaceAll(",$", "")
                                + "],'seed':2,'max_tokens':250,'logit_bias':{'34':3,'125':3,'93':3},"
                                + "'response_format':{'type':'json_object'}}")
                .findValuesAsText("text");
        assertThat(texts).hasSize(20);
        for (String text : texts) {
            assertThat(JSON.readTree(text).isObject()).as(text).isTrue();
        }
    }

    @Test
    void aSchemaOfEnumsAndBooleansGivesTheBitsOfAListOfItsTexts() throws IOException {
        List<String> texts = Stream.of("1", "10", "\"é\"")
                .flatMap(k -> Stream.of(true, false).map(b -> "{\"k\": " + k + ", \"b\": " + b + "}"))
                .toList();
        try (TextGenerator generator = TinyLlama.open(folder.resolve("reference"))) {
            for (int seed = 0; seed < 8; seed++) {
                GeneratedText expected = generator
                        .restrictedTo(new TextChoices(texts))
                        .generate(generator.encode("a"), new GenerationSettings(40, 2, 1, seed, List.of(), 0));
                JsonNode answer = choice("'prompt':'a','temperature':2,'max_tokens':40,'logprobs':0,'seed':" + seed
                        + ",'response_format':{'type':'json_schema','json_schema':{'schema':"
                        + "{'properties':{'k':{'enum':[1,10,'é']},'b':{'type':'boolean'}}}}}");
                assertThat(answer.get("text").asText()).isEqualTo(expected.text());
                assertThat(answer.at("/logprobs/token_logprobs"))
                        .map(JsonNode::asDouble)
                        .isEqualTo(expected.tokens().stream()
                                .map(GeneratedToken::logprob)
                                .toList());
            }
        }
    }

    @Test
    void aLongPromptIsRefusedInOpenAisWords() {
        assertThat(server.post("/completions", "{'prompt':'" + "a".repeat(256) + "'}")
                        .body())
                .contains("This model's maximum context length is", "256 tokens");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'logit_bias':{'258':1} | invalid_value logit_bias
            'logit_bias':{'a':1} | invalid_value logit_bias
            'logit_bias':{'1':101} | invalid_value logit_bias
            'logit_bias':[1] | invalid_value logit_bias
            'presence_penalty':2.5 | invalid_value presence_penalty
            'top_k':1.5 | invalid_value top_k
            'min_p':2 | invalid_value min_p
            'repetition_penalty':0 | invalid_value repetition_penalty
            'n':33 | invalid_value n
            'response_format':{'type':'xml'} | unsupported_parameter response_format
            'response_format':{'type':'json_schema'} | invalid_value response_format.json_schema.schema
            'response_format':{'type':'json_schema','json_schema':{'schema':{'not':{}}}} | unsupported_parameter response_format
            """)
    void badParametersAreNamed(String field, String expected) throws IOException {
        assertThat(error(server.post("/completions", "{'prompt':'a'," + field + "}")))
                .isEqualTo("400 " + expected);
    }
}
