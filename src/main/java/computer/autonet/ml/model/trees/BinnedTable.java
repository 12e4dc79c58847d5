package computer.autonet.ml.model.trees;

import java.util.List;
import java.util.Optional;

/** The bins of some examples in each layout that growing a tree reads. Trainings may share it. */
record BinnedTable(List<BinnedColumn> columns, int rows, BitPlanes planes, Optional<PackedBins> packed) {
    /** The columns of a smaller table stay in the processor's cache. */
    private static final int MIN_PACKED_ROWS = 50_000;

    static BinnedTable of(List<BinnedColumn> columns, int rows) {
        return new BinnedTable(
                columns,
                rows,
                new BitPlanes(columns, rows),
                rows < MIN_PACKED_ROWS ? Optional.empty() : Optional.of(new PackedBins(columns, rows)));
    }
}
