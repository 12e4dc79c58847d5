package computer.autonet.ml.data.dataset.encode;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The mean label of each category of a column, as numeric inputs (DATA-31). With them one split divides any number of categories.
 *
 * @param counts each category's training rows
 * @param values by input, then by category; a missing or unknown category gives 0
 */
public record LabelMeans(List<String> categories, List<Integer> counts, List<List<Double>> values) {
    public LabelMeans {
        if (values.isEmpty()
                || categories.isEmpty()
                || counts.size() != categories.size()
                || values.stream().anyMatch(input -> input.size() != categories.size())) {
            throw new IllegalArgumentException("the means do not match their categories");
        }
    }

    /** The means before any label is seen. */
    static LabelMeans unfitted(List<String> categories, int width) {
        return new LabelMeans(
                categories,
                Collections.nCopies(categories.size(), 0),
                Collections.nCopies(width, Collections.nCopies(categories.size(), 0.0)));
    }

    /** With each category's number, from 1, in place of its means. */
    public LabelMeans numbered() {
        List<Double> numbers = IntStream.rangeClosed(1, categories.size())
                .asDoubleStream()
                .boxed()
                .toList();
        return new LabelMeans(categories, counts, Collections.nCopies(width(), numbers));
    }

    public int width() {
        return values.size();
    }

    /** The category is an index, or -1 if it is missing or unknown. */
    public float value(int category, int input) {
        return category < 0 ? 0 : values.get(input).get(category).floatValue();
    }

    void encode(int category, ByteBuffer out) {
        for (int input = 0; input < width(); input++) {
            out.putFloat(value(category, input));
        }
    }
}
