package computer.autonet.ml.model.trees;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.learning.Tree;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Numbers the distinct comparisons in the splits of some trees, and evaluates all of them for 64 rows at once (TREE-03). */
final class SplitTests {
    /**
     * The tests of one input. From {@code first} on there is one for each key, and a spare word for the rows that pass none. A numeric
     * input then has the same tests again, with missing values going left.
     *
     * @param keys the codes, or the thresholds' {@link BinnedColumn#orderKey}s, in order, padded with the largest int to a power of two
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Input(int index, int first, int count, long[] keys) {
        static Input of(int index, int first, int[] sorted) {
            long[] keys = new long[2 * Integer.highestOneBit(sorted.length)];
            Arrays.setAll(keys, i -> i < sorted.length ? sorted[i] : Integer.MAX_VALUE);
            return new Input(index, first, sorted.length, keys);
        }

        int position(int key) {
            return BinnedColumn.countBelow(keys, key);
        }
    }

    private final int numeric;
    private final SortedMap<Integer, Input> byIndex = new TreeMap<>();
    private final List<Input> inputs = new ArrayList<>();
    private int size;

    /** @param numeric the number of inputs that are no categories */
    SplitTests(List<Tree> trees, int numeric) {
        this.numeric = numeric;
        SortedMap<Integer, IntStream.Builder> keys = new TreeMap<>();
        for (Tree tree : trees) {
            for (int split = 0; split < tree.splits(); split++) {
                keys.computeIfAbsent(tree.input(split), input -> IntStream.builder())
                        .add(key(tree, split));
            }
        }
        keys.forEach((index, all) -> {
            Input input = Input.of(index, size, all.build().sorted().distinct().toArray());
            inputs.add(input);
            byIndex.put(index, input);
            size += (index < numeric ? 2 * input.count() : input.count()) + 1;
        });
    }

    private int key(Tree tree, int split) {
        return tree.input(split) < numeric ? BinnedColumn.orderKey(tree.threshold(split)) : (int) tree.threshold(split);
    }

    /** The number of words that {@link #evaluate} writes. */
    int size() {
        return size;
    }

    /** The number of a split's test. */
    int number(Tree tree, int split) {
        Input input = Objects.requireNonNull(byIndex.get(tree.input(split)));
        int skipped = input.index() < numeric && tree.missingLeft(split) ? input.count() + 1 : 0;
        return input.first() + skipped + input.position(key(tree, split));
    }

    /** For each test, sets bit i if row {@code firstRow + i} goes left. */
    void evaluate(EncodedExamples examples, int firstRow, int count, long[] goesLeft) {
        for (Input input : inputs) {
            Arrays.fill(goesLeft, input.first(), input.first() + input.count(), 0);
            if (input.index() < numeric) {
                accumulate(input, markNumbers(input, examples, firstRow, count, goesLeft), goesLeft);
            } else {
                markCategories(input, examples, firstRow, count, goesLeft);
            }
        }
    }

    /** Marks each row in the first test that it passes. Returns the rows whose value is missing. */
    private static long markNumbers(Input input, EncodedExamples examples, int firstRow, int count, long[] goesLeft) {
        long missing = 0;
        for (int i = 0; i < count; i++) {
            int key = BinnedColumn.orderKey(examples.numeric(firstRow + i, input.index()));
            goesLeft[input.first() + input.position(key)] |= 1L << i;
            missing |= ((Integer.toUnsignedLong(key) - 1) >>> 63) << i;
        }
        return missing;
    }

    private static void accumulate(Input input, long missing, long[] goesLeft) {
        int count = input.count();
        long below = 0;
        for (int test = input.first(); test < input.first() + count; test++) {
            below |= goesLeft[test];
            goesLeft[test] = below & ~missing;
            goesLeft[test + count + 1] = below | missing;
        }
    }

    private void markCategories(Input input, EncodedExamples examples, int firstRow, int count, long[] goesLeft) {
        for (int i = 0; i < count; i++) {
            int code = examples.category(firstRow + i, input.index() - numeric);
            int position = input.position(code);
            goesLeft[input.first() + position] |= (((input.keys()[position] ^ code) - 1) >>> 63) << i;
        }
    }
}
