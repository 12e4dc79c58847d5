package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.model.KnownAnswerRuns;
import computer.autonet.ml.model.LocalAttention;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.llama.Architecture;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.llama.RandomDecoders;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.CacheStep;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.testkit.OpenClDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Small models of every variant train on a device with the CPU's bits (KERNEL-13), within the estimated memory (KERNEL-15). */
@Tag("devices")
class DeviceModelsTest {
    private static final int VOCABULARY = 101;
    private static final DecoderShape QWEN3 = decoder(2, Architecture.QWEN3);

    private record Variant(ModelFamily.Design design, EncodedExamples examples) {}

    /** The Llama has Qwen2's biases, an output layer of its own, and SmolLM3's layer without rotation. */
    private static DecoderShape decoder(int layers, Architecture architecture) {
        boolean llama = architecture == Architecture.LLAMA;
        int keyHeads = architecture == Architecture.GPT2 ? 4 : 2;
        return new DecoderShape(
                layers,
                24,
                4,
                keyHeads,
                6,
                67,
                VOCABULARY,
                300,
                1e-5f,
                !llama,
                llama || architecture == Architecture.GPT2,
                architecture,
                llama ? 2 : 0,
                architecture == Architecture.GEMMA3 ? new LocalAttention(60, 0b101) : LocalAttention.NONE);
    }

