package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.device.Device;
import computer.autonet.ml.folder.MergedFolder;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.cpu.TokenDistributions;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.FloatAssertions;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.LoraReference;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-01, LLAMA-02, LLAMA-12 for Gemma 3, with a window of five tokens. */
class GemmaTest {
    @TempDir
    Path folder;

    private Path base;

    @BeforeEach
    void writeModel() throws IOException {
        base = TinyCheckpoint.GEMMA3.write(folder.resolve("base"));
    }

    private SavedModel load() {
        return LanguageModels.load(base.toString(), note -> {});
    }

    private Path adapter() {
        return LanguageReference.randomAdapter(base, List.of("all-linear"), 0.2, folder.resolve("adapter"));
    }

    private static EncodedExamples texts(int maxLength) {
        return RandomExamples.of(
                new ExampleSchema(
                        new ExampleSchema.Tokens(TinyCheckpoint.VOCABULARY, maxLength), new ExampleSchema.NextToken()),
                2,
                3);
    }

    private void useFormOfTransformers5() throws IOException {
        TinyCheckpoint.editConfig(
                base, """
                "layer_types": ["sliding_attention", "full_attention", "sliding_attention"],
                "rope_parameters": {"full_attention": {"rope_type": "linear", "factor": 8.0, "rope_theta": 500000.0},
                                    "sliding_attention": {"rope_type": "default", "rope_theta": 100.0}}
                """, "sliding_window_pattern", "rope_theta", "rope_local_base_freq", "rope_scaling");
    }

    @Test
    void bothFormsOfTheConfigGiveOneModel() throws IOException {
        ModelManifest older = load().manifest();
        useFormOfTransformers5();
        assertThat(load().manifest()).isEqualTo(older);
        assertThat(older.settings()).containsEntry("local_layers", "5").containsEntry("positions", "8192");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMergedExportIsTheSameModelInTheOlderForm(boolean withBase) throws IOException {
        useFormOfTransformers5();
        Path adapter = adapter();
        Path merged = folder.resolve("merged");
        MergedFolder.write(
                ModelFolder.read(adapter), merged, Optional.of(base.toString()).filter(any -> withBase), note -> {});

        LanguageReference.assertSameModel(adapter, merged);
        JsonNode config = ConfigFile.read(merged.resolve("config.json"));
        assertThat(config.has("rope_parameters")).isFalse();
        assertThat(config.path("eos_token_id").toString()).isEqualTo("[257,259]");
    }

    @Test
    void aChatAndATextHaveOneStartToken() {
        try (TextGenerator generator = ModelLoader.cpu(1).generator(load())) {
            int[] chat = generator.encodeChat(List.of(new ChatTurn("user", "Größe 42")));
            assertThat(chat).startsWith(256, 258).containsOnlyOnce(256, 259);
            assertThat(generator.decode(chat)).isEqualTo("user\nGröße 42\nmodel\n");
            assertThat(generator.encode("a b")).containsExactly(256, 'a', 260, 'b');
        }
    }

    @Test
    void aTreeOfSampledTokensHasTheGradientOfTraining() {
        SavedModel saved = ModelFolder.read(adapter());
        var model = (LlamaModel) saved.open(1);
        float[] parameters = saved.parameters().toArray();
        EncodedExamples examples = texts(40);
        float[] expected = new float[parameters.length];
        model.addGradient(parameters, examples, new int[] {0}, expected);

        int[] ids = examples.tokens(0);
        TreeDecoder.Pass pass = new TreeDecoder(model, 1).begin(parameters, true);
        for (int i = 0; i < ids.length - 1; i++) {
            pass.extend(new int[] {i - 1}, new int[] {ids[i]}, new int[] {0})
                    .setLoss(List.of(new TokenDistributions.WeightedToken(0, ids[i + 1], 1f / (ids.length - 1))));
        }
        float[] actual = new float[parameters.length];
        pass.addGradient(actual);
        assertThat(ids).hasSizeGreaterThan(10);
        FloatAssertions.assertClose("gradient", actual, expected);
    }

    @ParameterizedTest
    @CsvSource({"5, true", "6, false"})
    void aDeviceTrainsItOnlyWithinTheWindow(int maxLength, boolean supported) {
        var design = RandomDecoders.fullyAdapted(DecoderShape.of(load().manifest()), texts(maxLength));
        assertThat(Device.supports(design.manifest())).isEqualTo(supported);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "model_type": "gemma3" | only Gemma 3's text models
            "use_bidirectional_attention": true | use_bidirectional_attention
            "final_logit_softcapping": 30.0 | final_logit_softcapping
            "attn_logit_softcapping": 50.0 | attn_logit_softcapping
            "query_pre_attn_scalar": 168 | query_pre_attn_scalar
            "hidden_activation": "gelu" | hidden_activation
            "layer_types": ["full_attention"] | for layer 1
            "sliding_window": 0 | sliding_window
            "rope_scaling": null, "rope_parameters": {"rope_theta": 5} | rope_parameters
            """)
    void whatWouldBeComputedDifferentlyIsRefusedByName(String entries, String message) throws IOException {
        TinyCheckpoint.editConfig(base, entries);
        assertThatThrownBy(this::load).hasMessageContaining(message);
    }

    @Test
    @Tag("models")
    void cachedLogitsAndGradientsAreThoseOfTransformers() throws Exception {
        SavedModel saved = ModelFolder.read(adapter());
        var model = (LlamaModel) saved.open(1);
        float[] parameters = saved.parameters().toArray();
        EncodedExamples examples = texts(300);
        List<int[]> sequences = List.of(examples.tokens(0), examples.tokens(1));
        float[] gradient = new float[parameters.length];
        model.addGradient(parameters, examples, new int[] {0, 1}, gradient);
        FloatBuffer logits = FloatBuffer.allocate(TinyCheckpoint.VOCABULARY
                * sequences.stream().mapToInt(ids -> ids.length).sum());
        for (int[] ids : sequences) {
            LlamaDecoder.Sequence sequence = new LlamaDecoder(model, parameters).newSequence();
            Arrays.stream(ids).forEach(id -> logits.put(sequence.append(id)));
        }

        new LoraReference(folder, base, "logits", sequences, model.layout(), parameters)
                .assertSame(logits.array(), gradient);
    }
}
