package computer.autonet.ml.data.image;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;

/**
 * Stops the lossless WebP decoder on damaged data. It allocates any number of transforms and Huffman tables, which no header
 * declares, and repeats the last bits of a file forever. Only that decoder reads longs, one for each refill of its bit buffer.
 */
final class WebpStream extends UnsizedImageStream {
    private static final int LOOKAHEAD_BYTES = 16;
    private static final int TABLE_BYTES = 64 << 20;
    private static final int BYTES_PER_PIXEL = 10;
    private static final int READS_PER_CHECK = 8;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
    private final long limit;
    private final int end;
    private int reads;

    WebpStream(byte[] file, long pixels) {
        super(Arrays.copyOf(file, file.length + LOOKAHEAD_BYTES));
        end = file.length;
        limit = Math.min(Runtime.getRuntime().maxMemory() / 2, TABLE_BYTES + BYTES_PER_PIXEL * pixels);
    }

    @Override
    public long readLong() throws IOException {
        if (streamPos > end) {
            throw new IOException("the file is truncated");
        }
        if (++reads % READS_PER_CHECK == 0 && THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore > limit) {
            throw new IOException("its coding tables need too much memory");
        }
        return super.readLong();
    }
}
