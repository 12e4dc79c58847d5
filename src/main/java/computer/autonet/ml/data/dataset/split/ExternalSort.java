package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.SpoolFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** Sorts byte strings in unsigned order within a fixed amount of heap, by merging sorted runs from disk. */
public final class ExternalSort {

    private static final int BUFFER = 1 << 16;
    private static final int END = -1;

    private final SpoolFile spool;
    private final long memory;

    /** The start of each run in the spool. */
    private final List<Long> runs = new ArrayList<>();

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
        runs.add(spool.size());
        pending.drainTo(spool);
        spool.append(ByteBuffer.allocate(Integer.BYTES).putInt(END).array());
    }

    /** Passes on all records in order, and forgets them. */
    public void drain(Consumer<byte[]> sink) {
        forEach(sink);
        spool.clear();
        runs.clear();
    }

    /** Passes on all records in order, and keeps them for another pass. */
    void forEach(Consumer<byte[]> sink) {
        spill();
        pending = new SortBuffer(memory);
        try {
            merge(sink);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
    }

    private void merge(Consumer<byte[]> sink) throws IOException {
        var heads =
                new PriorityQueue<Map.Entry<byte[], InputStream>>(Map.Entry.comparingByKey(Arrays::compareUnsigned));
        for (long run : runs) {
            next(new BufferedInputStream(spool.from(run), BUFFER)).ifPresent(heads::add);
        }
        while (!heads.isEmpty()) {
            var head = heads.remove();
            sink.accept(head.getKey());
            next(head.getValue()).ifPresent(heads::add);
        }
    }

    private static Optional<Map.Entry<byte[], InputStream>> next(InputStream in) throws IOException {
        // DataInputStream.readInt would take the stream's lock for each byte.
        int length = ByteBuffer.wrap(in.readNBytes(Integer.BYTES)).getInt();
        return length == END ? Optional.empty() : Optional.of(Map.entry(in.readNBytes(length), in));
    }
}
