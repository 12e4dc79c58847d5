package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Opens devices as only tests do, and runs parts of their comparison. */
public final class TestDevices {
    private TestDevices() {}

    public static Device limited(DeviceInfo info, long memoryBytes) {
        return new Device(info, new DeviceSettings(UnaryOperator.identity(), "", memoryBytes, false));
    }

    static Device emulatingMma(DeviceInfo info) {
        return new Device(info, new DeviceSettings(UnaryOperator.identity(), "", Long.MAX_VALUE, true));
    }

    /** A device whose kernels have one piece of their source replaced. */
    static Device changed(DeviceInfo info, String right, String wrong, boolean emulatesMma) {
        assertThat(KernelProgram.ALL.values())
                .anyMatch(program -> program.source().contains(right));
        return new Device(
                info, new DeviceSettings(source -> source.replace(right, wrong), "", Long.MAX_VALUE, emulatesMma));
    }

    static OperatorComparison compare(Device device, Predicate<OperatorComparison.Case> wanted) {
        return OperatorComparison.run(
                device.forComparison(),
                OperatorComparison.cases(Device.Use.TRAINING).stream()
                        .filter(wanted)
                        .toList());
    }
}
