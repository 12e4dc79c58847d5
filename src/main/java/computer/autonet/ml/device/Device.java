package computer.autonet.ml.device;

import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.BackendSwitchable;
import computer.autonet.ml.tensor.Batching;
import computer.autonet.ml.tensor.DecoderOps;
import computer.autonet.ml.tensor.ModelKind;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.port.training.DeviceFootprint;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * An opened GPU or other device, as a back end for inference and LoRA. Its results count only after {@link #compare} has found it exact.
 * Thread-safe: passes run one at a time. Failures of the driver are thrown as {@link DeviceException}.
 *
 * <p>{@link #list} and {@link #open} load the system's drivers. Those of OpenCL may replace the JVM's signal handlers.
 */
public final class Device implements Backend, AutoCloseable {
    /** What a device will compute. Training includes inference. */
    public enum Use {
        INFERENCE,
        TRAINING
    }

    /** Completes "does not run on". */
    public static final String NAME = "the GPU engine";

    private static final long LARGE_CARD_BYTES = 20L << 30;
    private static final Batching LARGE_CARD = new Batching(32_768, 8_192, 256, 2_048);
    private static final Batching SMALL_CARD = new Batching(8_192, 2_048, 64, 512);

    /** In inference, attention scores may take one part in this many of the memory, and the pool's slack as much. */
    private static final int SCRATCH_PART = 64;

    private final DeviceInfo info;
    private final Driver driver;
    private final long usableBytes;
    private final int units;
    private final DeviceQueue queue;
    private final DeviceMemory memory;
    private final Set<DevicePages> stores = ConcurrentHashMap.newKeySet();

    /** Pages leave room for the largest, so that every admitted model can run by evicting the weights of others. */
    private final Reservations reservations = new Reservations();

    private volatile boolean tensorCores;
    private boolean closed;

    Device(DeviceInfo info, DeviceSettings settings) {
        this.info = info;
        this.driver = InstalledDevice.of(info).opener().apply(settings);
        try {
            this.usableBytes = Math.min(settings.memoryLimit(), driver.usableBytes());
            this.units = driver.units();
            this.tensorCores = driver.hasTensorCores();
        } catch (DeviceException e) {
            driver.close();
            throw e;
        }
        this.queue = new DeviceQueue(driver);
        this.memory = new DeviceMemory(queue, usableBytes, info.maxBufferBytes());
    }

    /** The devices of NVIDIA's driver, and then those of the OpenCL drivers if they may be loaded. Throws NO_DRIVER if there is none. */
    public static List<DeviceInfo> list(boolean openCl) {
        return InstalledDevice.all(openCl).stream().map(InstalledDevice::info).toList();
    }

    /** Opens a listed device. Kernels are compiled on their first use. */
    public static Device open(DeviceInfo info) {
        return new Device(info, DeviceSettings.standard());
    }

    /**
     * Compares the operators of that use with the scalar kernels (KERNEL-14). If they differ or fail with tensor cores, the device gives
     * those up and is compared again.
     */
    public OperatorComparison compare(Use use) {
        if (tensorCores) {
            try {
                OperatorComparison fast = OperatorComparison.run(forComparison(), use);
                if (fast.exact()) {
                    return fast;
                }
            } catch (DeviceException ignored) {
                // A failure that is not the tensor cores' own is thrown below.
            }
            tensorCores = false;
        }
        return OperatorComparison.run(forComparison(), use);
    }

    /** A view on which small operands take the paths of large ones. */
    Backend forComparison() {
        return backend(0, OperatorComparison.MAX_CHUNK, OperatorComparison.UNITS);
    }

    public boolean usesTensorCores() {
        return tensorCores;
    }

    public DeviceInfo info() {
        return info;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean supports(ModelKind workload) {
        return workload != ModelKind.OTHER;
    }

    @Override
    public Batching batching() {
        if (!info.type().equals("GPU")) {
            return Batching.CPU;
        }
        return usableBytes >= LARGE_CARD_BYTES ? LARGE_CARD : SMALL_CARD;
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

    /** The device memory that suffices to train a supported model. Loads no driver. */
    public static long requiredBytes(ModelManifest manifest) {
        return requiredBytes(footprint(manifest));
    }

    private static long requiredBytes(DeviceFootprint model) {
        return model.weightBytes() + DeviceMemory.pooledSize(model.passBytes());
    }

    private long inferenceBytes(DeviceFootprint model) {
        return requiredBytes(model) + 2 * scratchBytes();
    }

    private long scratchBytes() {
        return Math.min(usableBytes / SCRATCH_PART, (long) Float.BYTES * DecoderOps.MAX_LOGITS);
    }

    /** Throws OUT_OF_MEMORY unless the training of a supported model fits. Needs none of its weights. The room is kept while the manifest is. */
    public void requireRoom(ModelManifest manifest) {
        reserve(manifest, footprint(manifest), requiredBytes(manifest));
    }

    @Override
    public Backend admit(DeviceFootprint model) {
        var admitted = new Admitted();
        try {
            requireAtMost(
                    inferenceBytes(model), usableBytes - pageBytes() - otherWeightBytes(model), "of device memory");
            reserve(admitted, model, inferenceBytes(model));
            return admitted;
        } catch (DeviceException tooLarge) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    String.valueOf(tooLarge.getMessage()),
                    "use a smaller or quantized model or a --device with more memory, or compute on the CPU",
                    tooLarge);
        }
    }

    /** This device for one model's inference. It owns the model's reservation, until a decoder's pages take that over. */
    private final class Admitted implements Backend {
        @Override
        public <R> R run(Function<Ops<?>, R> pass) {
            return Device.this.run(pass);
        }

        @Override
        public <R> R infer(Function<Ops<?>, R> pass) {
            return Device.this.infer(pass);
        }

        @Override
        public Batching batching() {
            return Device.this.batching();
        }

        @Override
        public PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
            PageStore store = Device.this.openPages(shape, model);
            reservations.release(this);
            return store;
        }
    }

    private void reserve(Object owner, DeviceFootprint model, long bytes) {
        requireAtMost(bytes, usableBytes - pageBytes(), "of device memory");
        requireAtMost(model.largestTensorBytes(), info.maxBufferBytes(), "in one buffer");
        reservations.add(owner, bytes);
    }

    /** The weights of other open decoders. Those with equal footprints count as adapters on one base; if they are not, they evict each other. */
    private long otherWeightBytes(DeviceFootprint model) {
        return stores.stream()
                .map(DevicePages::model)
                .filter(other -> !other.equals(model))
                .distinct()
                .mapToLong(DeviceFootprint::weightBytes)
                .sum();
    }

    /** Unlike weights, pages cannot be evicted. */
    private long pageBytes() {
        return stores.stream().mapToLong(DevicePages::heldBytes).sum();
    }

    private void requireAtMost(long needed, long available, String what) {
        if (needed > available) {
            throw new DeviceException(
                    DeviceException.Kind.OUT_OF_MEMORY,
                    "the model needs " + (((needed - 1) >> 20) + 1) + " MiB " + what + ", and " + info.name()
                            + " offers " + (Math.max(0, available) >> 20));
        }
    }

    @Override
    public PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
        var store = new DevicePages(this, memory, shape, model);
        stores.add(store);
        return store;
    }

    /** What other pages leave, beside the largest admitted model and beside the weights of all open decoders. */
    long roomForPages(DevicePages store) {
        long decoders = stores.stream()
                .mapToLong(open -> inferenceBytes(open.model()) + otherWeightBytes(open.model()))
                .max()
                .orElse(0);
        return Math.max(0, usableBytes - Math.max(decoders, reservations.largest()) - pageBytes() + store.heldBytes());
    }

    /** Runs {@code free} unless the device has already freed everything. */
    synchronized void closePages(DevicePages store, Runnable free) {
        if (stores.remove(store) && !closed) {
            enterToFree();
            free.run();
        }
    }

    /** The same model on this device, if there is room. {@code cpuModel} stays usable. Weights are uploaded on first use. */
    public TrainableModel place(ModelManifest manifest, TrainableModel cpuModel) {
        requireRoom(manifest);
        // One half may keep activations, and the other half is the slack of the pool.
        long spareBytes = (usableBytes - requiredBytes(manifest)) / 2;
        Backend placed = backend(spareBytes, DecoderOps.MAX_LOGITS, units);
        reservations.add(placed, requiredBytes(manifest));
        return (TrainableModel) ((BackendSwitchable<?>) cpuModel).on(placed);
    }

    /** A view of this device with other {@link PassLimits}. */
    Backend backend(long spareBytes, int maxChunk, int fullUnits) {
        return new Backend() {
            @Override
            public <R> R run(Function<Ops<?>, R> pass) {
                return withTape(limits(), tape -> pass.apply(new DeviceOps(tape, false)));
            }

            @Override
            public <R> R infer(Function<Ops<?>, R> pass) {
                return withTape(limits(), tape -> pass.apply(new DeviceOps(tape, true)));
            }

            private PassLimits limits() {
                return new PassLimits(Math.max(0, spareBytes - pageBytes() / 2), maxChunk, fullUnits, tensorCores);
            }

            @Override
            public PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
                return Device.this.openPages(shape, model);
            }

            @Override
            public boolean choosesRecomputation() {
                return true;
            }
        };
    }

    @Override
    public <R> R run(Function<Ops<?>, R> pass) {
        return backend(0, DecoderOps.MAX_LOGITS, units).run(pass);
    }

    @Override
    public <R> R infer(Function<Ops<?>, R> pass) {
        return withTape(tape -> pass.apply(new DeviceOps(tape, true)));
    }

    /** A pass with the limits of inference. */
    <R> R withTape(Function<DeviceTape, R> pass) {
        return withTape(new PassLimits(scratchBytes(), (int) (scratchBytes() / Float.BYTES), units, tensorCores), pass);
    }

    /** A failed pass frees all but the pages, because an upload of weights may have been lost with it. */
    private synchronized <R> R withTape(PassLimits limits, Function<DeviceTape, R> pass) {
        if (closed) {
            throw new DeviceException(DeviceException.Kind.FAILED, info.name() + " is closed");
        }
        try {
            driver.enter();
            memory.startPass(limits.spareBytes());
            R result = pass.apply(new DeviceTape(queue, memory, limits));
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

    private void enterToFree() {
        try {
            driver.enter();
        } catch (DeviceException ignored) {
            // The memory of a failed device goes with its context.
        }
    }

    /** Frees the device's memory. Models that were placed on it then throw FAILED. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            enterToFree();
            memory.clear();
            memory.dropAll();
            driver.close();
        }
    }
}
