package computer.autonet.ml.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Autonet;
import computer.autonet.api.TrainOptions;
import computer.autonet.cli.train.TrainRuns;
import computer.autonet.engine.work.Town;
import computer.autonet.ml.device.DeviceInfo;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.CpuReference;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.support.Notice;
import computer.autonet.testkit.FaultyDevice;
import computer.autonet.testkit.FaultyDevice.Fault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedDeviceTest {
    private static final EncodedExamples TEXTS = SampleModel.LORA_TEXT.examples(9);
    private static final ModelFamily.Design DESIGN = design(2);
    private static final ModelManifest MODEL = DESIGN.manifest();
    private static final BlobSource WEIGHTS = BlobSource.of(DESIGN.frozen().values());
    private static final TrainingPlan PLAN = new TrainingPlan(MODEL, 1, 11, 2, 5_000, 4);
    private static final Trainer CPU = DispatchingTrainer.withThreads(1).withBlobs(WEIGHTS);
    private static final float[] BASE = CPU.initial(MODEL, 1);
    private static final RandomGenerator EVERYTHING = () -> 0;

    private static ModelFamily.Design design(int loraRank) {
        return new BertFamily().withRandomWeights(new EncoderShape(1, 8, 2, 8, 100, 12, 1e-12f), TEXTS, loraRank);
    }

    private static FaultyDevice device(Fault fault) {
        return new FaultyDevice(Backend.cpu(1), fault);
    }

    private static Trainer trainer(FaultyDevice device) {
        return device.trainer(FaultyDevice.LAST_ONLY).withBlobs(WEIGHTS);
    }

    private static void assertSameAsOnCpu(Trainer trainer, Function<Trainer, CompletionStage<?>> job) {
        assertThat((Object) Town.get(job.apply(trainer)))
                .usingRecursiveComparison()
                .isEqualTo(Town.get(job.apply(CPU)));
    }

    private static void assertAllJobsAreRight(Trainer trainer) {
        assertSameAsOnCpu(trainer, each -> each.train(PLAN, BASE, TEXTS));
        float[] trained = Town.get(CPU.train(PLAN, BASE, TEXTS)).parameters();
        assertSameAsOnCpu(trainer, each -> each.measure(MODEL, trained, TEXTS));
        assertSameAsOnCpu(trainer, each -> each.predict(MODEL, trained, TEXTS));
    }

    /** DEVICE-02 */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3, 4})
    void noChoiceOfSamplesChangesAResult(long seed) {
        var random = new SplittableRandom(seed);
        FaultyDevice device = device(Fault.NONE);

        assertAllJobsAreRight(device.trainer(() -> random.nextLong(3) << 32).withBlobs(WEIGHTS));

        assertThat(device.steps.get()).isBetween(PLAN.steps() + 1, PLAN.steps() + 3);
        assertThat(device.notices).isEmpty();
    }

    /** DEVICE-03 */
    @ParameterizedTest
    @CsvSource({
        "DRIVER_ERROR, the driver failed",
        "OUT_OF_MEMORY, no memory",
        "WRONG_STEPS, step 11 differs",
        "NOT_A_NUMBER, overflowed",
        "WRONG_LOSSES, validation differs"
    })
    void aFaultDisablesTheDeviceAndTheCpuRepeatsTheWholeJob(Fault fault, String cause) {
        FaultyDevice device = device(fault);
        Trainer trainer = trainer(device);

        assertAllJobsAreRight(trainer);
        device.steps.set(0);
        assertAllJobsAreRight(trainer);

        assertThat(device.warnings()).singleElement().asString().contains(cause);
        assertThat(device.steps).hasValue(0);
    }

    @Test
    void aDrawnSegmentRevealsAFaultBeforeTheLastStep() {
        FaultyDevice device = device(Fault.WRONG_STEPS);

        assertAllJobsAreRight(device.trainer(EVERYTHING).withBlobs(WEIGHTS));

        assertThat(device.warnings()).singleElement().asString().contains("step 4 differs");
    }

    @Test
    void cancellationAndRealDivergenceLeaveTheDeviceEnabled() {
        FaultyDevice device = device(Fault.NONE);
        Trainer trainer = trainer(device);
        float[] huge = new float[BASE.length];
        Arrays.fill(huge, Float.MAX_VALUE);

        assertThatThrownBy(() -> Town.get(trainer.train(PLAN, BASE, TEXTS, (point, steps, loss) -> false)))
                .hasStackTraceContaining("CANCELLED");
        assertThatThrownBy(() -> Town.get(trainer.train(PLAN, huge, TEXTS))).hasStackTraceContaining("DIVERGED");
        assertThat(device.notices).isEmpty();
    }

    /** DEVICE-01 */
    @Test
    void aModelThatDoesNotFitIsRefusedBeforeItsWeightsAreRead() {
        assertThatThrownBy(() -> device(Fault.TOO_SMALL).trainer(EVERYTHING).requireDeviceRoom(MODEL))
                .hasStackTraceContaining("ENGINE_UNAVAILABLE: the model is too large; use a smaller model");
    }

    @Test
    void owedWorkOnAModelThatDoesNotFitRunsOnTheCpuWithoutDisablingTheDevice() {
        FaultyDevice device = device(Fault.TOO_SMALL);
        Trainer trainer = trainer(device);
        CpuReference reference = trainer.reference(MODEL).orElseThrow();

        assertAllJobsAreRight(reference.trainer());
        assertAllJobsAreRight(trainer);

        assertThat(device.steps).hasValue(0);
        assertThat(device.warnings()).containsExactly("this bert model runs on the CPU: the model is too large");
        assertThat(reference.deviceEnabled().getAsBoolean()).isFalse();
        assertThatThrownBy(() -> trainer.requireDeviceRoom(MODEL)).hasMessageContaining("too large");
    }

    @Test
    void anotherModelRunsOnTheCpuWithANote() {
        FaultyDevice device = device(Fault.TOO_SMALL);
        ModelManifest frozen = design(0).manifest();

        assertSameAsOnCpu(trainer(device), each -> each.measure(frozen, each.initial(frozen, 1), TEXTS));

        assertThat(device.notices).singleElement().asString().contains("this bert model runs on the CPU");
    }

    /** DEVICE-05 */
    @Test
    void theTimeOfAStepIncludesWaitingForTheDeviceUntilItIsDisabled() {
        Duration wait = Duration.ofMillis(1);
        var waiting = new Backend() {
            @Override
            public <R> R run(Function<Ops<?>, R> pass) {
                for (long end = System.nanoTime() + wait.toNanos(); System.nanoTime() < end; ) {
                    LockSupport.parkNanos(wait.toNanos());
                }
                return Backend.cpu(1).run(pass);
            }
        };
        var device = new FaultyDevice(waiting, Fault.NONE);
        Trainer trainer = trainer(device);

        assertThat(Town.get(trainer.exampleTime(PLAN))).isGreaterThan(wait.dividedBy(64));
        Duration onDevice = Town.get(trainer.stepTime(PLAN));
        trainer.reference(MODEL).orElseThrow().disableDevice().accept("a test");
        device.steps.set(0);
        Town.get(trainer.stepTime(PLAN));

        assertThat(onDevice).isGreaterThan(wait);
        assertThat(device.steps).hasValue(0);
    }

    @Test
    void theFastestExactDeviceIsTheDefault() {
        List<DeviceInfo> all = IntStream.range(0, 4)
                .mapToObj(i -> new DeviceInfo(i, "", "card " + i, "", "", "GPU", 1, 1))
                .toList();
        ToDoubleFunction<DeviceInfo> speed = info -> {
            if (info.index() < 2) {
                throw new TrainingException(
                        TrainingException.Reason.NOT_REPRODUCIBLE, info.name() + " differs", "try another");
            }
            return info.index();
        };
        List<Notice> skipped = new ArrayList<>();

        assertThat(DeviceAdmission.fastest(all, speed, skipped::add)).isEqualTo(all.get(3));
        assertThat(skipped).hasSize(2);
        assertThatThrownBy(() -> DeviceAdmission.fastest(all.subList(0, 2), speed, skipped::add))
                .hasMessageContaining("card 0 differs");
    }

    @Test
    void theFirstGpuExplainsARefusalAndAnUnknownNumberListsTheDevices() {
        List<DeviceInfo> all = List.of(
                new DeviceInfo(0, "", "host", "", "", "CPU", 1, 1), new DeviceInfo(1, "", "card", "", "", "GPU", 1, 1));

        assertThat(DeviceAdmission.preferred(all).name()).isEqualTo("card");
        assertThat(DeviceAdmission.gpusOrAll(all)).containsExactly(all.get(1));
        assertThat(DeviceAdmission.gpusOrAll(all.subList(0, 1))).containsExactly(all.get(0));
        assertThat(DeviceAdmission.select(all, Optional.of(0))).containsExactly(all.get(0));
        assertThatThrownBy(() -> DeviceAdmission.select(all, Optional.of(2)))
                .hasMessageEndingWith("give --device 0 for host, or 1 for card");
    }

    /** DEVICE-06 */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theLibraryLoadsNoDriverIntoAnUnprotectedJvm(@TempDir Path folder) {
        TrainOptions options = TrainOptions.of(Path.of(TrainRuns.PENGUINS)).out(folder);

        assertThatThrownBy(() -> Autonet.train(options.engine("opencl"), event -> {}))
                .hasMessageContainingAll("ENGINE_UNAVAILABLE", "LD_PRELOAD=", "libjsig.so");
        assertThatThrownBy(() -> Autonet.train(options.device(0), event -> {}))
                .hasMessageContaining("only to --engine gpu");
        assertThatThrownBy(() -> Autonet.train(options.engine("opencl").budget("1"), event -> {}))
                .hasMessageContaining("only to a local run");
    }
}
