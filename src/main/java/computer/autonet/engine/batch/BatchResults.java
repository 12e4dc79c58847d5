package computer.autonet.engine.batch;

import java.util.Iterator;
import java.util.function.BiConsumer;

/** The results of a job's first rows, or of all, in order. They can be read once. */
public record BatchResults(RowSpool rows, Iterator<RowResult> results) {
    public void forEach(BiConsumer<BatchRow, RowResult> action) {
        Iterator<BatchRow> inputs = rows.iterator();
        results.forEachRemaining(result -> action.accept(inputs.next(), result));
    }
}
