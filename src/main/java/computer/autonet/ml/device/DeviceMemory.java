package computer.autonet.ml.device;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * A device's buffers, within a limit (KERNEL-15): a pool for the tensors of passes, and frozen weights that stay between passes.
 * Not thread-safe.
 */
final class DeviceMemory {
    /** Pooled sizes are rounded up to this many steps per doubling, so that batches of similar length share buffers. */
    private static final int SIZES_PER_DOUBLING = 4;

    /** The pool keeps at most this many times what the largest pass held at once. */
    private static final int MAX_IDLE_PASSES = 3;

    /** The driver's allocator. */
    interface Allocator {
        long allocate(long bytes);

        void free(long buffer);
    }

    /** A frozen weight, in a format of {@code FrozenRows} unless it is quantized. */
    record Weight(DeviceBuffer buffer, int format) {}

    private final Allocator allocator;
    private final long limit;
    private final long maxBufferBytes;
    private final Set<DeviceBuffer> leased = new LinkedHashSet<>();

    /** Handles by size, from the least recently used size on. No entry is empty. */
    private final Map<Long, Deque<Long>> idle = new LinkedHashMap<>(16, 0.75f, true);

    /** By the host's array or matrix, both of which are compared by identity. */
    private final Map<Object, Weight> weights = new WeakHashMap<>();

    /** The last pass of each weight, from the least recently used on. */
    private final Map<Weight, Long> lastUse = new LinkedHashMap<>(16, 0.75f, true);

    /** Buffers that outlive passes and are never evicted. */
    private final Set<DeviceBuffer> held = new HashSet<>();

    private long pass;
    private long slackBytes;
    private long heldBytes;
    private long idleBytes;
    private long leasedBytes;
    private long peakLeasedBytes;

    DeviceMemory(Allocator allocator, long limit, long maxBufferBytes) {
        this.allocator = allocator;
        this.limit = limit;
        this.maxBufferBytes = maxBufferBytes;
    }

    /** The most that tensors of this total size take in the pool. */
    static long pooledSize(long bytes) {
        return bytes + bytes / SIZES_PER_DOUBLING;
    }

    long heldBytes() {
        return heldBytes;
    }

    /** A buffer that stays until it is dropped. */
    DeviceBuffer hold(long bytes) {
        var buffer = new DeviceBuffer(allocate(bytes), bytes);
        held.add(buffer);
        return buffer;
    }

    /** Frees a buffer of {@link #hold}, even on a device that has failed. */
    void drop(DeviceBuffer buffer) {
        if (held.remove(buffer)) {
            heldBytes -= buffer.bytes();
            try {
                allocator.free(buffer.end());
            } catch (DeviceException ignored) {
                // The buffer is gone anyway, and the next command reports the failure.
            }
        }
    }

    void dropAll() {
        List.copyOf(held).forEach(this::drop);
    }

    /** A buffer for {@code count} 32-bit values with undefined content, until it is released or the pass ends. */
    DeviceBuffer lease(int count) {
        long exact = (long) Float.BYTES * count;
        long wanted = Math.max(exact, Math.min(maxBufferBytes, roundUp(exact)));
        long bytes = bestFit(wanted);
        slackBytes -= bytes - wanted;
        var buffer = new DeviceBuffer(idle.containsKey(bytes) ? takeIdle(bytes) : allocate(bytes), bytes);
        leased.add(buffer);
        leasedBytes += bytes;
        peakLeasedBytes = Math.max(peakLeasedBytes, leasedBytes);
        return buffer;
    }

    private static long roundUp(long bytes) {
        long step = Math.max(Float.BYTES, Long.highestOneBit(bytes) / SIZES_PER_DOUBLING);
        return (bytes + step - 1) / step * step;
    }

