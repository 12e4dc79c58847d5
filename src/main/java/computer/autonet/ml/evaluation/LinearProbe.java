package computer.autonet.ml.evaluation;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Judges an encoder by the test accuracy of a ridge classifier on its standardized embeddings. */
public record LinearProbe(EncodedExamples training, EncodedExamples test) {
    /** These bound the cost, which is paid in every round. */
    private static final int MAX_TRAINING = 5_000;

    private static final int MAX_TEST = 2_000;

    /** A larger penalty hurts an untrained encoder more than a trained one, and so overstates the gain. */
    private static final double PENALTY = 1e-5;

    private static final List<Double> CANDIDATE_PENALTIES = List.of(1e-7, 1e-5, 1e-3, 1e-2, 1e-1, 1.0);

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

    public double accuracy(Function<EncodedExamples, float[][]> encoder) {
        return accuracy(encoder.apply(training), encoder.apply(test), PENALTY);
    }

    /** Chooses the penalty on the last fifth of the training examples, then fits on all of them. */
    public double tunedAccuracy(Function<EncodedExamples, float[][]> encoder) {
        float[][] features = encoder.apply(training);
        return accuracy(features, encoder.apply(test), bestPenalty(features));
    }

    private double bestPenalty(float[][] features) {
        int fitted = features.length - features.length / 5;
        RidgeClassifier classifier = classifier(Arrays.copyOf(features, fitted));
        float[][] heldOut = Arrays.copyOfRange(features, fitted, features.length);
        List<Integer> correct = CANDIDATE_PENALTIES.stream()
                .map(penalty -> classifier.countCorrect(penalty, heldOut, i -> training.label(fitted + i)))
                .toList();
        return CANDIDATE_PENALTIES.get(correct.lastIndexOf(Collections.max(correct)));
    }

    private double accuracy(float[][] features, float[][] tested, double penalty) {
        return (double) classifier(features).countCorrect(penalty, tested, test::label) / tested.length;
    }

    private RidgeClassifier classifier(float[][] features) {
        return new RidgeClassifier(
                features,
                training::label,
                ((ExampleSchema.Classes) training.schema().target()).count());
    }
}
