package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.SpoolFile;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Sorts byte strings in unsigned order within a fixed amount of heap, by merging sorted runs from disk. */
final class ExternalSort {
    /** Heap per record beyond its bytes: the array header and a reference. */
    private static final int OVERHEAD = 32;

    private static final int BUFFER = 1 << 16;
    private static final int END = -1;

    private final SpoolFile spool;
    private final long memory;
    private final List<byte[]> pending = new ArrayList<>();

    /** The start of each run in the spool. */
    private final List<Long> runs = new ArrayList<>();

    private long pendingBytes;

    ExternalSort(ScratchFolder scratch, long memory) {
        this.spool = scratch.newSpool();
        this.memory = memory;
    }

    void add(byte[] record) {
        pending.add(record);
        pendingBytes += record.length + OVERHEAD;
        if (pendingBytes >= memory) {
            spill();
        }
    }

    private void spill() {
        pending.sort(Arrays::compareUnsigned);
        runs.add(spool.size());
        ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
        for (byte[] record : pending) {
            spool.append(length.putInt(0, record.length).array());
            spool.append(record);
        }
        spool.append(length.putInt(0, END).array());
        pending.clear();
        pendingBytes = 0;
    }

    /** Passes on all records in order, and forgets them. */
    void drain(Consumer<byte[]> sink) {
        forEach(sink);
        spool.clear();
        runs.clear();
    }

    /** Passes on all records in order, and keeps them for another pass. */
    void forEach(Consumer<byte[]> sink) {
        spill();
        try {
            merge(sink);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
    }

    private void merge(Consumer<byte[]> sink) throws IOException {
        var heads = new PriorityQueue<Map.Entry<byte[], DataInputStream>>(
                Map.Entry.comparingByKey(Arrays::compareUnsigned));
        for (long run : runs) {
            next(new DataInputStream(new BufferedInputStream(spool.from(run), BUFFER)))
                    .ifPresent(heads::add);
        }
        while (!heads.isEmpty()) {
            var head = heads.remove();
            sink.accept(head.getKey());
            next(head.getValue()).ifPresent(heads::add);
        }
    }

    private static Optional<Map.Entry<byte[], DataInputStream>> next(DataInputStream in) throws IOException {
        int length = in.readInt();
        return length == END ? Optional.empty() : Optional.of(Map.entry(in.readNBytes(length), in));
    }
}
