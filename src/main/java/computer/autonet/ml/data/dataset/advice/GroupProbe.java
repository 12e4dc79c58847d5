package computer.autonet.ml.data.dataset.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A column whose rows of one value have similar labels, and the test of whether a model profits from that under a random split.
 *
 * @param ordered whether the model reads it as a quantity, and so can interpolate between its values
 * @param entities whether its name or number of values suggests that new values will occur
 * @param contrast the distance between labels within a group, relative to that between groups
 */
record GroupProbe(
        RecordLayout layout,
        String column,
        List<List<ProbeRow>> groups,
        boolean ordered,
        boolean entities,
        double contrast) {
    private static final int MIN_GROUPS = 8;
    private static final int MIN_PAIRS = 30;
    private static final double MIN_MEAN_ROWS = 1.25;
    private static final double MAX_CONTRAST = 0.85;

    /** If neighbouring values have labels closer than this share of the spread, the column is a measurement. */
    private static final double MIN_ROUGHNESS = 0.4;

    private static final double KEY_BONUS = 0.1;
    private static final int MANY_VALUES = 100;
    private static final int SEVERAL_VALUES = 30;
    private static final int FEW_ROWS = 8;
    private static final Pattern IDENTIFIER = Pattern.compile(
            "(.*_)?(id|uuid)|(patient|person|subject|participant|customer|client|user|account|session)_?(id|no|nr|number)?");

    /** Empty if the labels show no groups. It fits no model. */
    static Optional<GroupProbe> screen(RecordLayout layout, String column, GroupSample sample) {
        int count = sample.groupCount();
        if (count < MIN_GROUPS || sample.size() - count < MIN_PAIRS || sample.size() < MIN_MEAN_ROWS * count) {
            return Optional.empty();
        }
        boolean named = IDENTIFIER.matcher(column).matches();
        int input = layout.indexOf(column);
        boolean ordered = !named && input >= 0 && layout.inputs().get(input).isOrdered();
        List<List<ProbeRow>> groups = sample.groups();
        if (ordered) {
            groups.sort(Comparator.comparingDouble(rows -> rows.get(0).inputs[input]));
        }
        double within = 0;
        double neighbours = 0;
        for (int i = 0; i < count; i++) {
            List<ProbeRow> rows = groups.get(i);
            int pairs = rows.size() - 1;
            if (pairs > 0) {
                within += layout.spread(rows) * rows.size();
                neighbours += pairs * distance(layout, rows, groups.get(i == 0 ? 1 : i - 1));
            }
        }
        double spread = layout.spread(flat(groups)) * (sample.size() - count);
        double between = ordered ? Math.min(spread, neighbours) : spread;
        boolean entities = named
                || sample.values() >= MANY_VALUES
                || (count >= SEVERAL_VALUES && sample.size() <= FEW_ROWS * count);
        return within < MAX_CONTRAST * between && between > MIN_ROUGHNESS * spread
                ? Optional.of(new GroupProbe(layout, column, groups, ordered, entities, within / spread))
                : Optional.empty();
    }

    private static double distance(RecordLayout layout, List<ProbeRow> rows, List<ProbeRow> others) {
        double sum = 0;
        for (int i = 0; i < rows.size(); i++) {
            sum += layout.distance(rows.get(i).label, others.get(i % others.size()).label);
        }
        return sum / rows.size();
    }

    private static List<ProbeRow> flat(List<List<ProbeRow>> groups) {
        List<ProbeRow> rows = new ArrayList<>();
        for (List<ProbeRow> group : groups) {
            rows.addAll(group);
        }
        return rows;
    }

    static boolean isNamedAsKey(String column) {
        return IDENTIFIER.matcher(column).matches();
    }

    /** Lower for a likelier key. A trait that is constant within the groups has about the same contrast as their key. */
    double rank() {
        return contrast
                - (ordered ? 0 : KEY_BONUS)
                - (IDENTIFIER.matcher(column).matches() ? KEY_BONUS : 0);
    }

    /** An ordinary category, such as a region, has a gap only if the other columns reveal it. A model without skill has memorized nothing. */
    Optional<ScoreGap> measure(Set<String> unused) {
        List<ProbeRow> rows = flat(groups);
        long[] byRow = new long[rows.size()];
        long[] byGroup = new long[rows.size()];
        int next = 0;
        for (int group = 0; group < groups.size(); group++) {
            for (ProbeRow row : groups.get(group)) {
                byRow[next] = row.inputHash;
                byGroup[next++] = group;
            }
        }
        Set<String> without = new HashSet<>(unused);
        without.add(column);
        return ScoreGap.between(
                        new ProbeForest(layout, rows, entities ? unused : without).crossValidate(byRow, 0),
                        new ProbeForest(layout, rows, entities && ordered ? unused : without).crossValidate(byGroup, 0),
                        layout,
                        rows,
                        0,
                        byGroup)
                .filter(ScoreGap::skilled);
    }
}
