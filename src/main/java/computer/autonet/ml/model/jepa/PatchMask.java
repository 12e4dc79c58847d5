package computer.autonet.ml.model.jepa;

import java.util.BitSet;
import java.util.SplittableRandom;

/**
 * A multi-block mask over a grid of patches, numbered row by row (JEPA-02). Both parts are ascending and not empty.
 *
 * @param context the patches that the encoder sees
 * @param targets the other patches, whose embeddings are predicted
 */
record PatchMask(int[] context, int[] targets) {
    static final int MIN_GRID_SIDE = 3;

    private static final int TARGET_BLOCKS = 4;

    static PatchMask draw(int rows, int columns, SplittableRandom random) {
        BitSet context = block(rows, columns, 0.85 + 0.15 * random.nextDouble(), 1, random);
        var targets = new BitSet();
        for (int i = 0; i < TARGET_BLOCKS; i++) {
            // I-JEPA's blocks of 15% to 20% would nearly always hide the centre of so small a grid.
            BitSet block =
                    block(rows, columns, 0.06 + 0.05 * random.nextDouble(), 0.75 + 0.75 * random.nextDouble(), random);
            var rest = (BitSet) context.clone();
            rest.andNot(block);
            // On a small grid, four blocks can cover the whole context.
            if (5 * rest.cardinality() >= rows * columns) {
                context = rest;
                targets.or(block);
            }
        }
        return new PatchMask(context.stream().toArray(), targets.stream().toArray());
    }

    /** A rectangle at a random place that covers about {@code share} of the grid. */
    private static BitSet block(int rows, int columns, double share, double aspect, SplittableRandom random) {
        int height = (int) Math.round(rows * Math.sqrt(share * aspect));
        int width = (int) Math.round(columns * Math.sqrt(share / aspect));
        int top = (int) (random.nextDouble() * (rows - height + 1));
        int left = (int) (random.nextDouble() * (columns - width + 1));
        var block = new BitSet();
        for (int row = top; row < top + height; row++) {
            block.set(row * columns + left, row * columns + left + width);
        }
        return block;
    }
}
