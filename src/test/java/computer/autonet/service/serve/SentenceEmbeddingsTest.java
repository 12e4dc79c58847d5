package computer.autonet.service.serve;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** KERNEL-12 */
class SentenceEmbeddingsTest {
    private static final String MODULES = """
            [{"name": "0", "path": "", "type": "sentence_transformers.models.Transformer"},
             {"name": "1", "path": "1_Pooling", "type": "sentence_transformers.models.Pooling"}]
            """;
    private static final String CLS =
            "{\"word_embedding_dimension\": 384, \"pooling_mode_cls_token\": true, \"pooling_mode_mean_tokens\": false}";

    @TempDir
    Path folder;

    private static List<float[]> embed(Path model, String... texts) {
        try (ServedModel served = new ServedModels(
                        ModelLoader.cpu(2), Quantization.NONE, new ServedTexts(true, false), note -> {})
                .local("m", model.toString())) {
            return served.embeddings()
                    .orElseThrow()
                    .embed(List.of(texts), () -> {})
                    .embeddings();
        }
    }

    private static Path declare(Path model, String pooling) throws IOException {
        Files.writeString(model.resolve("modules.json"), MODULES);
        Files.writeString(Files.createDirectories(model.resolve("1_Pooling")).resolve("config.json"), pooling);
        return model;
    }

    private Path tiny(String name) throws IOException {
        return LocalModels.tinyEncoder(folder.resolve(name));
    }

