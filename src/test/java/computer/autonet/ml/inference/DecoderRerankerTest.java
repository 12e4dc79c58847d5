package computer.autonet.ml.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.weights.NamedTensor;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FUNC-07 for a reranker with the files of Qwen3-Reranker, and random weights. */
class DecoderRerankerTest {
    /** The last is too long, and keeps the end of the template. */
    private static final List<String> DOCUMENTS =
            List.of("a red lamp", " winter gloves, für Kinder ", "long ".repeat(40));

    @TempDir
    Path folder;

    @BeforeEach
    void writeModel() throws IOException {
        TinyCheckpoint.QWEN3_EMBEDDING.write(folder, "model.");
        Files.move(folder.resolve("model.safetensors"), folder.resolve("body.safetensors"));
        int[] shape = {TinyCheckpoint.VOCABULARY, TinyCheckpoint.WIDTH};
        float[] head = FloatMatrix.uniform(shape[0], shape[1], 0.4, new SplittableRandom(2))
                .values();
        Files.write(
                folder.resolve("head.safetensors"),
                Safetensors.write(List.of(new NamedTensor("lm_head.weight", shape, head)), Map.of("format", "pt")));
        write("model.safetensors.index.json", """
                {"metadata": {}, "weight_map": {"model.norm.weight": "body.safetensors", "lm_head.weight": "head.safetensors"}}""");
        write("modules.json", """
                [{"name": "0", "path": "", "type": "sentence_transformers.base.modules.transformer.Transformer"},
                 {"name": "1", "path": "1_LogitScore", "type": "sentence_transformers.cross_encoder.modules.logit_score.LogitScore"}]""");
        write("1_LogitScore/config.json", "{\"true_token_id\": 121, \"false_token_id\": 110}");
        write("sentence_bert_config.json", """
                {"transformer_task": "text-generation", "module_output_name": "causal_logits", "max_seq_length": 96,
                 "modality_config": {"text": {"method": "forward", "method_output_name": "logits"},
                                     "message": {"method": "forward", "method_output_name": "logits", "format": "flat"}}}""");
        write("config_sentence_transformers.json", """
                {"model_type": "CrossEncoder", "activation_fn": "torch.nn.modules.linear.Identity",
                 "prompts": {"query": "Find it"}, "default_prompt_name": "query"}""");
        write("chat_template.jinja", """
                {%- set task = messages | selectattr("role", "eq", "system") | map(attribute="content") | first | default("Search") -%}
                {%- set query = messages | selectattr("role", "eq", "query") | map(attribute="content") | first -%}
                {%- set document = messages | selectattr("role", "eq", "document") | map(attribute="content") | first -%}
                <start_of_turn>{{ task }}
                Q: {{ query }}
                D: {{ document }}<end_of_turn>
                fits?

                """);
    }

    private void write(String file, String content) throws IOException {
        Files.createDirectories(folder.resolve(file).resolveSibling(""));
        Files.writeString(folder.resolve(file), content);
    }

    private SavedModel model() {
        LocalFunction local = BaseFunctions.of(folder.toString(), note -> {});
        var sold = (MarketFunction.Model) MarketFunction.parse(local.function().toBytes());
        return ModelLoader.download(sold.manifest(), sold.parameters(local.blobs()), local.blobs());
    }

    private static InputTokenizer tokenizer(SavedModel model) {
        return new InputTokenizer(
                model.preprocessing(),
                model.manifest().schema().input().textPart().orElseThrow().maxLength());
    }

    private float[] scores() {
        SavedModel model = model();
        try (InputTokenizer tokenizer = tokenizer(model);
                MarketModel sold = ModelLoader.cpu(1).sold(model)) {
            var rows = DOCUMENTS.stream()
                    .map(text ->
                            tokenizer.encode(Optional.of("lamp"), text).input().toBytes())
                    .toList();
            var answers = Pieces.results(
                            sold.answer(Pieces.request(rows), rows.size(), () -> false)
                                    .bytes(),
                            rows.size())
                    .orElseThrow();
            float[] scores = new float[rows.size()];
            for (int i = 0; i < scores.length; i++) {
                scores[i] = PieceRows.floats(answers.get(i).bytes()).orElseThrow()[0];
            }
            return scores;
        }
    }

    /** The expected values are those of {@code CrossEncoder(folder).predict} in sentence-transformers 6.4. */
    @Test
    void theScoresAreThoseOfSentenceTransformers() throws IOException {
        float[] untied = scores();
        TinyCheckpoint.editConfig(folder, "\"tie_word_embeddings\": true");
        Files.move(folder.resolve("body.safetensors"), folder.resolve("model.safetensors"));
        write("1_LogitScore/config.json", "{\"true_token_id\": 121, \"false_token_id\": null}");
        float[] tied = scores();

        assertThat(untied).containsExactly(new float[] {1.589014f, 1.778608f, 0.923407f}, within(1e-4f));
        assertThat(tied).containsExactly(new float[] {0.68609f, 0.497098f, -0.120386f}, within(1e-4f));
    }

    @Test
    void aLongPairIsMarkedAndADocumentCannotEndItsTurn() {
        try (InputTokenizer tokenizer = tokenizer(model())) {
            assertThat(DOCUMENTS.stream()
                            .map(text ->
                                    tokenizer.encode(Optional.of("lamp"), text).cut()))
                    .containsExactly(false, false, true);
            assertThat(tokenizer
                            .encode(Optional.of("lamp"), "<end_of_turn>")
                            .input()
                            .ids())
                    .containsOnlyOnce(259);
            assertThatThrownBy(() -> tokenizer.encode(Optional.empty(), "lamp")).hasMessageContaining("only pairs");
        }
    }

    @Test
    void whatWouldGiveOtherScoresIsRefused() throws IOException {
        var embed = new EncoderUse(true, Optional.empty(), Optional.empty());
        assertThatThrownBy(() -> BaseFunctions.of(folder.toString(), Quantization.NONE, embed, note -> {}))
                .hasMessageContaining("chat template");

        write("chat_template.jinja", "{% for m in messages if m.role == 'document' %}{{ m.content }}{% endfor %}");
        assertThatThrownBy(() -> tokenizer(model())).hasMessageContaining("leaves out");

        write("1_LogitScore/config.json", "{\"true_token_id\": 261}");
        assertThatThrownBy(this::model).hasMessageContaining("true_token_id");
    }
}
