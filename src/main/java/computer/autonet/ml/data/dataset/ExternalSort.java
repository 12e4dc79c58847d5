package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ScratchFolder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    private final ScratchFolder scratch;
    private final long memory;
    private final List<byte[]> pending = new ArrayList<>();
    private final List<Path> runs = new ArrayList<>();
    private long pendingBytes;

    ExternalSort(ScratchFolder scratch, long memory) {
        this.scratch = scratch;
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
        Path run = scratch.newPath();
        try (var out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(run), BUFFER))) {
            for (byte[] record : pending) {
                out.writeInt(record.length);
                out.write(record);
            }
            out.writeInt(END);
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
        runs.add(run);
        pending.clear();
        pendingBytes = 0;
    }

    /** Passes on all records in order, and forgets them. */
    void drain(Consumer<byte[]> sink) {
        forEach(sink);
        try {
            for (Path run : runs) {
                Files.delete(run);
            }
        } catch (IOException e) {
            throw DataException.scratchFailed(e);
        }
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
        List<DataInputStream> streams = new ArrayList<>();
        var heads = new PriorityQueue<Map.Entry<byte[], DataInputStream>>(
                Map.Entry.comparingByKey(Arrays::compareUnsigned));
        try {
            for (Path run : runs) {
                var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(run), BUFFER));
                streams.add(in);
                next(in).ifPresent(heads::add);
            }
            while (!heads.isEmpty()) {
                var head = heads.remove();
                sink.accept(head.getKey());
                next(head.getValue()).ifPresent(heads::add);
            }
        } finally {
            for (DataInputStream in : streams) {
                in.close();
            }
        }
    }

    private static Optional<Map.Entry<byte[], DataInputStream>> next(DataInputStream in) throws IOException {
        int length = in.readInt();
        return length == END ? Optional.empty() : Optional.of(Map.entry(in.readNBytes(length), in));
    }
}
