package computer.autonet.ml.training;

import computer.autonet.ml.device.Device;
import computer.autonet.support.Notice;
import computer.autonet.support.UserError;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a user asks for with {@code --engine} and {@code --device}.
 *
 * @param device a number from {@code device check}; empty for the fastest exact device
 */
public record EngineChoice(ComputeEngine engine, Optional<Integer> device) {
    public static final EngineChoice CPU = new EngineChoice(ComputeEngine.CPU);

    public static final String DEVICE_HELP =
            "With --engine gpu: a number from device check. Default: the fastest exact device.";

    public EngineChoice(ComputeEngine engine) {
        this(engine, Optional.empty());
    }

    /** Refuses a device's number without an engine that uses one. */
    public EngineChoice checked() {
        if (device.isPresent() && !engine.usesDevice()) {
            throw new UserError("FLAG_INVALID", "--device applies only to --engine gpu", "add that, or leave it out");
        }
        return this;
    }

    /** The program's device, if the engine uses one. It is opened and checked once, and its notices go to the latest caller. */
    public Optional<GuardedDevice> admitForInference(Consumer<Notice> notices) {
        return checked().engine.usesDevice() ? Optional.of(DeviceAdmission.shared(this, notices)) : Optional.empty();
    }

    /** Opens the device for the caller, who closes it, and also checks its gradients. */
    public Optional<GuardedDevice> admitForTraining(Consumer<Notice> notices) {
        return checked().engine.usesDevice()
                ? Optional.of(DeviceAdmission.admit(this, Device.Use.TRAINING, notices))
                : Optional.empty();
    }
}
