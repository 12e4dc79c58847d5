package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.protocol.learning.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Grows trees on one binned table, always splitting the leaf with the largest gain (TREE-06). It reuses its buffers between trees. */
final class TreeGrower {
    private final TreeSettings settings;
    private final boolean privateRows;
    private final List<BinnedColumn> columns;
    private final Optional<PackedBins> packed;
    private final Supplier<ParallelLoop> loop;
    private final RowPartition sampled;
    private final RowLeaves rowLeaves;
    private final Optional<GradientSampler> sampler;
    private final long[][] leafHistograms;
    private long checksum;

    /** @param loop gives the threads that the next tree may use */
    TreeGrower(TreeSettings settings, boolean privateRows, BinnedTable table, Supplier<ParallelLoop> loop) {
        this.settings = settings;
        this.privateRows = privateRows;
        columns = table.columns();
        this.loop = loop;
        packed = table.packed().map(PackedBins::new);
        sampled = new RowPartition(new int[table.rows()]);
        rowLeaves = new RowLeaves(table.planes(), table.rows(), settings.leaves());
        sampler = settings.adaptive()
                ? Optional.of(new GradientSampler(table.rows(), settings.sampleSize(table.rows())))
                : Optional.empty();
        leafHistograms = new long[settings.leaves()][0];
    }

    /**
     * Grows one tree, and adds it to each row's score.
     *
     * @param leafValue turns a leaf's Newton step into its value
     */
    Tree grow(Gradients gradients, SplittableRandom random, DoubleUnaryOperator leafValue, float[] scores) {
        var growth = new Growth(sample(gradients, random), random);
        growth.splitLeaves();
        rowLeaves.assign(growth.splits);
        double[] steps = steps(growth.splits, gradients);
        float[] values = new float[growth.leaves];
        for (int leaf = 0; leaf < values.length; leaf++) {
            values[leaf] = (float) leafValue.applyAsDouble(steps[leaf]);
        }
        rowLeaves.addToScores(values, scores);
        return growth.tree.build(values);
    }

    private double[] steps(List<SplitSearch.Split> splits, Gradients gradients) {
        RowLeaves.Totals totals = rowLeaves.totals(gradients);
        return settings.adaptive()
                ? DampedSteps.of(splits, totals, gradients, settings.penalty())
                : Arrays.stream(totals.sums(), 0, splits.size() + 1)
                        .mapToDouble(sum -> gradients.newtonStep(sum, settings.penalty()))
                        .toArray();
    }

    private Gradients sample(Gradients gradients, SplittableRandom random) {
        if (sampler.isPresent()) {
            return sampled.sample(sampler.get(), gradients, random);
        }
        sampled.sample(settings.rowPercent(), random);
        return gradients;
    }

    /** A checksum of all splits tried since the last call, including the discarded ones. */
    long takeChecksum() {
        long taken = checksum;
        checksum = 0;
        return taken;
    }

    /** The state of one tree while it grows. */
    private final class Growth {
        private final Gradients gradients;
        private final SplittableRandom random;
        private final Histograms histograms;
        private final boolean randomThresholds;
        private final int[] columnOrder;
        private final Tree.Builder tree = new Tree.Builder(settings.leaves());
        private final long[] sums = new long[settings.leaves()];
        private final PriorityQueue<SplitSearch.Split> candidates =
                new PriorityQueue<>(Comparator.comparingDouble((SplitSearch.Split split) -> -split.gain())
                        .thenComparingInt(SplitSearch.Split::leaf));
        private final List<SplitSearch.Split> splits = new ArrayList<>();
        private int leaves = 1;

        Growth(Gradients gradients, SplittableRandom random) {
            this.gradients = gradients;
            this.random = random;
            randomThresholds = 100 * uniform() < settings.randomPercent();
            histograms = new Histograms(columns, packed, gradients, loop.get());
            columnOrder = IntStream.range(0, columns.size()).toArray();
        }

        void splitLeaves() {
            sums[0] = sampled.sum(0, gradients);
            sampled.fillHistogram(0, histograms, buffer(0));
            search(0);
            while (leaves < settings.leaves() && !candidates.isEmpty()) {
                apply(candidates.remove());
            }
        }

        private void apply(SplitSearch.Split split) {
            int left = split.leaf();
            int right = leaves++;
            tree.split(left, split.column().input(), split.threshold(), split.missingLeft());
            splits.add(split);
            sampled.split(left, right, split.column().bins(), split.goesLeft());
            sums[right] = sums[left] - split.leftSum();
            sums[left] = split.leftSum();
            if (leaves < settings.leaves() && (canSplit(left) || canSplit(right))) {
                int smaller = sampled.count(left) < sampled.count(right) ? left : right;
                long[] parent = leafHistograms[left];
                long[] child = buffer(right);
                sampled.fillHistogram(smaller, histograms, child);
                histograms.subtract(parent, child);
                leafHistograms[smaller] = child;
                leafHistograms[left + right - smaller] = parent;
                search(left);
                search(right);
            }
        }

        private boolean canSplit(int leaf) {
            return sampled.count(leaf) >= 2 * settings.minRows();
        }

        private void search(int leaf) {
            if (!canSplit(leaf)) {
                return;
            }
            var search = new SplitSearch(
                    histograms,
                    leafHistograms[leaf],
                    sums[leaf],
                    (settings.minRows() - 0.5) / sampled.count(leaf),
                    settings.penalty() / gradients.hessianUnit());
            if (privateRows) {
                search.restrict(new LeafSizeFilter(columns, sampled, leaf));
            }
            int wanted = (settings.columnPercent() * columnOrder.length + 99) / 100;
            for (int i = 0; i < wanted || (i < columnOrder.length && !search.found()); i++) {
                int column = drawColumn(i);
                if (randomThresholds && !columns.get(column).categorical()) {
                    search.tryOne(column, uniform());
                } else if (settings.adaptive()) {
                    search.tryCoarseThenFine(column);
                } else {
                    search.tryAll(column);
                }
            }
            checksum += search.checksum();
            if (search.found()) {
                candidates.add(search.best(leaf));
            }
        }

        private long[] buffer(int leaf) {
            if (leafHistograms[leaf].length < histograms.size()) {
                leafHistograms[leaf] = new long[histograms.size()];
            }
            return leafHistograms[leaf];
        }

        /** One step of a Fisher-Yates shuffle. */
        private int drawColumn(int drawn) {
            int index = drawn + (int) (uniform() * (columnOrder.length - drawn));
            int column = columnOrder[index];
            columnOrder[index] = columnOrder[drawn];
            columnOrder[drawn] = column;
            return column;
        }

        private double uniform() {
            return (double) (random.nextLong() >>> 32) * 0x1p-32;
        }
    }
}
