package computer.autonet.port.training;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The CPU behind a trainer that runs a model on a device, such as a GPU (DEVICE-04).
 *
 * @param trainer computes only on the CPU, and shares no result with the device
 * @param deviceEnabled false once the device has failed
 * @param disableDevice takes the cause, and moves all further work to the CPU
 */
public record CpuReference(Trainer trainer, BooleanSupplier deviceEnabled, Consumer<String> disableDevice) {
    public CpuReference withTrainer(Trainer other) {
        return new CpuReference(other, deviceEnabled, disableDevice);
    }
}
