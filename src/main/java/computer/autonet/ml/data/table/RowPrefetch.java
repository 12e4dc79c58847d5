package computer.autonet.ml.data.table;

import computer.autonet.ml.data.Cancellation;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Reads a table's next rows on a second thread while the caller works on the last ones. Rows and errors keep their order. */
final class RowPrefetch {
    /** Both batches then stay in the processor's cache. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final int BYTES_PER_CELL = 72;
    private static final int BYTES_PER_DECIMAL = 16;
    private static final Executor THREADS = Executors.newCachedThreadPool(DaemonThreads.named("autonet-reader"));

    /** Gives the next row; empty at the end. */
    interface Source {
        Optional<TableRow> next() throws IOException;
    }

    /** @param hasMore throws if reading failed after these rows */
    private record Batch(List<TableRow> rows, Cancellation.Action<Boolean, IOException> hasMore, boolean full) {}

    private RowPrefetch() {}

    /** Passes each row to {@code more}, until it returns false. A small table needs no thread. The source is idle afterwards. */
    static void forEach(Source source, Predicate<TableRow> more, Runnable eachBatch) throws IOException {
        var pending = CompletableFuture.completedFuture(read(source));
        try {
            Batch batch;
            do {
                batch = pending.join();
                if (batch.full()) {
                    pending = CompletableFuture.supplyAsync(() -> read(source), THREADS);
                }
                Cancellation.check();
                eachBatch.run();
            } while (batch.rows().stream().allMatch(more) && batch.hasMore().run());
        } finally {
            pending.join();
        }
    }

    private static long bytes(TableRow row) {
        List<String> cells = row.originals();
        // A blank line has no cells.
        long bytes = BYTES_PER_CELL;
        for (int i = 0; i < cells.size(); i++) {
            bytes += row.isDecimal(i)
                    ? BYTES_PER_DECIMAL
                    : BYTES_PER_CELL + cells.get(i).length();
        }
        return bytes;
    }

    private static Batch read(Source source) {
        List<TableRow> rows = new ArrayList<>();
        try {
            for (long bytes = 0; bytes < BATCH_BYTES; ) {
                Optional<TableRow> row = source.next();
                if (row.isEmpty()) {
                    return new Batch(rows, () -> false, false);
                }
                rows.add(row.get());
                bytes += bytes(row.get());
            }
            return new Batch(rows, () -> true, true);
        } catch (IOException | RuntimeException e) {
            return new Batch(
                    rows,
                    () -> {
                        throw e;
                    },
                    false);
        }
    }
}
