package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.table.TableFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
        List<Float> labels = sample.stream().map(layout::label).toList();
        float constant = typical(labels);
        double baseline = error(labels, constant, constant);
        if (classes > 0 && baseline < MIN_MINORITY) {
            return List.of();
        }
        return layout.inputs().stream()
                .filter(input -> leaks(input, constant, baseline))
                .map(RecordInput::column)
                .distinct()
                .toList();
    }

    private boolean leaks(RecordInput input, float constant, double baseline) {
        SortedMap<Float, List<Float>> byValue = new TreeMap<>();
        for (ByteBuffer record : sample) {
            byValue.computeIfAbsent(input.read(record), first -> new ArrayList<>())
                    .add(layout.label(record));
        }
        boolean numeric = input.kind() != RecordInput.Kind.CATEGORY;
        double tolerated = baseline * (classes > 0 ? MAX_CLASS_ERROR : MAX_NUMBER_ERROR);
        double error = featureError(byValue, numeric, constant);
        if (error < tolerated) {
            return true;
        }
        if (error > 2 * MAX_GAP_ERROR * baseline || (classes > 0 && baseline < MIN_ROWS)) {
            return false;
        }
        List<Float> gaps =
                byValue.remove(byValue.containsKey(input.missing()) ? input.missing() : defaultValue(byValue));
        if (gaps == null) {
            return false;
        }
        float usual = typical(gaps);
        return error(gaps, usual, usual) < MAX_GAP_ERROR * baseline
                && featureError(byValue, numeric, constant) < tolerated;
    }

    /** The value of most rows, such as a refund of 0; NaN if there is none. */
    private float defaultValue(Map<Float, List<Float>> byValue) {
        return byValue.entrySet().stream()
                .filter(value -> 2 * value.getValue().size() > sample.size())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Float.NaN);
    }

    private double featureError(SortedMap<Float, List<Float>> byValue, boolean numeric, float constant) {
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
