package computer.autonet.ml.training;

import computer.autonet.base.CodedException;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Notice;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The device of one command. Its first fault disables it for good, and the CPU takes over (DEVICE-03). */
public final class GuardedDevice {
    private final Accelerator device;
    private final Consumer<Notice> notices;
    private final RandomGenerator samples;
    private final AtomicBoolean enabled = new AtomicBoolean(true);
    private final Set<String> familiesOnCpu = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean warnedUnchecked = new AtomicBoolean();
    private volatile boolean answeredWrongly;

    /** @param samples chooses the work that the CPU repeats; used only by the training thread */
    public GuardedDevice(Accelerator device, Consumer<Notice> notices, RandomGenerator samples) {
        this.device = device;
        this.notices = notices;
        this.samples = samples;
    }

    boolean supports(ModelManifest manifest) {
        return device.supports(manifest);
    }

    public Backend backend() {
        return device.backend();
    }

    public boolean isEnabled() {
        return enabled.get();
    }

    /** Opens a model on the device, or on the CPU after a fault. One that does not fit is refused, which is no fault (DEVICE-01). */
    public <M> M open(Supplier<M> onDevice, Supplier<M> onCpu) {
        return run(
                () -> {
                    try {
                        return onDevice.get();
                    } catch (DeviceException e) {
                        throw e.kind() == DeviceException.Kind.OUT_OF_MEMORY ? DeviceAdmission.refusal(e) : e;
                    }
                },
                onCpu,
                failure -> false);
    }

    /**
     * Runs a job on the device. After any fault, also another job's, it starts again on the CPU (DEVICE-03).
     *
     * @param suspicious the failures that count only if the CPU has them too
     */
    public <T> T run(Supplier<T> onDevice, Supplier<T> onCpu, Predicate<RuntimeException> suspicious) {
        if (isEnabled()) {
            try {
                T result = onDevice.get();
                if (isEnabled()) {
                    return result;
                }
            } catch (DeviceException fault) {
                disable(String.valueOf(fault.getMessage()));
            } catch (RuntimeException failure) {
                if (isEnabled()) {
                    return confirm(failure, onCpu, suspicious);
                }
            }
        }
        return onCpu.get();
    }

    private <T> T confirm(RuntimeException failure, Supplier<T> onCpu, Predicate<RuntimeException> suspicious) {
        if (Thread.currentThread().isInterrupted() || !suspicious.test(failure)) {
            throw failure;
        }
        T result = onCpu.get();
        disable("a job failed only on the device ("
                + (failure instanceof CodedException coded ? coded.problem() : failure.toString()) + ")");
        return result;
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
                notices.accept(
                        Notice.note(
                                "this " + manifest.family()
                                        + " model runs on the CPU: the device trains only LoRA of Llama-family and BERT-family models"));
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

    /** Disables the device for a wrong answer, which casts doubt on the answers that were not checked. */
    public void disableForWrongAnswer() {
        answeredWrongly = true;
        disable("an answer differs from the CPU's, so earlier answers may be wrong too");
    }

    public boolean hasAnsweredWrongly() {
        return answeredWrongly;
    }

    /** Says once that the CPU cannot repeat the device's work. */
    public void warnUnchecked(String cause) {
        if (!warnedUnchecked.getAndSet(true)) {
            notices.accept(Notice.warning("the CPU could not check an answer of the device: " + cause));
        }
    }

    /** Closes the device on another thread, because a call to a driver that has failed may never return. */
    public void disable(String cause) {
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
