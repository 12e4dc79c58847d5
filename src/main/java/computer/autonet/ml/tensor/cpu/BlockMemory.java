package computer.autonet.ml.tensor.cpu;

import static computer.autonet.ml.tensor.cpu.EncoderCalls.BLOCK_TOKENS;

import computer.autonet.ml.tensor.kernel.NativeCalls;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Lines of {@link EncoderCalls#BLOCK_TOKENS} values outside the heap, aligned to cache lines. Closing returns them to their pool. */
final class BlockMemory implements AutoCloseable {
    private static final int CACHE_LINE = 64;

    /** Memory for one purpose. It keeps as many buffers as were in use at once. */
    static final class Pool {
        private final Deque<BlockMemory> free = new ConcurrentLinkedDeque<>();

        /** At least this many lines, with any content. */
        BlockMemory take(int lines) {
            BlockMemory memory = free.pollFirst();
            return memory != null && memory.values.capacity() / BLOCK_TOKENS >= lines
                    ? memory
                    // The spare quarter keeps a slowly growing need from allocating each time.
                    : new BlockMemory(this, lines + lines / 4);
        }
    }

    private final Pool pool;
    private final FloatBuffer values;
    private final long address;

    private BlockMemory(Pool pool, int lines) {
        ByteBuffer bytes = ByteBuffer.allocateDirect(Math.toIntExact(bytes(lines) + 2 * CACHE_LINE))
                .alignedSlice(CACHE_LINE);
        this.pool = pool;
        this.values = bytes.order(ByteOrder.nativeOrder()).asFloatBuffer();
        this.address = NativeCalls.address(bytes);
    }

    /** The size of some lines. */
    static long bytes(int lines) {
        return (long) lines * BLOCK_TOKENS * Float.BYTES;
    }

    /** The address of a line. */
    long line(int index) {
        return address + bytes(index);
    }

    /** For absolute reads and writes. */
    FloatBuffer values() {
        return values;
    }

    @Override
    public void close() {
        pool.free.addFirst(this);
    }
}
