package computer.autonet.ml.device;

import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.port.training.DeviceFootprint;
import java.util.BitSet;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of one decoder on a device (KERNEL-15). Each layer has one buffer for all pages, because OpenCL has no pointers
 * between buffers. It doubles when a pass needs a page beyond its end. Thread-safe.
 */
final class DevicePages implements PageStore {
    /** A decoder's footprint includes these, so they fit even if other models' weights must be evicted for them. */
    private static final int MIN_PAGES = KeyValueCache.pagesFor(512);

    private final Device device;
    private final DeviceMemory memory;
    private final Shape shape;
    private final DeviceFootprint model;

    /** The values of a page in one layer. */
    private final int pageSize;

    /** Guarded by itself, so that allocating a page does not wait for another model's pass. */
    private final BitSet used = new BitSet();

    /** Guarded by the device. */
    private final @Nullable DeviceBuffer[] layers;

    private volatile long heldBytes;
    private volatile boolean closed;

    private final class DevicePage extends Page {
        private final int number;

        DevicePage(int number) {
            this.number = number;
        }

        @Override
        protected Page copy() {
            DevicePage copy = allocate();
            return device.withTape(tape -> {
                for (int i = 0; i < layers.length; i++) {
                    DeviceBuffer all = layer(tape, i);
                    tape.queue().forElements("copy", pageSize, all, number * pageSize, all, copy.number * pageSize);
                }
                return copy;
            });
        }

        @Override
        protected void free() {
            synchronized (used) {
                used.clear(number);
            }
        }
    }

    DevicePages(Device device, DeviceMemory memory, Shape shape, DeviceFootprint model) {
        this.device = device;
        this.memory = memory;
        this.shape = shape;
        this.model = model;
        this.pageSize = Math.toIntExact(shape.pageBytes() / shape.layers() / Float.BYTES);
        this.layers = new DeviceBuffer[shape.layers()];
    }

    static int number(Page page) {
        return ((DevicePage) page).number;
    }

    Shape shape() {
        return shape;
    }

    DeviceFootprint model() {
        return model;
    }

    long heldBytes() {
        return heldBytes;
    }

    boolean isIn(DeviceMemory other) {
        return memory.equals(other);
    }

    @Override
    public DevicePage allocate() {
        requireOpen();
        synchronized (used) {
            int number = used.nextClearBit(0);
            used.set(number);
            return new DevicePage(number);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the pages are closed");
        }
    }

    /** While a layer grows it exists twice. Kernels index a buffer with 32 bits. */
    @Override
    public OptionalInt capacity() {
        long layerBytes = (long) Float.BYTES * pageSize;
        long fitting = Math.max(MIN_PAGES, device.roomForPages(this) / (shape.pageBytes() + layerBytes));
        long addressable = Math.min(device.info().maxBufferBytes() / layerBytes, Integer.MAX_VALUE / pageSize);
        return OptionalInt.of((int) Math.max(heldBytes / shape.pageBytes(), Math.min(fitting, addressable)));
    }

    /** A layer's buffer, with room for all allocated pages. */
    DeviceBuffer layer(DeviceTape tape, int layer) {
        requireOpen();
        int needed;
        synchronized (used) {
            needed = used.length();
        }
        DeviceBuffer old = layers[layer];
        int present = old == null ? 0 : (int) (old.bytes() / Float.BYTES / pageSize);
        if (old != null && present >= needed) {
            return old;
        }
        int pages = Math.max(needed, Math.min(2 * present, capacity().orElseThrow()));
        DeviceBuffer grown = memory.hold((long) Float.BYTES * Math.multiplyExact(pages, pageSize));
        layers[layer] = grown;
        account(grown.bytes());
        if (old != null) {
            account(-old.bytes());
            try {
                tape.queue().forElements("copy", present * pageSize, old, 0, grown, 0);
            } finally {
                memory.drop(old);
            }
        }
        return grown;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Written only under the device's lock.
    private void account(long bytes) {
        heldBytes += bytes;
    }

    @Override
    public void close() {
        closed = true;
        device.closePages(this, () -> {
            for (DeviceBuffer layer : layers) {
                if (layer != null) {
                    memory.drop(layer);
                }
            }
        });
    }
}
