package computer.autonet.ml.evaluation;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges an encoder by the test accuracy of a ridge classifier on its standardized embeddings. */
public record LinearProbe(EncodedExamples training, EncodedExamples test) {
    /** These bound the cost, which is paid in every round. */
    private static final int MAX_TRAINING = 5_000;

    private static final int MAX_TEST = 2_000;

    private static final List<Double> PENALTIES = List.of(10.0, 3.0, 1.0, 0.3, 0.1, 0.03, 1e-2, 1e-3, 1e-4, 1e-5, 1e-7);

    /** An encoder with its training features, a penalty, and their score on the held-out fifth. */
    private record Candidate(
            Function<EncodedExamples, float[][]> encoder, float[][] features, double penalty, int correct) {}

    /** Tests on the data's test part, or else on its validation split. */
    public static LinearProbe of(ImportedData data) {
        return new LinearProbe(
                sample(data.shards(), data.trainingCount(), MAX_TRAINING),
                data.test().isEmpty() ? data.validation() : sample(data.test(), data.testCount(), MAX_TEST));
    }

    /** Evenly spaced examples, because test data may be sorted by class. */
    private static EncodedExamples sample(List<EncodedExamples> parts, long count, int limit) {
        var chosen = EncodedExamples.builder(parts.get(0).schema());
        long seen = 0;
        for (EncodedExamples part : parts) {
            for (int i = 0; i < part.count(); i++, seen++) {
                if (seen * limit >= chosen.count() * count) {
                    chosen.add(part, i);
                }
            }
        }
        return chosen.build();
    }

    /** Chooses the penalty on the last fifth of the training examples, then fits on all of them. */
    public double accuracy(Function<EncodedExamples, float[][]> encoder) {
        return testBest(candidates(encoder));
    }

    /** The accuracy on raw pixels. Encoders pool their features, so the pixels' pooling is chosen along with the penalty. */
    public double pixelAccuracy() {
        return testBest(PixelFeatures.blockSides(
                        (ExampleSchema.Pixels) training.schema().input())
                .boxed()
                .flatMap(side -> candidates(images -> PixelFeatures.of(images, side))));
    }

    private Stream<Candidate> candidates(Function<EncodedExamples, float[][]> encoder) {
        float[][] features = encoder.apply(training);
        int fitted = features.length - features.length / 5;
        RidgeClassifier classifier = classifier(Arrays.copyOf(features, fitted));
        float[][] heldOut = Arrays.copyOfRange(features, fitted, features.length);
        return PENALTIES.stream()
                .map(penalty -> new Candidate(
                        encoder,
                        features,
                        penalty,
                        classifier.countCorrect(penalty, heldOut, i -> training.label(fitted + i))));
    }

    /** The first candidate wins a tie. */
    private double testBest(Stream<Candidate> candidates) {
        Candidate best =
                candidates.reduce((a, b) -> b.correct > a.correct ? b : a).orElseThrow();
        return (double) classifier(best.features).countCorrect(best.penalty, best.encoder.apply(test), test::label)
                / test.count();
    }

    private RidgeClassifier classifier(float[][] features) {
        return new RidgeClassifier(
                features,
                training::label,
                ((ExampleSchema.Classes) training.schema().target()).count());
    }
}
