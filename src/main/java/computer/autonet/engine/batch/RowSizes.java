package computer.autonet.engine.batch;

/** The sizes of a job's rows. */
public interface RowSizes {
    long count();

    /** The most that these rows can be charged. */
    long units(RowRange range);

    /** The size of their inputs or of their results, whichever is larger. */
    long bytes(RowRange range);

    default RowRange all() {
        return new RowRange(0, count());
    }

    /** The longest start of a range that has at most these units and fits in a piece, but at least one row. */
    default RowRange fit(RowRange range, long units, PieceFormat.Sizes limits) {
        long low = 1;
        long high = Math.min(range.size(), limits.maxRows());
        // The longest is tried first, since it usually fits.
        for (long size = high; low < high; size = (low + high + 1) / 2) {
            RowRange tried = range.first(size);
            if (units(tried) <= Math.min(units, limits.maxUnits()) && bytes(tried) <= limits.maxBytes()) {
                low = tried.size();
            } else {
                high = tried.size() - 1;
            }
        }
        return range.first(low);
    }
}
