package computer.autonet.ml.tensor.cpu;

import static computer.autonet.ml.tensor.cpu.EncoderCalls.BLOCK_TOKENS;

import computer.autonet.ml.tensor.EncoderLayers;
import computer.autonet.ml.tensor.EncoderLayers.Layer;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.Linear;
import computer.autonet.ml.tensor.Norm;
import computer.autonet.ml.tensor.cpu.EncoderLinear.Target;
import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.NativeKernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.Objects;

/**
 * One pass of {@link EncoderLayers} on the native kernels, over sequences that lie end to end. It gives the bits of the same layers in
 * separate operators, but takes a block of tokens through half a layer while it is in the cache, and allocates only its result.
 *
 * <p>Its memory has the blocks of states, then those of queries, which attention replaces by its outputs, then the keys and the
 * values, and last the attention bias. Keys and values have one long line for each feature, because a sequence may span blocks.
 */
final class EncoderPass implements AutoCloseable {
    private static final BlockMemory.Pool PASSES = new BlockMemory.Pool();
    private static final BlockMemory.Pool SCRATCH = new BlockMemory.Pool();
    private static final BlockMemory.Pool SCORES = new BlockMemory.Pool();

    /** In values. It keeps the lines of keys out of each other's cache sets. */
    private static final int GAP = 16;

    /** The work on one block of {@code count} tokens, which may use the threads of {@code inner}. */
    interface BlockTask {
        void run(int block, int count, BlockMemory scratch, ParallelLoop inner);
    }

    private final EncoderLayers stack;
    private final ParallelLoop loop;
    private final int width;
    private final int headSize;
    private final float scale;
    private final int longest;

    /** The first token of each sequence, and then the number of tokens. */
    private final int[] starts;

    private final int tokens;
    private final int blocks;
    private final int keyStride;
    private final int keyLines;
    private final int biasColumns;
    private final BlockMemory memory;

    private EncoderPass(EncoderLayers stack, int[] lengths, ParallelLoop loop) {
        this.stack = stack;
        this.loop = loop;
        width = stack.width();
        headSize = width / stack.heads();
        scale = (float) (1 / Math.sqrt(headSize));
        longest = Arrays.stream(lengths).max().orElseThrow();
        starts = new int[lengths.length + 1];
        for (int i = 0; i < lengths.length; i++) {
            starts[i + 1] = starts[i] + lengths[i];
        }
        tokens = starts[lengths.length];
        blocks = Gemm.ceilDiv(tokens, BLOCK_TOKENS);
        keyStride = blocks * BLOCK_TOKENS + GAP;
        keyLines = Gemm.ceilDiv(Math.multiplyExact(width, keyStride), BLOCK_TOKENS);
        FloatMatrix bias = stack.attentionBias();
        float[] biases = bias == null ? new float[0] : bias.values();
        biasColumns = biases.length / stack.heads();
        memory = PASSES.take(biasLine() + Gemm.ceilDiv(biases.length, BLOCK_TOKENS));
        for (int i = 0; i < biases.length; i++) {
            memory.values().put(biasLine() * BLOCK_TOKENS + i, biases[i] / scale);
        }
    }

    /** Whether these are the native kernels, and their encoder has given the bits of the scalar ones. */
    static boolean runsOn(Kernels kernels) {
        return kernels instanceof NativeKernels && EncoderComparison.passed();
    }

    /** The states of all tokens, or of the first of each sequence. It may overwrite the embeddings. */
    static FloatMatrix states(
            EncoderLayers stack, FloatMatrix embeddings, int[] lengths, boolean firstOnly, ParallelLoop loop) {
        stack.requireInput(embeddings, lengths);
        try (var pass = new EncoderPass(stack, lengths, loop)) {
            return pass.states(embeddings, firstOnly);
        }
    }

    private int stateLine(int block) {
        return block * width;
    }

    private int queryLine(int block) {
        return (blocks + block) * width;
    }

    private int biasLine() {
        return queryLine(blocks) + 2 * keyLines;
    }

    private long keys(int feature, int token) {
        return memory.line(queryLine(blocks)) + ((long) feature * keyStride + token) * Float.BYTES;
    }

    private long values(int feature, int token) {
        return keys(feature, token) + BlockMemory.bytes(keyLines);
    }

    /** Gives each thread whole blocks. The threads share each of the blocks that are left over. */
    static void forEachBlock(int tokens, int scratchLines, ParallelLoop loop, BlockTask task) {
        int shared = Gemm.ceilDiv(tokens, BLOCK_TOKENS) % loop.threads();
        int whole = Gemm.ceilDiv(tokens, BLOCK_TOKENS) - shared;
        loop.runEach(whole, Long.MAX_VALUE, block -> run(task, block, tokens, scratchLines, ParallelLoop.SERIAL));
        for (int block = whole; block < whole + shared; block++) {
            run(task, block, tokens, scratchLines, loop);
        }
    }

    private static void run(BlockTask task, int block, int tokens, int scratchLines, ParallelLoop inner) {
        try (BlockMemory scratch = SCRATCH.take(scratchLines)) {
            task.run(block, Math.min(BLOCK_TOKENS, tokens - block * BLOCK_TOKENS), scratch, inner);
        }
    }

