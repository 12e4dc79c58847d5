package computer.autonet.protocol.learning;

import java.util.ArrayList;
import java.util.List;

/**
 * Boosted trees, and their encoding as a parameter vector of fixed size (TREE-01).
 *
 * @param trees one per output for each boosting step: tree {@code i} adds to output {@code i % outputs}
 */
public record TreeEnsemble(Shape shape, List<Tree> trees) {
    /** The header holds the numbers of outputs, leaves, inputs and steps. */
    public static final int HEADER_SIZE = 4;

    public static final int MAX_LEAVES = 256;

    /**
     * The sizes that training does not change.
     *
     * @param leaves the maximum per tree
     * @param capacity the boosting steps that the vector has room for
     */
    public record Shape(int outputs, int leaves, int inputs, int capacity) {
        /** The parameters of one boosting step. */
        public int stepSize() {
            return outputs * Tree.size(leaves);
        }

        public int parameterCount() {
            return HEADER_SIZE + Math.multiplyExact(capacity, stepSize());
        }

        public Shape withCapacity(int steps) {
            return new Shape(outputs, leaves, inputs, steps);
        }
    }

    public TreeEnsemble {
        trees = List.copyOf(trees);
        if (trees.size() % shape.outputs() != 0 || trees.size() / shape.outputs() > shape.capacity()) {
            throw malformed(trees.size() + " trees do not fit " + shape.capacity() + " steps of " + shape.outputs());
        }
    }

    /**
     * Reads an untrusted vector. The result has a finite score for every row, and encodes to the same bits again (TREE-02).
     *
     * @throws MalformedParameters if the header, a tree or the padding is invalid
     */
    public static TreeEnsemble parse(float[] vector) {
        Shape shape = parseShape(vector);
        if (!isWhole(vector[3], 0, shape.capacity())) {
            throw malformed("the trees' step count is not from 0 to " + shape.capacity());
        }
        int end = shape.withCapacity((int) vector[3]).parameterCount();
        List<Tree> trees = new ArrayList<>();
        for (int offset = HEADER_SIZE; offset < end; offset += Tree.size(shape.leaves())) {
            trees.add(Tree.parse(vector, offset, shape));
        }
        requireZeros(vector, end, vector.length);
        return new TreeEnsemble(shape, trees);
    }

    private static Shape parseShape(float[] vector) {
        if (vector.length < HEADER_SIZE
                || !isWhole(vector[0], 1, Tree.MAX_VALUE)
                || !isWhole(vector[1], 2, MAX_LEAVES)
                || !isWhole(vector[2], 1, Tree.MAX_VALUE)) {
            throw malformed("the trees' header is out of range");
        }
        var empty = new Shape((int) vector[0], (int) vector[1], (int) vector[2], 0);
        Shape shape = empty.withCapacity(Math.min(Tree.MAX_VALUE, (vector.length - HEADER_SIZE) / empty.stepSize()));
        if (shape.parameterCount() != vector.length) {
            throw malformed("the trees' header does not match " + vector.length + " parameters");
        }
        return shape;
    }

    /** False for negative zero, so that a whole number has one encoding. */
    static boolean isWhole(float value, int min, int max) {
        return value >= min && value <= max && Float.compare(value, (float) (int) value) == 0;
    }

    static void requireZeros(float[] vector, int from, int to) {
        for (int i = from; i < to; i++) {
            if (Float.floatToRawIntBits(vector[i]) != 0) {
                throw malformed("parameter " + i + " belongs to no tree node, and is not 0");
            }
        }
    }

    static MalformedParameters malformed(String problem) {
        return new MalformedParameters(MalformedParameters.Reason.NOT_CANONICAL, problem);
    }

    public float[] toArray() {
        float[] vector = new float[shape.parameterCount()];
        vector[0] = shape.outputs();
        vector[1] = shape.leaves();
        vector[2] = shape.inputs();
        vector[3] = steps();
        for (int i = 0; i < trees.size(); i++) {
            trees.get(i).write(vector, HEADER_SIZE + i * Tree.size(shape.leaves()), shape.leaves());
        }
        return vector;
    }

    /** The boosting steps that it holds. */
    public int steps() {
        return trees.size() / shape.outputs();
    }

    /** Whether it has the shape of {@code base}, and begins with all of its trees. */
    public boolean startsWith(TreeEnsemble base) {
        return shape.equals(base.shape)
                && trees.size() >= base.trees.size()
                && trees.subList(0, base.trees.size()).equals(base.trees);
    }

    /** Adds whole steps; throws {@link MalformedParameters} if they do not fit. */
    public TreeEnsemble append(List<Tree> added) {
        List<Tree> all = new ArrayList<>(trees);
        all.addAll(added);
        return new TreeEnsemble(shape, all);
    }

    /** The same trees in a vector with room for {@code steps} steps; throws {@link MalformedParameters} if they do not fit. */
    public TreeEnsemble withCapacity(int steps) {
        return new TreeEnsemble(shape.withCapacity(steps), trees);
    }
}
