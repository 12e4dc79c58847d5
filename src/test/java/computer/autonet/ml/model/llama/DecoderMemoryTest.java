package computer.autonet.ml.model.llama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.ml.weights.StoredTensor;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.project.DeclaredModel;
import computer.autonet.testkit.Subprocess;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-02 */
class DecoderMemoryTest {
    private static final DecoderShape LLAMA_1B =
            new DecoderShape(16, 2_048, 32, 8, 64, 8_192, 128_256, 8_192, 1e-5f, true, false);
    private static final List<String> ALL_LINEAR = List.of(LoraAdapter.ALL_LINEAR);

    private static DecoderMemory memory(DecoderShape shape, List<String> targets) {
        return DecoderMemory.of(new LlamaConfig(shape, new float[0], StoredTensor.Encoding.BF16), 0, targets);
    }

    @Test
    void aBillionParametersNeedLessThanFourGibibytesAndRecomputeOnlyWhereMemoryIsShort() {
        DecoderMemory memory = memory(LLAMA_1B, List.of());
        long least = memory.minimumHeap(512);
        assertThat(least).isBetween(3L << 30, 4L << 30);
        assertThat(memory.recomputedLayers(512, least)).isEqualTo(16);
        assertThat(memory.recomputedLayers(512, 5L << 30)).isBetween(1, 15);
        assertThat(memory.recomputedLayers(512, 8L << 30)).isZero();
    }

    @Test
    void theConfigAloneShowsThatAModelDoesNotFit() {
        var config = new LlamaConfig(LLAMA_1B, new float[0], StoredTensor.Encoding.F32);
        assertThat(DecoderMemory.of(config, 0, List.of()).minimumHeap(512)).isGreaterThan(6L << 30);
        assertThatThrownBy(() -> DecoderMemory.requireRoom(config, 512, 0, List.of()))
                .hasMessageContaining("AUTONET_HEAP=8g");
    }

    @Test
    void llama10AModelThatFitsOnlyWhenQuantizedIsRefusedWithThatAdvice() {
        DecoderMemory memory = memory(LLAMA_1B, List.of());
        memory.requireGeneration(Quantization.INT8, 5L << 29);
        assertThatThrownBy(() -> memory.requireGeneration(Quantization.NONE, 5L << 29))
                .hasMessageContainingAll("AUTONET_HEAP=4g", "--quantize int8");
        assertThatThrownBy(() -> memory.requireGeneration(Quantization.INT8, 1L << 30))
                .hasMessageContaining("--quantize int4");
        assertThatThrownBy(() -> memory.requireGeneration(Quantization.INT4, 1L << 29))
                .hasMessageEndingWith("a smaller model");
    }

    /** With 36 layers it is Qwen3-4B, and with 45 just under the limit. */
    @ParameterizedTest
    @ValueSource(ints = {36, 45})
    void theBlobsOfFourBillionParametersFitInAManifest(int layers) {
        var shape = new DecoderShape(
                layers, 2_560, 32, 8, 128, 9_728, 151_936, 8_192, 1e-6f, true, false, Architecture.QWEN3, 0);
        memory(shape, List.of()).requireGeneration(Quantization.INT8, 8L << 30);
        Map<String, BlobRef> blobs = new TreeMap<>();
        DecoderBlobs.plan(shape, new RandomTensors(shape))
                .forEach(blob -> blobs.put(100 + blobs.size() + ".safetensors", BlobRef.of(new byte[0])));
        assertThat(SampleDecoder.DESIGN.manifest().withFiles(blobs, Map.of()).toBytes())
                .hasSizeLessThan(DeclaredModel.MAX_BYTES - 1_000);
    }

