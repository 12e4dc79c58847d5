package computer.autonet.ml.inference;

import computer.autonet.ml.model.FrozenEncoder;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;

/** Times this machine on the work that default prices refer to. One layer with random weights stands for the model, so nothing is downloaded. */
public final class ReferenceSpeed {
    private static final int VOCABULARY = 1_000;

    /** One micro-batch. */
    private static final int ROWS = 8;

    private static final int MIN_RUNS = 3;

    private ReferenceSpeed() {}

    /** Rows of all-MiniLM-L6-v2 per second, by the fastest pass within about {@code time}. It blocks. */
    public static double rowsPerSecond(int threads, Duration time) {
        EncoderShape layer = UnitWork.reference(1, VOCABULARY);
        EncodedExamples texts = texts();
        var family = new BertFamily();
        ModelFamily.Design design = family.withRandomWeights(layer, texts, 0);
        Function<EncodedExamples, List<float[]>> encoder = FrozenEncoder.of(
                        family.open(design.manifest(), design.frozen(), threads))
                .orElseThrow();
        long fastest = Long.MAX_VALUE;
        long end = System.nanoTime() + time.toNanos();
        for (int run = 0; run < MIN_RUNS || System.nanoTime() < end; run++) {
            long began = System.nanoTime();
            var unused = encoder.apply(texts);
            fastest = Math.min(fastest, System.nanoTime() - began);
        }
        return ROWS * 1e9 / fastest * layer.cost(UnitWork.TOKENS) / UnitWork.ofReference();
    }

    private static EncodedExamples texts() {
        var random = new SplittableRandom(1);
        EncodedExamples.Builder texts = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Tokens(VOCABULARY, UnitWork.TOKENS), new ExampleSchema.Classes(2)));
        for (int row = 0; row < ROWS; row++) {
            texts.addTokens(random.ints(UnitWork.TOKENS, 0, VOCABULARY).toArray(), row % 2);
        }
        return texts.build();
    }
}
