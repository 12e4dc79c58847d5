package computer.autonet.ml.inference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Bytes;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.predict.RequestImages;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.TinyLlama;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The request and answer formats, with a tiny model of every kind. */
class MarketModelsTest {
    @TempDir
    Path folder;

    private static MarketModel open(SavedModel model) {
        return new MarketModelLoader(DispatchingTrainer.withThreads(1), 1)
                .load(model.manifest(), model.parameters(), BlobSource.of(model.blobs()));
    }

    private static SavedModel train(Path data, Optional<String> label) {
        return LocalModels.train(data, ReadOptions.of(label, Optional.empty(), Optional.empty()), Optional.empty());
    }

    private static JsonNode ask(MarketModel model, String json, int units) {
        return MarketJson.read(model.answer(Bytes.of(json.replace('\'', '"').getBytes(UTF_8)), units, () -> false)
                .bytes());
    }

    private static void assertInvalid(MarketModel model, int units, String... requests) {
        for (String request : requests) {
            assertThatThrownBy(() -> ask(model, request, units), "%s", request)
                    .isInstanceOf(MarketModel.InvalidRequestException.class);
        }
    }

    private JsonNode local(SavedModel model, Path input) throws IOException {
        ModelFolder.write(folder.resolve("model"), model, LocalModels.CARD);
        return LocalModels.predict(folder.resolve("model"), input);
    }

    private static void assertSameProbabilities(JsonNode actual, JsonNode expected) {
        List<Float> values = new ArrayList<>();
        expected.at("/predictions/0/probabilities").forEach(value -> values.add(MarketJson.toFloat(value)));
        assertThat(actual.at("/predictions/0/probabilities"))
                .isNotEmpty()
                .map(MarketJson::toFloat)
                .isEqualTo(values);
    }

    @Test
    void market12AnswersHaveFixedBytesAndFloatsKeepTheirBits() {
        List<float[]> outputs = List.of(new float[] {1e-10f, 0.25f, -0f});
        assertThat(Stream.of(
                                new ExampleSchema.Classes(3),
                                new ExampleSchema.Regression(0, 1),
                                new ExampleSchema.Unlabelled())
                        .map(target -> new String(
                                        MarketJson.write(MarketPredictor.describe(
                                                        outputs, target, List.of("a", "ü", "c")))
                                                .toArray(),
                                        UTF_8)
                                .replace('"', '\'')))
                .containsExactly(
                        "{'predictions':[{'class':1,'label':'ü','probabilities':[1.0E-10,0.25,-0.0]}]}",
                        "{'predictions':[{'value':1.0E-10}]}",
                        "{'predictions':[{'embedding':[1.0E-10,0.25,-0.0]}]}");
        // The first of these changes if it is rounded through a double.
        for (float value : new float[] {7.038531e-26f, -0f, Float.MIN_VALUE, Float.MAX_VALUE, 0.1f}) {
            assertThat(Float.floatToRawIntBits(MarketJson.toFloat(
                            MarketJson.read(MarketJson.write(MarketJson.object().put("x", value)))
                                    .get("x"))))
                    .isEqualTo(Float.floatToRawIntBits(value));
        }
    }

    @Test
    void aTextWithColumnsIsSentAsARow() throws IOException {
        Path table = Files.writeString(
                folder.resolve("t.csv"), "text,x,kind,y\n" + "good,1.5,a,up\nbad,2.5,b,down\n".repeat(20));
        SavedModel saved = LocalModels.textAndColumns(table, LocalModels.tinyEncoder(folder.resolve("encoder")));
        try (MarketModel model = open(saved)) {
            assertSameProbabilities(
                    ask(model, "{'rows':[{'text':'good','x':1.5,'kind':'a'}]}", 1), local(saved, table));
            assertInvalid(
                    model,
                    1,
                    "{'texts':['good']}",
                    "{'rows':[{'text':'good'}]}",
                    "{'samples':[{'values':[1],'codes':[0]}]}",
                    "{'samples':[{'values':[1],'codes':[4,1]}]}",
                    "{'samples':[{'values':[1],'codes':[0,5]}]}");
        }
    }

    @Test
    void rawRowsGiveWhatPredictGivesAndBadRequestsAreInvalid() throws IOException {
        Path table = Files.writeString(folder.resolve("t.csv"), "x,kind,y\n" + "1.5,a,up\n2.5,b,down\n".repeat(20));
        SavedModel saved = train(table, Optional.of("y"));
        MarketModel model = open(saved);
        assertSameProbabilities(ask(model, "{'rows':[{'x':1.5,'kind':'a'}]}", 1), local(saved, table));
        assertInvalid(
                model,
                1,
                "",
                "[]",
                "{}",
                "{'rows':[]}",
                "{'rows':[1]}",
                "{'rows':[{}]}",
                "{'rows':[{'z':1}]}",
                "{'rows':[{'x':1,'kind':'a'},{'x':1,'kind':'a'}]}",
                "{'rows':[{'x':1,'kind':'a'}],'embed':true}",
                "{'prompt':'hi'}",
                "{'samples':[{'values':[1e99],'codes':[0]}]}",
                "{'samples':[{'values':[1],'codes':[99]}]}",
                "[".repeat(100_000));
    }

    @Test
    void rowsFollowTheModelsConventionsAndUnknownCategoriesAreNamed() throws IOException {
        Path table = Files.writeString(
                folder.resolve("t.csv"), "x;kind;y\n" + "2.200;a;1700000000,5\n2,5;b;1700000009,5\n".repeat(20));
        MarketModel model = open(train(table, Optional.of("y")));
        JsonNode answer =
                ask(model, "{'rows':[{'x':'2.200','kind':'a'},{'x':2.200,'kind':'b'},{'x':1,'kind':'c'}]}", 3);
        assertThat(answer.at("/predictions/0/value").asDouble()).isCloseTo(1_700_000_000.5, within(1.0));
        assertThat(answer.at("/predictions/1/value").asDouble()).isCloseTo(1_700_000_009.5, within(1.0));
        assertThat(answer.get("unknown")).hasToString("[{\"column\":\"kind\",\"count\":1,\"values\":[\"c\"]}]");
    }

