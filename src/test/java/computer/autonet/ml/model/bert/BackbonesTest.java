package computer.autonet.ml.model.bert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.device.Device;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.FrozenWeights;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.training.djl.DjlBackend;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.testkit.FloatAssertions;
import computer.autonet.testkit.LoraReference;
import computer.autonet.testkit.PythonPeer;
import computer.autonet.testkit.TinyCheckpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** KERNEL-08, KERNEL-12 for ModernBERT and Qwen3-Embedding. */
class BackbonesTest {
    private static final EncodedExamples EXAMPLES =
            RandomExamples.of(new ExampleSchema(new ExampleSchema.Tokens(256, 30), new ExampleSchema.Classes(3)), 4, 1);

    @TempDir
    Path folder;

    /** A folder's encoder with a random adapter. */
    private static final class Adapted {
        private final PooledEncoder encoder;
        private final ParameterLayout layout = new ParameterLayout();
        private final float[] parameters;

        Adapted(Path model) {
            TextBackbone.Checkpoint source = Backbones.open(model);
            var frozen = new FrozenWeights(source.weights().get());
            encoder = new PooledEncoder(source.backbone(), frozen, 2, SentenceEncoder.declaredPooling(model));
            frozen.load();
            encoder.layers().addAdapters(layout);
            parameters = FloatMatrix.uniform(
                            1, layout.size(), 1 / Math.sqrt(source.backbone().width()), new SplittableRandom(1))
                    .values();
        }

        float[] embeddings(List<int[]> sequences) {
            var ops = new CpuOps(1);
            return ops.values(encoder.encode(ops, layout.bind(slot -> ops.constant(slot.read(parameters))), sequences));
        }

        /** Of the sum of the embeddings. */
        <T> float[] gradient(Ops<T> ops, List<int[]> sequences) {
            Function<String, T> adapters = layout.bind(slot -> ops.parameter(slot.read(parameters)));
            ops.backward(
                    encoder.encode(ops, adapters, sequences),
                    FloatMatrix.filled(sequences.size(), encoder.backbone().width(), 1)
                            .values());
            float[] sum = new float[layout.size()];
            layout.slots().forEach(slot -> slot.addTo(sum, ops.gradient(adapters.apply(slot.name()))));
            return sum;
        }
    }

    private static List<int[]> sequences(int... lengths) {
        return Arrays.stream(lengths)
                .mapToObj(length ->
                        new SplittableRandom(length).ints(length, 0, 256).toArray())
                .toList();
    }

    private ModelFamily.Design design() {
        Map<String, BlobRef> files =
                FrozenBlobs.of(new PretrainedModel(folder).textFiles()).references();
        return new BertFamily()
                .design(new ModelFamily.Request(files, EXAMPLES, EXAMPLES.count(), Optional.of(folder), 2));
    }

    @ParameterizedTest
    @CsvSource({"MODERN_BERT, true, 71866b015735d422", "QWEN3_EMBEDDING, false, c7395395de41d791"})
    void trainingGivesTheRecordedHash(TinyCheckpoint tiny, boolean onDevice, String hash) throws IOException {
        tiny.write(folder);
        ModelFamily.Design design = design();
        assertThat(Device.supports(design.manifest())).isEqualTo(onDevice);
        assertThat(new KnownAnswer(design, EXAMPLES, "").compute(new BertFamily(), 2))
                .startsWith(hash);
    }

    @ParameterizedTest
    @EnumSource(names = {"MODERN_BERT", "QWEN3_EMBEDDING"})
    void djlGivesTheSameGradientAndABatchChangesNoEmbedding(TinyCheckpoint tiny) throws IOException {
        var model = new Adapted(tiny.write(folder));
        List<int[]> batch = sequences(3, 20);
        FloatAssertions.assertClose(
                "gradient",
                model.gradient(new CpuOps(1), batch),
                new DjlBackend(1).run(ops -> model.gradient(ops, batch)));
        assertThat(model.embeddings(batch)).endsWith(model.embeddings(sequences(20)));
    }

