package computer.autonet.ml.model;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.file.DerivedFile;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.ProgressMeter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Holds derived weights outside the heap: mapped from the cache, or else in direct buffers (LLAMA-11). */
public final class MappedSections {
    public static final String LOADING = "loading the weights";

    private static final String PACKING = "packing the weights";
    private static final int CACHE_LINE = 64;

    private MappedSections() {}

    /**
     * The sections of the file, which is written first if it is absent or damaged. Each starts at a cache line.
     *
     * @param packing is called again if the file cannot be written
     */
    public static List<ByteBuffer> of(
            Optional<DerivedFile> file, int count, Supplier<List<DerivedFile.Content>> packing, ParallelLoop loop) {
        return file.flatMap(found -> map(found, count, loop).or(() -> {
                    found.writeForMapping(PACKING, packing.get());
                    return map(found, count, loop);
                }))
                .orElseGet(() -> inMemory(packing.get()));
    }

    /** Empty unless all sections are sound. */
    private static Optional<List<ByteBuffer>> map(DerivedFile file, int count, ParallelLoop loop) {
        return file.map(count, sections -> ParallelPhase.run(LOADING, count, "tensors", loop, sections::verify));
    }

    private static List<ByteBuffer> inMemory(List<DerivedFile.Content> sections) {
        List<ByteBuffer> buffers = new ArrayList<>();
        long size = sections.stream().mapToLong(DerivedFile.Content::length).sum();
        try (var meter = ProgressMeter.start(PACKING, size, ProgressMeter.BYTES)) {
            for (DerivedFile.Content section : sections) {
                ByteBuffer buffer = allocate(Math.toIntExact(section.length()));
                for (int i = 0; i < section.pieces(); i++) {
                    ByteBuffer piece = section.piece().apply(i);
                    meter.advance(piece.remaining());
                    buffer.put(piece);
                }
                buffers.add(buffer.flip());
            }
        }
        return buffers;
    }

    /** The JVM allows as much memory outside the heap as inside. */
    private static ByteBuffer allocate(int bytes) {
        try {
            return ByteBuffer.allocateDirect(bytes + 2 * CACHE_LINE)
                    .alignedSlice(CACHE_LINE)
                    .limit(bytes);
        } catch (OutOfMemoryError e) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "the weights do not fit in memory",
                    "make room for them in the cache on disk, raise AUTONET_HEAP, or open fewer models",
                    e);
        }
    }
}