    @Test
    void aPngGivesWhatPredictGives() throws IOException {
        SavedModel saved = train(LocalModels.images(folder.resolve("images")), Optional.empty());
        Path png = folder.resolve("new.png");
        ImageIO.write(new BufferedImage(9, 9, BufferedImage.TYPE_INT_RGB), "png", png.toFile());
        String encoded = Base64.getEncoder().encodeToString(Files.readAllBytes(png));
        MarketModel model = open(saved);
        assertSameProbabilities(ask(model, "{'images':['" + encoded + "']}", 1), local(saved, png));
        assertSameProbabilities(
                ask(
                        model,
                        "{'samples':[{'pixels':'"
                                + Base64.getEncoder()
                                        .encodeToString(
                                                new byte
                                                        [saved.manifest()
                                                                .schema()
                                                                .input()
                                                                .maxBytes()])
                                + "'}]}",
                        1),
                local(saved, png));
        assertInvalid(
                model,
                1,
                "{'images':['?']}",
                "{'images':['AAAA']}",
                "{'images':['" + encoded.substring(0, 40) + "']}",
                "{'samples':[{'pixels':'AAAA'}]}");
    }

    @Test
    void textsAreClassifiedOrEmbedded() throws IOException {
        Path reviews = Files.writeString(folder.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        SavedModel saved = LocalModels.train(
                reviews, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(folder.resolve("bert"))));
        try (MarketModel model = open(saved)) {
            assertSameProbabilities(ask(model, "{'texts':['good']}", 1), local(saved, reviews));
            assertThat(ask(model, "{'texts':['good','" + "bad ".repeat(9) + "']}", 2)
                            .get("truncated"))
                    .hasToString("[1]");
            assertThat(ask(model, "{'texts':['good','bad'],'embed':true}", 2).findValues("embedding"))
                    .hasSize(2)
                    .doesNotHaveDuplicates()
                    .allMatch(vector -> vector.size() == 16);
            assertInvalid(
                    model,
                    1,
                    "{'texts':[1]}",
                    "{'texts':['\\ud800']}",
                    "{'embed':true,'texts':['" + "good ".repeat(600) + "']}");
        }
    }

    @Test
    void generationFollowsTheSeedAndStaysWithinItsUnits() throws IOException {
        SavedModel saved = LanguageModels.load(TinyLlama.write(folder).toString(), line -> {});
        try (MarketModel model = open(saved);
                TextGenerator generator = ModelLoader.cpu(2).generator(saved)) {
            GeneratedText expected =
                    generator.generate(generator.encode("abc"), new GenerationSettings(8, 0.8, 1, 7, List.of(), 2));
            String request = "{'prompt':'abc','max_tokens':8,'temperature':0.8,'seed':7,'logprobs':2}";
            JsonNode answer = ask(model, request, 11);
            assertThat(answer.get("text").asText()).isEqualTo(expected.text());
            assertThat(answer.get("tokens"))
                    .map(token -> token.get("logprob").asDouble())
                    .isEqualTo(expected.tokens().stream()
                            .map(GeneratedToken::logprob)
                            .toList());
            assertThat(IntStream.range(0, 8)
                            .parallel()
                            .mapToObj(buyer -> ask(model.forBuyer("tab " + buyer % 2), request, 11)))
                    .as("a provider's answers, batched and cached, beside a juror's")
                    .containsOnly(answer);
            assertInvalid(model, 10, "{'prompt':'abc','max_tokens':8}");
            assertInvalid(
                    model,
                    1_000,
                    "{'prompt':''}",
                    "{'prompt':'a','temperature':9}",
                    "{'prompt':'a','seed':'x'}",
                    "{'messages':[{'role':'user'}]}",
                    "{'prompt':'" + "a".repeat(300) + "'}");
        }
    }

    @Test
    void aBuyerEncodesOtherImageFormatsAsPredictDoes() throws IOException {
        SavedModel saved = train(LocalModels.images(folder.resolve("images")), Optional.empty());
        MarketModel model = open(saved);
        for (String name : List.of("cmyk.jpg", "plain.bmp", "frames.gif", "turned.tif", "lossy.webp")) {
            Path image = Path.of("src/test/resources/formats", name);
            var request = MarketJson.object();
            request.putArray("images").add(Base64.getEncoder().encodeToString(Files.readAllBytes(image)));
            assertSameProbabilities(
                    ask(
                            model,
                            RequestImages.encode(request, saved::preprocessing, note -> {})
                                    .toString(),
                            1),
                    local(saved, image));
        }
    }

    @Test
    void anAnswerNeverDependsOnTheRulesOfATimeZone() throws IOException {
        Path table = Files.writeString(
                folder.resolve("t.csv"), "x,y\n" + "2024-03-05 10:00Z,a\n2024-03-05 15:00Z,b\n".repeat(10));
        MarketModel model = open(train(table, Optional.of("y")));
        assertInvalid(model, 1, "{'rows':[{'x':'2024-03-05 14:30 Europe/Berlin'}]}");
        assertThat(ask(model, "{'rows':[{'x':'2024-03-05T14:30+01:00[Europe/Berlin]'}]}", 1))
                .isEqualTo(ask(model, "{'rows':[{'x':'2024-03-05 13:30'}]}", 1));
    }
}
