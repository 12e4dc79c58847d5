package computer.autonet.ml.inference;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.TinyCheckpoint;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DATA-47: whatever a pretrained model's files declare is followed, or refused by name. */
class ModelDeclarationsTest {
    private static final EncoderUse EMBED = new EncoderUse(true, Optional.empty(), Optional.empty());

    @TempDir
    Path folder;

    private final List<String> notes = new ArrayList<>();

    private LocalFunction function(EncoderUse use) {
        return BaseFunctions.of(folder.toString(), Quantization.NONE, use, notes::add);
    }

    /** Sets entries of a JSON file, which need not exist. */
    private void declare(String file, String entries) throws IOException {
        Path path = folder.resolve(file);
        ObjectNode json = Files.exists(path) ? (ObjectNode) JSON.readTree(path.toFile()) : JSON.createObjectNode();
        Files.createDirectories(path.resolveSibling(""));
        Files.writeString(
                path,
                json.setAll((ObjectNode) JSON.readTree("{" + entries + "}")).toString());
    }

    private void steps(String... types) throws IOException {
        Files.writeString(
                folder.resolve("modules.json"),
                Arrays.stream(types)
                        .map(type -> "{\"path\": \"1_%s\", \"type\": \"sentence_transformers.models.%s\"}"
                                .formatted(type, type))
                        .collect(Collectors.joining(",", "[", "]")));
        declare("1_Pooling/config.json", "");
    }

    /** The words that the function's buyer sends for a text or a pair. */
    private String read(EncoderUse use, String... texts) {
        LocalFunction local = function(use);
        var manifest = ((MarketFunction.Model) local.function()).manifest();
        Map<String, byte[]> files = local.blobs()
                .readAll(manifest.preprocessing())
                .toCompletableFuture()
                .join();
        try (var tokenizer = new InputTokenizer(
                files, manifest.schema().input().textPart().orElseThrow().maxLength())) {
            Optional<String> query = texts.length == 2 ? Optional.of(texts[0]) : Optional.empty();
            return Arrays.stream(tokenizer
                            .encode(query, texts[texts.length - 1])
                            .input()
                            .ids())
                    .mapToObj(TinyHeads.VOCABULARY::get)
                    .collect(Collectors.joining(" "));
        }
    }

    @Test
    void theTokenizersConfigOverridesItsJsonExceptInAnEarlierTraining() throws IOException {
        var model = new PretrainedModel(TinyHeads.classifier(folder));
        declare("tokenizer_config.json", "\"do_lower_case\": false");
        byte[] cased = model.tokenizer();
        Files.write(folder.resolve("tokenizer.json"), cased);
        assertThat(model.textFiles()).containsOnlyKeys(ModelHub.TOKENIZER);
        assertThat(model.textFiles().get(ModelHub.TOKENIZER)).isEqualTo(cased);
        assertThat(read(EncoderUse.OWN_JOB, "GOOD")).isEqualTo("[CLS] [UNK] [SEP]");

        declare("tokenizer_config.json", "\"do_lower_case\": true");
        assertThat(List.of(read(EncoderUse.OWN_JOB, "GOOD"), read(EMBED, "GOOD")))
                .containsOnly("[CLS] good [SEP]");
        assertThat(model.textFiles(ReaderRevision.FIFTH).get(ModelHub.TOKENIZER))
                .isEqualTo(cased);
        assertThat(model.textFiles(ReaderRevision.SIXTH).get(ModelHub.TOKENIZER))
                .isNotEqualTo(cased);

        declare("tokenizer_config.json", "\"tokenizer_class\": \"PreTrainedTokenizerFast\"");
        assertThat(model.textFiles().get(ModelHub.TOKENIZER)).isEqualTo(cased);
    }

    @Test
    void aModelThatWasTrainedOnTheEndsOfTextsReadsThose() throws IOException {
        TinyHeads.classifier(folder);
        declare("tokenizer_config.json", "\"truncation_side\": \"left\"");
        String end = "bad ".repeat(14);
        for (EncoderUse use : List.of(EncoderUse.OWN_JOB, EMBED)) {
            assertThat(List.of(read(use, "good good " + end), read(use, "good ".repeat(2_000) + end)))
                    .containsOnly("[CLS] " + end + "[SEP]");
        }
        assertThat(HeadlessEncoder.select(function(EncoderUse.OWN_JOB).function(), EMBED))
                .isEqualTo(function(EMBED).function());

        Map<String, byte[]> trained = new PretrainedModel(folder).textFiles(ReaderRevision.SIXTH);
        assertThat(trained).containsOnlyKeys(ModelHub.TOKENIZER);
        try (var tokenizer = new TextTokenizer(trained.values().iterator().next(), 16)) {
            assertThat(tokenizer.encode("good " + end)).isEqualTo(tokenizer.encode(end));
        }

        TinyHeads.tagger(folder);
        assertThat(read(EncoderUse.OWN_JOB, "good " + end)).startsWith("[CLS] good");
    }