    /** The embeddings have five parts, in two blobs. */
    @Test
    void blobsAreReadOnceAndInOrderAndOpenModelsShareTheirWeights() {
        var shape = new DecoderShape(1, 128, 1, 1, 2, 2, 130_000, 8, 1e-5f, true, false);
        var schema = new ExampleSchema(new ExampleSchema.Tokens(9, 8), new ExampleSchema.NextToken());
        var family = new LlamaFamily();
        ModelFamily.Design design = family.withRandomWeights(shape, RandomExamples.of(schema, 1, 1), 1);
        List<String> read = new ArrayList<>();
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        design.frozen()
                .forEach((name, content) -> sources.put(name, () -> {
                    read.add(name);
                    return content;
                }));

        assertThat(family.outline(design.manifest(), LazyBlobs.of(sources)).initial(1))
                .hasSize(design.manifest().parameterCount());
        assertThat(read).isEmpty();
        LlamaModel first = family.build(design.manifest(), LazyBlobs.of(sources), 1);
        LlamaModel second = family.build(design.manifest(), LazyBlobs.of(sources), 2);

        assertThat(read).containsExactly("001.safetensors", "002.safetensors");
        assertThat(second.frozen()).isSameAs(first.frozen());
        int[] matrix = {shape.vocabulary(), shape.width()};
        for (int row : new int[] {0, 31_249, 31_250, 129_999}) {
            assertThat(first.frozen().matrix(shape.head()).select(row).values())
                    .isEqualTo(new RandomTensors(shape)
                            .read(shape.head(), matrix, row * shape.width(), shape.width())
                            .values());
        }
    }

    @Test
    void blobsThatAreOutOfOrderDoNotPileUp() {
        int size = 9_000_000;
        var zeros = new StoredTensor(StoredTensor.Encoding.BF16, ByteBuffer.allocate(Short.BYTES * size));
        List<String> read = new ArrayList<>();
        Map<String, Supplier<byte[]>> sources = new TreeMap<>();
        for (String name : List.of("a", "b", "c")) {
            sources.put(name, () -> {
                read.add(name);
                return Safetensors.writeStored(List.of(new Safetensors.Item(name, new int[] {size}, zeros)), Map.of());
            });
        }
        assertThatThrownBy(() -> DecoderWeights.open(LLAMA_1B, Map.of(), LazyBlobs.of(sources)))
                .hasMessageContaining("out of order");
        assertThat(read).containsExactly("a", "b");
    }

    /** In each, another term of the estimate dominates. */
    @SuppressWarnings("ImmutableEnumChecker") // DecoderShape is a record of immutable values.
    enum Load {
        ACTIVATIONS(new DecoderShape(24, 64, 2, 1, 32, 1_024, 99, 1_024, 1e-5f, true, false), 1_024),
        LOGITS(new DecoderShape(1, 32, 1, 1, 32, 32, 131_072, 1_024, 1e-5f, true, false), 1_024),
        ATTENTION(new DecoderShape(1, 16, 2, 2, 8, 16, 99, 4_096, 1e-5f, true, true, Architecture.GPT2, 0), 4_096),
        WEIGHTS(new DecoderShape(24, 1_024, 1, 1, 64, 2_048, 99, 8, 1e-5f, true, false), 8);

        private final DecoderShape shape;
        private final int tokens;

        Load(DecoderShape shape, int tokens) {
            this.shape = shape;
            this.tokens = tokens;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("models")
    void aStepRunsInTheSmallestHeapThatIsAccepted(Load load) throws Exception {
        long least = memory(load.shape, ALL_LINEAR).minimumHeap(Math.max(LlamaModel.MICRO_BATCH_TOKENS, load.tokens));
        // The serial collector does not count one survivor space, a thirtieth of the heap.
        long mebibytes = (least * 30 / 29 >> 20) + 2;
        assertThat(Subprocess.output(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx" + mebibytes + "m",
                        "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DecoderMemoryTest.class.getName(),
                        load.name())))
                .as("in %d MiB", mebibytes)
                .contains("reached step 1");
    }

    public static void main(String[] arguments) {
        Load load = Load.valueOf(arguments[0]);
        EncodedExamples example = EncodedExamples.builder(
                        new ExampleSchema(new ExampleSchema.Tokens(99, load.tokens), new ExampleSchema.NextToken()))
                .addTokens(new SplittableRandom(1).ints(load.tokens, 0, 99).toArray(), 0)
                .build();
        var family = new LlamaFamily();
        ModelFamily.Design design = family.design(
                new ModelFamily.Request(Map.of(), example, 1, Optional.empty(), 0, ALL_LINEAR),
                load.shape,
                new RandomTensors(load.shape));
        TrainableModel model = family.open(design.manifest(), design.frozen(), 2);
        var plan = new TrainingPlan(design.manifest(), 1, 1, 1, 100);
        TrainingPoint end = model.advance(plan, TrainingPoint.start(model.initial(1)), example)
                .end();
        System.out.println("reached step " + end.step());
    }
}