    private FloatMatrix states(FloatMatrix embeddings, boolean firstOnly) {
        FloatMatrix rows = embeddings;
        forEachBlock(tokens, 0, loop, (block, count, scratch, inner) -> {
            load(embeddings, block, count, stateLine(block));
            normalize(stack.embeddingNorm(), block, count, 0);
        });
        for (int i = 0; i < stack.layers().size(); i++) {
            Layer layer = stack.layers().get(i);
            int lines = scratchLines(layer);
            forEachBlock(
                    tokens,
                    lines,
                    loop,
                    (block, count, scratch, inner) -> project(layer, block, count, scratch, inner));
            if (firstOnly && i == stack.layers().size() - 1) {
                rows = finishFirstTokens(layer);
            } else {
                forEachBlock(tokens, lines, loop, (block, count, scratch, inner) -> {
                    attend(block, count, false, inner);
                    finish(layer, block, count, scratch, inner);
                });
            }
        }
        float[] result = rows.values();
        forEachBlock(
                rows.rows(),
                0,
                loop,
                (block, count, scratch, inner) -> EncoderCalls.store(
                        count, width, memory.line(stateLine(block)), result, block * BLOCK_TOKENS * width));
        return rows;
    }

    private void load(FloatMatrix rows, int block, int count, int line) {
        EncoderCalls.load(count, width, rows.values(), block * BLOCK_TOKENS * width, memory.line(line));
    }

    /** A residual branch, the hidden units, and a rounded form of either. */
    private int scratchLines(Layer layer) {
        return width
                + layer.up().outputs()
                + RoundedLinear.lines(Math.max(width, layer.up().outputs()));
    }

    private void project(Layer layer, int block, int count, BlockMemory scratch, ParallelLoop inner) {
        EncoderLinear query = EncoderLinear.of(layer.query());
        long x = query.prepare(count, memory.line(stateLine(block)), scratch.line(0));
        query.project(count, x, Target.block(memory.line(queryLine(block))), inner);
        EncoderLinear.of(layer.key())
                .project(count, x, new Target(keys(0, block * BLOCK_TOKENS), keyStride, false), inner);
        EncoderLinear.of(layer.value())
                .project(count, x, new Target(values(0, block * BLOCK_TOKENS), keyStride, false), inner);
    }

    private void attend(int block, int count, boolean firstOnly, ParallelLoop inner) {
        int first = block * BLOCK_TOKENS;
        int found = Arrays.binarySearch(starts, first);
        int firstSequence = found >= 0 ? found : -found - 2;
        inner.run(stack.heads(), (long) count * longest * width / 4, (from, to) -> {
            try (BlockMemory scores = SCORES.take(longest + 1 + headSize)) {
                for (int sequence = firstSequence; starts[sequence] < first + count; sequence++) {
                    int start = starts[sequence];
                    int length = starts[sequence + 1] - start;
                    int end = Math.min(count, start + (firstOnly ? 1 : length) - first);
                    for (int head = from; end > 0 && head < to; head++) {
                        int feature = head * headSize;
                        EncoderCalls.attend(
                                Math.max(0, start - first),
                                end,
                                first - start,
                                headSize,
                                length,
                                keys(feature, start),
                                values(feature, start),
                                keyStride,
                                scale,
                                biasColumns == 0
                                        ? 0
                                        : memory.line(biasLine()) + (long) head * biasColumns * Float.BYTES,
                                biasColumns / 2,
                                memory.line(queryLine(block) + feature),
                                scores.line(0));
                    }
                }
            }
        });
    }

    /** The part of a layer after attention. */
    private void finish(Layer layer, int block, int count, BlockMemory scratch, ParallelLoop inner) {
        long branch = scratch.line(0);
        long hidden = scratch.line(width);
        long rounded = scratch.line(width + layer.up().outputs());
        apply(layer.output(), count, memory.line(queryLine(block)), rounded, Target.block(branch), inner);
        normalize(layer.attentionNorm(), block, count, branch);
        apply(layer.up(), count, memory.line(stateLine(block)), rounded, new Target(hidden, BLOCK_TOKENS, true), inner);
        apply(layer.down(), count, hidden, rounded, Target.block(branch), inner);
        normalize(layer.outputNorm(), block, count, branch);
    }

    private static void apply(Linear layer, int count, long x, long scratch, Target y, ParallelLoop inner) {
        EncoderLinear linear = EncoderLinear.of(layer);
        linear.project(count, linear.prepare(count, x, scratch), y, inner);
    }

    private void normalize(Norm norm, int block, int count, long branch) {
        EncoderCalls.normalize(
                count,
                width,
                branch,
                norm.gain(),
                Objects.requireNonNull(norm.bias()),
                norm.epsilon(),
                memory.line(stateLine(block)));
    }

    /** Finishes a layer for the first token of each sequence, which it moves to the first blocks. Returns a matrix for their states. */
    private FloatMatrix finishFirstTokens(Layer layer) {
        forEachBlock(tokens, 0, loop, (block, count, scratch, inner) -> attend(block, count, true, inner));
        FloatMatrix states = firstTokens(stateLine(0));
        FloatMatrix mixed = firstTokens(queryLine(0));
        forEachBlock(states.rows(), scratchLines(layer), loop, (block, count, scratch, inner) -> {
            load(states, block, count, stateLine(block));
            load(mixed, block, count, queryLine(block));
            finish(layer, block, count, scratch, inner);
        });
        return states;
    }

    private FloatMatrix firstTokens(int firstLine) {
        FloatMatrix rows = FloatMatrix.zeros(starts.length - 1, width);
        for (int i = 0; i < rows.rows(); i++) {
            int first = (firstLine + starts[i] / BLOCK_TOKENS * width) * BLOCK_TOKENS + starts[i] % BLOCK_TOKENS;
            for (int j = 0; j < width; j++) {
                rows.values()[i * width + j] = memory.values().get(first + j * BLOCK_TOKENS);
            }
        }
        return rows;
    }

    @Override
    public void close() {
        memory.close();
    }
}
