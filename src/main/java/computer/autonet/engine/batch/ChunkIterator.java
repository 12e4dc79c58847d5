package computer.autonet.engine.batch;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/** Iterates over one item per row, with one chunk of them in memory. */
final class ChunkIterator<T> implements Iterator<T> {
    private final Function<RowRange, List<T>> load;
    private RowRange rest;
    private Iterator<T> chunk = Collections.emptyIterator();

    /** {@code load} returns the items of one or more rows at the start of a range. */
    ChunkIterator(RowRange rows, Function<RowRange, List<T>> load) {
        this.rest = rows;
        this.load = load;
    }

    @Override
    public boolean hasNext() {
        return chunk.hasNext() || rest.size() > 0;
    }

    @Override
    public T next() {
        if (!chunk.hasNext() && rest.size() > 0) {
            List<T> items = load.apply(rest);
            rest = new RowRange(rest.from() + items.size(), rest.to());
            chunk = items.iterator();
        }
        return chunk.next();
    }
}
