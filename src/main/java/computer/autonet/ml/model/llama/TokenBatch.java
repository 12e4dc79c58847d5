package computer.autonet.ml.model.llama;

import computer.autonet.port.training.EncodedExamples;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Sequences laid end to end for next-token prediction. The last token of each is only a label.
 *
 * @param lengths the inputs of each sequence
 * @param scoredRows the inputs whose successor, in {@code labels}, counts towards the loss
 * @param scoredCounts how many of those each sequence has
 */
record TokenBatch(int[] inputs, int[] positions, int[] lengths, int[] scoredRows, int[] labels, int[] scoredCounts) {
    static TokenBatch of(EncodedExamples examples, int[] indices) {
        IntStream.Builder inputs = IntStream.builder();
        IntStream.Builder rows = IntStream.builder();
        IntStream.Builder labels = IntStream.builder();
        int[] lengths = new int[indices.length];
        int[] counts = new int[indices.length];
        int row = 0;
        for (int i = 0; i < indices.length; i++) {
            int[] ids = examples.tokens(indices[i]);
            int unscored = examples.label(indices[i]);
            lengths[i] = ids.length - 1;
            counts[i] = lengths[i] - unscored;
            Arrays.stream(ids, 0, lengths[i]).forEach(inputs);
            Arrays.stream(ids, unscored + 1, ids.length).forEach(labels);
            IntStream.range(row + unscored, row + lengths[i]).forEach(rows);
            row += lengths[i];
        }
        int[] positions = Arrays.stream(lengths)
                .flatMap(length -> IntStream.range(0, length))
                .toArray();
        return new TokenBatch(
                inputs.build().toArray(),
                positions,
                lengths,
                rows.build().toArray(),
                labels.build().toArray(),
                counts);
    }

    /** Divides each sequence's {@code share} evenly among its scored tokens. */
    float[] weights(float share) {
        float[] weights = new float[labels.length];
        int start = 0;
        for (int count : scoredCounts) {
            Arrays.fill(weights, start, start + count, share / count);
            start += count;
        }
        return weights;
    }

    /** Each sequence's mean of the losses of its scored tokens. */
    double[] means(float[] losses) {
        double[] means = new double[scoredCounts.length];
        int next = 0;
        for (int i = 0; i < means.length; i++) {
            for (int j = 0; j < scoredCounts[i]; j++) {
                means[i] += losses[next++];
            }
            means[i] /= scoredCounts[i];
        }
        return means;
    }
}
