package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.ParsedFlags;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.testkit.FaultyDevice;
import computer.autonet.testkit.FaultyDevice.Fault;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DEVICE-04, with the Java kernels as the device. {@link OpenClProjectTest} repeats it on drivers. */
@Tag("integration")
class DeviceFaultsTest {
    static final String CHECKERS = "--seed=1";
    static final String FULL_REPLAY = "--samples=0";

    @TempDir
    Path folder;

    static void assertHarmless(DeviceProject project, Backend backend, Role role, Fault... faults) throws Exception {
        List<String> expected = project.settle(each -> project.cpu);
        for (Fault fault : faults) {
            var device = new FaultyDevice(backend, fault);

            assertThat(project.settle(role, device))
                    .as("%s of a %s", fault, role)
                    .isEqualTo(expected);
            assertThat(device.warnings()).as("%s of a %s", fault, role).hasSize(fault == Fault.NONE ? 0 : 1);
            assertThat(fault == Fault.RISING_LOSSES ? device.validations : device.steps)
                    .hasPositiveValue();
        }
    }

    @Test
    void aSolverWhoseDeviceGoesWrongSubmitsTheCpusUpdateAndTrace() throws Exception {
        try (var project = DeviceProject.llama(folder, "--samples=2", "--steps=12")) {
            assertHarmless(project, Backend.cpu(1), Role.SOLVER, Fault.WRONG_STEPS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {CHECKERS, FULL_REPLAY})
    void aWrongReplayOrValidationHarmsNoSolver(String mode) throws Exception {
        try (var project = DeviceProject.llama(folder, mode)) {
            assertHarmless(project, Backend.cpu(1), Role.COORDINATOR, Fault.FLIPPED_BIT, Fault.RISING_LOSSES);
        }
    }

    private static Trainer trainer(Fault fault) {
        return new FaultyDevice(Backend.cpu(1), fault).trainer(FaultyDevice.LAST_ONLY);
    }

    @Test
    void device01ALocalTrainingRefusesAModelThatExceedsTheDevice() throws IOException {
        TrainSettings settings =
                ParsedFlags.of("--model=" + TinyLlama.write(folder.resolve("llama")), "--max-tokens=16");
        var locations = new TrainWorkflow.Locations(folder, Optional.empty(), Optional.empty(), Optional.empty());
        try (var importer = new DataImporter(settings.reading(), note -> {})) {
            var workflow = new TrainWorkflow(TrainingListener.NONE, importer, trainer(Fault.TOO_SMALL), locations);

            assertThatThrownBy(() -> workflow.prepare(
                            DeviceProject.corpus(folder), new JobPlanner(settings), JobPlanner.Scaling.ON))
                    .hasMessageContaining("ENGINE_UNAVAILABLE: the model is too large");
        }
    }

    @Test
    void aPanelThatSharesTheSolversFaultSidesWithTheHonestChecker() throws Exception {
        var honest = new FaultyDevice(Backend.cpu(1), Fault.NONE);
        Queue<Trainer> solvers =
                new ArrayDeque<>(List.of(trainer(Fault.FLIPPED_BIT), honest.trainer(FaultyDevice.LAST_ONLY)));
        Trainer panel = trainer(Fault.FLIPPED_BIT);
        try (var project = DeviceProject.llama(folder, "--solvers=2")) {
            List<Object> events = project.runUntil(
                    ProjectEvent.CheckRuled.class, role -> role == Role.SOLVER ? solvers.remove() : panel);

            assertThat(DeviceProject.only(ProjectEvent.CheckRuled.class, events))
                    .singleElement()
                    .matches(ProjectEvent.CheckRuled::forged);
            assertThat(honest.warnings()).isEmpty();
        }
    }

    @Test
    void aCheckerDeclinesIfItsCpuCannotConfirmInTime() throws Exception {
        Trainer checker = withSlowCpu(trainer(Fault.FLIPPED_BIT));
        try (var project = DeviceProject.llama(folder)) {
            List<Object> events = project.runUntil(
                    ProjectEvent.ModelsWithdrawn.class, role -> role == Role.SOLVER ? project.cpu : checker);

            DeviceProject.assertNobodyIsAccused(events);
        }
    }

    private static Trainer withSlowCpu(Trainer trainer) {
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "stepTime" -> CompletableFuture.completedFuture(Duration.ofDays(100));
                    case "withBlobs" -> withSlowCpu(trainer.withBlobs((BlobSource) arguments[0]));
                    case "reference" ->
                        trainer.reference((ModelDefinition) arguments[0])
                                .map(cpu -> cpu.withTrainer(withSlowCpu(cpu.trainer())));
                    default -> method.invoke(trainer, arguments);
                });
    }
}
