package computer.autonet.ml.model;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** Seeded noise in the shape of any schema, for known-answer tests and benchmarks. */
public final class RandomExamples {
    private RandomExamples() {}

    /** Texts have from {@code maxLength / 2 + 1} to {@code maxLength} tokens. */
    public static EncodedExamples of(ExampleSchema schema, int count, long seed) {
        var random = new SplittableRandom(seed);
        EncodedExamples.Builder examples = EncodedExamples.builder(schema);
        for (int i = 0; i < count; i++) {
            float target = schema.target() instanceof ExampleSchema.Classes classes
                    ? random.nextInt(classes.count())
                    : schema.learnsEmbeddings() ? 0 : (float) random.nextDouble();
            if (schema.target() instanceof ExampleSchema.Tags tags) {
                var some = new BitSet();
                IntStream.range(0, tags.count()).forEach(tag -> some.set(tag, random.nextBoolean()));
                examples.withTags(some);
            }
            if (schema.input() instanceof ExampleSchema.Features features) {
                examples.addFeatures(
                        numbers(features, random),
                        features.categories().stream().mapToInt(random::nextInt).toArray(),
                        target);
            } else if (schema.input() instanceof ExampleSchema.Tokens tokens) {
                int[] ids = new int[tokens.maxLength() - random.nextInt((tokens.maxLength() + 1) / 2)];
                Arrays.setAll(ids, position -> random.nextInt(tokens.vocabulary()));
                examples.addTokens(ids, target);
            } else if (schema.input() instanceof ExampleSchema.TextAndFeatures both) {
                int[] codes =
                        new int[both.maxCodes() - random.nextInt((both.text().maxLength() + 1) / 2)];
                Arrays.setAll(codes, position -> random.nextInt(both.codeBound(position)));
                examples.addTextAndFeatures(numbers(both.features(), random), codes, target);
            } else {
                byte[] pixels = new byte[schema.input().maxBytes()];
                random.nextBytes(pixels);
                examples.addImage(pixels, target);
            }
        }
        return examples.build();
    }

    private static float[] numbers(ExampleSchema.Features features, SplittableRandom random) {
        return features.numeric() == 0
                ? new float[0]
                : FloatMatrix.uniform(1, features.numeric(), 2, random).values();
    }

    /** A request for a model of exactly these examples. */
    public static ModelFamily.Request request(EncodedExamples examples, int loraRank) {
        return new ModelFamily.Request(Map.of(), examples, examples.count(), Optional.empty(), loraRank);
    }
}