    private Path trainOn(Path encoder, String name) throws IOException {
        Path data = Files.writeString(folder.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        SavedModel model = LocalModels.train(data, LocalModels.TEXT, Optional.of(encoder));
        ModelFolder.write(folder.resolve(name), model, LocalModels.CARD);
        return folder.resolve(name);
    }

    @Test
    void aSavedModelKeepsThePoolingThatItWasTrainedWith() throws IOException {
        Path encoder = tiny("encoder");
        float[] mean = embed(encoder, "good bad").get(0);
        Path before = trainOn(encoder, "before");
        float[] cls = embed(declare(encoder, CLS), "good bad").get(0);

        assertThat(cls).isNotEqualTo(mean);
        assertThat(embed(before, "good bad").get(0)).isEqualTo(mean);
        assertThat(embed(trainOn(encoder, "after"), "bad", "good bad").get(1)).isEqualTo(cls);
        assertThat(embed(declare(encoder, "\ufeff{\"pooling_mode\": \"cls\"}\r\n"), "good bad")
                        .get(0))
                .isEqualTo(cls);
    }

    @ParameterizedTest
    @EnumSource(names = {"MODERN_BERT", "QWEN3_EMBEDDING"})
    void aNewerEncoderGivesOneVectorForALongTextWhenServedTrainedOrSold(TinyCheckpoint tiny) throws IOException {
        Path encoder = tiny.write(folder.resolve("encoder"));
        String start = "a".repeat(515);
        List<float[]> served = embed(encoder, start + "good", start + "poor");
        assertThat(served.get(0)).isNotEqualTo(served.get(1));
        assertThat(embed(trainOn(encoder, "trained"), start + "good").get(0)).isEqualTo(served.get(0));

        var local = BaseFunctions.of(encoder.toString(), note -> {});
        var function = (MarketFunction.Model) local.function();
        try (var sold =
                ModelLoader.cpu(1).sold(function.manifest(), function.parameters(local.blobs()), local.blobs())) {
            var request = MarketJson.object().put("embed", true).putPOJO("texts", List.of(start + "good"));
            JsonNode answer = MarketJson.read(
                    sold.answer(MarketJson.write(request), 1, () -> false).bytes());
            assertThat(JSON.treeToValue(answer.at("/predictions/0/embedding"), float[].class))
                    .isEqualTo(served.get(0));
        }
    }

    @Test
    void aTruncatedTextKeepsTheEndTokenThatIsPooled() throws IOException {
        Path model = TinyCheckpoint.QWEN3_EMBEDDING.write(folder);
        try (var tokenizer = new SentenceTokenizer(
                new PretrainedModel(model).textFiles(),
                SentenceEncoder.pretrained(model, Quantization.NONE, Backend.cpu(1), 1)
                        .maxTokens())) {
            assertThat(tokenizer.encode("a".repeat(5_000))).hasSize(4_096).endsWith('a', 257);
        }
    }

    @Test
    void longTextsAreTruncatedAndLowerCasedAsDeclared() throws IOException {
        Path encoder = tiny("encoder");
        List<float[]> plain =
                embed(encoder, "good ".repeat(6), "good ".repeat(6) + "bad ".repeat(100_000), "GOOD", "good");
        assertThat(plain.get(1)).isEqualTo(plain.get(0));
        assertThat(plain.get(2)).isNotEqualTo(plain.get(3));

        Files.writeString(declare(encoder, "{}").resolve("sentence_bert_config.json"), "{\"do_lower_case\": true}");
        assertThat(embed(trainOn(encoder, "trained"), "GOOD").get(0)).isEqualTo(plain.get(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1_Pooling/config.json | {"pooling_mode_max_tokens": true, "pooling_mode_mean_tokens": false} | the pooling 'max_tokens'
            1_Pooling/config.json | {"pooling_mode_cls_token": true} | 'cls_token and mean_tokens'
            1_Pooling/config.json | {"pooling_mode": "lasttoken"} | the pooling 'lasttoken'
            config_sentence_transformers.json | {"default_prompt_name": "query"} | a default prompt
            modules.json | [{"type": "sentence_transformers.models.Transformer"}, {"type": "sentence_transformers.models.Dense"}] | models.Dense
            """)
    void anUnsupportedStepIsRefusedByNameButAHeadStillTrains(String file, String content, String cause)
            throws IOException {
        Path encoder = declare(tiny("encoder"), CLS);
        Files.writeString(encoder.resolve(file), content);
        assertThatThrownBy(() -> embed(encoder, "good")).hasMessageContaining(cause);
        assertThat(embed(trainOn(encoder, "trained"), "good").get(0))
                .isEqualTo(embed(tiny("plain"), "good").get(0));
    }

    @Tag("models")
    @ParameterizedTest
    @CsvSource({
        "sentence-transformers/all-MiniLM-L6-v2, false",
        "sentence-transformers/all-MiniLM-L6-v2, true",
        "sentence-transformers/all-mpnet-base-v2, false"
    })
    void pretrainedModelsGiveTheVectorsOfSentenceTransformers(String name, boolean cls) throws Exception {
        PythonPeer.interpreter();
        Path model = PretrainedModel.fetch(name, note -> {});
        if (cls) {
            for (String file : List.of(
                    "config.json",
                    "tokenizer.json",
                    "tokenizer_config.json",
                    "sentence_bert_config.json",
                    "model.safetensors")) {
                Files.copy(model.resolve(file), folder.resolve(file));
            }
            model = declare(folder, CLS);
        }
        assertSameVectors(model);
    }

    @Test
    @Tag("models")
    void qwen3EmbeddingGivesTheVectorsOfSentenceTransformers() throws Exception {
        assertSameVectors(TinyCheckpoint.QWEN3_EMBEDDING.write(folder));
    }

    private void assertSameVectors(Path model) throws Exception {
        String[] texts = {
            "The cat sits outside",
            "  Überweisung fehlgeschlagen\n",
            "Why a fee? ".repeat(60) + "Cats purr. ".repeat(90)
        };
        Path input = Files.write(folder.resolve("texts.json"), JSON.writeValueAsBytes(texts));
        float[][] expected = JSON.readValue(
                PythonPeer.run(Path.of("src/test/python/sentence_transformer.py"), model.toString(), input.toString()),
                float[][].class);
        List<float[]> actual = embed(model, texts);
        for (int i = 0; i < texts.length; i++) {
            assertThat(actual.get(i)).containsExactly(expected[i], within(1e-5f));
        }
    }
}
