package computer.autonet.port.training;

import java.util.BitSet;
import java.util.List;

/** Chooses, scores and spells the tags of one row. */
public final class TagSets {
    /** The probability above which a tag is predicted. */
    public static final double THRESHOLD = 0.5;

    /** The {@link InputBatch#truths truth} of a row that is known to have no tag. */
    public static final String NONE = "[]";

    /** No tag's name contains it. */
    public static final String SEPARATOR = ";";

    private TagSets() {}

    public static BitSet chosen(float[] probabilities, double threshold) {
        var tags = new BitSet();
        for (int tag = 0; tag < probabilities.length; tag++) {
            tags.set(tag, probabilities[tag] > threshold);
        }
        return tags;
    }

    /** The names of the predicted tags, in the model's order. */
    public static List<String> chosen(float[] probabilities, double threshold, List<String> names) {
        return chosen(probabilities, threshold).stream().mapToObj(names::get).toList();
    }

    /** The tags in a truth. */
    public static List<String> split(String truth) {
        return truth.isEmpty() || truth.equals(NONE) ? List.of() : List.of(truth.split(SEPARATOR, -1));
    }

    /** One row's F1 score, which is 1 if both sets are empty. */
    public static double f1(BitSet actual, BitSet predicted) {
        return f1(actual.stream().filter(predicted::get).count(), actual.cardinality() + predicted.cardinality());
    }

    public static double f1(List<String> actual, List<String> predicted) {
        return f1(actual.stream().filter(predicted::contains).count(), actual.size() + predicted.size());
    }

    private static double f1(long shared, int total) {
        return total == 0 ? 1 : 2.0 * shared / total;
    }
}
