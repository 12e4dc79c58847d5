package computer.autonet.ml.model.llama;

import computer.autonet.base.Hash;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.kernel.RowSoftmax;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** A small language model whose matrices span several panels, with partial ones at their edges. */
public final class SampleDecoder {
    static final DecoderShape SHAPE = new DecoderShape(2, 36, 6, 2, 10, 202, 601, 64, 1e-5f, false, true);

    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Tokens(601, 20), new ExampleSchema.NextToken());

    static final ModelFamily.Design DESIGN = new LlamaFamily().withRandomWeights(SHAPE, examples(4), 3);

    private SampleDecoder() {}

    /** Example {@code i} has {@code i % 5} unscored predictions. */
    static EncodedExamples examples(int count) {
        EncodedExamples random = RandomExamples.of(SCHEMA, count, 1);
        var examples = EncodedExamples.builder(SCHEMA);
        IntStream.range(0, count).forEach(i -> examples.addTokens(random.tokens(i), (float) (i % 5)));
        return examples.build();
    }

    static LlamaModel open(int threads) {
        return new LlamaFamily().build(DESIGN.manifest(), DESIGN.frozen(), threads);
    }

    static float[] parameters() {
        return FloatMatrix.uniform(1, DESIGN.manifest().parameterCount(), 0.2, new SplittableRandom(2))
                .values();
    }

    /** Of training over two micro-batches, and of the probabilities of a generation. */
    public static String hashes(int threads) {
        KnownAnswer.requireOnce(new LlamaFamily());
        LlamaDecoder.Sequence sequence = new LlamaDecoder(open(threads), parameters()).newSequence();
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * SHAPE.positions() * SHAPE.vocabulary());
        FloatBuffer probabilities = bytes.asFloatBuffer();
        IntStream.range(0, SHAPE.positions())
                .forEach(token -> probabilities.put(RowSoftmax.of(sequence.append(token), 1.5f)));
        return "LLAMA "
                + new KnownAnswer(DESIGN, examples(20), "")
                        .compute(new LlamaFamily(), threads)
                        .substring(0, 32) + "\nGENERATION "
                + Hash.digest(bytes.array()).toHex().substring(0, 32) + "\n";
    }
}