    @Test
    void bothFormsOfModernBertsConfigGiveOneModel() throws IOException {
        TinyCheckpoint.MODERN_BERT.write(folder);
        ModelManifest older = design().manifest();
        TinyCheckpoint.editConfig(folder, """
                "layer_types": ["full_attention", "sliding_attention", "full_attention"],
                "rope_parameters": {"full_attention": {"rope_type": "default", "rope_theta": 50000.0},
                                    "sliding_attention": {"rope_type": "default", "rope_theta": 100.0}}
                """, "global_attn_every_n_layers", "global_rope_theta", "local_rope_theta");
        assertThat(design().manifest()).isEqualTo(older);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MODERN_BERT | "norm_bias": true | norm_bias
            MODERN_BERT | "hidden_activation": "silu" | hidden_activation
            MODERN_BERT | "global_attn_every_n_layers": 0 | global_attn_every_n_layers
            MODERN_BERT | "local_rope_theta": 0 | rope_theta
            MODERN_BERT | "rope_parameters": {"full_attention": {"rope_type": "yarn"}} | yarn
            QWEN3_EMBEDDING | "is_causal": false | bidirectional
            QWEN3_EMBEDDING | "auto_map": {"AutoModel": "own.Model"} | auto_map
            """)
    void anUnsupportedConfigIsRefusedBeforeTheWeightsAreNeeded(TinyCheckpoint tiny, String entries, String message)
            throws IOException {
        Files.delete(tiny.write(folder).resolve("model.safetensors"));
        TinyCheckpoint.editConfig(folder, entries);
        assertThatThrownBy(() -> PretrainedModel.fetch(folder.toString(), note -> {}))
                .hasMessageContaining(message);
    }

    @Test
    void anEncoderThatOnlyRunsNeedsLittleMoreHeapThanItsWeights() {
        var bgeReranker = new EncoderShape(24, 1_024, 16, 4_096, 250_002, 8_192, 1e-5f);
        long weights = 2_267_000_000L;
        assertThat(bgeReranker.heapToRun(512, true)).isBetween(weights * 5 / 4, weights * 7 / 4);
        assertThat(bgeReranker.heapToRun(512, false)).isBetween(weights * 2, weights * 3);
    }

    @Test
    void onlyAPoolingMakesAQwen3AnEmbeddingModel() throws IOException {
        String name = TinyCheckpoint.QWEN3_EMBEDDING.write(folder).toString();
        assertThatThrownBy(() -> LanguageModels.load(name, note -> {})).hasMessageContaining("is an embedding model");

        Files.delete(folder.resolve("modules.json"));
        assertThat(PretrainedModel.isEncoder(name, new ModelHub(Map.of(), note -> {})))
                .isFalse();
        assertThatThrownBy(this::design).hasMessageContaining("modules.json");
    }

    @Test
    void aQwen3WithALanguageModelsWeightsEmbedsIfItPoolsAndOtherwiseNeedsNoHub() throws IOException {
        Path repository = folder.resolve("hub/models--some--qwen");
        Files.writeString(Files.createDirectories(repository.resolve("refs")).resolve("main"), "abc");
        Path model = TinyCheckpoint.QWEN3_EMBEDDING.write(repository.resolve("snapshots/abc"), "model.");
        TinyCheckpoint.editConfig(model, "\"tie_word_embeddings\": true");
        List<String> notes = new ArrayList<>();
        var hub = new ModelHub(Map.of("HF_HOME", folder.toString(), "HF_HUB_OFFLINE", "1"), notes::add);

        assertThat(PretrainedModel.isEncoder(model.toString(), hub)).isTrue();
        assertThat(ModelLoader.cpu(1).sentenceEncoder(model, Quantization.NONE).width())
                .isEqualTo(TinyCheckpoint.WIDTH);

        Files.delete(model.resolve("modules.json"));
        assertThat(PretrainedModel.isEncoder("some/qwen", hub)).isFalse();
        assertThat(notes).isEmpty();
    }

    @Tag("models")
    @ParameterizedTest
    @CsvSource({"MODERN_BERT, mean", "QWEN3_EMBEDDING, last"})
    void embeddingsAndGradientsAreThoseOfTransformers(TinyCheckpoint tiny, String pooling) throws Exception {
        assertSameAsTransformers(tiny.write(folder), pooling, sequences(1, 600, 9));
    }

    @Test
    @Tag("models")
    @Timeout(1_200)
    void thePretrainedModernBertAgreesWithTransformersBeyondItsWindow() throws Exception {
        PythonPeer.interpreter();
        // PretrainedModel would ask for more heap than a test has, because a training also keeps the blobs.
        var hub = new ModelHub(System.getenv(), note -> {});
        String name = "answerdotai/ModernBERT-base";
        hub.file(name, ModelHub.CONFIG);
        hub.file(name, ModelHub.TOKENIZER);
        Path model = hub.file(name, ModelHub.WEIGHTS).resolveSibling("");
        try (var tokenizer = new TextTokenizer(new PretrainedModel(model).tokenizer(), 100)) {
            assertSameAsTransformers(
                    model,
                    "mean",
                    Stream.of("Where is my card?", "Why a fee? ".repeat(20) + "Cats purr. ".repeat(20))
                            .map(tokenizer::encode)
                            .toList());
        }
    }

    private void assertSameAsTransformers(Path source, String pooling, List<int[]> sequences) throws Exception {
        var model = new Adapted(source);
        new LoraReference(folder, source, pooling, sequences, model.layout, model.parameters)
                .assertSame(model.embeddings(sequences), model.gradient(new CpuOps(1), sequences));
    }
}
