package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.table.TableFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds columns that predict the label almost perfectly on their own, in a sample of the rows. A category or a frequent number
 * predicts its own typical label. Any other number is judged by its two neighbours, so copies of a row prove nothing.
 * A leak may have gaps: errors among its missing cells, or among those with a default value, are forgiven up to a bound.
 */
public final class LabelLeakCheck {
    private static final int MIN_ROWS = 20;
    static final int MAX_ROWS = 5_000;
    private static final int MAX_SAMPLE_BYTES = 4 << 20;
    private static final double FREQUENT_SHARE = 0.1;

    /** With fewer rows outside the largest class, a column can separate them by chance. */
    private static final int MIN_MINORITY = 5;

    /** The error of a leaking column, relative to that of a constant prediction. */
    private static final double MAX_CLASS_ERROR = 0.04;

    private static final double MAX_NUMBER_ERROR = 0.01;

    /** The same for the error in a column's gaps. */
    private static final double MAX_GAP_ERROR = 0.25;

    /** The labels of the sampled rows with one value. */
    @SuppressWarnings("ArrayRecordComponent") // No two groups of a column have the same value.
    private record Group(float value, float[] labels, float typical) {}

    private final RecordLayout layout;
    private final int classes;
    private final List<ByteBuffer> sample = new ArrayList<>();

    public LabelLeakCheck(RecordLayout layout) {
        this.layout = layout;
        this.classes = layout.classes();
    }

    /** Records must arrive in random order. */
    public void add(byte[] record) {
        if (sample.size() < Math.min(MAX_ROWS, MAX_SAMPLE_BYTES / record.length)) {
            sample.add(ByteBuffer.wrap(record));
        }
    }

    /** The leaking columns, and then what {@code probe} finds without their help. */
    public List<ScoreCaveat> caveats(TableFile table, Optional<SplitProbe> probe, LeakAdvice advice) {
        List<String> leaking = columns();
        List<ScoreCaveat> caveats = new ArrayList<>();
        if (!leaking.isEmpty()) {
            caveats.add(advice.label(leaking.stream()
                    .map(key -> table.find(key).map(table.columns()::get).orElse(key))
                    .toList()));
        }
        probe.ifPresent(sampled -> caveats.addAll(sampled.finish(leaking, advice)));
        return caveats;
    }

    /** The keys of the leaking columns. A table's only input column is expected to predict its label. */
    private List<String> columns() {
        if (layout.inputs().isEmpty() || layout.columns() < 2 || sample.size() < MIN_ROWS) {
            return List.of();
        }
        float[] labels = new float[sample.size()];
        for (int row = 0; row < labels.length; row++) {
            labels[row] = layout.label(sample.get(row));
        }
        float constant = typical(labels);
        double baseline = error(labels, constant, constant);
        if (classes > 0 && baseline < MIN_MINORITY) {
            return List.of();
        }
        return layout.inputs().stream()
                .filter(input -> leaks(input, labels, constant, baseline))
                .map(RecordInput::column)
                .distinct()
                .toList();
    }

    private boolean leaks(RecordInput input, float[] labels, float constant, double baseline) {
        List<Group> groups = byValue(input, labels);
        boolean numeric = input.kind() != RecordInput.Kind.CATEGORY;
        double tolerated = baseline * (classes > 0 ? MAX_CLASS_ERROR : MAX_NUMBER_ERROR);
        double error = featureError(groups, numeric, constant);
        if (error < tolerated) {
            return true;
        }
        if (error > 2 * MAX_GAP_ERROR * baseline || (classes > 0 && baseline < MIN_ROWS)) {
            return false;
        }
        // Without missing cells, the value of most rows may stand for them, such as a refund of 0.
        Group gaps = groups.stream()
                .filter(group -> Float.compare(group.value, input.missing()) == 0)
                .findFirst()
                .or(() -> groups.stream()
                        .filter(group -> 2 * group.labels.length > labels.length)
                        .findFirst())
                .orElse(null);
        if (gaps == null) {
            return false;
        }
        groups.remove(gaps);
        return error(gaps.labels, gaps.typical, gaps.typical) < MAX_GAP_ERROR * baseline
                && featureError(groups, numeric, constant) < tolerated;
    }

    /** In ascending order of the input's values. Each group's labels keep the sample's order. */
    private List<Group> byValue(RecordInput input, float[] labels) {
        long[] order = new long[labels.length];
        for (int row = 0; row < order.length; row++) {
            int bits = Float.floatToIntBits(input.read(sample.get(row)));
            order[row] = (long) (bits ^ ((bits >> 31) >>> 1)) << 32 | row;
        }
        Arrays.sort(order);
        List<Group> groups = new ArrayList<>();
        for (int start = 0, end = 0; start < order.length; start = end) {
            while (end < order.length && order[end] >> 32 == order[start] >> 32) {
                end++;
            }
            float[] own = new float[end - start];
            for (int i = 0; i < own.length; i++) {
                own[i] = labels[(int) order[start + i]];
            }
            groups.add(new Group(input.read(sample.get((int) order[start])), own, typical(own)));
        }
        return groups;
    }

    private double featureError(List<Group> groups, boolean numeric, float constant) {
        boolean codes = !numeric || groups.size() <= classes;
        double error = 0;
        for (int i = 0; i < groups.size(); i++) {
            float[] labels = groups.get(i).labels;
            if (codes || labels.length >= FREQUENT_SHARE * sample.size()) {
                float guess = labels.length > 1 ? groups.get(i).typical : constant;
                error += error(labels, guess, guess);
            } else {
                error += error(
                        labels,
                        groups.get(Math.max(0, i - 1)).typical,
                        groups.get(Math.min(groups.size() - 1, i + 1)).typical);
            }
        }
        return error;
    }

    /** The most frequent class, which is the first in a tie, or the median number. */
    private float typical(float[] labels) {
        if (labels.length == 1) {
            return labels[0];
        }
        float[] sorted = labels.clone();
        Arrays.sort(sorted);
        if (classes == 0) {
            return sorted[sorted.length / 2];
        }
        float best = sorted[0];
        for (int i = 1, longest = 1; i < sorted.length; i++) {
            if (sorted[i] == sorted[i - longest]) {
                best = sorted[i];
                longest++;
            }
        }
        return best;
    }

    /** How many classes are neither guess, or how far the numbers lie outside the two. */
    private double error(float[] labels, float one, float other) {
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
