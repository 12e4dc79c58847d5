package computer.autonet.ml.device;

import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import java.util.List;
import java.util.function.Function;

/**
 * An opened OpenCL device. Its results count only after {@link OperatorComparison} has found it exact. Thread-safe: passes run one at
 * a time. Failures of the driver are thrown as {@link DeviceException}.
 *
 * <p>{@link #list} and {@link #open} load the system's drivers, which may replace the JVM's signal handlers.
 */
public final class Device implements Backend, AutoCloseable {
    /** One part in this many of the memory is left to the driver and the display. */
    private static final int RESERVED_PART = 8;

    private final DeviceInfo info;
    private final long usableBytes;
    private final DeviceQueue queue;
    private final DeviceMemory memory;
    private boolean closed;

    Device(DeviceInfo info, String source, String buildOptions, long memoryLimit) {
        InstalledDevice device = InstalledDevice.all().stream()
                .filter(installed -> installed.info().index() == info.index())
                .findFirst()
                .orElseThrow(() -> new DeviceException(
                        DeviceException.Kind.NO_DRIVER, "there is no OpenCL device " + info.index()));
        this.info = info;
        this.usableBytes = Math.min(memoryLimit, info.memoryBytes() - info.memoryBytes() / RESERVED_PART);
        this.queue = new DeviceQueue(device, source, buildOptions);
        this.memory = new DeviceMemory(queue, usableBytes, info.maxBufferBytes());
    }

    /** What a device will compute. Training includes inference. */
    public enum Use {
        INFERENCE,
        TRAINING
    }

    /** Compares the operators of that use with the scalar kernels. */
    public OperatorComparison compare(Use use) {
        return OperatorComparison.run(this);
    }

    public boolean usesTensorCores() {
        return false;
    }

    /** The usable memory that no weights and no pages hold. */
    public synchronized long freeBytes() {
        return usableBytes - memory.heldBytes();
    }

    /** The devices of NVIDIA's driver, and then those of the OpenCL drivers if they may be loaded. Throws NO_DRIVER if there is none. */
    public static List<DeviceInfo> list(boolean openCl) {
        if (!openCl) {
            throw new DeviceException(DeviceException.Kind.NO_DRIVER, "no NVIDIA driver is installed");
        }
        return InstalledDevice.all().stream().map(InstalledDevice::info).toList();
    }

    /** Compiles the kernels for a listed device. */
    public static Device open(DeviceInfo info) {
        return open(info, "", Long.MAX_VALUE);
    }

    /** Opens a device with further options for its compiler, and uses at most {@code memoryLimit} bytes of it. */
    public static Device open(DeviceInfo info, String buildOptions, long memoryLimit) {
        return new Device(info, KernelProgram.source(), buildOptions, memoryLimit);
    }

    /** Whether devices can train and evaluate this model. Loads no driver. */
    public static boolean supports(ModelManifest manifest) {
        return ModelFamily.named(manifest.family()).deviceFootprint(manifest).isPresent();
    }

    private static DeviceFootprint footprint(ModelManifest manifest) {
        return ModelFamily.named(manifest.family())
                .deviceFootprint(manifest)
                .orElseThrow(() -> new IllegalArgumentException(manifest + " does not run on a device"));
    }

    /** The device memory that suffices for a supported model. Loads no driver. */
    public static long requiredBytes(ModelManifest manifest) {
        DeviceFootprint footprint = footprint(manifest);
        return footprint.weightBytes() + DeviceMemory.pooledSize(footprint.passBytes());
    }

    public DeviceInfo info() {
        return info;
    }

    /** Throws OUT_OF_MEMORY unless a supported model fits. Needs none of its weights. */
    public void requireRoom(ModelManifest manifest) {
        requireAtMost(requiredBytes(manifest), usableBytes, "of device memory");
        requireAtMost(footprint(manifest).largestTensorBytes(), info.maxBufferBytes(), "in one buffer");
    }

    private void requireAtMost(long needed, long available, String what) {
        if (needed > available) {
            throw new DeviceException(
                    DeviceException.Kind.OUT_OF_MEMORY,
                    "the model needs " + (((needed - 1) >> 20) + 1) + " MiB " + what + ", and " + info.name()
                            + " offers " + (available >> 20));
        }
    }

    /** The same model on this device, if there is room. {@code cpuModel} stays usable. Weights are uploaded on first use. */
    public TrainableModel place(ModelManifest manifest, TrainableModel cpuModel) {
        requireRoom(manifest);
        // One half may keep activations, and the other half is the slack of the pool.
        long spareBytes = (usableBytes - requiredBytes(manifest)) / 2;
        return (TrainableModel) ((BackendSwitchable<?>) cpuModel).on(backend(spareBytes, DecoderOps.MAX_LOGITS));
    }

    /** A view of this device with the limits of {@link DeviceTape} and {@link DeviceOps}, which change no result. */
    Backend backend(long spareBytes, int maxChunk) {
        return new Backend() {
            @Override
            public <R> R run(Function<Ops<?>, R> pass) {
                return withTape(spareBytes, tape -> pass.apply(new DeviceOps(tape, maxChunk)));
            }

            @Override
            public boolean choosesRecomputation() {
                return true;
            }
        };
    }

    @Override
    public <R> R run(Function<Ops<?>, R> pass) {
        return backend(0, DecoderOps.MAX_LOGITS).run(pass);
    }

    /** A failed pass frees everything, because an upload of weights may have been lost with it. */
    synchronized <R> R withTape(long spareBytes, Function<DeviceTape, R> pass) {
        if (closed) {
            throw new DeviceException(DeviceException.Kind.FAILED, info.name() + " is closed");
        }
        try {
            memory.startPass(spareBytes);
            R result = pass.apply(new DeviceTape(queue, memory, spareBytes));
            queue.finish();
            memory.endPass();
            return result;
        } catch (RuntimeException e) {
            memory.clear();
            throw e;
        }
    }

    public synchronized DeviceCounters counters() {
        return queue.counters(memory.heldBytes());
    }

    /** Frees the device's memory. Models that were placed on it then throw FAILED. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            memory.clear();
            queue.close();
        }
    }
}
