package computer.autonet.ml.device;

import java.util.function.UnaryOperator;

/**
 * How a device is opened. Only tests depart from {@link #standard}.
 *
 * @param edit changes each program's source for an OpenCL driver
 * @param buildOptions for an OpenCL driver's compiler
 * @param emulatesMma whether an OpenCL device runs the programs for tensor cores, which is slow
 */
record DeviceSettings(UnaryOperator<String> edit, String buildOptions, long memoryLimit, boolean emulatesMma) {
    static DeviceSettings standard() {
        return new DeviceSettings(
                UnaryOperator.identity(),
                "",
                Long.MAX_VALUE,
                "emulated".equals(System.getProperty("autonet.device.mma")));
    }
}
