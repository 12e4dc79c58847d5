package computer.autonet.adapter.workload;

import java.io.IOException;
import java.io.OutputStream;

/** Reads verified ranges, and keeps the last segment so that small reads do not hash it again. For one thread. */
final class ContentReader {
    private final SegmentCache cache;
    private String lastName = "";
    private int lastIndex = -1;
    private byte[] segment = new byte[0];

    ContentReader(SegmentCache cache) {
        this.cache = cache;
    }

    void copy(String name, WorkloadManifest.Content content, long offset, long length, OutputStream out)
            throws IOException {
        long position = offset;
        while (position < offset + length) {
            int index = (int) (position / WorkloadManifest.SEGMENT_BYTES);
            if (index != lastIndex || !name.equals(lastName)) {
                segment = cache.segment(name, content, index);
                lastName = name;
                lastIndex = index;
            }
            int from = (int) (position % WorkloadManifest.SEGMENT_BYTES);
            int count = (int) Math.min(segment.length - from, offset + length - position);
            out.write(segment, from, count);
            position += count;
        }
    }
}
