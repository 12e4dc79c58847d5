package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.testkit.FloatAssertions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** LLAMA-01, LLAMA-02 for each architecture and choice of LoRA targets. */
class DecoderVariantsTest {
    /** Each example has two blocks of queries. */
    private static final EncodedExamples EXAMPLES = RandomExamples.of(
            new ExampleSchema(new ExampleSchema.Tokens(50, 300), new ExampleSchema.NextToken()), 2, 3);

    /** The settings that the first release reads. It refuses a manifest with any other. */
    private static final Set<String> RELEASED_SETTINGS = Set.of(
            "layers",
            "width",
            "heads",
            "key_value_heads",
            "head_size",
            "intermediate",
            "vocabulary",
            "positions",
            "epsilon",
            "tied",
            "biased",
            "lora_rank",
            "typical_tokens");

    enum Variant {
        /** Its hash is that of the first release. */
        LLAMA(Architecture.LLAMA, 0, "", "6a8ed8e60654c52d"),
        ALL_LINEAR(Architecture.LLAMA, 0, "all-linear", "8598fe912c995bac"),
        QWEN3(Architecture.QWEN3, 0, "", "f94eaec234e5360f"),
        SMOL_LM3(Architecture.LLAMA, 0b010, "", "27b6dd68be6d5388"),
        GEMMA3(Architecture.GEMMA3, 0, "all-linear", "dddcae96a039191c"),
        GPT2(Architecture.GPT2, 0, "", "15f2cd8cb7eeb425"),
        GPT2_MLP(Architecture.GPT2, 0, "c_fc,mlp.c_proj", "1996c5a88ff8977d");

        private final Architecture architecture;
        private final long unrotatedLayers;
        private final String targets;
        private final String hash;

        Variant(Architecture architecture, long unrotatedLayers, String targets, String hash) {
            this.architecture = architecture;
            this.unrotatedLayers = unrotatedLayers;
            this.targets = targets;
            this.hash = hash;
        }

        DecoderShape shape() {
            boolean gpt2 = architecture == Architecture.GPT2;
            return new DecoderShape(
                    3,
                    12,
                    2,
                    gpt2 ? 2 : 1,
                    6,
                    20,
                    50,
                    300,
                    1e-5f,
                    true,
                    gpt2,
                    architecture,
                    unrotatedLayers,
                    architecture == Architecture.GEMMA3 ? new LocalAttention(7, 0b101) : LocalAttention.NONE);
        }

        ModelFamily.Design design() {
            var request = new ModelFamily.Request(Map.of(), EXAMPLES, 2, Optional.empty(), 2, split(targets));
            return new LlamaFamily().design(request, shape(), new RandomTensors(shape()));
        }

        LlamaModel open() {
            ModelFamily.Design design = design();
            return new LlamaFamily().build(design.manifest(), design.frozen(), 2);
        }
    }

    private static List<String> split(String names) {
        return names.isEmpty() ? List.of() : List.of(names.split(",", -1));
    }

    private static float[] parameters(LlamaModel model) {
        return FloatMatrix.uniform(1, model.layout().size(), 0.3, new SplittableRandom(2))
                .values();
    }

    private static float[] gradient(LlamaModel model) {
        float[] gradient = new float[model.layout().size()];
        model.addGradient(parameters(model), EXAMPLES, new int[] {0, 1}, gradient);
        return gradient;
    }

    @ParameterizedTest
    @EnumSource
    void trainingGivesTheRecordedHash(Variant variant) {
        assertThat(new KnownAnswer(variant.design(), EXAMPLES, "").compute(new LlamaFamily(), 2))
                .startsWith(variant.hash);
    }

    @ParameterizedTest
    @EnumSource
    void recomputingAnyNumberOfLayersChangesNoBit(Variant variant) {
        LlamaModel model = variant.open();
        List<float[]> gradients = IntStream.of(0, 1, 3)
                .mapToObj(layers -> gradient(new LlamaModel(
                        model.shape(), model.weights(), model.lora(), model.layout(), rows -> layers, model.backend())))
                .toList();
        assertThat(gradients.get(0))
                .doesNotContain(0f)
                .isEqualTo(gradients.get(1))
                .isEqualTo(gradients.get(2));
    }

    @ParameterizedTest
    @EnumSource
    void pyTorchGivesTheSameGradients(Variant variant) {
        LlamaModel model = variant.open();
        FloatAssertions.assertClose(
                "gradient", gradient(model), gradient((LlamaModel) ComputeEngine.DJL.apply(model, 1)));
    }

    @ParameterizedTest
    @EnumSource
    void generationGivesTheLossOfTraining(Variant variant) {
        LlamaModel model = variant.open();
        int[] ids = Arrays.copyOf(EXAMPLES.tokens(0), 20);
        LlamaDecoder.Sequence sequence = new LlamaDecoder(model, parameters(model)).newSequence();
        double sum = 0;
        for (int i = 1; i < ids.length; i++) {
            sum -= Math.log(RowSoftmax.of(sequence.append(ids[i - 1]), 1)[ids[i]]);
        }
        EncodedExamples example =
                EncodedExamples.builder(EXAMPLES.schema()).addTokens(ids, 0).build();
        assertThat(model.evaluate(parameters(model), example).metric()).isCloseTo(sum / (ids.length - 1), within(1e-5));
    }

    @ParameterizedTest
    @EnumSource
    void onlyWhatTheFirstReleaseComputesHasOnlyItsSettings(Variant variant) {
        assertThat(RELEASED_SETTINGS.containsAll(
                        variant.design().manifest().settings().keySet()))
                .isEqualTo(variant == Variant.LLAMA);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LLAMA | '' | q_proj,v_proj
            LLAMA | v_proj, self_attn.q_proj,v_proj | q_proj,v_proj
            QWEN3 | all-linear | q_proj,k_proj,v_proj,o_proj,gate_proj,up_proj,down_proj
            GPT2 | '' | c_attn
            GPT2 | c_proj | attn.c_proj,mlp.c_proj
            """)
    void targetsAreNamedAsInPeft(Variant variant, String names, String modules) {
        assertThat(LoraAdapter.choose(variant.shape(), 0, split(names)).targetModules())
                .isEqualTo(split(modules));
    }

    @Test
    void anUnknownTargetIsRefusedWithTheModelsOwn() {
        for (String name : List.of("q_proj", "proj", "lm_head", "")) {
            assertThatThrownBy(() -> LoraAdapter.choose(Variant.GPT2.shape(), 0, List.of("c_fc", name)))
                    .hasMessageContainingAll("'" + name + "'", "c_attn,attn.c_proj,c_fc,mlp.c_proj");
        }
    }
}
