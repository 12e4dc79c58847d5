package computer.autonet.ml.inference;

import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.llama.DecoderShape;
import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Times a back end on the work that default prices refer to. Weights are random, so nothing is downloaded. One layer stands for a
 * model, unless the back end takes large batches: a card's time for one layer would be mostly transfers. The methods block.
 */
public final class ReferenceSpeed {
    /** The shape of SmolLM2-135M. */
    private static final DecoderShape DECODER = decoder(30, 49_152);

    private static final int VOCABULARY = 1_000;
    private static final int LARGE_BATCH_TOKENS = 4_096;
    private static final int MAX_STREAMS = 64;
    private static final int MIN_RUNS = 3;

    private ReferenceSpeed() {}

    private static DecoderShape decoder(int layers, int vocabulary) {
        return new DecoderShape(layers, 576, 9, 3, 64, 1_536, vocabulary, 8_192, 1e-5f, true, false);
    }

    private static boolean isLarge(ModelLoader loader) {
        return loader.backend().batching().encoderTokens() >= LARGE_BATCH_TOKENS;
    }

    /** Rows of all-MiniLM-L6-v2 per second, by the fastest pass within about {@code time}. */
    public static double rowsPerSecond(ModelLoader loader, Duration time) {
        EncoderShape shape = UnitWork.reference(isLarge(loader) ? UnitWork.LAYERS : 1, VOCABULARY);
        var schema =
                new ExampleSchema(new ExampleSchema.Tokens(VOCABULARY, UnitWork.TOKENS), new ExampleSchema.Classes(2));
        SavedModel saved = saved(new BertFamily().withRandomWeights(shape, RandomExamples.of(schema, 2, 1), 0));
        var random = new SplittableRandom(1);
        List<int[]> rows = Stream.generate(
                        () -> random.ints(UnitWork.TOKENS, 0, VOCABULARY).toArray())
                .limit(Math.max(1, loader.backend().batching().encoderTokens() / UnitWork.TOKENS))
                .toList();
        double passes = loader.failover(each -> SentenceEncoder.of(
                                each.predictor(saved), saved.parameters().toArray(), each.threads())
                        .orElseThrow())
                .apply(encoder -> perSecond(time, () -> encoder.embed(rows, () -> {})));
        return passes * rows.size() * shape.cost(UnitWork.TOKENS) / UnitWork.ofReference();
    }

    /** Tokens of SmolLM2-135M per second in up to 64 streams, by the fastest step within about {@code time}. */
    public static double tokensPerSecond(ModelLoader loader, Duration time) {
        DecoderShape shape = isLarge(loader) ? DECODER : decoder(1, VOCABULARY);
        var schema = new ExampleSchema(
                new ExampleSchema.Tokens(shape.vocabulary(), UnitWork.TOKENS), new ExampleSchema.NextToken());
        SavedModel saved = saved(new LlamaFamily().withRandomWeights(shape, RandomExamples.of(schema, 1, 1), 1));
        try (var decoder =
                new LlamaDecoder(loader.predictor(saved), saved.parameters().toArray())) {
            int streams = Math.min(MAX_STREAMS, decoder.batching().sequences());
            LlamaDecoder.Sequence prompt = decoder.newSequence();
            prompt.append(new int[UnitWork.TOKENS]);
            double steps = perSecond(time, () -> {
                List<LlamaDecoder.Sequence> forks = Stream.generate(() -> prompt.fork(prompt.length()))
                        .limit(streams)
                        .toList();
                decoder.append(forks.stream()
                        .map(fork -> new LlamaDecoder.Input(fork, new int[] {1}, 1, true))
                        .toList());
                forks.forEach(LlamaDecoder.Sequence::close);
            });
            return steps * streams * shape.cost(UnitWork.TOKENS) / DECODER.cost(UnitWork.TOKENS);
        }
    }

    private static SavedModel saved(ModelFamily.Design design) {
        return new SavedModel(
                design.manifest(),
                design.frozen(),
                Map.of(),
                Parameters.of(new float[design.manifest().parameterCount()]));
    }

    private static double perSecond(Duration time, Runnable work) {
        long fastest = Long.MAX_VALUE;
        long end = System.nanoTime() + time.toNanos();
        for (int run = 0; run < MIN_RUNS || System.nanoTime() < end; run++) {
            long began = System.nanoTime();
            work.run();
            fastest = Math.min(fastest, System.nanoTime() - began);
        }
        return 1e9 / fastest;
    }
}
