package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.ml.device.Device;
import computer.autonet.ml.device.DeviceInfo;
import computer.autonet.ml.device.TestDevices;
import computer.autonet.ml.training.DeviceAdmission;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.FaultyDevice;
import computer.autonet.testkit.FaultyDevice.Fault;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.OpenClDriver;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whole projects in which one role computes on a real driver. {@link #main} runs in that driver's JVM. */
@Tag("devices")
class OpenClProjectTest {
    @ParameterizedTest
    @EnumSource(names = {"POCL", "INTEL"})
    void mixedEnginesAndFaultsSettleTheJavaModelAndTheJvmKeepsItsSignals(OpenClDriver driver, @TempDir Path folder)
            throws Exception {
        try (Forked jvm =
                Forked.of(driver.java(OpenClProjectTest.class, folder.toString()), folder.resolve("output"))) {
            jvm.await("passed", 900);
            Forked.signal(jvm.pid(), "TERM");
            jvm.await("shut down", 60);
        }
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        DeviceInfo info = DeviceAdmission.devices(Optional.empty()).get(0);
        try (var device = Device.open(info);
                var llama = DeviceProject.llama(folder, "--rounds=2");
                var bert = DeviceProject.bert(folder)) {
            for (Role role : List.of(Role.SOLVER, Role.COORDINATOR)) {
                DeviceFaultsTest.assertHarmless(bert, device, role, Fault.NONE);
                Fault wrongBits = role == Role.SOLVER ? Fault.WRONG_STEPS : Fault.FLIPPED_BIT;
                DeviceFaultsTest.assertHarmless(llama, device, role, Fault.NONE, Fault.DRIVER_ERROR, wrongBits);
                assertExhaustedMemoryIsHarmless(llama, info, role);
            }
        }
        assertThatThrownBy(() -> System.out.println(7 / (arguments.length - 1)))
                .isInstanceOf(ArithmeticException.class);
        assertThatThrownBy(() -> System.out.println(System.getProperty("absent").length()))
                .isInstanceOf(NullPointerException.class);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("shut down")));
        System.out.println("passed");
        System.in.readAllBytes();
    }

    /** The memory estimate is skipped, as if another program had filled the device after admission. */
    private static void assertExhaustedMemoryIsHarmless(DeviceProject project, DeviceInfo info, Role role)
            throws Exception {
        try (var small = TestDevices.limited(info, 64 << 10)) {
            var device = new FaultyDevice(small, Fault.NONE);

            assertThat(project.settle(role, device)).isEqualTo(project.settle(each -> project.cpu));
            assertThat(device.warnings()).singleElement().asString().contains("memory");
        }
    }
}