    private static EncodedExamples texts(int maxLength) {
        return RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Tokens(VOCABULARY, maxLength), new ExampleSchema.NextToken()),
                8,
                1);
    }

    private static Variant encoder(
            ExampleSchema.Input input, ExampleSchema.Target target, boolean mpnet, Map<String, String> more) {
        EncodedExamples examples = RandomExamples.of(new ExampleSchema(input, target), 16, 1);
        var design = new BertFamily()
                .withRandomWeights(new EncoderShape(4, 20, 2, 37, VOCABULARY, 200, 1e-12f, mpnet), examples, 2);
        ModelManifest plain = design.manifest();
        Map<String, String> settings = new TreeMap<>(plain.settings());
        settings.putAll(more);
        var manifest = new ModelManifest(
                plain.family(),
                plain.schema(),
                settings,
                plain.frozen(),
                Map.of(),
                plain.parameterCount(),
                plain.costPerExample());
        return new Variant(new ModelFamily.Design(manifest, design.frozen()), examples);
    }

    private static List<Variant> variants() {
        List<Variant> variants = new ArrayList<>();
        for (Architecture architecture : Architecture.values()) {
            EncodedExamples examples = texts(architecture == Architecture.LLAMA ? 300 : 60);
            variants.add(new Variant(RandomDecoders.fullyAdapted(decoder(5, architecture), examples), examples));
        }
        var text = new ExampleSchema.Tokens(VOCABULARY, 50);
        var columns = new ExampleSchema.TextAndFeatures(text, new ExampleSchema.Features(3, List.of(4)));
        var classes = new ExampleSchema.Classes(3);
        variants.add(encoder(text, classes, false, Map.of("pooling", "cls", "class_counts", "1,5,2")));
        variants.add(encoder(new ExampleSchema.Tokens(VOCABULARY, 200), classes, true, Map.of()));
        variants.add(encoder(columns, new ExampleSchema.Regression(0, 1), false, Map.of()));
        var modern = new EncoderShape(
                4, 20, 2, 37, VOCABULARY, 200, 1e-5f, false, Optional.of(new LocalAttention(9, 0b110)));
        EncodedExamples labelled = RandomExamples.of(new ExampleSchema(text, classes), 16, 1);
        variants.add(new Variant(new BertFamily().withRandomWeights(modern, labelled, 2), labelled));
        return variants;
    }

    private static void assertSameResults(Device device, Variant variant) {
        var twins = TwinModels.open(device, variant.design());
        EncodedExamples examples = variant.examples();
        float[] start = FloatMatrix.uniform(1, twins.manifest().parameterCount(), 0.3, new SplittableRandom(1))
                .values();
        twins.assertSameEvaluation(twins.cpu().initial(1), examples.select(new int[] {0}));
        twins.assertSameEvaluation(twins.assertSameSteps(start, examples, 1, examples.count()), examples);
    }

    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void knownAnswersEveryVariantAndThreeHundredStepsAreUnchanged(OpenClDriver driver) throws Exception {
        DriverJvm.onDevice(driver, device -> {
            KnownAnswerRuns.assertUnchanged(new LlamaFamily(), device::place);
            KnownAnswerRuns.assertUnchanged(new BertFamily(), device::place);
            variants().forEach(variant -> assertSameResults(device, variant));
            var twins = TwinModels.open(device, new LlamaFamily().withRandomWeights(QWEN3, texts(20), 3));
            twins.assertSameSteps(twins.cpu().initial(1), texts(20), 300, 2);
        });
    }

    /** With no memory to spare, every layer of a decoder is recomputed. */
    @Test
    void everyVariantRunsInExactlyItsEstimatedMemory() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            for (Variant variant : variants()) {
                long estimate = Device.requiredBytes(variant.design().manifest());
                try (var device = TestDevices.limited(info, estimate)) {
                    assertSameResults(device, variant);
                    assertThat(device.counters().heldBytes()).isBetween(estimate / 3, estimate);
                }
            }
        });
    }

    @Test
    void tooLittleMemoryIsRefusedWithItsCauseAndLeavesTheDeviceUsable() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            Variant large = variants().get(0);
            var device = TestDevices.limited(info, 1 << 20);

            assertThatThrownBy(() -> device.requireRoom(large.design().manifest()))
                    .hasMessageMatching("the model needs \\d+ MiB of device memory, and .+ offers 1");
            assertThatThrownBy(() -> device.run(ops -> relu(ops, 200_000)))
                    .isInstanceOfSatisfying(
                            DeviceException.class,
                            e -> assertThat(e.kind()).isEqualTo(DeviceException.Kind.OUT_OF_MEMORY));
            assertThat(device.counters().heldBytes()).isZero();
            assertThat(device.<float[]>run(ops -> relu(ops, 9))).isEqualTo(relu(CpuOps.scalar(), 9));
            device.close();
            assertThatThrownBy(() -> device.run(ops -> relu(ops, 9)))
                    .isInstanceOf(DeviceException.class)
                    .hasMessageEndingWith("is closed");
        });
    }

    @Test
    void pagesLeaveRoomForAnAdmittedModelAndCountAgainstTheNext() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = TestDevices.limited(info, 8 << 20)) {
                var larger = new DeviceFootprint(6 << 20, 0, 0);
                var shape = new PageStore.Shape(8, 1, 4);
                PageStore store = device.openPages(shape, new DeviceFootprint(1 << 20, 0, 0));
                int alone = store.capacity().orElseThrow();
                assertThatThrownBy(() -> device.admit(new DeviceFootprint(7 << 20, 0, 0)))
                        .hasMessageContaining("offers 7");
                Backend encoder = device.admit(new DeviceFootprint(4 << 20, 0, 0));
                int capacity = store.capacity().orElseThrow();
                assertThat(capacity * shape.pageBytes()).isBetween(3L << 20, 4L << 20);
                assertThat(capacity).isLessThan(alone);

                var cache = new KeyValueCache(store);
                for (int pages : new int[] {capacity - 1, 1}) {
                    CacheStep step = CacheStep.extend(List.of(cache), pages * KeyValueCache.PAGE_TOKENS);
                    assertThat(device.<float[]>infer(ops -> attendInEachLayer(ops, step, shape)))
                            .containsOnly(1);
                }

                assertThat(device.counters().heldBytes()).isGreaterThanOrEqualTo(capacity * shape.pageBytes());
                assertThatThrownBy(() -> device.admit(larger)).hasMessageContaining("MiB of device memory");
                assertThat(encoder.<float[]>run(ops -> relu(ops, 9))).isEqualTo(relu(CpuOps.scalar(), 9));
                store.close();
                device.admit(larger);
            }
        });
    }

    @Test
    void pagesGetBackTheRoomOfAClosedDecoderAndOfACollectedEncoder() throws Exception {
        DriverJvm.run(OpenClDriver.POCL, info -> {
            try (var device = TestDevices.limited(info, 8 << 20)) {
                var large = new DeviceFootprint(4 << 20, 0, 0);
                var shape = new PageStore.Shape(8, 1, 4);
                PageStore store = device.openPages(shape, new DeviceFootprint(1 << 20, 0, 0));
                int alone = store.capacity().orElseThrow();

                List<Backend> inUse = new ArrayList<>(List.of(device.admit(large)));
                assertThat(store.capacity().orElseThrow()).isLessThan(alone);
                PageStore other = inUse.get(0).openPages(shape, large);
                assertThat(store.capacity().orElseThrow()).isLessThan(alone);
                other.close();
                assertThat(store.capacity()).hasValue(alone);

                inUse.add(device.admit(large));
                System.gc();
                assertThat(store.capacity().orElseThrow()).isLessThan(alone);
                inUse.clear();
                System.gc();
                assertThat(store.capacity()).hasValue(alone);
            }
        });
    }

    /** With a window of one token, the result is that token's values. */
    private static <T> float[] attendInEachLayer(Ops<T> ops, CacheStep step, PageStore.Shape shape) {
        T ones = ops.constant(FloatMatrix.filled(step.rows(), shape.headSize(), 1));
        T x = ones;
        for (int i = 0; i < shape.layers(); i++) {
            int layer = i;
            x = ops.transformer()
                    .layer(x, input -> ops.transformer().cachedAttention(step, layer, 1, input, ones, ones));
        }
        return ops.values(x);
    }

    private static <T> float[] relu(Ops<T> ops, int size) {
        return ops.values(ops.relu(ops.constant(FloatMatrix.uniform(1, size, 1, new SplittableRandom(1)))));
    }

    @Test
    void memoryStaysFlatOverAThousandStepsOfVaryingLength() throws Exception {
        DriverJvm.onDevice(OpenClDriver.POCL, device -> {
            EncodedExamples examples = texts(20);
            var twins = TwinModels.open(device, new LlamaFamily().withRandomWeights(QWEN3, examples, 3));
            TrainingPoint point = TrainingPoint.start(twins.cpu().initial(1));
            List<DeviceCounters> counters = new ArrayList<>();
            while (point.step() < 1_100) {
                point = twins.placed()
                        .advance(twins.plan(1_100, 2), point, examples)
                        .end();
                counters.add(device.counters());
            }
            DeviceCounters warm = counters.get(99);
            System.out.println(warm + "\n" + device.counters());

            assertThat(device.counters().heldBytes()).isEqualTo(warm.heldBytes());
            assertThat(device.counters().allocations()).isEqualTo(warm.allocations());
        });
    }
}