    /** The smallest idle size up to twice the wanted one, or else the wanted one. */
    private long bestFit(long wanted) {
        for (long bytes = wanted; bytes - wanted <= Math.min(wanted, slackBytes); bytes = roundUp(bytes + 1)) {
            if (idle.containsKey(bytes)) {
                return bytes;
            }
        }
        return wanted;
    }

    /** Moves a buffer to a new lease, so that its former owner's release does nothing. */
    DeviceBuffer takeOver(DeviceBuffer buffer) {
        var taken = new DeviceBuffer(buffer.end(), buffer.bytes());
        leased.remove(buffer);
        leased.add(taken);
        return taken;
    }

    void release(DeviceBuffer buffer) {
        if (leased.remove(buffer)) {
            idle.computeIfAbsent(buffer.bytes(), size -> new ArrayDeque<>()).push(buffer.end());
            leasedBytes -= buffer.bytes();
            idleBytes += buffer.bytes();
        }
    }

    /** The device's copy of a weight, if it has one. It stays at least until the pass ends. */
    Optional<Weight> findWeight(Object host) {
        Optional<Weight> found = Optional.ofNullable(weights.get(host));
        found.ifPresent(weight -> lastUse.put(weight, pass));
        return found;
    }

    /** Adds a weight, which stays until {@code host} is garbage collected or a pass without it needs the room. */
    Weight addWeight(Object host, long bytes, int format, Consumer<DeviceBuffer> upload) {
        var weight = new Weight(new DeviceBuffer(allocate(bytes), bytes), format);
        lastUse.put(weight, pass);
        upload.accept(weight.buffer());
        weights.put(host, weight);
        return weight;
    }

    /** Lets the pass waste up to {@code slack} bytes on the larger buffers of earlier passes, instead of allocating its own. */
    void startPass(long slack) {
        slackBytes = slack;
    }

    void endPass() {
        pass++;
        List.copyOf(leased).forEach(this::release);
        while (idleBytes > MAX_IDLE_PASSES * peakLeasedBytes) {
            freeIdle();
        }
        if (lastUse.size() > weights.size()) {
            Set<Weight> collected = new HashSet<>(lastUse.keySet());
            weights.values().forEach(collected::remove);
            collected.forEach(this::freeWeight);
        }
    }

    /** Frees the pool and the weights, even on a device that has failed. */
    void clear() {
        List.copyOf(leased).forEach(this::release);
        while (!idle.isEmpty() || !lastUse.isEmpty()) {
            try {
                if (idle.isEmpty()) {
                    freeWeight(lastUse.keySet().iterator().next());
                } else {
                    freeIdle();
                }
            } catch (DeviceException ignored) {
                // The buffer is gone anyway, and the caller reports the first failure.
            }
        }
    }

    private long allocate(long bytes) {
        while (heldBytes + bytes > limit) {
            if (idle.isEmpty()) {
                freeWeight(lastUse.entrySet().stream()
                        .filter(use -> use.getValue() < pass)
                        .findFirst()
                        .orElseThrow(() -> new DeviceException(
                                DeviceException.Kind.OUT_OF_MEMORY,
                                "the work needs more than the device's " + (limit >> 20) + " MiB of usable memory"))
                        .getKey());
            } else {
                freeIdle();
            }
        }
        long handle = allocator.allocate(bytes);
        heldBytes += bytes;
        return handle;
    }

    private long takeIdle(long bytes) {
        Deque<Long> handles = Objects.requireNonNull(idle.get(bytes));
        if (handles.size() == 1) {
            idle.remove(bytes);
        }
        idleBytes -= bytes;
        return handles.pop();
    }

    private void freeIdle() {
        long bytes = idle.keySet().iterator().next();
        heldBytes -= bytes;
        allocator.free(takeIdle(bytes));
    }

    private void freeWeight(Weight weight) {
        lastUse.remove(weight);
        weights.values().remove(weight);
        heldBytes -= weight.buffer().bytes();
        allocator.free(weight.buffer().end());
    }
}
