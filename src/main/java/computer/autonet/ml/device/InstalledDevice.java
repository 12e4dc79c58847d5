package computer.autonet.ml.device;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** A device that a driver lists, and the way to open it. */
record InstalledDevice(DeviceInfo info, Function<DeviceSettings, Driver> opener) {
    /** Loads the drivers. One that finds no hardware does not hide the devices of the others. */
    static synchronized List<InstalledDevice> all(boolean openCl) {
        List<IntFunction<List<InstalledDevice>>> drivers =
                openCl ? List.of(CudaContext::installed, OpenClContext::installed) : List.of(CudaContext::installed);
        List<InstalledDevice> devices = new ArrayList<>();
        List<String> absences = new ArrayList<>();
        for (IntFunction<List<InstalledDevice>> driver : drivers) {
            try {
                devices.addAll(driver.apply(devices.size()));
            } catch (DeviceException absent) {
                absences.add(String.valueOf(absent.getMessage()));
            }
        }
        if (devices.isEmpty()) {
            throw new DeviceException(DeviceException.Kind.NO_DRIVER, String.join(", and ", absences));
        }
        return devices;
    }

    /** Loads no OpenCL driver for a device of NVIDIA's. */
    static InstalledDevice of(DeviceInfo info) {
        return all(!info.platform().equals(CudaContext.PLATFORM)).stream()
                .filter(installed -> installed.info().index() == info.index())
                .findFirst()
                .orElseThrow(() ->
                        new DeviceException(DeviceException.Kind.NO_DRIVER, "there is no device " + info.index()));
    }
}
