package computer.autonet.ml.model.trees;

import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Adds the leaves of many trees to the scores of many rows, with the bits of {@link TreeScorer} (TREE-03). A set of 64 rows is one
 * word, so one operation divides all of them at a split, and the time does not depend on a tree's depth.
 */
final class BitsetScorer {
    /** The trees of a batch share their {@link SplitTests}. With this many splits, those still fit the processor's cache. */
    private static final int BATCH_SPLITS = 8_192;

    private static final int COST_PER_TREE = 8;

    /** For each byte, the word whose byte i is its bit i. */
    private static final long[] SPREAD = IntStream.range(0, 1 << Byte.SIZE)
            .mapToLong(bits -> IntStream.range(0, Byte.SIZE)
                    .mapToLong(i -> ((bits >> i) & 1L) << (Byte.SIZE * i))
                    .sum())
            .toArray();

    /**
     * A tree as operations on numbered sets of rows. Set 0 starts with all rows. Split s keeps the rows that go left in its set,
     * and moves the others to set s + 1.
     *
     * @param splits for each split, the number of its test, shifted left by a byte, and the number of its set
     * @param values the leaf value of each set's remaining rows
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Program(int output, int[] splits, float[] values) {
        static Program of(Tree tree, int output, SplitTests tests) {
            int[] splits = new int[tree.splits()];
            float[] values = new float[splits.length + 1];
            values[0] = tree.value(0);
            for (int split = 0; split < splits.length; split++) {
                int set = splits[split];
                splits[split] |= tests.number(tree, split) << Byte.SIZE;
                assign(tree, tree.left(split), set, splits, values);
                assign(tree, tree.right(split), split + 1, splits, values);
            }
            return new Program(output, splits, values);
        }

        private static void assign(Tree tree, int child, int set, int[] splits, float[] values) {
            if (child < 0) {
                values[set] = tree.value(~child);
            } else {
                splits[child] = set;
            }
        }
    }

    private final long[] sets = new long[TreeEnsemble.MAX_LEAVES];

    /** Byte i of word j is the number of the set that holds row 8 j + i. */
    private final long[] setNumbers = new long[Long.BYTES];

    private BitsetScorer() {}

    /** Some consecutive trees, ready to score any rows. Threads can share it. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Batch(SplitTests tests, Program[] programs) {
        /** As {@link TreeScorer#add}. A model's batches must be added in their order. */
        void add(EncodedExamples examples, float[][] scores, ParallelLoop loop) {
            addBatch(tests, programs, examples, scores, loop);
        }
    }

    /** Prepares each batch when the stream reaches it. */
    static Stream<Batch> prepare(List<Tree> trees, ExampleSchema schema, int outputs) {
        int numeric = ((ExampleSchema.Features) schema.input()).numeric();
        long batches = trees.stream().mapToLong(Tree::splits).sum() / BATCH_SPLITS + 1;
        return LongStream.range(0, batches).mapToObj(batch -> {
            int from = (int) (trees.size() * batch / batches);
            List<Tree> own = trees.subList(from, (int) (trees.size() * (batch + 1) / batches));
            var tests = new SplitTests(own, numeric);
            var programs = new Program[own.size()];
            Arrays.setAll(programs, i -> Program.of(own.get(i), (from + i) % outputs, tests));
            return new Batch(tests, programs);
        });
    }

    /** As {@link TreeScorer#add}. */
    static void add(List<Tree> trees, EncodedExamples examples, float[][] scores, ParallelLoop loop) {
        prepare(trees, examples.schema(), scores.length).forEachOrdered(batch -> batch.add(examples, scores, loop));
    }

    private static void addBatch(
            SplitTests tests, Program[] programs, EncodedExamples examples, float[][] scores, ParallelLoop loop) {
        int words = (examples.count() + Long.SIZE - 1) / Long.SIZE;
        loop.run(words, (long) COST_PER_TREE * programs.length * examples.count(), (from, to) -> {
            var scorer = new BitsetScorer();
            long[] goesLeft = new long[tests.size()];
            for (int word = from; word < to; word++) {
                int firstRow = word * Long.SIZE;
                int count = Math.min(Long.SIZE, examples.count() - firstRow);
                tests.evaluate(examples, firstRow, count, goesLeft);
                for (Program program : programs) {
                    scorer.divide(program.splits(), goesLeft);
                    scorer.numberRows(program.values().length);
                    scorer.addLeaves(program.values(), scores[program.output()], firstRow, count);
                }
            }
        });
    }

    private void divide(int[] splits, long[] goesLeft) {
        sets[0] = -1;
        for (int split = 0; split < splits.length; split++) {
            int set = splits[split] & 0xff;
            long rows = sets[set];
            long left = rows & goesLeft[splits[split] >>> Byte.SIZE];
            sets[set] = left;
            sets[split + 1] = rows ^ left;
        }
    }

    /** The rows in the upper half of the sets have the highest bit in their number. Merging both halves exposes the next bit. */
    private void numberRows(int setCount) {
        Arrays.fill(setNumbers, 0);
        int end = setCount;
        for (int half = Integer.highestOneBit(setCount - 1); half > 0; half >>= 1) {
            long upper = 0;
            for (int set = half; set < end; set++) {
                upper |= sets[set];
                sets[set - half] |= sets[set];
            }
            appendBit(upper, setNumbers, 0);
            end = half;
        }
    }

    /** Doubles the numbers of 64 rows, which are the bytes of eight words, and adds each row's bit. */
    static void appendBit(long bits, long[] numbers, int from) {
        for (int i = 0; i < Long.BYTES; i++) {
            numbers[from + i] = 2 * numbers[from + i] + SPREAD[(int) (bits >>> (Byte.SIZE * i)) & 0xff];
        }
    }

    private void addLeaves(float[] values, float[] scores, int firstRow, int count) {
        for (int i = 0; i < count; i++) {
            scores[firstRow + i] += values[(int) (setNumbers[i >> 3] >>> (Byte.SIZE * i)) & 0xff];
        }
    }
}
