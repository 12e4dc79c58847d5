package computer.autonet.ml.training;

import computer.autonet.ml.training.opencl.DeviceException;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Notice;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The device of one trainer. Its first fault disables it for good, and the CPU takes over (DEVICE-03). */
public final class GuardedDevice {
    private final Accelerator device;
    private final Consumer<Notice> notices;
    private final RandomGenerator samples;
    private final AtomicBoolean enabled = new AtomicBoolean(true);
    private final Set<String> familiesOnCpu = ConcurrentHashMap.newKeySet();

    /** @param samples chooses the work that the CPU repeats; used only by the training thread */
    public GuardedDevice(Accelerator device, Consumer<Notice> notices, RandomGenerator samples) {
        this.device = device;
        this.notices = notices;
        this.samples = samples;
    }

    boolean supports(ModelDefinition model) {
        return model instanceof ModelManifest manifest && device.supports(manifest);
    }

    boolean isEnabled() {
        return enabled.get();
    }

    /** Refuses a model that the device should run and cannot hold (DEVICE-01). */
    void requireRoom(ModelManifest manifest) {
        try {
            if (isEnabled() && supports(manifest)) {
                device.requireRoom(manifest);
            }
        } catch (DeviceException e) {
            throw DeviceAdmission.refusal(e);
        }
    }

    /** A {@link DeviceModel}, or {@code cpuModel} itself if the device cannot run it. */
    TrainableModel place(ModelManifest manifest, TrainableModel cpuModel) {
        if (!supports(manifest)) {
            if (familiesOnCpu.add(manifest.family())) {
                notices.accept(Notice.note("this " + manifest.family()
                        + " model runs on the CPU: the device takes only LoRA of Llama-family and BERT-family models"));
            }
            return cpuModel;
        }
        try {
            return isEnabled() ? new DeviceModel(cpuModel, device.place(manifest, cpuModel), this, samples) : cpuModel;
        } catch (DeviceException e) {
            disable(String.valueOf(e.getMessage()));
            return cpuModel;
        }
    }

    /** Closes the device on another thread, because a call to a driver that has failed may never return. */
    void disable(String cause) {
        if (enabled.getAndSet(false)) {
            DaemonThreads.start("autonet-device-close", device::close);
            notices.accept(
                    Notice.warning(
                            "the device is disabled: " + cause
                                    + "; the CPU repeats that work and does the rest. Run device check before you use the device again"));
        }
    }

    void close() {
        if (enabled.getAndSet(false)) {
            device.close();
        }
    }
}
