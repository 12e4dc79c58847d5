package computer.autonet.ml.training;

import computer.autonet.ml.device.Device;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;

/** A device that should compute the bits of {@code cpu-2}. Its models throw {@link DeviceException} when it fails. */
public interface Accelerator extends AutoCloseable {
    /** For inference. */
    Backend backend();

    /** Whether it trains the model. */
    boolean supports(ModelManifest manifest);

    /** Throws unless the model fits the device's memory. It needs no weights. */
    void requireRoom(ModelManifest manifest);

    /** A copy of the model that runs on the device. {@code cpuModel} stays usable. */
    TrainableModel place(ModelManifest manifest, TrainableModel cpuModel);

    @Override
    void close();

    static Accelerator of(Device device) {
        return new Accelerator() {
            @Override
            public Backend backend() {
                return device;
            }

            @Override
            public boolean supports(ModelManifest manifest) {
                return Device.supports(manifest);
            }

            @Override
            public void requireRoom(ModelManifest manifest) {
                device.requireRoom(manifest);
            }

            @Override
            public TrainableModel place(ModelManifest manifest, TrainableModel cpuModel) {
                return device.place(manifest, cpuModel);
            }

            @Override
            public void close() {
                device.close();
            }
        };
    }
}
