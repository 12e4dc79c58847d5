package computer.autonet.ml.training;

import computer.autonet.ml.device.DeviceException;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Notice;
import java.util.Optional;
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

    boolean supports(ModelManifest manifest) {
        return device.supports(manifest);
    }

    boolean isEnabled() {
        return enabled.get();
    }

    /** Whether the device works and has room for a supported model. */
    boolean runs(ModelManifest manifest) {
        return isEnabled() && shortage(manifest).isEmpty();
    }

    /** Refuses a supported model that the device cannot hold (DEVICE-01). */
    void requireRoom(ModelManifest manifest) {
        shortage(manifest).ifPresent(tooLarge -> {
            throw DeviceAdmission.refusal(tooLarge);
        });
    }

    private Optional<DeviceException> shortage(ModelManifest manifest) {
        try {
            if (isEnabled()) {
                device.requireRoom(manifest);
            }
            return Optional.empty();
        } catch (DeviceException tooLarge) {
            return Optional.of(tooLarge);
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
        Optional<DeviceException> tooLarge = shortage(manifest);
        if (tooLarge.isPresent()) {
            notices.accept(Notice.warning("this " + manifest.family() + " model runs on the CPU: "
                    + tooLarge.get().getMessage()));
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