    @Test
    void aRerankerGetsItsDefaultPromptAndLengthAndKeepsItsIdWithoutThem() throws IOException {
        TinyHeads.reranker(folder);
        MarketFunction bare = function(EncoderUse.OWN_JOB).function();
        steps("Transformer");
        declare(
                "config_sentence_transformers.json",
                "\"model_type\": \"CrossEncoder\", \"prompts\": {\"q\": \"good \"}");
        assertThat(function(EncoderUse.OWN_JOB).function()).isEqualTo(bare);

        declare("config_sentence_transformers.json", "\"default_prompt_name\": \"q\"");
        declare("sentence_bert_config.json", "\"max_seq_length\": 8");
        assertThat(read(EncoderUse.OWN_JOB, "film", "bad ".repeat(9)))
                .isEqualTo("[CLS] good film [SEP] bad bad bad [SEP]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config.json | "tokenizer_class": "BertJapaneseTokenizer" | BertJapaneseTokenizer
            config.json | "auto_map": {"AutoModel": "own.Model"} | auto_map
            config.json | "pruned_heads": {"0": [1]} | pruned_heads
            config.json | "sentence_transformers": {"activation_fn": "torch.nn.modules.activation.Tanh"} | activation_fn
            tokenizer_config.json | "split_special_tokens": true | split_special_tokens
            config_sentence_transformers.json | "query_prefix": "[Q] " | query_prefix
            sentence_bert_config.json | "query_length": 32 | query_length
            sentence_bert_config.json | "processing_kwargs": {"text": {"truncation": "only_second"}} | processing_kwargs.text.truncation
            sentence_bert_config.json | "modality_config": {"message": {"format": "flat"}} | chat template
            sentence_bert_config.json | "do_lower_case": true | do_lower_case
            """)
    void aKeyThatIsNotFollowedIsRefusedByName(String file, String entries, String named) throws IOException {
        TinyHeads.reranker(folder);
        steps("Transformer");
        declare(file, entries);
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContainingAll("MODEL_UNSUPPORTED", named);
    }

    @Test
    void aKeyThatTransformersOnlyKeepsIsNamedUnlessItIsKnownToBeHarmless() throws IOException {
        TinyHeads.classifier(folder);
        MarketFunction plain = function(EncoderUse.OWN_JOB).function();
        declare(
                "config.json",
                "\"hidden_dropout_prob\": 0.1, \"pruned_heads\": {}, \"new\": null, \"_name_or_path\": \"a\"");
        assertThat(function(EncoderUse.OWN_JOB).function()).isEqualTo(plain);
        assertThat(notes).isEmpty();

        declare("config.json", "\"trained_by\": \"me\"");
        assertThat(function(EncoderUse.OWN_JOB).function()).isEqualTo(plain);
        assertThat(notes).singleElement().asString().contains("warning", "'trained_by'", "config.json");
    }

    @Test
    void aStepAfterAHeadIsRefused() throws IOException {
        TinyHeads.reranker(folder);
        steps("Transformer", "Dense");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContaining("'Dense'");
    }

    @ParameterizedTest
    @CsvSource({"config_setfit.json", "model_head.pkl"})
    void aSetFitClassifierGivesVectorsOnlyOnRequest(String file) throws IOException {
        TinyHeads.write(folder, "MaskedLM", "a");
        steps("Transformer", "Pooling");
        MarketFunction vectors = function(EncoderUse.OWN_JOB).function();
        declare(file, "");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContainingAll("SetFit", "--embed");
        assertThat(function(EMBED).function()).isEqualTo(vectors);
    }

    @ParameterizedTest
    @CsvSource({"Pooling", "LogitScore"})
    void aDecoderWithAnotherJobWritesNoText(String step) throws IOException {
        TinyLlama.write(folder);
        steps("Transformer", step);
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContainingAll("generates no text", step);
        assertThatThrownBy(() -> LanguageModels.load(folder.toString(), notes::add))
                .hasMessageContaining(step);
    }

    @Test
    void aLanguageModelsKeysAreCheckedToo() throws IOException {
        TinyLlama.write(folder);
        declare("generation_config.json", "\"temperature\": 0.6, \"num_beams\": 1, \"trained_by\": 2");
        function(EncoderUse.OWN_JOB);
        assertThat(notes).singleElement().asString().contains("'trained_by' in");

        declare("generation_config.json", "\"no_repeat_ngram_size\": 2");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB))
                .hasMessageContainingAll("MODEL_UNSUPPORTED", "no_repeat_ngram_size");
        Files.delete(folder.resolve("generation_config.json"));

        declare("tokenizer_config.json", "\"add_eos_token\": true");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContaining("add_eos_token");

        TinyCheckpoint.editConfig(folder, "\"is_causal\": false");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContaining("is_causal");
    }

    @Test
    void aCropThatIsNotComputedIsRefused() throws IOException {
        TinyBackbone.classifier(folder);
        MarketFunction plain = function(EncoderUse.OWN_JOB).function();
        declare("preprocessor_config.json", "\"do_center_crop\": false, \"crop_size\": {\"height\": 3, \"width\": 3}");
        assertThat(function(EncoderUse.OWN_JOB).function()).isEqualTo(plain);

        declare("preprocessor_config.json", "\"do_center_crop\": true");
        assertThatThrownBy(() -> function(EncoderUse.OWN_JOB)).hasMessageContaining("do_center_crop");
    }
}
