package computer.autonet.engine.batch;

/** The rows from {@code from} up to, but without, {@code to}. */
public record RowRange(long from, long to) {
    public long size() {
        return to - from;
    }

    /** At most this many of its first rows. */
    public RowRange first(long rows) {
        return new RowRange(from, from + Math.min(rows, size()));
    }
}
