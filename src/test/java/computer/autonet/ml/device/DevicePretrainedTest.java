package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.testkit.LanguageReference;
import computer.autonet.testkit.OpenClDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real models train on a device with the CPU's bits (KERNEL-13). The windows are short, because these drivers run on the CPU. */
@Tag("devices")
class DevicePretrainedTest {
    /** Consecutive windows of the licence's text. */
    private static EncodedExamples windows(Path model, ExampleSchema.Target target, int count, int length)
            throws IOException {
        try (var tokenizer =
                new TextTokenizer(Files.readAllBytes(model.resolve(ModelHub.TOKENIZER)), TextTokenizer.MAX_TOKENS)) {
            int[] ids = tokenizer.encode(Files.readString(Path.of("LICENSE")).replaceAll("\\s+", " "));
            var tokens = new ExampleSchema.Tokens(Arrays.stream(ids).max().orElseThrow() + 1, 129);
            var examples = EncodedExamples.builder(new ExampleSchema(tokens, target));
            for (int i = 0; i < count; i++) {
                examples.addTokens(
                        Arrays.copyOfRange(ids, i * length, (i + 1) * length),
                        target instanceof ExampleSchema.Classes classes ? i % classes.count() : 0);
            }
            return examples.build();
        }
    }

    private static TwinModels open(Device device, ModelFamily family, Path model, EncodedExamples sample) {
        return TwinModels.open(
                device,
                family.design(new ModelFamily.Request(Map.of(), sample, sample.count(), Optional.of(model), 8)));
    }

    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void twentyFourStepsOfSmolLm2AndItsLogitsAreUnchanged(OpenClDriver driver) throws Exception {
        DriverJvm.onDevice(driver, device -> {
            Path model = LanguageReference.smolLm();
            EncodedExamples examples = windows(model, new ExampleSchema.NextToken(), 24, 9);
            TwinModels twins = open(device, new LlamaFamily(), model, examples);

            float[] trained = twins.assertSameSteps(twins.cpu().initial(1), examples, 24, 1);

            twins.assertSameEvaluation(trained, examples.select(new int[] {0, 1}));
            twins.assertSameLogits(trained, examples.tokens(0));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void eightStepsOfMiniLmAreUnchanged(OpenClDriver driver) throws Exception {
        DriverJvm.onDevice(driver, device -> {
            Path model = PretrainedModel.fetch(PretrainedModel.DEFAULT, note -> {});
            EncodedExamples examples = windows(model, new ExampleSchema.Classes(7), 16, 15);
            TwinModels twins = open(device, new BertFamily(), model, examples);

            float[] trained = twins.assertSameSteps(twins.cpu().initial(1), examples, 8, 4);
            long uploaded = device.counters().bytesUp();
            twins.assertSameEvaluation(trained, examples);

            assertThat(device.counters().bytesUp() - uploaded)
                    .as("bytes uploaded once the weights are there")
                    .isLessThan(1_000_000);
            System.out.println("estimate " + Device.requiredBytes(twins.manifest()) + ", " + device.counters());
        });
    }

    @Test
    void aSmolLm2StepOf128TokensTakesFewLaunchesAndTransfers() throws Exception {
        DriverJvm.onDevice(OpenClDriver.POCL, device -> {
            Path model = LanguageReference.smolLm();
            var target = new ExampleSchema.NextToken();
            EncodedExamples window = windows(model, target, 1, 129);
            TwinModels twins = open(device, new LlamaFamily(), model, window);
            float[] warm = twins.assertSameSteps(twins.cpu().initial(1), windows(model, target, 1, 3), 1, 1);
            DeviceCounters before = device.counters();

            twins.assertSameSteps(warm, window, 1, 1);

            DeviceCounters after = device.counters();
            long launches = after.launches() - before.launches();
            long up = after.bytesUp() - before.bytesUp();
            long down = after.bytesDown() - before.bytesDown();
            long reads = after.reads() - before.reads();
            System.out.printf(
                    "%d launches, %d bytes up, %d down in %d reads; %d bytes held, %d required%n",
                    launches, up, down, reads, after.heldBytes(), Device.requiredBytes(twins.manifest()));
            assertThat(launches).isBetween(1_000L, 1_699L);
            assertThat(up + down).isLessThan(5_000_000);
            assertThat(reads).isLessThan(3);
        });
    }
}
