package computer.autonet.port.training;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The CPU behind a trainer that runs a model on a device, such as a GPU (DEVICE-04).
 *
 * @param trainer computes only on the CPU, and shares no result with the device
 * @param deviceEnabled false once the device has failed, or if it cannot hold the model
 * @param disableDevice takes the cause, and moves all further work to the CPU
 * @param requireRoom throws ENGINE_UNAVAILABLE if a working device cannot hold the model. Only new work is refused for that (DEVICE-01)
 */
public record CpuReference(
        Trainer trainer, BooleanSupplier deviceEnabled, Consumer<String> disableDevice, Runnable requireRoom) {
    public CpuReference withTrainer(Trainer other) {
        return new CpuReference(other, deviceEnabled, disableDevice, requireRoom);
    }
}
