package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.SpoolFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Sorts byte strings in unsigned order within a fixed amount of heap, by merging sorted runs from disk. */
public final class ExternalSort {

    private static final int BUFFER = 1 << 16;

    private final SpoolFile spool;
    private final long memory;

    /** The end of each run in the spool. */
    private final List<Long> runEnds = new ArrayList<>();

    private SortBuffer pending;

    public ExternalSort(ScratchFolder scratch, long memory) {
        this.spool = scratch.newSpool();
        this.memory = memory;
        this.pending = new SortBuffer(memory);
    }

    public void add(byte[] record) {
        if (!pending.hasRoomFor(record)) {
            spill();
        }
        pending.add(record);
    }

    private void spill() {
        pending.drainTo(spool);
        runEnds.add(spool.size());
    }

    /** Passes on all records in order, and forgets them. */
    public void drain(Consumer<byte[]> sink) {
        forEach(sink);
        spool.clear();
        runEnds.clear();
    }

    /** Passes on all records in order, and keeps them for another pass. */
    void forEach(Consumer<byte[]> sink) {
        spill();
        pending = new SortBuffer(memory);
        var heads = new PriorityQueue<Run>((a, b) -> Arrays.compareUnsigned(a.head, b.head));
        long start = 0;
        for (long end : runEnds) {
            var run = new Run(start, end);
            if (run.advance()) {
                heads.add(run);
            }
            start = end;
        }
        while (!heads.isEmpty()) {
            Run run = heads.remove();
            sink.accept(run.head);
            if (run.advance()) {
                heads.add(run);
            }
        }
    }

    /** Reads the records of one run, each after its length. */
    private final class Run {
        private final long end;
        private long position;
        private ByteBuffer buffer = ByteBuffer.allocate(0);
        private byte[] head = {};

        Run(long start, long end) {
            this.position = start;
            this.end = end;
        }

        /** Makes the next record the head, if there is one. */
        boolean advance() {
            if (position == end) {
                return false;
            }
            head = new byte[take(Integer.BYTES).getInt()];
            take(head.length).get(head);
            return true;
        }

        /** A buffer that starts with the next {@code length} bytes. */
        private ByteBuffer take(int length) {
            if (buffer.remaining() < length) {
                buffer = spool.read(position, (int) Math.min(Math.max(length, BUFFER), end - position));
            }
            position += length;
            return buffer;
        }
    }
}
