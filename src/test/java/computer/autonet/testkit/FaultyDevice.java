package computer.autonet.testkit;

import computer.autonet.ml.device.Device;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.training.Accelerator;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.GuardedDevice;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.support.Notice;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/** A device that runs models on any back end and injects one fault. */
public final class FaultyDevice implements Accelerator {
    public enum Fault {
        NONE,
        /** The model does not fit. */
        TOO_SMALL,
        /** This and the next three begin after a training's first step. */
        DRIVER_ERROR,
        OUT_OF_MEMORY,
        WRONG_STEPS,
        NOT_A_NUMBER,
        /** One bit near the start of each training, where {@link #LAST_ONLY} does not look. */
        FLIPPED_BIT,
        WRONG_LOSSES,
        /** Each validation looks worse than the one before, except for its last example. */
        RISING_LOSSES
    }

    /** Has the CPU repeat only the last step or example. */
    public static final RandomGenerator LAST_ONLY = () -> 1L << 32;

    public final List<Notice> notices = new CopyOnWriteArrayList<>();
    public final AtomicInteger steps = new AtomicInteger();
    public final AtomicInteger validations = new AtomicInteger();

    private final Backend backend;
    private final Fault fault;

    public FaultyDevice(Backend backend, Fault fault) {
        this.backend = backend;
        this.fault = fault;
    }

    public Trainer trainer(RandomGenerator samples) {
        return DispatchingTrainer.onDevice(1, new GuardedDevice(this, notices::add, samples));
    }

    public List<String> warnings() {
        return notices.stream().filter(Notice::isWarning).map(Notice::message).toList();
    }

    @Override
    public Backend backend() {
        return backend;
    }

    @Override
    public boolean supports(ModelManifest manifest) {
        return Device.supports(manifest);
    }

    @Override
    public void requireRoom(ModelManifest manifest) {
        if (fault == Fault.TOO_SMALL) {
            throw new DeviceException(DeviceException.Kind.OUT_OF_MEMORY, "the model is too large");
        }
    }

    @Override
    public TrainableModel place(ModelManifest manifest, TrainableModel cpuModel) {
        var placed = (TrainableModel) ((BackendSwitchable<?>) cpuModel).on(backend);
        return (TrainableModel) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TrainableModel.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "advance" ->
                        spoil(placed.advance(
                                (TrainingPlan) arguments[0], (TrainingPoint) arguments[1], (EncodedExamples)
                                        arguments[2]));
                    case "evaluate" -> spoil(placed.evaluate((float[]) arguments[0], (EncodedExamples) arguments[1]));
                    default -> method.invoke(placed, arguments);
                });
    }

    private TrainedSegment spoil(TrainedSegment segment) {
        steps.addAndGet(segment.losses().length);
        boolean first = segment.end().step() == segment.losses().length;
        if (fault == Fault.FLIPPED_BIT ? first : segment.end().step() > 1) {
            float[] parameters = segment.end().parameters();
            switch (fault) {
                case DRIVER_ERROR -> throw new DeviceException(DeviceException.Kind.FAILED, "the driver failed");
                case OUT_OF_MEMORY ->
                    throw new DeviceException(DeviceException.Kind.OUT_OF_MEMORY, "no memory is left");
                case WRONG_STEPS, FLIPPED_BIT -> parameters[0] = Math.nextUp(parameters[0]);
                case NOT_A_NUMBER -> parameters[0] = Float.NaN;
                default -> {}
            }
        }
        return segment;
    }

    private Trainer.Measured spoil(Trainer.Measured measured) {
        int count = validations.incrementAndGet();
        double[] losses = measured.losses();
        if (fault == Fault.WRONG_LOSSES) {
            Arrays.setAll(losses, i -> Math.nextUp(losses[i]));
        } else if (fault == Fault.RISING_LOSSES) {
            Arrays.setAll(losses, i -> losses[i] + (i < losses.length - 1 ? count : 0));
        }
        return measured;
    }

    @Override
    public void close() {}
}
