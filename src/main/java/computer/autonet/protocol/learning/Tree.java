package computer.autonet.protocol.learning;

import java.util.Arrays;

/**
 * An immutable regression tree (TREE-01). Split 0 is the root; a tree without splits consists of leaf 0. A child is the index of a
 * later split, or {@code ~index} of a leaf.
 */
public final class Tree {
    /** The bound of WORK-21 on every number of a model. */
    public static final int MAX_VALUE = 10_000;

    private static final int THRESHOLD = 1;
    private static final int LEFT = 2;
    private static final int RIGHT = 3;
    private static final int SPLIT_SIZE = 4;

    /** The used part of the encoding: the splits, then the leaves. */
    private final float[] values;

    private final int splits;

    private Tree(float[] values, int splits) {
        this.values = values;
        this.splits = splits;
    }

    /** The numbers that a vector reserves for a tree of up to {@code leaves} leaves. */
    public static int size(int leaves) {
        return SPLIT_SIZE * (leaves - 1) + leaves;
    }

    /** Reads and checks the tree at {@code offset} (TREE-02). */
    static Tree parse(float[] vector, int offset, TreeEnsemble.Shape shape) {
        int splits = 0;
        while (splits < shape.leaves() - 1 && vector[offset + SPLIT_SIZE * splits] != 0) {
            splits++;
        }
        int firstLeaf = offset + SPLIT_SIZE * (shape.leaves() - 1);
        TreeEnsemble.requireZeros(vector, offset + SPLIT_SIZE * splits, firstLeaf);
        TreeEnsemble.requireZeros(vector, firstLeaf + splits + 1, firstLeaf + shape.leaves());
        float[] values = Arrays.copyOfRange(vector, offset, offset + size(splits + 1));
        System.arraycopy(vector, firstLeaf, values, SPLIT_SIZE * splits, splits + 1);
        var tree = new Tree(values, splits);
        tree.check(offset, shape.inputs());
        return tree;
    }

    /** Children are distinct and follow their parent. There are as many as nodes below the root, so every node is reachable. */
    private void check(int offset, int inputs) {
        for (float value : values) {
            require(Math.abs(value) <= MAX_VALUE, offset, "a number out of range");
        }
        boolean[] hasParent = new boolean[2 * splits + 1];
        for (int split = 0; split < splits; split++) {
            float input = Math.abs(values[SPLIT_SIZE * split]);
            require(TreeEnsemble.isWhole(input, 1, inputs), offset, "an input index out of range");
            for (int side = LEFT; side <= RIGHT; side++) {
                float child = values[SPLIT_SIZE * split + side];
                require(TreeEnsemble.isWhole(child, ~splits, splits - 1), offset, "a child index out of range");
                require(child < 0 || child > split, offset, "a cycle, or a child before its parent");
                require(!hasParent[(int) child + splits + 1], offset, "a node with two parents");
                hasParent[(int) child + splits + 1] = true;
            }
        }
    }

    private static void require(boolean condition, int offset, String defect) {
        if (!condition) {
            throw TreeEnsemble.malformed("the tree at parameter " + offset + " has " + defect);
        }
    }

    void write(float[] vector, int offset, int leaves) {
        System.arraycopy(values, 0, vector, offset, SPLIT_SIZE * splits);
        System.arraycopy(values, SPLIT_SIZE * splits, vector, offset + SPLIT_SIZE * (leaves - 1), splits + 1);
    }

    /** The number of splits; there is one more leaf. */
    public int splits() {
        return splits;
    }

    /** The input that a split tests. Numbers come before categories. */
    public int input(int split) {
        return (int) Math.abs(values[SPLIT_SIZE * split]) - 1;
    }

    /** The largest number, or the one category code, that goes left. */
    public float threshold(int split) {
        return values[SPLIT_SIZE * split + THRESHOLD];
    }

    /** Whether the number 0, which stands for a missing value, goes left. */
    public boolean missingLeft(int split) {
        return values[SPLIT_SIZE * split] < 0;
    }

    public int left(int split) {
        return (int) values[SPLIT_SIZE * split + LEFT];
    }

    public int right(int split) {
        return (int) values[SPLIT_SIZE * split + RIGHT];
    }

    public float value(int leaf) {
        return values[SPLIT_SIZE * splits + leaf];
    }

    /** The same splits, with each leaf's value divided in binary32. */
    public Tree dividedBy(int divisor) {
        float[] divided = values.clone();
        for (int i = SPLIT_SIZE * splits; i < divided.length; i++) {
            divided[i] /= divisor;
        }
        return new Tree(divided, splits);
    }

    /** The same splits, with each leaf's value multiplied and kept within {@link #MAX_VALUE}. */
    public Tree times(double factor) {
        float[] scaled = values.clone();
        for (int i = SPLIT_SIZE * splits; i < scaled.length; i++) {
            scaled[i] = Parameters.clamped(factor * scaled[i]);
        }
        return new Tree(scaled, splits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Tree tree && Arrays.equals(values, tree.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return Arrays.toString(values);
    }

    /** Builds a tree from leaf 0, by splitting one leaf at a time. */
    public static final class Builder {
        private final float[] values;
        /** For each leaf, the position of its parent's reference to it. */
        private final int[] references;

        private int splits;

        public Builder(int maxLeaves) {
            values = new float[size(maxLeaves)];
            references = new int[maxLeaves];
        }

        /** The left child keeps the index {@code leaf}, and the right child gets the next unused one. */
        public Builder split(int leaf, int input, float threshold, boolean missingLeft) {
            int at = SPLIT_SIZE * splits;
            if (splits > 0) {
                values[references[leaf]] = splits;
            }
            splits++;
            values[at] = missingLeft ? -(input + 1) : input + 1;
            values[at + THRESHOLD] = threshold;
            values[at + LEFT] = ~leaf;
            values[at + RIGHT] = ~splits;
            references[leaf] = at + LEFT;
            references[splits] = at + RIGHT;
            return this;
        }

        /** The tree with these values, by leaf index. */
        public Tree build(float... leaves) {
            float[] used = Arrays.copyOf(values, size(splits + 1));
            System.arraycopy(leaves, 0, used, SPLIT_SIZE * splits, splits + 1);
            return new Tree(used, splits);
        }
    }
}
