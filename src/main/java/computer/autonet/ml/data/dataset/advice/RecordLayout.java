package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * How the checks for leaks read a table's records. Of several tags, they look at the most frequent one.
 *
 * @param columns how many the model reads, including a text
 * @param classes 0 if the label is a number
 * @param scale converts a difference of numeric labels to their own unit
 */
public record RecordLayout(List<RecordInput> inputs, int columns, int classes, double scale, boolean tags) {
    public static RecordLayout of(Preprocessing preprocessing) {
        boolean tags = preprocessing.schema().hasTags();
        return new RecordLayout(
                RecordInput.of(preprocessing),
                preprocessing.input().columns().size(),
                tags ? 2 : preprocessing.labels().size(),
                preprocessing.target() instanceof Preprocessing.NumberTarget number ? number.scale() : 1,
                tags);
    }

    float label(ByteBuffer record) {
        return tags ? (int) record.getFloat(0) & 1 : record.getFloat(0);
    }

    /** The squared difference of two numbers, or 1 for different classes. */
    double distance(float label, float other) {
        double difference = (double) label - other;
        return classes == 0 ? difference * difference : Math.abs(Math.signum(difference));
    }

    /** The mean distance between the labels of rows that are {@code lag} apart. */
    double distance(List<ProbeRow> rows, int lag) {
        double sum = 0;
        for (int i = lag; i < rows.size(); i++) {
            sum += distance(rows.get(i).label, rows.get(i - lag).label);
        }
        return sum / (rows.size() - lag);
    }

    /** The mean distance between the labels of any two rows. */
    double spread(List<ProbeRow> rows) {
        double[] means = new double[Math.max(1, classes)];
        for (ProbeRow row : rows) {
            means[classes == 0 ? 0 : (int) row.label] += (classes == 0 ? row.label : 1.0) / rows.size();
        }
        double sum = 0;
        for (ProbeRow row : rows) {
            sum += classes == 0 ? 2 * distance(row.label, (float) means[0]) : 1 - means[(int) row.label];
        }
        return sum / rows.size();
    }

    RecordLayout with(List<RecordInput> others) {
        return new RecordLayout(others, columns, classes, scale, tags);
    }

    /** The index of a column's first input, or -1 if the model does not read it. */
    int indexOf(String column) {
        for (int index = 0; index < inputs.size(); index++) {
            if (inputs.get(index).column().equals(column)) {
                return index;
            }
        }
        return -1;
    }
}
