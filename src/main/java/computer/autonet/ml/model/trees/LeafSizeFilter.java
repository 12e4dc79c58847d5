package computer.autonet.ml.model.trees;

import computer.autonet.port.training.BoostedFamily;
import java.util.List;

/**
 * Allows the splits of one leaf that leave enough private rows on both sides (FIT-08). It counts rows, because the usual estimate
 * from the Hessian lets one uncertain row stand for many.
 */
final class LeafSizeFilter implements SplitSearch.Filter {
    private final List<BinnedColumn> columns;
    private final RowPartition rows;
    private final int leaf;
    private int countedColumn = -1;
    private int[] cumulative = new int[0];

    LeafSizeFilter(List<BinnedColumn> columns, RowPartition rows, int leaf) {
        this.columns = columns;
        this.rows = rows;
        this.leaf = leaf;
    }

    @Override
    public boolean allows(int column, int bin, boolean missingLeft) {
        BinnedColumn binned = columns.get(column);
        if (column != countedColumn) {
            cumulative = rows.cumulativeCounts(leaf, binned);
            countedColumn = column;
        }
        int left = cumulative[bin] - cumulative[binned.categorical() ? bin - 1 : 0] + (missingLeft ? cumulative[0] : 0);
        return Math.min(left, rows.count(leaf) - left) >= BoostedFamily.MIN_PRIVATE_LEAF_ROWS;
    }
}
