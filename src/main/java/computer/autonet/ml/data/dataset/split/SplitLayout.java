package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.DataAnalysis;

/**
 * What a training needs of its shards and its validation set (DATA-10).
 *
 * @param shardsPerSolver the least number, as far as there are examples
 * @param shared whether each solver should see all examples, in as few shards as possible
 * @param local whether the training runs on this machine, which gives a large table larger sets (LEARN-17)
 */
public record SplitLayout(int solvers, int shardsPerSolver, boolean shared, boolean local) {
    /** Several solvers keep smaller shards, because each holds its own working copy of the rows. */
    public SetSizes sizes(DataAnalysis data) {
        return shared
                ? new SetSizes(data, 1, true, 1, local, local && solvers == 1)
                : new SetSizes(data, solvers, false, shardsPerSolver, local, false);
    }
}
