package computer.autonet.ml.model.trees;

import computer.autonet.protocol.learning.Tree;
import java.util.Arrays;

/**
 * A tree as {@link TreeShap} walks it. Splits come first and leaves after them, so a node follows its parent. Every array has one
 * entry per node, which describes the edge that leads to it.
 */
final class ShapTree {
    final Tree tree;
    final int[] parent;

    /** The nearest node above whose edge tests the same input, or else the root. */
    final int[] previous;

    /** The product of the shares of rows that follow this edge and the earlier edges of its input. */
    final double[] share;

    /** The most distinct inputs on a path. */
    final int depth;

    /** The mean of the leaves, weighted by their covers. */
    final double mean;

    /** @param leafCovers positive weights of the leaves */
    ShapTree(Tree tree, int[] leafCovers) {
        this.tree = tree;
        int nodes = 2 * tree.splits() + 1;
        parent = new int[nodes];
        previous = new int[nodes];
        share = new double[nodes];
        double[] cover = new double[nodes];
        double sum = 0;
        for (int leaf = 0; leaf <= tree.splits(); leaf++) {
            cover[node(~leaf)] = leafCovers[leaf];
            sum += (double) leafCovers[leaf] * tree.value(leaf);
        }
        for (int split = tree.splits() - 1; split >= 0; split--) {
            cover[split] = cover[left(split)] + cover[right(split)];
            parent[left(split)] = split;
            parent[right(split)] = split;
        }
        mean = sum / cover[0];
        share[0] = 1;
        int[] distinct = new int[nodes];
        for (int node = 1; node < nodes; node++) {
            int above = parent[node];
            while (above > 0 && input(above) != input(node)) {
                above = parent[above];
            }
            previous[node] = above;
            share[node] = share[above] * cover[node] / cover[parent[node]];
            distinct[node] = distinct[parent[node]] + (above == 0 ? 1 : 0);
        }
        depth = Arrays.stream(distinct).max().orElseThrow();
    }

    int input(int node) {
        return tree.input(parent[node]);
    }

    int left(int split) {
        return node(tree.left(split));
    }

    int right(int split) {
        return node(tree.right(split));
    }

    private int node(int child) {
        return child < 0 ? tree.splits() + ~child : child;
    }
}
