package computer.autonet.ml.training;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.support.ProgressMeter;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.IntToLongFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Times a model's evaluation on random examples, which no cache of embeddings has seen (WORK-25). */
final class ValidationTimer {
    private static final int MIN_RUNS = 3;
    private static final int MAX_RUNS = 20;
    private static final Duration TIMING = Duration.ofSeconds(1);

    /** Multiply-adds of one run: enough to spread its fixed costs. */
    private static final long RUN_COST = 1_000_000_000;

    private static final int MIN_EXAMPLES = 2;
    private static final int MAX_EXAMPLES = 64;
    private static final int MIN_DISTINCT_TEXTS = 100 * MAX_RUNS * MAX_EXAMPLES;

    private final ModelManifest manifest;
    private final int textLength;
    private final SplittableRandom random = new SplittableRandom();

    private ValidationTimer(ModelManifest manifest) {
        this.manifest = manifest;
        this.textLength = manifest.schema()
                .input()
                .textPart()
                .map(text -> declaredLength(manifest, text))
                .orElse(0);
    }

    /** The time for one example of the manifest's declared cost. */
    static Duration exampleTime(TrainableModel model, ModelManifest manifest) {
        var timer = new ValidationTimer(manifest);
        if (model instanceof DeviceModel device) {
            // The size of the validation set is unknown here, so a small one is assumed.
            return device.time(MAX_EXAMPLES, 1, timer::fastest);
        }
        LongSupplier clock = TracedTraining.threadClock();
        return model instanceof EnvironmentModel rewarded
                ? rewarded.slowestAnswer(slowest -> timer.fastest(slowest, clock))
                : timer.fastest(model, clock);
    }

    /** The length that the declared cost stands for. A language model needs two tokens to predict one. */
    private static int declaredLength(ModelManifest manifest, ExampleSchema.Tokens text) {
        IntToLongFunction cost = ModelFamily.named(manifest.family()).costByLength(manifest);
        return IntStream.range(Math.max(2, uncachedLength(manifest, text)), text.maxLength())
                .filter(length -> cost.applyAsLong(length) >= manifest.costPerExample())
                .findFirst()
                .orElse(text.maxLength());
    }

    /** Shorter random texts would repeat, and be found in the model's cache. */
    private static int uncachedLength(ModelManifest manifest, ExampleSchema.Tokens text) {
        return ModelFamily.named(manifest.family()).cachesEmbeddings(manifest)
                ? (int) Math.ceil(Math.log(MIN_DISTINCT_TEXTS) / Math.log(text.vocabulary()))
                : 0;
    }

    private Duration fastest(TrainableModel model, LongSupplier clock) {
        float[] parameters = model.timingParameters();
        long fastest = Long.MAX_VALUE;
        long total = 0;
        try (var meter = ProgressMeter.start("timing", MIN_RUNS, "validations")) {
            for (int run = 0; run < MIN_RUNS || (run < MAX_RUNS && total < TIMING.toNanos()); run++) {
                EncodedExamples examples = examples();
                long began = clock.getAsLong();
                var unused = meter.part(1, () -> model.evaluate(parameters, examples));
                long took = clock.getAsLong() - began;
                fastest = Math.min(fastest, took / examples.count());
                total += took;
            }
        }
        return Duration.ofNanos(fastest);
    }

    private EncodedExamples examples() {
        ExampleSchema schema = manifest.schema();
        long count = Math.min(
                Math.min(MAX_EXAMPLES, EncodedExamples.maxCount(schema)),
                MIN_EXAMPLES + RUN_COST / Math.max(1, manifest.costPerExample()));
        EncodedExamples.Builder examples = EncodedExamples.builder(schema);
        for (long i = 0; i < count; i++) {
            if (schema.input() instanceof ExampleSchema.Features row) {
                examples.addFeatures(numbers(row), codes(row).toArray(), 0);
            } else if (schema.input() instanceof ExampleSchema.Tokens text) {
                examples.addTokens(tokens(text).toArray(), 0);
            } else if (schema.input() instanceof ExampleSchema.TextAndFeatures both) {
                examples.addTextAndFeatures(
                        numbers(both.features()),
                        IntStream.concat(codes(both.features()), tokens(both.text()))
                                .toArray(),
                        0);
            } else {
                byte[] pixels = new byte[schema.input().maxBytes()];
                random.nextBytes(pixels);
                examples.addImage(pixels, 0);
            }
        }
        return examples.build();
    }

    private float[] numbers(ExampleSchema.Features row) {
        float[] numbers = new float[row.numeric()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = random.nextFloat();
        }
        return numbers;
    }

    private IntStream codes(ExampleSchema.Features row) {
        return row.categories().stream().mapToInt(random::nextInt);
    }

    private IntStream tokens(ExampleSchema.Tokens text) {
        return random.ints(textLength, 0, text.vocabulary());
    }
}
