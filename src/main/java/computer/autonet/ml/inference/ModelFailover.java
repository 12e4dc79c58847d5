package computer.autonet.ml.inference;

import computer.autonet.ml.training.GuardedDevice;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A model on a device, and the same model on the CPU, which takes over when the device fails (DEVICE-03). Each is opened on first
 * use. Without a device there is only the second. It adds no lock around the models' work.
 */
public final class ModelFailover<M> {
    private static final class Lazy<M> {
        private final Supplier<M> opener;
        private volatile @Nullable M model;

        Lazy(Supplier<M> opener) {
            this.opener = opener;
        }

        synchronized M get() {
            M opened = model;
            if (opened == null) {
                opened = opener.get();
                model = opened;
            }
            return opened;
        }

        Optional<M> ifOpened() {
            return Optional.ofNullable(model);
        }
    }

    private final Optional<GuardedDevice> device;
    private final Lazy<M> onDevice;
    private final Lazy<M> onCpu;
    private final Runnable closer;

    private ModelFailover(Optional<GuardedDevice> device, Lazy<M> onDevice, Lazy<M> onCpu, Runnable closer) {
        this.device = device;
        this.onDevice = onDevice;
        this.onCpu = onCpu;
        this.closer = closer;
    }

    static <M> ModelFailover<M> of(
            Optional<GuardedDevice> device, Supplier<M> onDevice, Supplier<M> onCpu, Consumer<M> close) {
        var first = new Lazy<>(onDevice);
        var second = new Lazy<>(onCpu);
        return new ModelFailover<>(device, first, second, () -> {
            second.ifOpened().ifPresent(close);
            first.ifOpened().ifPresent(close);
        });
    }

    /** The model that computes now. Throws ENGINE_UNAVAILABLE if a working device cannot run or hold it. */
    public M current() {
        return device.isPresent() ? device.get().open(onDevice::get, onCpu::get) : onCpu.get();
    }

    M cpu() {
        return onCpu.get();
    }

    /** Runs a job. After a fault of the device it starts again on the CPU. */
    public <R> R apply(Function<M, R> job) {
        return apply(job, failure -> false);
    }

    /** @param suspicious as in {@link GuardedDevice#run} */
    <R> R apply(Function<M, R> job, Predicate<RuntimeException> suspicious) {
        M model = current();
        return device.isPresent()
                ? device.get().run(() -> job.apply(model), () -> job.apply(onCpu.get()), suspicious)
                : job.apply(model);
    }

    /** A view of both models. */
    public <N> ModelFailover<N> map(Function<M, N> view) {
        return new ModelFailover<>(
                device,
                new Lazy<>(() -> view.apply(onDevice.get())),
                new Lazy<>(() -> view.apply(onCpu.get())),
                closer);
    }

    /** Closes the models that have been opened, also through a view. */
    void close() {
        closer.run();
    }
}
