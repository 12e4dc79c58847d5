package computer.autonet.ml.data.dataset;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds columns that predict the label almost perfectly on their own, in a sample of the rows. A category or a frequent number
 * predicts its own typical label. Any other number is judged by its two neighbours, so copies of a row prove nothing.
 */
final class LabelLeakCheck {
    private static final int MIN_ROWS = 20;
    private static final int MAX_ROWS = 5_000;
    private static final int MAX_SAMPLE_BYTES = 4 << 20;
    private static final double FREQUENT_SHARE = 0.1;

    /** With fewer rows outside the largest class, a column can separate them by chance. */
    private static final int MIN_MINORITY = 5;

    /** The error of a leaking column, relative to that of a constant prediction. */
    private static final double MAX_CLASS_ERROR = 0.04;

    private static final double MAX_NUMBER_ERROR = 0.01;

    private final Preprocessing preprocessing;
    private final int classes;
    private final List<ByteBuffer> sample = new ArrayList<>();

    LabelLeakCheck(Preprocessing preprocessing) {
        this.preprocessing = preprocessing;
        this.classes = preprocessing.labels().size();
    }

    /** Records must arrive in random order. */
    void add(byte[] record) {
        if (sample.size() < Math.min(MAX_ROWS, MAX_SAMPLE_BYTES / record.length)) {
            sample.add(ByteBuffer.wrap(record));
        }
    }

    /** The keys of the leaking columns. A table's only input column is expected to predict its label. */
    List<String> columns() {
        Preprocessing.InputEncoding input = preprocessing.input();
        if (input.tablePart().isEmpty() || input.columns().size() < 2 || sample.size() < MIN_ROWS) {
            return List.of();
        }
        List<Float> labels = sample.stream().map(record -> record.getFloat(0)).toList();
        float constant = typical(labels);
        double baseline = error(labels, constant, constant);
        if (classes > 0 && baseline < MIN_MINORITY) {
            return List.of();
        }
        double tolerated = baseline * (classes > 0 ? MAX_CLASS_ERROR : MAX_NUMBER_ERROR);
        Preprocessing.TableInput table = input.tablePart().orElseThrow();
        List<String> sources = table.sources();
        int numeric = table.schema().numeric();
        return IntStream.range(0, sources.size())
                .filter(feature -> featureError(feature, feature < numeric, constant) < tolerated)
                .mapToObj(sources::get)
                .distinct()
                .toList();
    }

    private double featureError(int feature, boolean numeric, float constant) {
        int offset = Float.BYTES * (1 + feature);
        SortedMap<Float, List<Float>> byValue = new TreeMap<>();
        for (ByteBuffer record : sample) {
            float value = numeric ? record.getFloat(offset) : record.getInt(offset);
            byValue.computeIfAbsent(value, first -> new ArrayList<>()).add(record.getFloat(0));
        }
        List<List<Float>> groups = List.copyOf(byValue.values());
        List<Float> typical = groups.stream().map(this::typical).toList();
        boolean codes = !numeric || groups.size() <= classes;
        double error = 0;
        for (int i = 0; i < groups.size(); i++) {
            List<Float> labels = groups.get(i);
            if (codes || labels.size() >= FREQUENT_SHARE * sample.size()) {
                float guess = labels.size() > 1 ? typical.get(i) : constant;
                error += error(labels, guess, guess);
            } else {
                error +=
                        error(labels, typical.get(Math.max(0, i - 1)), typical.get(Math.min(groups.size() - 1, i + 1)));
            }
        }
        return error;
    }

    /** The most frequent class, or the median number. */
    private float typical(List<Float> labels) {
        if (labels.size() == 1) {
            return labels.get(0);
        }
        if (classes == 0) {
            return labels.stream().sorted().toList().get(labels.size() / 2);
        }
        SortedMap<Float, Integer> counts = new TreeMap<>();
        labels.forEach(label -> counts.merge(label, 1, Integer::sum));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    /** How many classes are neither guess, or how far the numbers lie outside the two. */
    private double error(List<Float> labels, float one, float other) {
        double error = 0;
        for (float label : labels) {
            if (classes == 0) {
                error += Math.max(0, Math.max(Math.min(one, other) - label, label - Math.max(one, other)));
            } else if (label != one && label != other) {
                error++;
            }
        }
        return error;
    }
}
